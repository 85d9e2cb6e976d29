// Which members are there, and whether this one may take part: it tells the others who and where it is, links to whom
// it hears, and finds out at the start whether the group lives (founding.hpp) or whether the data that it kept are
// current (common/order/admission.hpp). The words are those of nodes: Beacon, Returning and Remembered, by unicast, of
// no group. It also knows which group this member belongs to: two that were founded apart have nothing in common, and
// never become one.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "common/bus/bus.hpp"
#include "common/group/founding.hpp"
#include "common/group/seats.hpp"
#include "common/group/standing.hpp"
#include "common/group/status.hpp"
#include "common/hosting/majority_clock.hpp"
#include "common/order/admission.hpp"
#include "common/wire/log_levels.hpp"

namespace gavel::group {

class Attendance {
 public:
  using Log = std::function<void(const std::string&, LogLevel)>;
  /// `name`: of the group, for its envelopes. `lives`: Life::former().
  Attendance(Seats seats, const wire::Member& self, Lives lives, std::string name, Log log);

  /// Call this before anything else, and again if the bus is replaced.
  void use(bus::Bus& bus);
  /// Sends these options for sessions, and the newest version, to the other members. Call this before use().
  void announce(const order::Options& options, order::ServiceVersions implemented = {});
  /// Whether all members have responded, and none has announced other options for sessions than this one.
  bool sessions_agree() const;
  /// Whether a member has announced other options for sessions than this one.
  bool sessions_differ() const;
  /// The list or an address on it has changed.
  void set_seats(Seats seats);
  /// The group that this member belongs to from now on. Whoever kept nothing learns it from one that takes part.
  void join(GroupId group, bool forms = false);
  /// The group is new, and not all members have joined it yet.
  bool forms() const { return forms_; }
  void has_formed() { forms_ = false; }
  /// 0: it belongs to none yet.
  GroupId group() const { return group_; }
  /// This member kept nothing, so it joins the group or founds it.
  void ask_whether_it_lives() { founding_.emplace(self_, lives_, seats_.own().at.peer); }
  /// It starts from what it kept: that replica holds still.
  void ask_whether_current(const order::Replica& replica, Duration patience);

  /// What a member, or somebody else, says of itself. Error: this member can never take part with its data. `replica`:
  /// null while there is none.
  Result<void> hear(const wire::Member& from, const wire::Discovery& word, const order::Replica* replica);
  /// Tells all members who is here, and asks what is to be found out.
  void look_around(const order::Replica* replica);
  TimePoint next_look() const { return look_at_; }
  /// Somebody whose list is without this member waits to take it off.
  bool is_parting() const { return parting_; }
  /// The error was that the data are an old copy, for good.
  bool is_overtaken() const { return overtaken_; }

  enum class Verdict {
    none,       ///< nothing new
    found,      ///< nobody holds the group, and all are there
    join,       ///< it lives
    take_part,  ///< the data are current, as far as anybody knows
  };
  /// Each is told once.
  Verdict verdict();
  TimePoint next_deadline() const { return admission_ ? std::min(look_at_, admission_->next_deadline()) : look_at_; }

  const Seats& seats() const { return seats_; }
  /// Whether it is a member, in the life that spoke.
  bool knows(const wire::Member& member) const {
    const auto link = linked_.find(member.uid);
    return link != linked_.end() && link->second.incarnation == member.incarnation;
  }
  /// Whether that member's program lacks the group's version. Gavel 2.0.0 would not notice that, and would apply the
  /// log under the old rules, so the others ignore such a member.
  bool is_too_old(Uid uid, const order::Replica* replica) const;
  /// The highest feature level that the programs of all known members have.
  Level common_level() const;
  /// The other members that have responded lately.
  hosting::MajorityClock::Peers clock_peers(TimePoint now) const;
  /// Why this member takes no part yet, or who doubts that it should; empty: it does, and nobody objects.
  std::string trouble() const;
  /// Names a member that does not respond, with the likely causes. Empty if all respond.
  std::string absence() const;
  HostStatus status(const order::Replica* replica) const;

 private:
  struct Link {
    Incarnation incarnation;
    std::string address;
    std::string peer;
    bool sessions_differ = false;
    Level level = kFirstLevel;
    bool has_data = false;
    order::ServiceVersion newest_version = 1;
    TimePoint heard = kLongAgo;
  };

  void ask(const std::string& peer, wire::Returning question);
  /// `parts`: see Standing.
  wire::Beacon card(const order::Replica* replica, bool parts = false) const;
  template <class Message>
  void tell(const std::string& peer, const Message& message);
  /// It is on no list any more, or not on this one, and still counts in the group.
  bool is_leaving(Uid uid, const order::Replica* replica) const;
  void link(const wire::Beacon& beacon, const bus::Endpoints& at);
  void unlink(const order::Replica* replica);
  Result<void> hear(const wire::Beacon& beacon, const order::Replica* replica);
  bool could_serve(const order::Replica& replica) const;
  /// Whether this member has the smaller claim to the list than one of another group.
  bool gives_way(const Standing& other, const order::Replica* replica) const;
  void answer(const wire::Member& from, const wire::Returning& question, const order::Replica* replica);
  Result<void> hear(const wire::Member& from, const wire::Remembered& answer);
  std::string doubt_of_data() const;
  std::string members_lacking_quorum(const order::Replica* replica) const;
  void check_for_lost_data(const order::Replica* replica);

  Seats seats_;
  const wire::Member self_;
  const Lives lives_;
  const std::string name_;
  const Log log_;
  /// This travels as the beacon's name, which version 1.6.0 leaves empty and ignores. It would refuse a longer
  /// Standing.
  std::string session_options_;
  order::ServiceVersions implemented_;
  GroupId group_;
  bool forms_ = false;
  bus::Bus* bus_ = nullptr;
  std::optional<Founding> founding_;           ///< while it is not known whether the group lives
  std::optional<order::Admission> admission_;  ///< it started from what it kept
  bool overtaken_ = false;
  bool parting_ = false;
  std::map<Uid, Link> linked_;
  std::map<std::string, TimePoint> told_;  ///< When tell() last used each endpoint.
  TimePoint look_at_ = kLongAgo;
  TimePoint lacks_data_since_ = kNever;
  std::string lost_data_;  ///< Set while too few members have data to form a quorum.
};

}  // namespace gavel::group
