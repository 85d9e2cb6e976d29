// Who is at the addresses of a group's members. Each member is started with the same list; every other one says who it
// is there, again and again, so a member that moved, started again or lost its disk is known a moment later. Whoever is
// at no address of the list is not listened to.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/bus/endpoint.hpp"
#include "common/wire/discovery_messages.hpp"

namespace gavel::group {

struct Seat {
  /// A member that was silent for longer may have moved to another address.
  static constexpr Duration kGone = 3s;

  bus::Endpoints at;
  wire::Member member = {};  ///< who said last that it is there; nobody yet if its uid is 0
  ClusterId list = {};       ///< as it knows it, see Seats::list()
  TimePoint heard = kLongAgo;
  std::string name = {};        ///< "host:port", as on the list.
  wire::Member displaced = {};  ///< The previous member, if the current one came from another seat.

  /// `at` is empty until the name resolves.
  bool resolved() const { return !at.peer.empty(); }
  /// Whether a member has responded here in the last few seconds.
  bool responds(TimePoint now) const;
};

class Seats {
 public:
  /// `members`: "host:port" each; `self` is one of them. Asks the system's resolver.
  static Result<Seats> at(const std::vector<std::string>& members, const std::string& self);
  /// The same, but the other members' names need not resolve if they are in `optional`.
  static Result<Seats> resolve(const std::vector<std::string>& members, const std::string& self,
                               const std::set<std::string>& optional);
  /// Returns the seats of a new list, with what is known of the members that stay. New names are not resolved yet.
  Result<Seats> with_members(const std::vector<std::string>& members) const;
  /// Gives each seat of this host one of these addresses, and keeps its member. Returns whether any has changed.
  bool move(const std::string& host, const std::vector<std::string>& addresses);
  /// Fails if some members are on loopback and others are not.
  Result<void> check_loopback() const;

  /// By their addresses, so in the same order at each member.
  const std::vector<Seat>& all() const { return seats_; }
  const Seat& own() const { return seats_[own_]; }
  void take_own(const wire::Member& self) { seats_[own_].member = self; }
  /// A digest of the list: members that were started with different ones found no group.
  ClusterId list() const { return seats_[own_].list; }
  bool has(const std::string& peer) const;
  std::size_t majority() const { return seats_.size() / 2 + 1; }

  enum class Heard {
    stranger,  ///< it is at no address of the list, or another member has its uid
    again,     ///< as it was known
    anew       ///< somebody else than before, or another life
  };
  Heard hear(TimePoint now, const wire::Beacon& beacon);

  /// Where a member of that uid is; null if nowhere.
  const Seat* find(Uid uid) const;
  /// Whether another process than the one at `peer` said lately that it is this member.
  bool is_elsewhere(TimePoint now, Uid uid, const std::string& peer) const;
  /// All members as voters; nothing while one was never heard.
  std::optional<wire::Config> everybody() const;
  /// What the group's configuration, now this, is to become: all members as voters. While one was never heard, nobody
  /// is taken off, as it may be that one; whoever is new beyond the length of the list is a learner until then, since
  /// one more voter would only raise the majority.
  wire::Config goal(const wire::Config& now) const;
  /// The first address at which nobody was heard yet; empty: there is none.
  std::string silent() const;
  /// The first address at which nobody was heard yet, or with another list; empty: there is none.
  std::string missing() const;

 private:
  Result<void> add(const std::string& name, const Result<bus::Address>& address);
  Result<void> check(const std::string& self) const;
  void reclaim_member(Seat& moved);
  /// Sorts the seats, and computes the list's digest.
  void arrange(const std::string& self);

  std::vector<Seat> seats_;
  std::size_t own_ = 0;
};

}  // namespace gavel::group
