#include "client/health/health_leader.hpp"

#include <algorithm>

#include "common/wire/delay_counters.hpp"
#include "common/wire/finding_codes.hpp"

namespace gavel::cli {
namespace {

constexpr std::uint64_t kSlowRoundTripMs = 250;
constexpr std::uint64_t kMostlyPausedPercent = 60;

const NodeAnswer* responding_node(const Sight& sight, Uid uid) {
  for (const NodeAnswer& one : sight.nodes)
    if (one.node.uid == uid && one.report) return &one;
  return nullptr;
}

std::optional<std::uint64_t> reported_counter(const Sight& sight, Uid uid, const std::string& name) {
  if (const NodeAnswer* one = responding_node(sight, uid))
    for (const wire::Counter& counter : one->report->counters)
      if (counter.name == name) return counter.value;
  return {};
}

bool is_mostly_paused(const Sight& sight, Uid uid) {
  return reported_counter(sight, uid, wire::kPausedPercentCounter).value_or(0) >= kMostlyPausedPercent;
}

/// How long this voter would wait for the nearest quorum. Empty if too few links have been measured.
std::optional<std::uint64_t> quorum_round_trip_ms(const Sight& sight, const GroupView& group, Uid voter) {
  std::vector<std::uint64_t> round_trips{0};
  for (const Uid other : group.config.voters) {
    auto measured = reported_counter(sight, voter, wire::round_trip_counter(other));
    if (!measured) measured = reported_counter(sight, other, wire::round_trip_counter(voter));
    if (measured) round_trips.push_back(*measured);
  }
  if (round_trips.size() < group.majority()) return {};
  std::ranges::sort(round_trips);
  return round_trips[group.majority() - 1];
}

bool could_lead_well(const Sight& sight, const MemberView& member) {
  const NodeAnswer* one = responding_node(sight, member.uid);
  if (one == nullptr || !one->node.is_fit() || !member.is_voter || !member.suspicion.empty()) return false;
  const auto is_about_disk = [](const wire::Alarm& alarm) {
    return alarm.code == wire::finding::kDiskSlow || alarm.code == wire::finding::kDiskStalled ||
           alarm.code == wire::finding::kDiskFailed;
  };
  return !is_mostly_paused(sight, member.uid) && std::ranges::none_of(one->report->coded_alarms, is_about_disk);
}

}  // namespace

std::optional<Finding> slow_leader_of(const Sight& sight, const GroupView& group) {
  const auto leader = std::ranges::find(group.members, true, &MemberView::is_leader);
  if (leader == group.members.end()) return {};
  const bool paused = is_mostly_paused(sight, leader->uid);
  const std::uint64_t leader_ms = quorum_round_trip_ms(sight, group, leader->uid).value_or(0);
  if (!paused && leader_ms < kSlowRoundTripMs) return {};

  const MemberView* best = nullptr;
  std::uint64_t best_ms = 0;
  for (const MemberView& member : group.members) {
    const auto round_trip = quorum_round_trip_ms(sight, group, member.uid);
    if (member.is_leader || !round_trip || !could_lead_well(sight, member)) continue;
    if (best != nullptr && best_ms <= *round_trip) continue;
    best = &member;
    best_ms = *round_trip;
  }

  std::string what = "is a slow leader: ";
  if (paused)
    what += "its process is paused or overloaded most of the time. Check its machine's CPU limit, load and swap";
  else if (best != nullptr && best_ms <= leader_ms / 2)
    what += "its round trip to a quorum takes " + std::to_string(leader_ms) + " ms, but that of " + best->name +
            " takes " + std::to_string(best_ms) + " ms. Check its network";
  else
    return {};
  if (best != nullptr) what += ", and run: gavel cluster transfer-leader " + group.title + " " + best->name;
  return Finding{Health::healthy, "alarm", leader->name, group.title, std::move(what), wire::finding::kLeaderSlow};
}

}  // namespace gavel::cli
