// The command `reads`.
#include "tools/bench/runs/reads.hpp"

#include "tools/bench/commands/commands.hpp"
#include "tools/bench/commands/load_options.hpp"

namespace gavel::bench {
namespace {

constexpr const char* kReadsAbout =
    "Measure linearizable reads of one lot, and the disk syncs that they cause\n\n"
    "Examples:\n"
    "  gavel-bench reads                                  512 reads in flight\n"
    "  gavel-bench reads --in-flight 1                    one read at a time\n"
    "  gavel-bench reads --in-flight 1 --sync-delay 10ms  the same with slow disks\n"
    "  gavel-bench reads --node-program old/gavel-node    an earlier release";

struct ReadsTyped {
  TypedLoad load;
  Duration sync_delay = {};
};

cli::Exit run_reads(const Context& context, const ReadsTyped& typed) {
  const BidsOptions options = understand(typed.load);
  TargetOptions cluster = context.target;
  if (typed.sync_delay > 0s) {
    if (cluster.given || cluster.own.durability != "fsync")
      cli::fail_with(cli::Exit::usage,
                     "--sync-delay slows the disks of a temporary cluster; omit --durability, --node, --cluster and "
                     "the beacon options");
    cluster.own.extra.emplace_back("--allow-faults");
  }
  Target target(cluster);
  context.say("the cluster is ready");
  const MeasuredReads result = measure_reads(target, options, typed.sync_delay);

  const bool is_open_loop = options.load.rate > 0;
  cli::Row figures{{"clients", options.clients},
                   {"in_flight", is_open_loop ? cli::Row() : cli::Row(options.load.in_flight)},
                   {"rate", is_open_loop ? cli::Row(options.load.rate) : cli::Row()},
                   {"sync_delay_us", typed.sync_delay.count()}};
  figures.update(row(result.measured));
  figures["syncs"] = result.syncs;
  figures["syncs_per_read"] =
      rounded(static_cast<double>(result.syncs) / static_cast<double>(std::max<std::uint64_t>(result.reads, 1)));
  const std::vector<cli::Column> columns{{"per_second", "READS/S"}, {"failed", "FAILED"},
                                         {"p50_us", "P50 us"},      {"p99_us", "P99"},
                                         {"max_us", "MAX"},         {"node_cpu_us", "NODE CPU us/op"},
                                         {"syncs", "SYNCS"},        {"syncs_per_read", "SYNCS/READ"}};
  cli::Section section{"reads", columns, {}, ""};
  section.rows.push_back(std::move(figures));
  context.show({section});
  return cli::Exit::ok;
}

}  // namespace

void add_reads_command(args::Command& app, Context& context) {
  auto [command, typed] = add_command(app, context, "reads", kReadsAbout, run_reads);
  add_load_options(command, typed.load);
  command.find_option("--clients")->description("Use N client connections (default: 8)");
  add_through_option(command, typed.load, "Connect to all nodes, to one, or to the sale's leader (default: all)");
  add_duration(command, "--sync-delay", typed.sync_delay, "Add this long (up to 2s) to each disk sync of every node",
               1us, kLongestSyncDelay);
  add_cluster_options(command, context, 3);
  command.remove_option("--policy");
}

}  // namespace gavel::bench
