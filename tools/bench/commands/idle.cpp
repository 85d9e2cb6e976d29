// idle: what nodes use that have nothing to do.
#include "tools/bench/runs/idle.hpp"

#include "tools/bench/commands/commands.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kIdleAbout =
    "Measure the CPU use (in percent of one core) and memory of idle nodes\n\n"
    "Examples:\n"
    "  gavel-bench idle                               five nodes, ten seconds\n"
    "  gavel-bench idle --nodes 3 --for 60s -o json";

struct IdleTyped {
  Duration length = 10s, settle = 2s;
};

cli::Exit idle(const Context& context, const IdleTyped& typed) {
  Target target(context.target);
  auto section = table("idle", {{"node", "NODE"}, {"cpu_percent", "CPU %"}, {"rss_mb", "RSS MB"}});
  std::size_t number = 0;
  for (const IdleNode& node : measure_idle(target, typed.settle, typed.length))
    section.rows.push_back({{"node", target.own() != nullptr ? "n" + std::to_string(++number)
                                                             : std::to_string(context.target.pids[number++])},
                            {"cpu_percent", rounded(node.cpu_percent)},
                            {"rss_mb", rounded(node.rss_mb)}});
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_idle_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "idle", kIdleAbout, idle);
  add_duration(command, "--for", typed.length, "Measure for this long");
  add_duration(command, "--warm-up", typed.settle, "Wait this long before measuring", 0s);
  add_cluster_options(command, context, 5);
}

}  // namespace gavel::bench
