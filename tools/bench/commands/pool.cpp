// pool: the idle cost and the failover times of a large cluster.
#include "tools/bench/runs/pool.hpp"

#include <sstream>

#include "common/base/numbers.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/runs/failover.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kPoolAbout =
    "Measure the idle CPU use, messages and failover times of a large cluster\n\n"
    "Examples:\n"
    "  gavel-bench pool                               25, 50 and 100 nodes, about three minutes\n"
    "  gavel-bench pool --sizes 10,20 --auctions 5 --for 5s -o json";

struct PoolTyped {
  std::string sizes = "25,50,100";
  Duration length = 20s, settle = 10s;
  std::size_t auctions = 20, runs = 5;
};

std::vector<std::size_t> pool_sizes(const std::string& text) {
  std::vector<std::size_t> sizes;
  std::istringstream list(text + ",");
  for (std::string item; std::getline(list, item, ',');) {
    const std::size_t size = number_in(item).value_or(0);
    if (size > directory::kMaxNodes || size <= (sizes.empty() ? directory::kMaxVoters : sizes.back()))
      cli::fail_with(cli::Exit::usage, "--sizes: expected ascending numbers from 8 to 1024, such as 25,50,100");
    sizes.push_back(size);
  }
  return sizes;
}

cli::Exit run_pool(const Context& context, const PoolTyped& typed) {
  const auto sizes = pool_sizes(typed.sizes);
  context.refuse_running_cluster("pool kills nodes, so it requires a temporary cluster");
  auto options = context.target;
  options.settings.verbose = false;  // Hundreds of connections would hide the progress lines.
  prepare_for_failover(options.own);
  Target target(options);

  auto costs = table("idle", {{"nodes", "NODES"},
                              {"auctions", "AUCTIONS"},
                              {"role", "ROLE"},
                              {"cpu_ms", "CPU MS/S"},
                              {"messages", "MESSAGES/S"},
                              {"beacons", "BEACONS/S"}});
  const auto measure_cost = [&](std::size_t auctions) {
    const std::size_t nodes = target.own()->size();
    const PoolCost pool = measure_pool(target, typed.settle, typed.length);
    context.say(std::to_string(nodes) + " nodes use " + std::to_string(static_cast<int>(pool.all.cpu_ms)) +
                " ms of CPU time per second");
    for (const auto& [role, cost] :
         {std::pair("all", pool.all), {"leader", pool.leader}, {"voter", pool.voter}, {"learner", pool.learner}})
      costs.rows.push_back({{"nodes", nodes},
                            {"auctions", auctions},
                            {"role", role},
                            {"cpu_ms", rounded(cost.cpu_ms)},
                            {"messages", rounded(cost.messages)},
                            {"beacons", rounded(cost.beacons)}});
  };
  for (const std::size_t size : sizes) {
    context.say("growing to " + std::to_string(size) + " nodes");
    grow_pool(target, size);
    measure_cost(0);
  }
  context.say("starting " + std::to_string(typed.auctions) + " auctions");
  make_auctions(target.cluster(), typed.auctions, 48h, target.policy());
  measure_cost(typed.auctions);

  context.say("killing the metadata leader");
  FailoverFigures metadata;
  while (metadata.runs.size() < typed.runs) metadata.runs.emplace_back().gap = measure_metadata_failover(target);
  context.say("killing an auction's leader");
  const auto bids = measure_failover(target, {.runs = typed.runs, .rate = 200});
  const cli::Section failovers{"failover",
                               {{"leader", "LEADER OF"},
                                {"median_ms", "MEDIAN MS"},
                                {"worst_ms", "WORST MS"},
                                {"lost", "LOST BIDS"},
                                {"doubled", "DOUBLED"}},
                               {{{"leader", "metadata"},
                                 {"median_ms", rounded(metadata.median_ms())},
                                 {"worst_ms", rounded(metadata.worst_ms())},
                                 {"lost", nullptr},
                                 {"doubled", nullptr}},
                                {{"leader", "auction"},
                                 {"median_ms", rounded(bids.median_ms())},
                                 {"worst_ms", rounded(bids.worst_ms())},
                                 {"lost", bids.lost},
                                 {"doubled", bids.doubled}}},
                               ""};
  context.show({costs, failovers});
  if (bids.lost + bids.doubled > 0) cli::fail_with(cli::Exit::internal, "acknowledged bids were lost or duplicated");
  return cli::Exit::ok;
}

}  // namespace

void add_pool_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "pool", kPoolAbout, run_pool);
  command.add_option("--sizes", typed.sizes, "Measure with these numbers of nodes")
      ->capture_default_str()
      ->type_name("LIST");
  add_duration(command, "--for", typed.length, "Measure each size for this long");
  add_duration(command, "--warm-up", typed.settle, "Wait this long before each measurement");
  add_number(command, "--auctions", typed.auctions, 1, 1000, "Start N auctions in the largest cluster");
  add_number(command, "--runs", typed.runs, 1, 1000, "Kill each leader N times");
  add_cluster_options(command, context, directory::kMaxVoters);
  command.remove_option("--nodes");
  command.remove_option("--pid");
}

}  // namespace gavel::bench
