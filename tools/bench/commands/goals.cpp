// goals: short benchmarks, compared with their targets.
#include "tools/bench/goals/goals.hpp"

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kGoalsAbout =
    "Run short benchmarks on temporary clusters, and compare the results with their targets\n\n"
    "Examples:\n"
    "  gavel-bench goals                              medians of five one-second runs\n"
    "  gavel-bench goals --runs 1 -o json\n"
    "  gavel-bench goals --peers peers.json           include results from another program";

struct GoalsTyped {
  std::size_t runs = 5;
  Duration length = 1s;
  std::string peers;
  bool strict = false;
};

std::vector<Goal> read_peers(const std::string& file) {
  if (file.empty()) return {};
  auto goals = parse_goals(read_file("--peers", file));
  if (!goals) cli::fail_with(cli::Exit::usage, "--peers " + file + ": " + goals.error().message);
  return *std::move(goals);
}

cli::Exit goals(const Context& context, const GoalsTyped& typed) {
  context.refuse_running_cluster("goals starts temporary clusters");
  const auto peers = read_peers(typed.peers);
  const GoalsOptions options{.runs = typed.runs, .length = typed.length, .cluster = context.target.own};
  auto all = measure_goals(options, context.progress());
  all.insert(all.end(), peers.begin(), peers.end());
  auto section = table("goals", {{"what", "WHAT"},
                                 {"value", "MEASURED"},
                                 {"unit", "UNIT"},
                                 {"wanted", "WANTED"},
                                 {"goal", "GOAL"},
                                 {"verdict", ""}});
  bool reached = true;
  for (const Goal& goal : all) {
    section.rows.push_back(row(goal));
    reached = reached && goal.reached();
  }
  context.show({section});
  return reached || !typed.strict ? cli::Exit::ok : cli::Exit::rejected;
}

}  // namespace

void add_goals_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "goals", kGoalsAbout, goals);
  add_repetition_options(command, typed.runs, typed.length);
  command.add_option("--peers", typed.peers, "Append results of other programs from this JSON file")->type_name("FILE");
  command.add_flag("--strict", typed.strict, "Exit with code 3 if a target is missed");
  add_cluster_options(command, context, 3);
}

}  // namespace gavel::bench
