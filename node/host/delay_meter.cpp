#include "node/host/delay_meter.hpp"

#include <algorithm>
#include <set>

#include "common/wire/delay_counters.hpp"
#include "common/wire/envelope.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {
namespace {

constexpr Duration kVoterPingInterval = 2s;
constexpr Duration kRoundTripExpiry = 10s;
constexpr std::size_t kRoundTripsKept = 5;

}  // namespace

TimePoint PauseSampler::sample(TimePoint now) {
  constexpr Duration kSampleInterval = 377ms;  // An odd interval does not fall in step with a CPU quota's period.
  constexpr Duration kLateTimer = 10ms;
  constexpr int kMostSamplesOfOnePause = 4;  // One long pause does not make a slow node.
  due_ = std::clamp(due_, now - kMostSamplesOfOnePause * kSampleInterval, now + kSampleInterval);
  for (; due_ <= now; due_ += kSampleInterval) {
    late_ <<= 1U;
    late_[0] = now - due_ > kLateTimer;
  }
  return due_;
}

TimePoint DelayMeter::run(TimePoint now, NodeEffects& effects) {
  if (now >= next_ping_) ping_voters(now, effects);
  if (votes_) return pauses_.sample(now);
  pauses_ = {};
  return next_ping_;
}

// A ping is an AskTime, whose response repeats the sender's number. Negating the time sets it apart from the clock's.
void DelayMeter::ping_voters(TimePoint now, NodeEffects& effects) {
  next_ping_ = now + kVoterPingInterval;
  std::set<Uid> voters;
  for (const auto& [group, hosted] : replicas_.all())
    if (const auto& config = hosted.replica->config(); !hosted.observer && config.is_voter(setup_.self.uid))
      voters.insert(config.voters.begin(), config.voters.end());
  votes_ = voters.erase(setup_.self.uid) > 0;
  std::erase_if(links_, [&voters](const auto& entry) { return !voters.contains(entry.first); });
  const wire::Envelope self{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation};
  for (const Uid uid : voters) {
    const auto peer = mesh_.peers().find(uid);
    if (peer == mesh_.peers().end() || peer->second.level < wire::AskTime::kSince || !mesh_.believes(uid)) continue;
    links_.try_emplace(uid);
    effects.peers.push_back({uid, wire::seal(self, wire::AskTime{-now.time_since_epoch()})});
  }
}

bool DelayMeter::on_response(TimePoint now, Uid from, const wire::TellTime& response) {
  const auto found = links_.find(from);
  if (found == links_.end() || response.asked >= Duration{}) return false;
  const Duration round_trip = now.time_since_epoch() + response.asked;
  Link& link = found->second;
  // After a pause, the responses to several pings arrive together. They count as one.
  if (round_trip < Duration{} || now < link.responded + kVoterPingInterval / 4) return true;
  link.responded = now;
  link.round_trips.push_back(round_trip);
  if (link.round_trips.size() > kRoundTripsKept) link.round_trips.pop_front();
  return true;
}

void DelayMeter::add_counters(TimePoint now, std::vector<wire::Counter>& counters) const {
  if (votes_) counters.push_back({wire::kPausedPercentCounter, pauses_.percent()});
  for (const auto& [uid, link] : links_) {
    if (2 * link.round_trips.size() < kRoundTripsKept || now > link.responded + kRoundTripExpiry) continue;
    std::vector<Duration> sorted(link.round_trips.begin(), link.round_trips.end());
    std::ranges::sort(sorted);
    const Duration median = sorted[(sorted.size() - 1) / 2];
    counters.push_back({wire::round_trip_counter(uid), static_cast<std::uint64_t>(median / 1ms)});
  }
}

}  // namespace gavel::host
