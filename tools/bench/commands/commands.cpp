#include "tools/bench/commands/commands.hpp"

#include <unistd.h>

#include "client/print/paint.hpp"
#include "tools/bench/report/csv.hpp"

namespace gavel::bench {

void Context::say(const std::string& text) const {
  if (target.settings.verbose || ::isatty(STDERR_FILENO) == 1) std::cerr << "gavel-bench: " << text << '\n';
}

void Context::show(const std::vector<cli::Section>& sections) const {
  if (csv) {
    for (std::size_t i = 0; i < sections.size(); ++i) std::cout << (i > 0 ? "\n" : "") << bench::csv(sections[i]);
  } else if (sections.size() == 1) {
    output().list(sections.front());
  } else {
    output().lists(sections);
  }
}

void Context::draw(const Plot& plot) const {
  const auto columns = cli::terminal_extent(STDOUT_FILENO).columns;
  output().text("\n" + text(plot, columns > 0 ? columns : 100, 16));
}

void Context::refuse_running_cluster(const std::string& reason) const {
  if (target.given) cli::fail_with(cli::Exit::usage, reason + "; omit --node, --cluster and the beacon options");
}

void add_output_option(args::Command& app, Context& context) {
  const auto store = [&context](const std::string& name) {
    context.target.settings.format = name == "table"  ? cli::Format::table
                                     : name == "json" ? cli::Format::json
                                                      : cli::Format::jsonl;
    context.csv = name == "csv";
  };
  app.add_option_function<std::string>("-o,--output", store,
                                       "Set the output format: table, json, jsonl (one row per line) or csv")
      ->check(one_of({"table", "json", "jsonl", "csv"}))
      ->default_str("table")
      ->type_name("FORMAT");
}

void add_policy_option(args::Command& command, wire::Policy& policy) {
  add_choice(command, "--policy", policy, {kOrderingPolicies.begin(), kOrderingPolicies.end()},
             "Set the ordering policy: sequencer, rotating or raft")
      ->type_name("NAME");
}

void add_cluster_options(args::Command& command, Context& context, std::size_t nodes) {
  auto& own = context.target.own;
  constexpr const char* kGroup = "Temporary cluster (used unless you pass --node, --cluster or a beacon option)";
  // All commands share `own`, so only the chosen one sets its default.
  command.preparse_callback([&own, nodes](std::size_t) { own.nodes = nodes; });
  add_number(command, "--nodes", own.nodes, 1, 64, "Start N nodes")->default_str(std::to_string(nodes))->group(kGroup);
  add_choice(command, "--durability", own.durability, {{"fsync", "fsync"}, {"memory", "memory"}},
             "Set the durability: fsync or memory")
      ->group(kGroup);
  add_policy_option(command, context.target.policy);
  add_placement_option(command, own.spread)->group(kGroup);
  command.add_option("--node-program", own.program, "Run this gavel-node (default: the one next to gavel-bench)")
      ->type_name("FILE")
      ->group(kGroup);
  add_dir_option(command, own.place)->group(kGroup);
  command.add_option("--node-option", own.extra, "Pass an option to gavel-node, such as --node-option=--heartbeat=20")
      ->allow_extra_args(false)
      ->type_name("OPTION")
      ->group(kGroup);
  command.add_flag("--keep", own.keep, "Keep the data and logs after the run")->group(kGroup);
  command
      .add_option("--pid", context.target.pids,
                  "Measure the CPU and memory use of this local node of a running cluster")
      ->allow_extra_args(false)
      ->type_name("PID");
}

}  // namespace gavel::bench
