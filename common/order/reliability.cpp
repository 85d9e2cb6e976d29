#include "common/order/reliability.hpp"

#include <algorithm>
#include <utility>

#include "common/order/timeouts.hpp"

namespace gavel::order {
namespace {

constexpr int kHeartbeatsPerGap = 20;  // One gap is forgiven in this time.
constexpr int kGapsTolerated = 3;
constexpr int kGapsRemembered = 8;
constexpr int kHoldDownsOfLongReign = 10;
constexpr int kShortReignsCounted = 4;

}  // namespace

void Reliability::on_beat(Uid from, const wire::Beat& beat, TimePoint now) {
  auto& record = records_[from];
  if (const auto* peer = peers_.find(from)) {
    // A follower may skip every second heartbeat.
    const Duration usual = options_.heartbeat * (peer->beat.role == wire::Role::leader ? 1 : 2);
    const Duration cost = kHeartbeatsPerGap * options_.heartbeat;
    if (now - peer->heard > usual + options_.heartbeat * 3 / 4)
      record.gaps_until = std::min(std::max(record.gaps_until, now) + cost, now + kGapsRemembered * cost);
  }
  const auto track = [now](TimePoint& since, bool holds) { since = holds ? std::min(since, now) : kNever; };
  track(record.steady_since, beat.eligible && peers_.hears(from, now) && (!lossy(from, now) || all_lossy(now)));
  // A heartbeat also lacks an ack if the sender's disk has failed or its log is blank.
  track(record.promising_since, !beat.ack && !beat.draining && beat.last);
  // A leader that has stepped down follows no one, and keeps its time until it is reported as failed.
  if (beat.following) track(record.leading_since, beat.role == wire::Role::leader);
  if (record.leading_since <= now - kHoldDownsOfLongReign * options_.hold_down) record.short_reigns = 0;
}

void Reliability::leader_failed(Uid leader, TimePoint now) {
  auto& record = records_[leader];
  const auto since = std::exchange(record.leading_since, kNever);
  if (since != kNever && now - since < kHoldDownsOfLongReign * options_.hold_down) ++record.short_reigns;
}

void Reliability::forget() {
  std::erase_if(records_, [this](const auto& item) { return peers_.find(item.first) == nullptr; });
}

Reliability::Record Reliability::record_of(Uid uid) const {
  const auto found = records_.find(uid);
  return found == records_.end() ? Record{} : found->second;
}

bool Reliability::lossy(Uid uid, TimePoint now) const {
  return record_of(uid).gaps_until > now + kGapsTolerated * kHeartbeatsPerGap * options_.heartbeat;
}

bool Reliability::all_lossy(TimePoint now) const {
  const auto heard = peers_.heard(now);
  return heard.size() > 1 && std::all_of(heard.begin(), heard.end(), [&](Uid uid) { return lossy(uid, now); });
}

bool Reliability::steady(Uid uid, TimePoint now) const {
  return record_of(uid).steady_since <= now - options_.hold_down;
}

bool Reliability::fit_to_lead(Uid uid, TimePoint now) const {
  const auto record = record_of(uid);
  return record.steady_since <= now - doubled(options_.hold_down, record.short_reigns, kShortReignsCounted);
}

bool Reliability::promising(Uid uid, TimePoint now) const {
  const auto since = record_of(uid).promising_since;
  return since != kNever && now - since < 20 * options_.election_timeout;
}

}  // namespace gavel::order
