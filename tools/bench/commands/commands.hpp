// The program's commands, each declared to CLI11 in a file of its own. What is to be done stands in Context::action,
// and runs when the whole line has been understood; it returns the exit code.
#pragma once

#include <array>
#include <functional>
#include <iostream>
#include <memory>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "tools/bench/cluster/target.hpp"
#include "tools/bench/commands/options.hpp"
#include "tools/bench/report/figures.hpp"
#include "tools/bench/report/plot.hpp"

namespace gavel::bench {

inline constexpr std::array<std::pair<const char*, wire::Policy>, 3> kOrderingPolicies{
    {{"sequencer", wire::Policy::sequencer}, {"rotating", wire::Policy::rotating}, {"raft", wire::Policy::raft}}};
/// Nodes refuse a longer delay.
inline constexpr Duration kLongestSyncDelay = 2s;

struct Context {
  TargetOptions target;
  std::function<cli::Exit()> action;
  /// As comma-separated values, whatever the format.
  bool csv = false;

  /// One list, or several under their names.
  void show(const std::vector<cli::Section>& sections) const;
  /// Draws the plot as text, if the output is for people.
  void draw(const Plot& plot) const;
  cli::Output output() const { return cli::Output(std::cout, target.settings.format, cli::wants_colour()); }
  /// A line on stderr about what is under way: at a terminal, or with --verbose.
  void say(const std::string& text) const;
  /// Passes say() to a measurement.
  std::function<void(const std::string&)> progress() const { return std::bind_front(&Context::say, this); }
  /// Throws Failure{usage} with this reason if the user has named a running cluster.
  void refuse_running_cluster(const std::string& reason) const;
};

inline std::string run_of(std::size_t run, std::size_t runs) {
  return "run " + std::to_string(run) + " of " + std::to_string(runs);
}

/// Adds a command that calls `run`. Returns it with the variables for its options.
template <class Typed>
std::pair<args::Command&, Typed&> add_command(args::Command& app, Context& context, const char* name, const char* about,
                                              cli::Exit (*run)(const Context&, const Typed&)) {
  auto* command = app.add_subcommand(name, about);
  auto* typed = app.keep<Typed>();
  command->callback(
      [&context, typed, run] { context.action = [&context, typed, run] { return run(context, *typed); }; });
  return {*command, *typed};
}

/// -o, with csv as one more format than `gavel` has.
void add_output_option(args::Command& app, Context& context);
void add_policy_option(args::Command& command, wire::Policy& policy);
/// --nodes, --durability and what else there is to choose about a cluster of one's own.
void add_cluster_options(args::Command& command, Context& context, std::size_t nodes);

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
