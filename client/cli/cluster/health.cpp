// health: is the cluster well? Every finding is a line, and the exit code says how bad it is.
#include <algorithm>
#include <iostream>

#include "client/cli/cluster/health_findings.hpp"
#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/group_probes.hpp"
#include "client/staff/readiness.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct HealthOptions {
  std::string wait;
  std::uint64_t most_lag = kUsualLag;
  std::size_t expected = 0;
  bool upgrading = false;
  bool production = false;
};

struct Verdict {
  std::vector<Finding> findings;
  Row summary;
};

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

void add_production_findings(Cluster& cluster, const Sight& sight, bool production, std::vector<Finding>& findings) {
  if (worst_of(findings) == Health::broken) return;  // The checks need a quorum.
  if (!production) {
    if (const auto gap = staff::open_despite_key(cluster))
      findings.push_back({Health::healthy, "production", "", "", gap->message, gap->code});
    return;
  }
  for (const staff::ProductionGap& gap : need(staff::production_gaps(cluster, sight.nodes))) {
    std::erase_if(findings, [&gap](const Finding& finding) { return finding.code == gap.code; });
    findings.push_back({Health::degraded, "production", "", "", gap.message, gap.code});
  }
}

Verdict examine(Context& context, const HealthOptions& options) {
  const auto seen = look_closely(context.cluster());
  if (!seen && seen.error().kind != ErrorKind::unavailable) fail_with(seen.error());
  if (!seen) return {{no_sight(seen.error())}, summary_row(seen.error())};
  const Sight& sight = *seen;
  const auto groups = groups_in(sight);
  auto findings = findings_in(sight, groups, options.most_lag, options.expected);
  for (Finding& finding : findings)
    if (finding.kind == "versions" && options.upgrading) finding.health = Health::healthy;
  add_production_findings(context.cluster(), sight, options.production, findings);
  std::ranges::stable_sort(findings, std::greater(), &Finding::health);
  Row summary = summary_row(sight, groups, findings);
  return {std::move(findings), std::move(summary)};
}

/// The summary, and the worst finding.
std::string in_one_line(const Verdict& verdict) {
  const Finding& worst = verdict.findings.front();
  if (worst.kind == "no_answer") return harmless(worst.what);
  const std::string who = worst.node + (worst.node.empty() || worst.group.empty() ? "" : " in ") + worst.group;
  return cell(verdict.summary["summary"]) + "; " +
         harmless(who + (who.empty() ? "" : ": ") + wire::with_code(worst.what, worst.code));
}

Exit exit_for(Health health) {
  return health == Health::healthy ? Exit::ok : health == Health::degraded ? Exit::internal : Exit::no_quorum;
}

void health(Context& context, const HealthOptions& options) {
  Duration patience{};
  if (!options.wait.empty()) {
    const auto wait = parse_duration(options.wait);
    if (!wait) fail_with(Exit::usage, "--wait " + wait.error().message);
    patience = *wait;
    // Somebody who is not there now may come: look again soon.
    if (!context.made) context.settings.timeout = std::min<Duration>(context.settings.timeout, 1s);
  }
  const TimePoint deadline = bus::steady_now() + patience;
  Verdict verdict = examine(context, options);
  for (std::string told; worst_of(verdict.findings) != Health::healthy && bus::steady_now() < deadline;) {
    const std::string now = in_one_line(verdict);
    if (now != told) std::cerr << "gavel: waiting: " << now << '\n';
    told = now;
    constexpr Duration kNextLook = 300ms;
    for (const TimePoint next = std::min(deadline, bus::steady_now() + kNextLook); bus::steady_now() < next;) {
      if (interrupted()) fail_with(Exit::interrupted, "");
      context.cluster().connection().turn(next);
    }
    verdict = examine(context, options);
  }
  Output output = context.output();
  const Health worst = worst_of(verdict.findings);
  if (output.for_people()) {
    output.text(cell(verdict.summary["summary"]));
    if (!verdict.findings.empty()) output.list(findings_table(verdict.findings));
  } else if (output.format() == Format::json) {
    Row all = verdict.summary;
    all["findings"] = findings_section(verdict.findings).rows;
    output.record(all, "");
  } else {
    output.lists({{"health", {}, {verdict.summary}, ""}, findings_section(verdict.findings)});
  }
  if (worst != Health::healthy) fail_with(exit_for(worst), "");
}

}  // namespace

void add_health_command(args::Command& app, Context& context) {
  auto* command =
      app.add_subcommand("health",
                         "Check the cluster and list each problem with its fix\n\n"
                         "Examples:\n"
                         "  gavel health && echo healthy\n"
                         "  gavel health --wait 30s              wait until the cluster is healthy\n"
                         "  gavel health --wait 30s --expect 3   also wait until three nodes have joined\n"
                         "  gavel health --production            also list what is unfit for real money\n"
                         "  gavel health -o json\n\n"
                         "The check sends a test read through every voter of every group.\n"
                         "Each finding ends with a code, such as [no_quorum]. The manual's troubleshooting\n"
                         "page has a section for each code.\n"
                         "Exit code 0: the cluster is healthy.\n"
                         "Exit code 1: the cluster is degraded, but every group accepts requests.\n"
                         "Exit code 5: a group has no leader, has no quorum or is stalled, or no node\n"
                         "can report the cluster's status.");
  auto* options = app.keep<HealthOptions>();
  command->add_option("--wait", options->wait, "Wait up to this long to become healthy, e.g. 30s")
      ->type_name("DURATION");
  command->add_option("--expect", options->expected, "Report a problem if there are fewer than N nodes")
      ->check(args::Range(1, 10'000).description(""))
      ->type_name("N");
  command->add_flag("--production", options->production,
                    "Also report what is not ready for real money; needs the operator key or an admin's login");
  command->add_flag("--upgrading", options->upgrading, "Treat mixed node versions as healthy");
  command->add_option("--lag", options->most_lag, "Allow a replica to lag by up to N log entries")
      ->check(args::Range(0, 1'000'000'000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command->callback(context.deferred([&context, options] { health(context, *options); }));
}

}  // namespace gavel::cli
