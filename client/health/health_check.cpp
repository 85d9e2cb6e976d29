#include "client/health/health_check.hpp"

#include <algorithm>

#include "client/house/staff/readiness.hpp"
#include "client/remote/group_probes.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/machine_findings.hpp"

namespace gavel::cli {
namespace {

/// A group whose members do not agree on a leader yet, and that answers.
bool is_settling(const GroupView& group) {
  const bool disagree = std::any_of(group.members.begin(), group.members.end(),
                                    [](const MemberView& member) { return !member.deafness.empty(); });
  return !group.ended && (!group.leader || disagree) && !group.stands_still;
}

/// What the nodes say of themselves, and whether the groups do what they are there for.
ClusterResult<Sight> look_closely(Cluster& cluster) {
  auto seen = look_around(cluster);
  if (!seen) return seen;
  Sight& sight = *seen;
  auto probes = probe_groups(cluster.settings(), sight);
  sight.probes = probes;
  const auto groups = groups_in(sight);
  if (std::none_of(groups.begin(), groups.end(), is_settling)) return seen;
  seen = look_around(cluster, &sight);  // an election may have ended since
  if (seen) seen->probes = std::move(probes);
  return seen;
}

ClusterResult<void> add_production_findings(Cluster& cluster, const Sight& sight, bool production,
                                            std::vector<Finding>& findings) {
  if (worst_of(findings) == Health::broken) return {};  // The checks need a quorum.
  if (!production) {
    if (const auto gap = staff::open_despite_key(cluster))
      findings.push_back({Health::healthy, "production", "", "", gap->message, gap->code});
    return {};
  }
  const auto gaps = staff::production_gaps(cluster, sight.nodes);
  if (!gaps) return fail(gaps.error());
  for (const staff::ProductionGap& gap : *gaps) {
    std::erase_if(findings, [&gap](const Finding& one) { return one.code == gap.code; });
    // The kind "production" is standing advice, which sends no alert.
    const char* kind = gap.code == wire::finding::kNoPaymentService ? "alarm" : "production";
    findings.push_back({Health::degraded, kind, "", "", gap.message, gap.code});
  }
  for (const staff::ProductionGap& advice : staff::production_advice(sight.nodes))
    findings.push_back({Health::healthy, "production", "", "", advice.message, advice.code});
  return {};
}

}  // namespace

ClusterResult<HealthReport> check_health(Cluster& cluster, const HealthCheck& check) {
  const auto seen = look_closely(cluster);
  if (!seen && seen.error().kind != ErrorKind::unavailable) return fail(seen.error());
  if (!seen) return HealthReport{{no_sight(seen.error())}, summary_row(seen.error())};
  const auto groups = groups_in(*seen);
  auto findings = findings_in(*seen, groups, check.most_lag, check.expected, check.upgrading);
  for (Finding& one : findings)
    if (check.production && wire::finding::is_for_production(one.code)) one.health = Health::degraded;
  if (const auto added = add_production_findings(cluster, *seen, check.production, findings); !added)
    return fail(added.error());
  std::ranges::stable_sort(findings, std::greater(), &Finding::health);
  Row summary = summary_row(*seen, groups, findings);
  return HealthReport{std::move(findings), std::move(summary)};
}

std::string with_subject(const Finding& finding) {
  const std::string subject =
      finding.node + (finding.node.empty() || finding.group.empty() ? "" : " in ") + finding.group;
  return subject + (subject.empty() ? "" : ": ") + finding.what;
}

}  // namespace gavel::cli
