#include "common/group/member_clock.hpp"

#include <algorithm>
#include <utility>

namespace gavel::group {
namespace {

constexpr Duration kClockInterval = 100ms;
/// A member that does not know the time waits this long after one response, to decide with the others too.
constexpr Duration kOtherResponses = 10ms;

}  // namespace

MemberClock::MemberClock(std::string name, const wire::Member& self, const Attendance& attendance, Attendance::Log log)
    : setup_{.name = std::move(name), .self = self, .always_hurries = true},
      attendance_(attendance),
      log_(std::move(log)),
      clock_(std::in_place, setup_, bus::now()) {}

Now MemberClock::now() {
  const Now now = clock_->tell(bus::now());
  // Under the rotating policy a follower stamps entries too, and its guess may be its own system clock.
  return now.sure ? now : Now{.at = now.at, .wall = {}, .sure = false};
}

void MemberClock::begin(const order::Replica& replica, bus::Bus& bus) {
  // The wait for all voters' clocks starts now, however long this member has waited for the group.
  clock_.emplace(setup_, bus::now());
  sleep_ = {};
  clock_->begin_after(replica.time(now()));
  run_at_ = kLongAgo;
  run(replica, bus);
}

void MemberClock::run(const order::Replica& replica, bus::Bus& bus) {
  if (bus::steady_now() < run_at_) return;
  if (const Duration slept = sleep_.take(); slept > Duration{}) clock_->skip(slept);
  const TimePoint at = now().at;
  run_at_ = at + kClockInterval;
  // With `open`, an error of an hour would last 1,000 hours, and the library has no command that corrects it.
  const hosting::MajorityClock::Keepers keepers{.keeper = replica.leader(at), .voters = voters(replica), .open = false};
  for (const Uid uid : clock_->run(at, keepers, attendance_.clock_peers(at))) bus.send(uid, clock_->question(at));
  log_changes();
}

/// A founder or a restored member is the only voter at first, but its clock must not decide alone.
std::vector<Uid> MemberClock::voters(const order::Replica& replica) const {
  const Seats& seats = attendance_.seats();
  if (replica.config().voters.size() >= seats.majority()) return replica.config().voters;
  std::vector<Uid> listed;
  for (const Seat& seat : seats.all()) listed.push_back(seat.member.uid);  // A silent member counts, with the ID 0.
  std::ranges::sort(listed);
  return listed;
}

void MemberClock::hear(const wire::Member& from, const wire::Discovery& message, bus::Bus& bus) {
  if (!attendance_.knows(from)) return;
  if (const auto* question = std::get_if<wire::AskTime>(&message))
    bus.send(from.uid, clock_->answer(now().at, *question));
  const auto* answer = std::get_if<wire::TellTime>(&message);
  if (!answer || run_at_ == kNever) return;
  clock_->on(bus::steady_now(), from.uid, *answer);
  if (!clock_->known()) run_at_ = std::min(run_at_, bus::steady_now() + kOtherResponses);
}

void MemberClock::log_changes() {
  const std::string error = clock_->error_in_words();
  if (std::exchange(warned_, !error.empty()) == !error.empty()) return;
  log_(warned_ ? "this member's system clock is " + error +
                     " the group's time, which follows the clocks of a quorum; synchronize all clocks with NTP"
               : "this member's system clock agrees with the group's time again",
       warned_ ? LogLevel::warn : LogLevel::info);
}

}  // namespace gavel::group
