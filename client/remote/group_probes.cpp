#include "client/remote/group_probes.hpp"

#include <algorithm>
#include <vector>

#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

constexpr Duration kPatience = 2s;
/// Far below what a gateway takes of one client at once.
constexpr std::size_t kAtOnce = 256;

/// Those that this node votes in, and that go on.
std::vector<GroupId> groups_of(const NodeAnswer& one, const Sight& sight) {
  std::vector<GroupId> groups;
  if (!one.report) return groups;
  for (const auto& status : one.report->groups) {
    const auto auction = sight.auctions.find(status.group);
    const bool ended = auction != sight.auctions.end() && auction->second.outcome;
    if (!ended && !status.observer && status.config.is_voter(one.node.uid)) groups.push_back(status.group);
  }
  return groups;
}

/// Which of them answered; those that it had no time to ask are left out.
std::map<GroupId, bool> ask_through(const Settings& settings, const std::string& endpoint,
                                    const std::vector<GroupId>& groups) {
  std::map<GroupId, bool> answered;
  const Duration patience = std::min(settings.timeout, kPatience);
  const TimePoint until = bus::steady_now() + patience;
  const TimePoint last_question = until - patience / 2;  // whoever is asked has time to answer
  Settings labelled = settings;
  labelled.label = "gavel-health";  // The nodes' taps report other clients' empty queries as malformed.
  Connection connection(labelled, endpoint);
  std::size_t under_way = 0;
  for (auto next = groups.begin(); !interrupted();) {
    const TimePoint now = bus::steady_now();
    const Duration network =
        (client::kRoundTripsToConnect + client::kRoundTripsToRequest) * connection.client().round_trip();
    const Duration timeout = std::max(until - now, patience / 2);
    for (; next != groups.end() && under_way < kAtOnce && now < last_question + network; ++next, ++under_way)
      // No service knows an empty question, and each refuses it only when its turn has come.
      connection.begin_query(*next, {}, timeout, [&, group = *next](const client::Outcome& outcome) {
        --under_way;
        // Its auction was closed and cleared away a moment ago.
        if (outcome.kind != client::OutcomeKind::unknown_group)
          answered[group] = outcome.kind == client::OutcomeKind::ok;
      });
    if (under_way == 0) break;
    connection.turn(kNever);  // each query has a deadline
  }
  return answered;
}

}  // namespace

GroupProbes probe_groups(const Settings& settings, const Sight& sight) {
  std::vector<std::map<GroupId, bool>> answered(sight.nodes.size());
  at_once(sight.nodes.size(), [&](std::size_t i) {
    const auto groups = groups_of(sight.nodes[i], sight);
    const NodeAnswer& one = sight.nodes[i];
    if (!groups.empty())
      answered[i] = ask_through(settings, one.reached_at.empty() ? one.node.endpoints.client : one.reached_at, groups);
  });
  GroupProbes probes;
  for (std::size_t i = 0; i < answered.size(); ++i)
    for (const auto& [group, came] : answered[i]) probes[group][sight.nodes[i].node.uid] = came;
  return probes;
}

}  // namespace gavel::cli
