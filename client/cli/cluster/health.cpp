// health: is the cluster well? Every finding is a line, and the exit code says how bad it is.
#include <algorithm>
#include <iostream>

#include "client/cli/cluster/narrow_output.hpp"
#include "client/cli/commands.hpp"
#include "client/cli/program/first_contact.hpp"
#include "client/health/health_check.hpp"
#include "client/print/rows.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct HealthOptions : HealthCheck {
  std::string wait;
};

/// The summary, and the worst finding.
std::string in_one_line(const HealthReport& verdict) {
  const Finding& worst = verdict.findings.front();
  if (worst.kind == "no_answer") return harmless(worst.what);
  return cell(verdict.summary["summary"]) + "; " + harmless(wire::with_code(with_subject(worst), worst.code));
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
  HealthReport verdict = need(check_health(context.cluster(), options));
  for (std::string told; worst_of(verdict.findings) != Health::healthy && bus::steady_now() < deadline;) {
    if (would_offer_key(context)) break;
    const std::string now = in_one_line(verdict);
    if (now != told) std::cerr << "gavel: waiting: " << now << '\n';
    told = now;
    constexpr Duration kNextLook = 300ms;
    for (const TimePoint next = std::min(deadline, bus::steady_now() + kNextLook); bus::steady_now() < next;) {
      if (interrupted()) fail_with(Exit::interrupted, "");
      context.cluster().connection().turn(next);
    }
    verdict = need(check_health(context.cluster(), options));
  }
  // The command is repeated with that key, and must print only one report.
  if (has_unused_join_key(context)) fail_with(Exit::no_quorum, "");
  Output output = context.output();
  const Health worst = worst_of(verdict.findings);
  if (output.for_people()) {
    output.text(cell(verdict.summary["summary"]));
    print_findings(output, findings_table(verdict.findings), output_width());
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
  command->add_flag("--upgrading", options->upgrading,
                    "Fail only if a node is down, or a group lacks its leader or a current replica");
  command->add_option("--lag", options->most_lag, "Allow a replica to lag by up to N log entries")
      ->check(args::Range(0, 1'000'000'000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command->callback(context.deferred([&context, options] { health(context, *options); }));
}

}  // namespace gavel::cli
