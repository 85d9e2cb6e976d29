#include "node/directory/domain_plan.hpp"

#include <algorithm>
#include <functional>
#include <string_view>
#include <utility>

#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

/// Shared by all members that are no longer in the cluster, whose labels are unknown.
constexpr std::size_t kUnknownDomain = SIZE_MAX;

Candidate::Condition condition_of(const directory::NodeRecord& node) {
  using enum Candidate::Condition;
  if (node.life == directory::Life::lost) return lost;
  if (node.is_leaving()) return leaving;
  return node.life == directory::Life::up ? up : down;
}

/// Returns every node as a candidate that is not a member.
std::vector<Candidate> all_candidates(const DirectoryState& state) {
  std::vector<Candidate> all;
  std::map<std::string_view, std::size_t> numbers;
  for (const auto& [uid, node] : state.nodes) {
    const std::string_view label = state.placement.domain_of(uid);
    const std::size_t domain = label.empty() ? all.size() : numbers.try_emplace(label, all.size()).first->second;
    all.push_back({uid, domain, condition_of(node), false});
  }
  return all;
}

}  // namespace

DomainPlan::DomainPlan(const DirectoryState& state, const std::map<Uid, NodeLoad>& loads, Uid gone)
    : placement_(state.placement) {
  for (const Candidate& one : all_candidates(state))
    if (one.uid != gone) hosts_.push_back({one, loads.at(one.uid)});
  sort_hosts();
}

std::vector<Uid> DomainPlan::new_group(std::uint32_t chosen) const { return spread(candidates_for({}), chosen); }

Seats DomainPlan::changes(const Seats& present) {
  // A move can free capacity that an earlier group needs, so the plan repeats until nothing moves. Every move improves
  // its group, and the limit only bounds the time that one log entry takes.
  static constexpr int kMostPasses = 16;
  Seats planned = present;
  std::multimap<Candidate::Condition, Seats::value_type*, std::greater<>> by_urgency;
  for (auto& group : planned) {
    const auto worst = worst_of(group.second);
    if (cluster::broken(cluster::Mistake::never_moves_back) && worst <= Candidate::Condition::down) continue;
    by_urgency.emplace(worst, &group);
  }
  bool moved = true;
  for (int pass = 0; moved && pass < kMostPasses; ++pass) {
    moved = false;
    for (const auto& [urgency, group] : by_urgency) {
      auto& [id, members] = *group;
      auto better = spread(candidates_for(members), placement_.replicas_of(id));
      if (better == members) continue;
      move_load(members, better);
      members = std::move(better);
      moved = true;
    }
  }
  std::erase_if(planned, [&](const auto& group) { return group.second == present.at(group.first); });
  return planned;
}

std::vector<Candidate> DomainPlan::candidates_for(const std::vector<Uid>& members) const {
  std::vector<Candidate> candidates;
  std::vector<Uid> removed = members;
  for (const Host& host : hosts_) {
    Candidate one = host.candidate;
    one.member = std::erase(removed, one.uid) != 0;
    if (one.member || (one.condition == Candidate::Condition::up && host.load.used < host.load.capacity))
      candidates.push_back(one);
  }
  for (const Uid uid : removed) candidates.push_back({uid, kUnknownDomain, Candidate::Condition::removed, true});
  return candidates;
}

Candidate::Condition DomainPlan::worst_of(const std::vector<Uid>& members) const {
  auto worst = Candidate::Condition::up;
  for (const Candidate& one : candidates_for(members)) worst = std::max(worst, one.condition);
  return worst;
}

void DomainPlan::move_load(const std::vector<Uid>& from, const std::vector<Uid>& to) {
  for (Host& host : hosts_) {
    if (std::ranges::binary_search(from, host.candidate.uid)) --host.load.used;
    if (std::ranges::binary_search(to, host.candidate.uid)) ++host.load.used;
  }
  sort_hosts();
}

void DomainPlan::sort_hosts() {
  std::sort(hosts_.begin(), hosts_.end(), [](const Host& a, const Host& b) {
    return a.load.used != b.load.used ? a.load.used < b.load.used : a.candidate.uid > b.candidate.uid;
  });
}

std::vector<Uid> spread_voters(const DirectoryState& state) {
  const std::vector<Uid> voters = voters_wanted(state);
  std::map<std::uint64_t, Candidate> by_seniority;
  for (Candidate one : all_candidates(state)) {
    one.member = std::ranges::binary_search(voters, one.uid);
    if (one.member || one.condition == Candidate::Condition::up)
      by_seniority.emplace(state.nodes.at(one.uid).joined, one);
  }
  std::vector<Candidate> candidates;
  for (const auto& [joined, one] : by_seniority) candidates.push_back(one);
  return spread(candidates, directory::kMaxVoters);
}

}  // namespace gavel
