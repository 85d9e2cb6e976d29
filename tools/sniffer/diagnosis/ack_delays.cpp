#include "tools/sniffer/diagnosis/ack_delays.hpp"

#include <algorithm>

namespace gavel::sniffer {
namespace {

constexpr Duration kSampleEvery = 100ms;
constexpr std::size_t kMostSamples = 48;
constexpr std::size_t kFewestSamples = 3;
constexpr Duration kSampleWindow = 3s;
/// Under light traffic, the window grows up to this length until it has enough samples.
constexpr Duration kLongestSampleWindow = 15s;

}  // namespace

bool AckDelays::ordered(Slot index, WallTime at) {
  if (!samples_.empty() && at - samples_.front().at < kSampleEvery) return false;
  samples_.push_front({index, at});
  if (samples_.size() > kMostSamples) samples_.pop_back();
  return true;
}

void AckDelays::acknowledged(Uid replica, Slot durable, WallTime at) {
  for (Sample& sample : samples_)
    if (sample.closed || (sample.index <= durable && !sample.acks.try_emplace(replica, at - sample.at).second)) return;
}

void AckDelays::committed(Slot index, const std::vector<Uid>& voters, WallTime at) {
  for (Sample& sample : samples_) {
    if (sample.index <= index) return;
    std::vector<Duration> delays;
    for (const Uid voter : voters)
      if (const auto ack = sample.acks.find(voter); ack != sample.acks.end() && ack->second)
        delays.push_back(*ack->second);
    std::sort(delays.begin(), delays.end());
    if (delays.size() > voters.size() / 2) sample.uncommitted = at - sample.at - delays[voters.size() / 2];
  }
}

void AckDelays::excuse(Uid replica) {
  for (Sample& sample : samples_)
    if (!sample.acks.try_emplace(replica).second) return;
}

void AckDelays::begin_term() {
  for (Sample& sample : samples_) sample.closed = true;
}

void AckDelays::discard_after(WallTime at) {
  while (!samples_.empty() && samples_.front().at > at) samples_.pop_front();
}

template <class Measure>
std::optional<AckDelays::Summary> AckDelays::summarize(WallTime now, Measure measure) const {
  std::vector<Duration> delays;
  for (const Sample& sample : samples_) {
    if (now - sample.at > (delays.size() < kFewestSamples ? kLongestSampleWindow : kSampleWindow)) break;
    if (const std::optional<Duration> delay = measure(sample)) delays.push_back(*delay);
  }
  if (delays.empty()) return std::nullopt;
  std::sort(delays.begin(), delays.end());
  return Summary{delays[delays.size() / 2], delays.size() < kFewestSamples ? Duration{} : delays[delays.size() / 4]};
}

std::optional<AckDelays::Summary> AckDelays::of(Uid replica, WallTime now) const {
  return summarize(now, [&](const Sample& sample) -> std::optional<Duration> {
    if (const auto ack = sample.acks.find(replica); ack != sample.acks.end()) return ack->second;
    // An outstanding ack counts with its age, so that a replica that never acknowledges is slow too.
    if (!sample.closed && now - sample.at > 4 * kNoticeable) return now - sample.at;
    return std::nullopt;
  });
}

std::optional<AckDelays::Summary> AckDelays::of_commits(WallTime now) const {
  return summarize(now, [now](const Sample& sample) -> std::optional<Duration> {
    if (!sample.closed && now - sample.at > 4 * kNoticeable) return sample.uncommitted;
    return std::nullopt;
  });
}

}  // namespace gavel::sniffer
