// released: today's node beside another build of it.
#include <cmath>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kReleasedAbout =
    "Measure a former gavel-node and today's on the same load, in turns\n\n"
    "Examples:\n"
    "  gavel-bench released --node-program old/gavel-node\n"
    "  gavel-bench released --node-program old/gavel-node --at-least 0.95     for git bisect run";

struct ReleasedTyped {
  std::size_t runs = 5;
  std::string length = "2s";
  double at_least = 0;
};

cli::Exit compare_released(const Context& context, const ReleasedTyped& typed) {
  if (context.target.given) cli::fail_with(cli::Exit::usage, "released starts clusters of its own: name no other one");
  if (std::isnan(typed.at_least)) cli::fail_with(cli::Exit::usage, "--at-least: 'nan' is no ratio");
  const Duration length = length_option("--for", typed.length);
  const auto measure = [&](std::size_t run, bool today) {
    context.say("run " + std::to_string(run) + " of " + std::to_string(typed.runs) +
                (today ? ", today's" : ", the former"));
    TargetOptions options = context.target;
    if (today) options.own.program.clear();
    return measure_basics(options, length);
  };
  const auto section = compare_in_turns("released", {"released", "RELEASED"}, {"today", "TODAY"}, typed.runs, measure);
  context.show({section});
  if (section.rows.front()["ratio"] < typed.at_least)
    cli::fail_with(cli::Exit::rejected, "today's node takes fewer bids a second than --at-least asks for");
  return cli::Exit::ok;
}

}  // namespace

void add_released_command(CLI::App& app, Context& context) {
  auto* command = app.add_subcommand("released", kReleasedAbout);
  auto typed = std::make_shared<ReleasedTyped>();
  command->add_option("--runs", typed->runs, "How often each is measured; the medians are compared")
      ->check(CLI::Range(1, 1000).description(""))
      ->capture_default_str()
      ->type_name("N");
  command->add_option("--for", typed->length, "How long each load lasts")->capture_default_str()->type_name("DURATION");
  command->add_option("--at-least", typed->at_least, "Exit code 3 below this ratio of the bids a second")
      ->check(CLI::Range(0.0, 1000.0).description(""))
      ->type_name("RATIO");
  add_cluster_options(*command, context, 3);
  command->get_option("--node-program")
      ->required()
      ->description("The former gavel-node; today's is the one beside this program");
  command->callback(
      [&context, typed] { context.action = [&context, typed] { return compare_released(context, *typed); }; });
}

}  // namespace gavel::bench
