// released: today's node beside another build of it.
#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kReleasedAbout =
    "Compare an older gavel-node with the current one under the same load\n\n"
    "Examples:\n"
    "  gavel-bench released --node-program old/gavel-node\n"
    "  gavel-bench released --node-program old/gavel-node --at-least 0.95     for git bisect run";

struct ReleasedTyped {
  std::size_t runs = 5;
  std::string length = "2s";
  double at_least = 0;
};

cli::Exit compare_released(const Context& context, const ReleasedTyped& typed) {
  if (context.target.given)
    cli::fail_with(cli::Exit::usage,
                   "released starts temporary clusters; omit --node, --cluster and the beacon options");
  if (std::isnan(typed.at_least))
    cli::fail_with(cli::Exit::usage, "--at-least: invalid ratio 'nan': expected a number");
  const Duration length = length_option("--for", typed.length);
  const auto measure = [&](std::size_t run, bool today) {
    context.say("run " + std::to_string(run) + " of " + std::to_string(typed.runs) +
                (today ? ", current version" : ", older version"));
    TargetOptions options = context.target;
    if (today) options.own.program.clear();
    return measure_basics(options, length);
  };
  const auto section = compare_in_turns("released", {"released", "RELEASED"}, {"today", "TODAY"}, typed.runs, measure);
  context.show({section});
  if (section.rows.front()["ratio"] < typed.at_least)
    cli::fail_with(cli::Exit::rejected,
                   "the throughput ratio of the current node to the older one is below --at-least");
  return cli::Exit::ok;
}

}  // namespace

void add_released_command(args::Command& app, Context& context) {
  auto* command = app.add_subcommand("released", kReleasedAbout);
  auto typed = std::make_shared<ReleasedTyped>();
  command->add_option("--runs", typed->runs, "Repeat each measurement N times and compare the medians")
      ->check(args::Range(1, 1000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command->add_option("--for", typed->length, "Run each measurement for this long")
      ->capture_default_str()
      ->type_name("DURATION");
  command->add_option("--at-least", typed->at_least, "Exit with code 3 if the throughput ratio is below this value")
      ->check(args::Range(0.0, 1000.0).description(""))
      ->type_name("RATIO");
  add_cluster_options(*command, context, 3);
  command->find_option("--node-program")
      ->required()
      ->description("Compare this older gavel-node with the one next to gavel-bench");
  command->callback(
      [&context, typed] { context.action = [&context, typed] { return compare_released(context, *typed); }; });
}

}  // namespace gavel::bench
