// The state of one chat room: what it is called and how it is kept, who is in it and until when, how people stand in
// it, how fast each of them may speak, and its lines. It holds what it is told; what may be done, and what comes of it,
// is for room.hpp to say.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"
#include "common/wire/services/chat.hpp"
#include "node/services/records.hpp"
#include "node/services/service.hpp"

namespace gavel {

struct Member {
  std::string name;
  chat::Secret person;
  WallTime since;
  WallTime lease_end;
  GAVEL_FIELDS(name, person, since, lease_end);
};

/// Who is in a room, by name, and until when without a sign of life. A name is one person's at a time; one person may
/// have several. A member's lease is renewed at the cost of two look-ups, and who lapses first is always at hand.
class RoomMembers {
 public:
  const std::map<std::string, Member>& by_name() const { return by_name_; }
  std::size_t size() const { return by_name_.size(); }
  /// Null if nobody is called that.
  const Member* find(const std::string& name) const;
  /// Whether that person is here under that name.
  bool has(const chat::Speaker& who) const;
  /// Whether that person is here under any name.
  bool has(const chat::Secret& person) const { return names_.contains(person); }
  /// Null if nobody is here.
  const Member* first_to_lapse() const;

  /// Nobody is called that.
  void add(const Member& member);
  /// Somebody is called that.
  void remove(const std::string& name);
  void renew(const std::string& name, WallTime lease_end);
  /// Nobody's lease is longer from now on.
  void cap(WallTime lease_end);

  void append_to(Bytes& snapshot) const;
  /// Error: malformed, too many, out of order, or no names.
  static Result<RoomMembers> read_from(RecordReader& reader);

 private:
  std::map<std::string, Member> by_name_;
  std::set<std::pair<WallTime, std::string>> by_lease_;
  /// How many names each person has.
  std::map<chat::Secret, std::size_t> names_;
};

/// How people stand in a room, whether they are in it at the moment or not: who moderates it, who may not speak and
/// until when, and which names are invited. Moderators and muted ones are persons, whatever they call themselves.
class RoomStanding {
 public:
  RoomStanding() = default;
  /// The first who enters under the name `steward` is to moderate; empty: nobody is waited for.
  explicit RoomStanding(std::string steward) : steward_(std::move(steward)) {}

  bool moderates(const chat::Secret& person) const { return moderators_.contains(person); }
  /// Nobody does, and nobody is waited for.
  bool has_no_moderator() const { return moderators_.empty() && steward_.empty(); }
  std::size_t moderators() const { return moderators_.size(); }
  /// Each is true if that is news.
  bool appoint(const chat::Secret& person) { return moderators_.insert(person).second; }
  bool dismiss(const chat::Secret& person) { return moderators_.erase(person) > 0; }
  /// Somebody comes in: the one who is waited for moderates from now on.
  void welcome(const chat::Speaker& who);

  bool is_invited(const std::string& name) const { return invited_.contains(name); }
  std::size_t invited() const { return invited_.size(); }
  bool invite(const std::string& name) { return invited_.insert(name).second; }
  bool uninvite(const std::string& name) { return invited_.erase(name) > 0; }

  /// When they may speak again; nothing if they may now.
  std::optional<WallTime> muted_until(const chat::Secret& person, WallTime now) const;
  /// Who may not speak now.
  std::size_t muted(WallTime now) const;
  void mute(const chat::Secret& person, WallTime until, WallTime now);
  /// True if that is news.
  bool unmute(const chat::Secret& person, WallTime now);

  void append_to(Bytes& snapshot) const;
  /// Error: malformed, too many, or out of order.
  static Result<RoomStanding> read_from(RecordReader& reader);

 private:
  void forget_past(WallTime now);

  std::string steward_;
  std::set<chat::Secret> moderators_;
  std::set<std::string> invited_;
  std::map<chat::Secret, WallTime> muted_;
};

/// Accounts of the largest room.
inline constexpr std::size_t kMaxAccounts = 2 * chat::kMaxMembers;

/// How fast each person may speak in a room: RoomRules::burst texts in a row, and from then on one in each pace, to the
/// microsecond of entry time. It counts persons, not names, and remembers who has left, so that neither a new name nor
/// coming in again helps. A person's account is one number: the time at which all that they said will have been paid
/// for at one text a pace (the generic cell rate algorithm, ITU-T I.371); once it has passed it need not be kept.
class RoomPace {
 public:
  /// How long this person has to wait before they may speak; zero: not at all.
  Duration wait(const chat::Secret& person, const chat::RoomRules& rules, WallTime now) const;
  /// They speak now: wait() is zero. Above `most` accounts the one is forgotten that would be paid first.
  void spend(const chat::Secret& person, const chat::RoomRules& rules, WallTime now, std::size_t most = kMaxAccounts);
  /// Under new rules everybody begins anew.
  void begin_anew();
  std::size_t accounts() const { return paid_at_.size(); }

  void append_to(Bytes& snapshot) const;
  /// Error: malformed, too many, or out of order.
  static Result<RoomPace> read_from(RecordReader& reader);

 private:
  void forget_first();

  std::map<chat::Secret, WallTime> paid_at_;
  std::set<std::pair<WallTime, chat::Secret>> by_time_;
};

/// Lines of kind bid that are kept.
inline constexpr std::size_t kKeptBids = 8;

/// The lines of a room: each gets the next number, and the latest of those that a newcomer can be told are kept. Who
/// comes and goes and who serves the group is pushed to those who are there, and not kept; of the auctioneer's bids the
/// last few are, so that a busy auction does not push out what people say.
class RoomLines {
 public:
  /// Gives the line its place: the next number, the slot, the time.
  void place(const Context& context, chat::Line& line);
  /// Keeps a line that has its place if it is of a kind that is kept, and at most `most` in all.
  void keep(chat::Line line, std::size_t most);
  /// At most so many from now on.
  void keep(std::size_t most);

  /// The number of the last line, kept or not; and its time.
  std::uint64_t last() const { return last_; }
  WallTime last_time() const { return last_time_; }
  const std::deque<chat::Line>& kept() const { return kept_; }
  /// The last of the kept ones, ascending.
  std::vector<chat::Line> latest(std::size_t most) const;

  void append_to(Bytes& snapshot) const;
  /// Error: malformed, too many, of a kind that is not kept, or out of order.
  static Result<RoomLines> read_from(RecordReader& reader, std::size_t keep);

 private:
  void drop(std::deque<chat::Line>::iterator line);
  void drop_first_bid();

  std::uint64_t last_ = 0;
  WallTime last_time_;
  std::deque<chat::Line> kept_;
  std::size_t bids_ = 0;
  std::size_t text_ = 0;
};

struct RoomBook {
  std::string name;
  /// Where its events go. A private room's is known to those only who were let in.
  Bytes topic;
  /// Private: only who is invited comes in, and only who is in it sees it.
  bool by_invitation = false;
  chat::RoomRules rules;
  RoomMembers members;
  RoomStanding standing;
  RoomPace pace;
  RoomLines lines;

  std::size_t most_members() const { return by_invitation ? chat::kMaxPrivateMembers : chat::kMaxMembers; }
  void append_to(Bytes& snapshot) const;
  /// Error: malformed, or none that a service could have written.
  static Result<RoomBook> read_from(RecordReader& reader);
};

/// A room for everybody; the first who enters under the name `steward` moderates it (empty, or no name: nobody does).
RoomBook public_room(std::string name, const std::string& steward = {});
/// A room for those who are invited, moderated by its founder.
RoomBook private_room(std::string name, const chat::Secret& key, const chat::Secret& founder);

}  // namespace gavel
