// The program `gavel-bench`: puts load on a cluster and measures it.
#include <sys/prctl.h>
#include <sys/resource.h>

#include <clocale>
#include <iostream>

#include "client/print/options.hpp"
#include "client/remote/connection.hpp"
#include "client/remote/pass.hpp"
#include "common/args/args.hpp"
#include "common/base/version.hpp"
#include "common/bus/scheduling.hpp"
#include "common/bus/standard_streams.hpp"
#include "tools/bench/cluster/ended_clusters.hpp"
#include "tools/bench/commands/commands.hpp"
#include "tools/bench/library/member.hpp"

namespace {

using namespace gavel;
using namespace gavel::bench;

constexpr const char* kAbout =
    "Benchmark a running Gavel cluster or a temporary one.\n\n"
    "Examples:\n"
    "  gavel-bench bids                               bid throughput, latency and CPU time\n"
    "  gavel-bench bids --in-flight 1 --clients 1     one bid at a time\n"
    "  gavel-bench bids --sweep auto --plot bids.svg  latency at different rates\n"
    "  gavel-bench reads                              read throughput, latency and disk syncs\n"
    "  gavel-bench limits                             bids compared with raw messages and disk syncs\n"
    "  gavel-bench failover                           time from a leader's failure to the next bid\n"
    "  gavel-bench shop                               sellers and buyers, with node failures\n"
    "  gavel-bench keys                               with and without encryption\n"
    "  gavel-bench goals                              short benchmarks, compared with their targets\n\n"
    "Exit codes: 0 success, 1 internal error, 2 usage error, 3 limit exceeded or target missed (--strict),\n"
    "4 not found, 5 cluster unavailable, 130 interrupted.";

/// A thousand connections need more descriptors than a process has at first, and their loop an exact sleep.
void prepare_process() {
  rlimit files{};
  if (::getrlimit(RLIMIT_NOFILE, &files) == 0) {
    files.rlim_cur = files.rlim_max;
    ::setrlimit(RLIMIT_NOFILE, &files);
  }
  ::prctl(PR_SET_TIMERSLACK, 1UL);
  bus::prefer_throughput();  // as nodes do
}

int refuse(const args::Command& app, const std::string& what) {
  const std::string see = app.chosen().path();
  std::cerr << "gavel-bench: " << cli::harmless(what) << "; see " << see << " --help\n";
  return static_cast<int>(cli::Exit::usage);
}

bool names_a_cluster(const args::Command& app) {
  for (const char* option : {"--node", "--cluster", "--beacon-port", "--beacon-address", "--beacon-interface"})
    if (app.count(option) > 0) return true;
  return false;
}

int run(Context& context) {
  try {
    const auto cluster = wire::checked_cluster_name(context.target.settings.cluster);
    if (!cluster) cli::fail_with(cli::Exit::usage, "--cluster: " + cluster.error().message);
    if (const auto checked = cli::check_key(context.target.settings); !checked) cli::fail_with(checked.error());
    const cli::Exit code = context.action();
    if (!std::cout.flush()) cli::fail_with(cli::Exit::internal, "cannot write to standard output");
    return static_cast<int>(code);
  } catch (const cli::Failure& failure) {
    if (!failure.message.empty()) std::cerr << "gavel-bench: " << failure.message << '\n';
    return static_cast<int>(failure.code);
  } catch (const std::exception& error) {
    std::cerr << "gavel-bench: internal error: " << error.what() << '\n';
    return static_cast<int>(cli::Exit::internal);
  }
}

}  // namespace

int main(int argc, char** argv) {
  bus::keep_standard_streams();
  if (argc > 1 && std::string_view(argv[1]) == kLibraryMember) return run_library_member({argv + 2, argv + argc});
  std::setlocale(LC_ALL, "");
  // Output goes to pipes and programs too: numbers look the same everywhere.
  std::setlocale(LC_NUMERIC, "C");
  prepare_process();

  Context context;
  args::Command app(kAbout, "gavel-bench");
  app.set_version_flag("--version", std::string("gavel-bench ") + kVersion);
  app.require_subcommand(1);
  app.fallthrough();
  cli::add_global_options(app, context.target.settings);
  app.remove_option("--output");
  add_output_option(app, context);
  add_bids_command(app, context);
  add_reads_command(app, context);
  add_policies_command(app, context);
  add_library_command(app, context);
  add_likes_command(app, context);
  add_limits_command(app, context);
  add_failover_command(app, context);
  add_idle_command(app, context);
  add_pool_command(app, context);
  add_soak_command(app, context);
  add_growth_command(app, context);
  add_shop_command(app, context);
  add_keys_command(app, context);
  add_sales_command(app, context);
  add_web_command(app, context);
  add_https_command(app, context);
  add_rush_command(app, context);
  add_released_command(app, context);
  add_goals_command(app, context);
  if (const auto stop = app.parse(argc, argv))
    return stop->is_error() ? refuse(app, cli::what_is_wrong(app, *stop)) : 0;
  context.target.given = names_a_cluster(app);
  const args::Command* command = &app.chosen();
  for (const char* option : {"--nodes", "--durability", "--node-program", "--dir", "--keep"})
    if (context.target.given && command->find_option(option) != nullptr && command->count(option) > 0)
      return refuse(app, std::string(option) + " applies only to a temporary cluster, but you named a running one");
  cli::catch_interrupts();
  const auto code = static_cast<cli::Exit>(run(context));
  if (code == cli::Exit::internal || code == cli::Exit::no_quorum || code == cli::Exit::unknown)
    EndedClusters::of_this_run().keep_logs();
  return static_cast<int>(code);
}
