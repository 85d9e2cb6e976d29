#include "client/print/options.hpp"

#include <unistd.h>

#include "client/print/rows.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/report/csv.hpp"

namespace gavel::bench {
namespace {

std::string check_policy(const std::string& name) {
  return wire::policy_named(name) ? std::string()
                                  : "unknown policy '" + name + "': expected sequencer, rotating or raft";
}

std::string check_durability(const std::string& name) {
  return name == "fsync" || name == "memory" ? std::string()
                                             : "unknown durability '" + name + "': expected fsync or memory";
}

}  // namespace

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

args::Option* add_placement_option(args::Command& app, bool& spread) {
  return app
      .add_option_function<std::string>(
          "--placement", [&spread](const std::string& how) { spread = how == "spread"; },
          "Pin each node to its share of the cores (spread), or let the system schedule it (any)")
      ->check([](const std::string& how) {
        return how == "spread" || how == "any" ? std::string() : "invalid value '" + how + "': expected spread or any";
      })
      ->default_str(spread ? "spread" : "any")
      ->type_name("HOW");
}

void add_output_option(args::Command& app, Context& context) {
  static const std::map<std::string, cli::Format> kFormats{{"table", cli::Format::table},
                                                           {"json", cli::Format::json},
                                                           {"jsonl", cli::Format::jsonl},
                                                           {"csv", cli::Format::jsonl}};
  app.add_option_function<std::string>(
         "-o,--output",
         [&context](const std::string& name) {
           context.target.settings.format = kFormats.at(name);
           context.csv = name == "csv";
         },
         "Set the output format: table, json, jsonl (one row per line) or csv")
      ->check([](const std::string& name) {
        return kFormats.contains(name)
                   ? std::string()
                   : "unknown format '" + cli::harmless(name.substr(0, 40)) + "': expected table, json, jsonl or csv";
      })
      ->default_str("table")
      ->type_name("FORMAT");
}

void add_policy_option(args::Command& command, wire::Policy& policy) {
  command
      .add_option_function<std::string>(
          "--policy",
          [&policy](const std::string& name) { policy = wire::policy_named(name).value_or(wire::Policy::sequencer); },
          "Set the ordering policy: sequencer, rotating or raft")
      ->check(check_policy)
      ->default_str("sequencer")
      ->type_name("NAME");
}

void add_cluster_options(args::Command& command, Context& context, std::size_t nodes) {
  auto& own = context.target.own;
  constexpr const char* kGroup = "Temporary cluster (used unless you pass --node, --cluster or a beacon option)";
  command
      .add_option_function<std::size_t>(
          "--nodes", [&own](std::size_t count) { own.nodes = count; },
          "Start N nodes (default: " + std::to_string(nodes) + ")")
      ->check(args::Range(1, 64).description(""))
      ->type_name("N")
      ->group(kGroup);
  command.add_option("--durability", own.durability, "Set the durability: fsync or memory")
      ->check(check_durability)
      ->capture_default_str()
      ->type_name("HOW")
      ->group(kGroup);
  add_policy_option(command, context.target.policy);
  add_placement_option(command, own.spread)->group(kGroup);
  command.add_option("--node-program", own.program, "Run this gavel-node (default: the one next to gavel-bench)")
      ->type_name("FILE")
      ->group(kGroup);
  command
      .add_option("--dir", own.place, "Store the data in this directory (default: the system's temporary directory)")
      ->type_name("DIR")
      ->group(kGroup);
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
  command.preparse_callback([&own, nodes](std::size_t) { own.nodes = nodes; });
}

Duration length_option(const std::string& option, const std::string& text) {
  const Duration length = cli::duration_option(option, text);
  if (length <= 0s)
    cli::fail_with(cli::Exit::usage, option + ": the duration must be positive, such as " + option + " 10s");
  return length;
}

Duration sync_delay_option(const std::string& text) {
  const Duration delay = length_option("--sync-delay", text);
  if (delay > 2s)
    cli::fail_with(cli::Exit::usage, "--sync-delay: the delay must be at most 2s, such as --sync-delay 400ms");
  return delay;
}

}  // namespace gavel::bench
