// The program's commands, each declared to CLI11 in a file of its own. What is to be done stands in Context::action,
// and runs when the whole line has been understood; it returns the exit code.
#pragma once

#include <functional>
#include <iostream>
#include <memory>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "common/args/args.hpp"
#include "tools/bench/cluster/target.hpp"

namespace gavel::bench {

struct Context {
  TargetOptions target;
  std::function<cli::Exit()> action;
  /// As comma-separated values, whatever the format.
  bool csv = false;

  /// One list, or several under their names.
  void show(const std::vector<cli::Section>& sections) const;
  cli::Output output() const { return cli::Output(std::cout, target.settings.format, cli::wants_colour()); }
  /// A line on stderr about what is under way: at a terminal, or with --verbose.
  void say(const std::string& text) const;
};

/// -o, with csv as one more format than `gavel` has.
void add_output_option(args::Command& app, Context& context);
/// `--placement spread` or `any`; as it stands by default.
args::Option* add_placement_option(args::Command& app, bool& spread);
void add_policy_option(args::Command& command, wire::Policy& policy);
/// --nodes, --durability and what else there is to choose about a cluster of one's own.
void add_cluster_options(args::Command& command, Context& context, std::size_t nodes);
/// A length of time as it was typed for that option; more than nothing. Throws Failure{usage}.
Duration length_option(const std::string& option, const std::string& text);
/// The same for --sync-delay, which nodes limit.
Duration sync_delay_option(const std::string& text);

void add_bids_command(args::Command& app, Context& context);
void add_reads_command(args::Command& app, Context& context);
void add_policies_command(args::Command& app, Context& context);
void add_library_command(args::Command& app, Context& context);
void add_likes_command(args::Command& app, Context& context);
void add_limits_command(args::Command& app, Context& context);
void add_failover_command(args::Command& app, Context& context);
void add_idle_command(args::Command& app, Context& context);
void add_pool_command(args::Command& app, Context& context);
void add_soak_command(args::Command& app, Context& context);
void add_growth_command(args::Command& app, Context& context);
void add_shop_command(args::Command& app, Context& context);
void add_keys_command(args::Command& app, Context& context);
void add_sales_command(args::Command& app, Context& context);
void add_web_command(args::Command& app, Context& context);
void add_https_command(args::Command& app, Context& context);
void add_rush_command(args::Command& app, Context& context);
void add_released_command(args::Command& app, Context& context);
void add_goals_command(args::Command& app, Context& context);

}  // namespace gavel::bench
