#include "common/group/attendance.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/group/upgrade.hpp"
#include "common/hosting/topics.hpp"
#include "common/order/applier.hpp"
#include "common/order/doubt.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::group {
namespace {

/// Between two looks at who is there: while something waits for it, and otherwise.
constexpr Duration kSoon = 100ms;
constexpr Duration kLater = 1s;
/// The sockets to an address are closed after this long without use.
constexpr Duration kUnusedAddress = 10s;
/// A new or restored group has a leader for its empty members within this time.
constexpr Duration kFirstLeader = 5s;

}  // namespace

Attendance::Attendance(Seats seats, const wire::Member& self, Lives lives, std::string name, Log log)
    : seats_(std::move(seats)), self_(self), lives_(std::move(lives)), name_(std::move(name)), log_(std::move(log)) {
  seats_.take_own(self);
}

void Attendance::use(bus::Bus& bus) {
  bus_ = &bus;
  if (group_) bus_->subscribe(hosting::topic_prefix(group_));
}

void Attendance::announce(const order::Options& options, order::ServiceVersions implemented) {
  implemented_ = implemented;
  session_options_ = std::to_string(options.session_ttl.count()) + "-" + std::to_string(options.sessions);
}

bool Attendance::sessions_agree() const { return seats_.everybody() && !sessions_differ(); }

bool Attendance::sessions_differ() const {
  return std::ranges::any_of(linked_, [](const auto& link) { return link.second.sessions_differ; });
}

hosting::MajorityClock::Peers Attendance::clock_peers(TimePoint now) const {
  hosting::MajorityClock::Peers peers;
  for (const auto& [uid, link] : linked_)
    if (now < link.heard + Seat::kGone)
      peers.push_back({.uid = uid,
                       .tells_time = link.level >= kSharesClock,
                       .uses_own_clock = link.level < kSharesClock,
                       .heard = link.heard});
  return peers;
}

Level Attendance::common_level() const {
  Level level = kLevel;
  for (const auto& [uid, link] : linked_) level = std::min(level, link.level);
  return level;
}

void Attendance::set_seats(Seats seats) {
  for (const Seat& seat : seats.all())
    if (seat.resolved() && !seats_.has(seat.at.peer))
      log_("looking for " + seat.name + " at " + seat.at.client, LogLevel::info);
  seats_ = std::move(seats);
  if (founding_) ask_whether_it_lives();  // The former first member may have founded the group since it responded.
  look_at_ = kLongAgo;
}

void Attendance::join(GroupId group, bool forms) {
  group_ = group;
  forms_ = forms;
  bus_->subscribe(hosting::topic_prefix(group));
  look_at_ = kLongAgo;  // the others learn it from this one
}

void Attendance::ask_whether_current(const order::Replica& replica, Duration patience) {
  admission_.emplace(self_, lives_, seats_.own().at.peer, patience);
  admission_->hold(group_, replica);
}

template <class Message>
void Attendance::tell(const std::string& peer, const Message& message) {
  told_[peer] = bus::steady_now();
  bus_->send_seed(peer, wire::seal(wire::Envelope{name_, {}, self_.uid, self_.incarnation}, message));
}

void Attendance::ask(const std::string& peer, wire::Returning question) {
  question.peer = seats_.own().at.peer;  // It may have changed since the start.
  tell(peer, question);
}

wire::Beacon Attendance::card(const order::Replica* replica, bool parts) const {
  const auto& at = seats_.own().at;
  const bool member = replica && !replica->blank();
  const bool held = replica && replica->held();
  const Standing standing{kLevel,
                          seats_.list(),
                          held,
                          member ? group_ : GroupId{},
                          member && !held && could_serve(*replica),
                          forms_,
                          parts,
                          member ? replica->service_version() : 1};
  return {self_.uid, self_.incarnation,   session_options_,      at.pub, at.peer, at.client,
          member,    implemented_.newest, wire::encode(standing)};
}

// ---- what the others say ----------------------------------------------------------------------------------------

Result<void> Attendance::hear(const wire::Member& from, const wire::Discovery& word, const order::Replica* replica) {
  if (const auto* beacon = std::get_if<wire::Beacon>(&word)) return hear(*beacon, replica);
  if (const auto* question = std::get_if<wire::Returning>(&word)) answer(from, *question, replica);
  if (const auto* answer = std::get_if<wire::Remembered>(&word)) return hear(from, *answer);
  return {};
}

Result<void> Attendance::hear(const wire::Beacon& beacon, const order::Replica* replica) {
  const bool copied = beacon.uid == self_.uid && beacon.peer != seats_.own().at.peer;
  if (copied && replica && replica->held())
    return fail("this data directory is a copy of that of the running member at " + beacon.client +
                "; start this member with an empty directory");
  const auto other = standing_in(beacon);
  if (!group_ && other.group && !other.returning && seats_.has(beacon.peer)) join(other.group, other.forms);
  if (group_ && other.group && other.group != group_) {
    if (!seats_.has(beacon.peer) || !gives_way(other, replica)) return {};
    return fail(
        "this data directory belongs to a different group than the member at " + beacon.client +
        ". Groups cannot be merged: keep the data of one group, and start the other members with empty directories");
  }
  if (other.version > implemented_.newest && seats_.has(beacon.peer))
    return order::check_version(implemented_, other.version);
  const auto heard = seats_.hear(bus::steady_now(), beacon);
  if (heard != Seats::Heard::stranger) parting_ = parting_ || other.parts;
  const bool leaving = heard == Seats::Heard::stranger && is_leaving(beacon.uid, replica);
  if (leaving) {  // nothing else tells it of this one, which may need its word
    if (!other.parts) tell(beacon.peer, card(replica, true));  // Two members must not reply to each other endlessly.
    if (admission_ && !admission_->has_answered(beacon.uid)) ask(beacon.peer, admission_->question());
  }
  const auto known = linked_.find(beacon.uid);
  const bool later = known == linked_.end() || known->second.incarnation < beacon.incarnation;
  const bus::Endpoints at{.client = beacon.client, .peer = beacon.peer, .pub = beacon.pub};
  // Either member may have moved without a restart. Otherwise this does nothing.
  if (heard == Seats::Heard::again) (void)bus_->connect(beacon.uid, at);
  if (heard == Seats::Heard::anew || (leaving && later)) {
    link(beacon, at);
    unlink(replica);
    look_at_ = kLongAgo;  // it may not know this one
  }
  if (knows({beacon.uid, beacon.incarnation})) {
    Link& link = linked_.at(beacon.uid);
    link.level = other.level;
    link.has_data = beacon.member;
    link.newest_version = newest_version_in(beacon);
    link.heard = bus::steady_now();
  }
  return {};
}

bool Attendance::is_too_old(Uid uid, const order::Replica* replica) const {
  if (!replica || replica->service_version() == 1) return false;
  const auto link = linked_.find(uid);
  return link != linked_.end() && link->second.newest_version < replica->service_version();
}

bool Attendance::could_serve(const order::Replica& replica) const {
  return replica.config().voters.size() >= seats_.majority();
}

/// A group with a majority of the list stays, and whoever has not joined its own yet leaves it to that one. Of two
/// without, neither can know which data are wanted.
bool Attendance::gives_way(const Standing& other, const order::Replica* replica) const {
  if (!replica) return false;
  if (other.serves && (replica->blank() || replica->held())) return true;
  return !replica->blank() && !could_serve(*replica);
}

bool Attendance::is_leaving(Uid uid, const order::Replica* replica) const {
  return uid != self_.uid && !seats_.find(uid) && replica && replica->config().is_member(uid);
}

/// Anew, if it started again: by itself the connection comes back when it sees fit.
void Attendance::link(const wire::Beacon& beacon, const bus::Endpoints& at) {
  bus_->disconnect(beacon.uid);
  if (!bus_->connect(beacon.uid, at)) return;
  const bool differ = !beacon.name.empty() && beacon.name != session_options_;
  linked_[beacon.uid] = {.incarnation = beacon.incarnation,
                         .address = at.client.substr(at.client.rfind('/') + 1),
                         .peer = at.peer,
                         .sessions_differ = differ};
  log_("member " + print(beacon.uid) + " is at " + at.client, LogLevel::info);
  if (differ)
    log_("the member at " + at.client +
             " has a different session_ttl or sessions, so the states can diverge; use the same values on all members",
         LogLevel::warn);
}

void Attendance::unlink(const order::Replica* replica) {
  std::erase_if(linked_, [&](const auto& link) {
    const bool over = !seats_.find(link.first) && !is_leaving(link.first, replica);
    if (over) bus_->disconnect(link.first);
    return over;
  });
}

void Attendance::answer(const wire::Member& from, const wire::Returning& question, const order::Replica* replica) {
  if (from.uid == self_.uid || (!seats_.has(question.peer) && !is_leaving(from.uid, replica))) return;
  if (knows(from) && is_too_old(from.uid, replica)) return;  // Without responses it never takes part.
  wire::Remembered answer;
  answer.life = from.incarnation;
  answer.lives = lives_;
  answer.running = seats_.is_elsewhere(bus::steady_now(), from.uid, question.peer);
  if (replica) {
    answer.settled = !replica->held() && replica->leader(bus::steady_now());
    auto asked = question;
    for (auto& kept : asked.groups)
      if (!kept.group) kept.group = group_;  // it belongs to none, and asks about whichever there is
    order::remember(from, asked, group_, *replica, answer);
    if (!question.groups.empty() && !question.groups.front().group)
      for (auto& known : answer.groups) known.group = {};
  }
  tell(question.peer, answer);
}

Result<void> Attendance::hear(const wire::Member& from, const wire::Remembered& answer) {
  const auto now = bus::steady_now();
  const bool is_news = !admission_ || !admission_->objections(now).contains(from.uid);
  auto objection = admission_ ? admission_->hear(now, from, answer) : std::string();
  if (founding_ && !founding_->hear(from.uid, answer))
    objection = "has seen it take part in the group, but its data directory is empty";
  if (objection.empty()) return {};
  overtaken_ = !admission_ || admission_->is_overtaken();
  if (overtaken_)
    return fail("this member's data is stale: member " + print(from.uid) + " " + objection +
                "; start it with an empty directory");
  if (is_news) log_(doubt_of_data(), LogLevel::warn);
  return {};
}

// ---- what follows -----------------------------------------------------------------------------------------------

void Attendance::look_around(const order::Replica* replica) {
  const auto follow_up = admission_ ? admission_->follow_up(bus::steady_now()) : std::nullopt;
  for (const auto& seat : seats_.all()) {
    if (&seat == &seats_.own() || !seat.resolved()) continue;
    tell(seat.at.peer, card(replica));
    if (founding_) ask(seat.at.peer, founding_->question());
    if (admission_ && !admission_->has_answered(seat.member.uid))
      ask(seat.at.peer, admission_->question());
    else if (follow_up)
      ask(seat.at.peer, *follow_up);
  }
  unlink(replica);
  for (const auto& [uid, link] : linked_)  // It must know before it stops, so that it stays until it is removed.
    if (is_leaving(uid, replica)) tell(link.peer, card(replica, true));
  std::erase_if(told_, [this](const auto& told) {
    const bool unused = told.second + kUnusedAddress < bus::steady_now();
    if (unused) bus_->forget_seed(told.first);
    return unused;
  });
  check_for_lost_data(replica);
  const auto everybody = seats_.everybody();
  const bool settled = everybody && replica && !replica->held() && replica->config() == *everybody;
  look_at_ = bus::steady_now() + (settled ? kLater : kSoon);
}

/// Names the members that have started empty, if all members respond, and the others are too few to elect a leader.
/// An empty member can fetch the log from a survivor, but it has a new ID, and so no vote.
std::string Attendance::members_lacking_quorum(const order::Replica* replica) const {
  const TimePoint now = bus::steady_now();
  if (replica && replica->leader(now)) return {};
  const bool knows_voters = replica && !replica->blank();
  const auto can_vote = [&](Uid uid) {
    if (knows_voters && !replica->config().is_voter(uid)) return false;
    if (uid == self_.uid) return knows_voters;
    return linked_.at(uid).has_data && now < linked_.at(uid).heard + Seat::kGone;
  };
  std::string names;
  for (const Seat& seat : seats_.all()) {
    if (&seat != &seats_.own() && !(seat.responds(now) && knows(seat.member))) return {};
    if (!can_vote(seat.member.uid)) names += (names.empty() ? "" : ", ") + seat.name;
  }
  std::size_t votes = can_vote(self_.uid) ? 1 : 0;
  for (const auto& [uid, link] : linked_) votes += can_vote(uid) ? 1 : 0;
  const std::size_t quorum = knows_voters ? replica->config().voters.size() / 2 + 1 : seats_.majority();
  const bool is_new = !knows_voters && votes == 0;
  return votes < quorum && !is_new ? names : "";
}

void Attendance::check_for_lost_data(const order::Replica* replica) {
  const std::string names = members_lacking_quorum(replica);
  lacks_data_since_ = names.empty() ? kNever : std::min(lacks_data_since_, bus::steady_now());
  if (lacks_data_since_ > bus::steady_now() - kFirstLeader) return lost_data_.clear();
  const std::string text =
      "the group cannot elect a leader, because too many members have lost their data: " + names +
      ". If their former directories still exist, start them on those. Otherwise restore the group from a backup with "
      "group::restore_backup. group::backup_stopped_member can take one from a surviving member";
  if (std::exchange(lost_data_, text) != text) log_(text, LogLevel::error);
}

Attendance::Verdict Attendance::verdict() {
  if (admission_ && admission_->waits())
    return admission_->admitted(bus::steady_now()).empty() ? Verdict::none : Verdict::take_part;
  if (!founding_) return Verdict::none;
  const bool lives = founding_->lives();
  const bool may_found = !group_ && &seats_.own() == &seats_.all().front();
  if (!lives && !(may_found && founding_->is_due(seats_))) return Verdict::none;
  founding_.reset();
  return lives ? Verdict::join : Verdict::found;
}

std::string Attendance::doubt_of_data() const {
  const auto name_of = [](Uid uid) { return "member " + print(uid); };
  if (auto words = order::words_of_doubt(*admission_, bus::steady_now(), name_of); !words.empty()) return words;
  if (!admission_->waits()) return {};
  return "restarted, and is waiting for a quorum of members to confirm that its data is current";
}

std::string Attendance::trouble() const {
  if (!lost_data_.empty()) return lost_data_;
  if (auto doubt = admission_ ? doubt_of_data() : std::string(); !doubt.empty()) return doubt;
  if (!founding_) return {};
  const std::string missing = seats_.missing();
  return "the group bootstraps once all members are up at the same time; waiting for " +
         (missing.empty() ? "responses" : missing);
}

std::string Attendance::absence() const {
  if (const auto checked = seats_.check_loopback(); !checked) return checked.error().message;
  for (const Seat& seat : seats_.all()) {
    if (!seat.resolved()) return "the name " + seat.name + " does not resolve yet";
    if (&seat != &seats_.own() && !seat.responds(bus::steady_now()))
      return "check that " + seat.name + " is running and reachable, and has the same key, group name and list";
  }
  return {};
}

HostStatus Attendance::status(const order::Replica* replica) const {
  using Role = HostStatus::Role;
  const TimePoint now = bus::steady_now();
  const auto known = replica ? replica->status(now) : wire::GroupStatus{};
  Slot newest = known.applied;
  for (const auto& member : known.members) newest = std::max(newest, member.applied);

  HostStatus out{.leader = {},
                 .leads = known.leader == self_.uid,
                 .term = known.promised.round,
                 .applied = known.applied,
                 .members = {}};
  for (const Seat& seat : seats_.all())
    out.members.push_back({.address = seat.name,
                           .id = seat.member.uid,
                           .alive = &seat == &seats_.own() || seat.responds(now),
                           .lag = newest.value});
  const auto row_of = [&](Uid uid) -> HostStatus::Member& {
    if (const auto row = std::ranges::find(out.members, uid, &HostStatus::Member::id); row != out.members.end())
      return *row;
    return out.members.emplace_back(
        HostStatus::Member{.address = linked_.contains(uid) ? linked_.at(uid).address : "", .id = uid});
  };
  for (const auto& member : known.members) {
    auto& row = row_of(member.uid);
    row.role = member.voter ? Role::follower : Role::learner;
    if (!replica->held()) row.alive = member.heard;  // A held replica ignores heartbeats.
    row.lag = newest.since(member.applied);
    row.is_lag_known = member.applied != Slot{};
    row.diverged = member.uid == self_.uid ? known.repairing || replica->disputed()
                                           : !known.repairing && replica->differs_from(member.uid);
  }
  if (known.leader) {
    row_of(known.leader).role = Role::leader;
    out.leader = row_of(known.leader).address;
  }
  for (auto& row : out.members) {
    if (const auto link = linked_.find(row.id); link != linked_.end()) row.newest_version = link->second.newest_version;
    if (row.id == self_.uid) row.newest_version = implemented_.newest;
  }
  if (replica && !replica->blank()) out.version = replica->service_version();
  out.version_held_back_by = holding_back(out);
  return out;
}

}  // namespace gavel::group
