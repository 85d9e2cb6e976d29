#include "node/rooms/room_book.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include "common/base/check.hpp"
#include "common/text/room_rules.hpp"
#include "common/text/text.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {

// ---- who is in it -----------------------------------------------------------------------------------------------

namespace {

struct MembersHeader {
  std::uint64_t members = 0;
  GAVEL_FIELDS(members);
};

}  // namespace

const Member* RoomMembers::find(const std::string& name) const {
  const auto at = by_name_.find(name);
  return at == by_name_.end() ? nullptr : &at->second;
}

bool RoomMembers::has(const chat::Speaker& who) const {
  const auto* member = find(who.name);
  return member && member->person == who.person;
}

const Member* RoomMembers::first_to_lapse() const {
  return by_lease_.empty() ? nullptr : find(by_lease_.begin()->second);
}

void RoomMembers::add(const Member& member) {
  const bool is_new = by_name_.emplace(member.name, member).second;
  GAVEL_CHECK(is_new, "a name is one person's at a time");
  by_lease_.emplace(member.lease_end, member.name);
  ++names_[member.person];
}

void RoomMembers::remove(const std::string& name) {
  const auto at = by_name_.find(name);
  GAVEL_CHECK(at != by_name_.end(), "only who is in a room leaves it");
  by_lease_.erase({at->second.lease_end, name});
  if (const auto names = names_.find(at->second.person); --names->second == 0) names_.erase(names);
  by_name_.erase(at);
}

void RoomMembers::renew(const std::string& name, WallTime lease_end) {
  auto& member = by_name_.at(name);
  if (member.lease_end == lease_end) return;
  auto place = by_lease_.extract({member.lease_end, name});
  place.value().first = member.lease_end = lease_end;
  by_lease_.insert(std::move(place));
}

void RoomMembers::cap(WallTime lease_end) {
  while (!by_lease_.empty() && lease_end < by_lease_.rbegin()->first)
    renew(std::string(by_lease_.rbegin()->second), lease_end);
}

void RoomMembers::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(MembersHeader{size()}));
  for (const auto& [name, member] : by_name_) append_record(snapshot, wire::encode(member));
}

Result<RoomMembers> RoomMembers::read_from(RecordReader& reader) {
  const auto header = reader.next_as<MembersHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->members > chat::kMaxMembers) return fail("the room has too many members");
  RoomMembers members;
  for (std::uint64_t i = 0; i < header->members; ++i) {
    const auto member = reader.next_as<Member>();
    if (!member) return tl::unexpected<Error>(member.error());
    const bool sound = is_member_name(member->name) && is_secret(member->person) && is_entry_time(member->since) &&
                       is_entry_time(member->lease_end);
    const bool in_order = members.size() == 0 || members.by_name_.rbegin()->first < member->name;
    if (!sound || !in_order) return fail("the room's members are invalid or out of order");
    members.add(*member);
  }
  return members;
}

// ---- how people stand -------------------------------------------------------------------------------------------

namespace {

struct Silence {
  chat::Secret person;
  WallTime until;
  GAVEL_FIELDS(person, until);
};

struct StandingRecord {
  std::string steward;
  std::vector<chat::Secret> moderators;
  std::vector<std::string> invited;
  std::vector<Silence> muted;
  GAVEL_FIELDS(steward, moderators, invited, muted);
};

/// At most kMaxListed, ascending, none twice, and each of them sound.
template <class T, class Key, class Sound>
bool is_list(const std::vector<T>& list, Key&& key, Sound&& sound) {
  const auto misplaced = [&key](const T& a, const T& b) { return !(key(a) < key(b)); };
  return list.size() <= chat::kMaxListed && std::all_of(list.begin(), list.end(), sound) &&
         std::adjacent_find(list.begin(), list.end(), misplaced) == list.end();
}

bool is_sound(const StandingRecord& record) {
  const auto itself = [](const auto& value) -> const auto& { return value; };
  const auto person = [](const Silence& silence) -> const chat::Secret& { return silence.person; };
  const auto is_silence = [](const Silence& s) { return is_secret(s.person) && is_entry_time(s.until); };
  return (record.steward.empty() || is_member_name(record.steward)) && is_list(record.moderators, itself, is_secret) &&
         is_list(record.invited, itself, is_member_name) && is_list(record.muted, person, is_silence);
}

}  // namespace

void RoomStanding::welcome(const chat::Speaker& who) {
  if (steward_.empty() || who.name != steward_) return;
  appoint(who.person);
  steward_.clear();
}

std::optional<WallTime> RoomStanding::muted_until(const chat::Secret& person, WallTime now) const {
  const auto at = muted_.find(person);
  return at != muted_.end() && at->second > now ? std::optional(at->second) : std::nullopt;
}

std::size_t RoomStanding::muted(WallTime now) const {
  return static_cast<std::size_t>(
      std::count_if(muted_.begin(), muted_.end(), [now](const auto& entry) { return entry.second > now; }));
}

void RoomStanding::mute(const chat::Secret& person, WallTime until, WallTime now) {
  forget_past(now);
  muted_[person] = until;
}

bool RoomStanding::unmute(const chat::Secret& person, WallTime now) {
  forget_past(now);
  return muted_.erase(person) > 0;
}

void RoomStanding::forget_past(WallTime now) {
  std::erase_if(muted_, [now](const auto& entry) { return entry.second <= now; });
}

void RoomStanding::append_to(Bytes& snapshot) const {
  StandingRecord record{steward_, {moderators_.begin(), moderators_.end()}, {invited_.begin(), invited_.end()}, {}};
  for (const auto& [person, until] : muted_) record.muted.push_back({person, until});
  append_record(snapshot, wire::encode(record));
}

Result<RoomStanding> RoomStanding::read_from(RecordReader& reader) {
  const auto record = reader.next_as<StandingRecord>();
  if (!record) return tl::unexpected<Error>(record.error());
  if (!is_sound(*record)) return fail("the room's moderators, invitations or mutes are invalid or out of order");
  RoomStanding standing(record->steward);
  standing.moderators_ = {record->moderators.begin(), record->moderators.end()};
  standing.invited_ = {record->invited.begin(), record->invited.end()};
  for (const auto& silence : record->muted) standing.muted_.emplace(silence.person, silence.until);
  return standing;
}

// ---- how fast each may speak ------------------------------------------------------------------------------------

namespace {

struct PaceHeader {
  std::uint64_t accounts = 0;
  GAVEL_FIELDS(accounts);
};

struct Account {
  chat::Secret person;
  WallTime paid_at;
  GAVEL_FIELDS(person, paid_at);
};

}  // namespace

Duration RoomPace::wait(const chat::Secret& person, const chat::RoomRules& rules, WallTime now) const {
  const auto account = paid_at_.find(person);
  if (account == paid_at_.end()) return Duration::zero();
  const Duration credit = rules.pace * (rules.burst - 1);
  return std::max(account->second - now - credit, Duration::zero());
}

void RoomPace::spend(const chat::Secret& person, const chat::RoomRules& rules, WallTime now, std::size_t most) {
  while (!by_time_.empty() && by_time_.begin()->first <= now) forget_first();
  if (rules.pace == Duration::zero()) return;
  const auto account = paid_at_.find(person);
  if (account == paid_at_.end() && paid_at_.size() >= most) forget_first();
  WallTime& paid_at = account == paid_at_.end() ? paid_at_[person] : account->second;
  by_time_.erase({paid_at, person});
  paid_at = std::max(paid_at, now) + rules.pace;
  by_time_.emplace(paid_at, person);
}

void RoomPace::begin_anew() {
  paid_at_.clear();
  by_time_.clear();
}

void RoomPace::forget_first() {
  paid_at_.erase(by_time_.begin()->second);
  by_time_.erase(by_time_.begin());
}

void RoomPace::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(PaceHeader{paid_at_.size()}));
  for (const auto& [person, paid_at] : paid_at_) append_record(snapshot, wire::encode(Account{person, paid_at}));
}

Result<RoomPace> RoomPace::read_from(RecordReader& reader) {
  const auto header = reader.next_as<PaceHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->accounts > kMaxAccounts) return fail("the room has too many rate-limit records");
  RoomPace pace;
  for (std::uint64_t i = 0; i < header->accounts; ++i) {
    const auto account = reader.next_as<Account>();
    if (!account) return tl::unexpected<Error>(account.error());
    const bool in_order = pace.paid_at_.empty() || pace.paid_at_.rbegin()->first < account->person;
    if (!in_order || !is_secret(account->person) || !is_entry_time(account->paid_at))
      return fail("the room's rate-limit records are invalid or out of order");
    pace.paid_at_.emplace(account->person, account->paid_at);
    pace.by_time_.emplace(account->paid_at, account->person);
  }
  return pace;
}

// ---- lines ------------------------------------------------------------------------------------------------------

namespace {

struct LinesHeader {
  std::uint64_t last = 0;
  WallTime last_time;
  std::uint64_t kept = 0;
  GAVEL_FIELDS(last, last_time, kept);
};

bool is_kept(chat::LineKind kind) {
  switch (kind) {
    case chat::LineKind::said:
    case chat::LineKind::notice:
    case chat::LineKind::bid:
    case chat::LineKind::going:
    case chat::LineKind::closed:
      return true;
    case chat::LineKind::entered:
    case chat::LineKind::left:
    case chat::LineKind::lapsed:
    case chat::LineKind::serving:
      return false;
  }
  return false;
}

/// As one that was kept could be.
bool is_sound(const chat::Line& line) {
  return is_kept(line.kind) && is_user_text(line.who, 1, chat::kMaxName) && is_sayable(line.text, chat::kMostBytes) &&
         is_entry_time(line.time);
}

}  // namespace

void RoomLines::place(const Context& context, chat::Line& line) {
  if (last_ == 0 || !cluster::broken(cluster::Mistake::lines_renumbered)) ++last_;
  last_time_ = context.time;
  line.number = last_;
  line.slot = context.slot;
  line.time = context.time;
}

void RoomLines::keep(chat::Line line, std::size_t most) {
  if (!is_kept(line.kind)) return;
  text_ += line.text.size();
  bids_ += line.kind == chat::LineKind::bid ? 1 : 0;
  kept_.push_back(std::move(line));
  if (bids_ > kKeptBids) drop_first_bid();
  keep(most);
}

void RoomLines::keep(std::size_t most) {
  while (kept_.size() > most || text_ > chat::kMostKeptText) drop(kept_.begin());
}

void RoomLines::drop(std::deque<chat::Line>::iterator line) {
  text_ -= line->text.size();
  bids_ -= line->kind == chat::LineKind::bid ? 1 : 0;
  kept_.erase(line);
}

void RoomLines::drop_first_bid() {
  drop(std::find_if(kept_.begin(), kept_.end(),
                    [](const chat::Line& line) { return line.kind == chat::LineKind::bid; }));
}

std::vector<chat::Line> RoomLines::latest(std::size_t most) const {
  const auto count = static_cast<std::ptrdiff_t>(std::min(most, kept_.size()));
  return {kept_.end() - count, kept_.end()};
}

void RoomLines::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(LinesHeader{last_, last_time_, kept_.size()}));
  for (const auto& line : kept_) append_record(snapshot, wire::encode(line));
}

Result<RoomLines> RoomLines::read_from(RecordReader& reader, std::size_t keep) {
  const auto header = reader.next_as<LinesHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->kept > keep || header->last == std::numeric_limits<std::uint64_t>::max() ||
      !is_entry_time(header->last_time))
    return fail("the room's history exceeds its limits");
  RoomLines lines;
  lines.last_ = header->last;
  lines.last_time_ = header->last_time;
  for (std::uint64_t i = 0; i < header->kept; ++i) {
    auto line = reader.next_as<chat::Line>();
    if (!line) return tl::unexpected<Error>(line.error());
    const std::uint64_t before = lines.kept_.empty() ? 0 : lines.kept_.back().number;
    if (!is_sound(*line) || line->number <= before || line->number > lines.last_)
      return fail("the room's history is invalid or out of order");
    lines.text_ += line->text.size();
    lines.bids_ += line->kind == chat::LineKind::bid ? 1 : 0;
    lines.kept_.push_back(*std::move(line));
  }
  if (lines.bids_ > kKeptBids || lines.text_ > chat::kMostKeptText)
    return fail("the room's history exceeds its limits");
  return lines;
}

// ---- the room ---------------------------------------------------------------------------------------------------

namespace {

struct RoomRecord {
  std::string name;
  Bytes topic;
  bool by_invitation = false;
  chat::RoomRules rules;
  GAVEL_FIELDS(name, topic, by_invitation, rules);
};

/// Its topic is the one that its name or a key gives, and its rules are within their bounds.
bool is_sound(const RoomRecord& record) {
  if (!are_within_bounds(record.rules)) return false;
  if (!record.by_invitation) return record.topic == topic_of_public_room(record.name);
  return is_private_room(record.name) && record.topic.starts_with(topic_of_public_room("")) &&
         record.topic.size() == topic_of_private_room({Bytes(chat::kSecretBytes, '\0')}).size();
}

}  // namespace

void RoomBook::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(RoomRecord{name, topic, by_invitation, rules}));
  members.append_to(snapshot);
  standing.append_to(snapshot);
  pace.append_to(snapshot);
  lines.append_to(snapshot);
}

Result<RoomBook> RoomBook::read_from(RecordReader& reader) {
  auto record = reader.next_as<RoomRecord>();
  if (!record) return tl::unexpected<Error>(record.error());
  if (!is_sound(*record)) return fail("the snapshot contains an invalid room");
  auto members = RoomMembers::read_from(reader);
  if (!members) return tl::unexpected<Error>(members.error());
  auto standing = RoomStanding::read_from(reader);
  if (!standing) return tl::unexpected<Error>(standing.error());
  auto pace = RoomPace::read_from(reader);
  if (!pace) return tl::unexpected<Error>(pace.error());
  auto lines = RoomLines::read_from(reader, record->rules.keep);
  if (!lines) return tl::unexpected<Error>(lines.error());
  return RoomBook{std::move(record->name), std::move(record->topic), record->by_invitation, record->rules,
                  *std::move(members),     *std::move(standing),     *std::move(pace),      *std::move(lines)};
}

RoomBook public_room(std::string name, const std::string& steward) {
  RoomBook room;
  room.topic = topic_of_public_room(name);
  room.name = std::move(name);
  if (is_member_name(steward)) room.standing = RoomStanding(steward);
  return room;
}

RoomBook private_room(std::string name, const chat::Secret& key, const chat::Secret& founder) {
  RoomBook room;
  room.topic = topic_of_private_room(key);
  room.name = std::move(name);
  room.by_invitation = true;
  room.standing.appoint(founder);
  return room;
}

}  // namespace gavel
