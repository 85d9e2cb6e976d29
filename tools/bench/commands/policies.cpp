// The command `policies`.
#include <map>

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/figures/median.hpp"
#include "tools/bench/runs/idle.hpp"
#include "tools/bench/runs/paired.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kPoliciesAbout =
    "Compare the three ordering policies on bids in one auction\n\n"
    "Examples:\n"
    "  gavel-bench policies\n"
    "  gavel-bench policies --nodes 5 --runs 5 -o json";

struct PoliciesTyped {
  std::size_t runs = 3;
  Duration length = 2s;
};

NamedFigures measure_policy(TargetOptions options, wire::Policy policy, Duration length) {
  options.policy = policy;
  Target target(options);
  BidsRun run(target, {});
  const Duration warm_up = std::min<Duration>(length, 500ms);
  measure_idle(target, {}, warm_up);  // The nodes prepare their log files meanwhile.
  // The path of a bid depends on its gateway, so single bids go through each node in turn.
  const auto single = run.measure({.warm_up = warm_up, .length = length}, target.gateways().size());
  const auto full = run.measure({.in_flight = 512, .share = 64, .warm_up = warm_up, .length = length});
  return {{"per_second", full.load.per_second()},
          {"p99_us", micros_of(full, 99)},
          {"node_cpu_us", full.node_cpu_us().value_or(0)},
          {"single_p50_us", micros_of(single, 50)},
          {"failed", static_cast<double>(single.load.failed + full.load.failed)}};
}

cli::Exit compare_policies(const Context& context, const PoliciesTyped& typed) {
  context.refuse_running_cluster("policies starts temporary clusters");
  std::map<wire::Policy, std::map<std::string, std::vector<double>>> samples;
  for (std::size_t run = 0; run < typed.runs; ++run) {
    for (std::size_t turn = 0; turn < kOrderingPolicies.size(); ++turn) {
      const auto& [name, policy] = kOrderingPolicies.at((run + turn) % kOrderingPolicies.size());
      context.say(run_of(run + 1, typed.runs) + ", " + name);
      for (const auto& [key, value] : measure_policy(context.target, policy, typed.length))
        samples[policy][key].push_back(value);
    }
  }
  auto section = table("policies", {{"policy", "POLICY"},
                                    {"per_second", "BIDS/S"},
                                    {"p99_us", "P99 us"},
                                    {"node_cpu_us", "NODE CPU us/op"},
                                    {"single_p50_us", "ONE BID us"},
                                    {"failed", "FAILED"}});
  for (const auto& [name, policy] : kOrderingPolicies) {
    cli::Row& figures = section.rows.emplace_back();
    figures["policy"] = name;
    for (const auto& [key, values] : samples[policy])
      figures[key] = key == "failed" ? std::ranges::max(values) : rounded(median(values));
  }
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_policies_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "policies", kPoliciesAbout, compare_policies);
  add_repetition_options(command, typed.runs, typed.length);
  add_cluster_options(command, context, 3);
  command.remove_option("--policy");
}

}  // namespace gavel::bench
