#include "tools/sniffer/diagnosis/message_loss.hpp"

#include <algorithm>
#include <vector>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kLossIntervals = 40;
/// Gaps within this many intervals are one episode, so that a single interruption is not taken for steady loss.
constexpr std::size_t kIntervalsPerEpisode = 3;

struct LossThreshold {
  std::uint64_t episodes;
  std::uint64_t gaps;
  std::uint64_t entries_per_gap;
  std::uint64_t times_the_peers;  ///< Under load, messages overtake each other, and all nodes ask for repairs.
};
// The wide margin between the two keeps the diagnosis from flickering.
constexpr LossThreshold kLossBegins{4, 6, 25, 3};
constexpr LossThreshold kLossContinues{1, 1, 200, 1};

struct LossEvidence {
  std::uint64_t episodes = 0;
  std::uint64_t gaps = 0;
  std::uint64_t entries = 0;
};

LossEvidence loss_evidence_in(const std::deque<Reception>& history) {
  // Repairs are rate-limited, so more entries than this in one interval cause no more requests.
  constexpr std::uint64_t kMostCountedEntries = 100;
  LossEvidence evidence;
  for (std::size_t index = 0, episode_ends = 0; index < history.size(); ++index) {
    const std::uint64_t gaps = history[index].repairs + history[index].heartbeat_gaps;
    evidence.gaps += gaps;
    evidence.entries += std::min(history[index].entries, kMostCountedEntries);
    if (gaps == 0 || index < episode_ends) continue;
    ++evidence.episodes;
    episode_ends = index + kIntervalsPerEpisode;
  }
  return evidence;
}

/// Idle peers are left out, because they say nothing about the load.
std::uint64_t median_gaps_of_peers(const std::map<Uid, LossEvidence>& nodes, Uid node) {
  std::vector<std::uint64_t> gaps;
  for (const auto& [peer, evidence] : nodes)
    if (peer != node && 4 * evidence.entries >= nodes.at(node).entries) gaps.push_back(evidence.gaps);
  std::ranges::sort(gaps);
  return gaps.empty() ? 0 : gaps[gaps.size() / 2];
}

}  // namespace

void MessageLoss::add_interval(const Receptions& latest) {
  std::erase_if(history_, [&latest](const auto& item) { return !latest.contains(item.first); });
  std::map<Uid, LossEvidence> nodes;
  for (const auto& [node, reception] : latest) {
    auto& history = history_[node];
    history.push_back(reception);
    if (history.size() > kLossIntervals) history.pop_front();
    nodes[node] = loss_evidence_in(history);
  }
  std::set<Uid> lossy;
  for (const auto& [node, evidence] : nodes) {
    const LossThreshold& needed = affects(node) ? kLossContinues : kLossBegins;
    if (evidence.episodes >= needed.episodes && evidence.gaps >= needed.gaps &&
        evidence.gaps * needed.entries_per_gap >= evidence.entries &&
        evidence.gaps > needed.times_the_peers * median_gaps_of_peers(nodes, node))
      lossy.insert(node);
  }
  lossy_ = std::move(lossy);
}

}  // namespace gavel::sniffer
