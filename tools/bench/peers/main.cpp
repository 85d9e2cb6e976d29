// The program `gavel-bench-peers`: Gavel and other systems under the same loads on this machine.
#include <unistd.h>

#include <clocale>
#include <csignal>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <thread>

#include "client/print/options.hpp"
#include "client/remote/interrupts.hpp"
#include "common/base/version.hpp"
#include "common/bus/standard_streams.hpp"
#include "tools/bench/commands/options.hpp"
#include "tools/bench/peers/rounds.hpp"
#include "tools/bench/peers/scratch.hpp"

namespace {

using namespace gavel;
using namespace gavel::peers;

constexpr const char* kAbout =
    "Compare Gavel with other systems, using three local nodes for each.\n\n"
    "Examples:\n"
    "  gavel-bench-peers                              all peers that are installed, five rounds\n"
    "  gavel-bench-peers --only etcd,nats --runs 1 --for 3s\n"
    "  gavel-bench-peers -o json > peers.json\n"
    "  gavel-bench-peers alone zookeeper --in-flight 64\n"
    "  gavel-bench-peers alone etcd --rate 5000       5,000 writes per second\n\n"
    "Peers: etcd, zookeeper, nats, corosync (as root), postgresql. `make deps-peers` installs them.\n"
    "The peers etcd-kv, nats-kv and node are compared with the library's example service.\n"
    "Exit codes: 0 every goal was reached, 1 something could not be measured, 2 usage, 3 a goal was missed,\n"
    "130 interrupted (what was measured until then is printed).";

struct Typed {
  RunOptions run;
  cli::Settings settings;
  std::string directory;
  bool spread = false;
  std::string alone;  ///< a peer
  std::string turn;   ///< the same
  std::size_t alone_in_flight = 512;
  double rate = 0;
};

void declare(args::Command& app, Typed& typed) {
  app.set_version_flag("--version", std::string("gavel-bench-peers ") + kVersion);
  app.add_option("--only", typed.run.only, "Measure only these peers")->delimiter(',')->type_name("PEER,...");
  bench::add_number(app, "--runs", typed.run.rounds, 1, 1000, "Run N rounds and report the median ratio");
  bench::add_number(app, "--in-flight", typed.run.in_flight, 2, 65'536,
                    "Keep N writes in flight at full load, in both systems");
  bench::add_duration(app, "--for", typed.run.measured, "Run each measurement for this long", 1ms, 1h);
  bench::add_duration(app, "--warm-up", typed.run.warm_up, "Apply load for this long before measuring", 1ms, 1h);
  bench::add_dir_option(app, typed.directory);
  bench::add_placement_option(app, typed.spread);
  app.add_option("--bench", typed.run.bench, "Run this gavel-bench (default: the one next to this program)")
      ->type_name("FILE");
  cli::add_output_option(app, typed.settings);

  auto* alone = app.add_subcommand("alone", "Measure one peer under one load, without a comparison");
  alone->fallthrough();
  alone->add_option("peer", typed.alone, "Which")->required()->type_name("PEER");
  auto* in_flight =
      bench::add_number(*alone, "--in-flight", typed.alone_in_flight, 1, 65'536, "Keep N requests in flight");
  bench::add_number(*alone, "--rate", typed.rate, 1.0, 1e6,
                    "Send N requests per second, and measure latency from the scheduled send time")
      ->excludes(in_flight);
}

/// For rounds.cpp alone: what a child of this program is to do.
void declare_turn(args::Command& app, Typed& typed) {
  auto* turn = app.add_subcommand("turn", "")->hide();
  turn->fallthrough();
  turn->add_option("peer", typed.turn)->required();
}

cli::Exit alone(const Typed& typed, const Place& place) {
  const Known& known = find_peer(typed.alone);
  cli::Row row{{"peer", known.name}};
  row.update(measure_alone(known, place, {typed.alone_in_flight, typed.rate, typed.run.warm_up, typed.run.measured}));
  cli::Output(std::cout, typed.settings.format, cli::wants_colour())
      .list(bench::table("alone", with_load_columns({{"peer", "PEER"}}), {row}));
  return cli::Exit::ok;
}

cli::Exit compare(Typed typed, const Place& place) {
  typed.run.bench = bench::require_program(typed.run.bench, "run `make bench-peers`");
  Comparison comparison(typed.run.in_flight);
  cli::Exit code = cli::Exit::ok;
  try {
    if (!run_rounds(typed.run, place, comparison)) code = cli::Exit::internal;
  } catch (const cli::Failure& failure) {
    if (failure.code != cli::Exit::interrupted) throw;
    code = failure.code;
  }
  cli::Output output(std::cout, typed.settings.format, cli::wants_colour());
  output.lists(comparison.sections(output.for_people()));
  if (code == cli::Exit::ok && !comparison.all_reached()) code = cli::Exit::rejected;
  return code;
}

/// Some of the peers' clients cannot handle an interrupted system call, so only an idle thread receives SIGINT and
/// SIGTERM. All threads that start later inherit the main thread's mask.
void catch_interrupts_in_own_thread() {
  cli::catch_interrupts();
  std::signal(SIGPIPE, SIG_IGN);  // Clients write to nodes that were killed.
  std::thread([] {
    for (;;) ::pause();
  }).detach();
  sigset_t interrupts;
  ::sigemptyset(&interrupts);
  for (const int signal : {SIGINT, SIGTERM}) ::sigaddset(&interrupts, signal);
  ::pthread_sigmask(SIG_BLOCK, &interrupts, nullptr);
}

cli::Exit run(const Typed& typed) {
  const std::string parent = std::filesystem::absolute(bench::place_or_default(typed.directory)).lexically_normal();
  const Scratch scratch(parent);
  catch_interrupts_in_own_thread();
  const Place place{scratch.path(), typed.spread};
  if (!typed.turn.empty()) return run_turn(find_peer(typed.turn), typed.run, place);
  if (!scratch.on_a_disk()) tell(parent + " is in memory, where a sync costs nothing: --dir names a place on a disk");
  return typed.alone.empty() ? compare(typed, place) : alone(typed, place);
}

/// Where Debian has some of the servers, and what not every user has in PATH.
void look_for_servers_too() {
  const char* path = std::getenv("PATH");
  std::string places = std::string(path != nullptr ? path : "/usr/bin:/bin") + ":/usr/sbin:/sbin";
  std::error_code ignored;
  for (const auto& version : std::filesystem::directory_iterator("/usr/lib/postgresql", ignored))
    places += ":" + (version.path() / "bin").string();
  ::setenv("PATH", places.c_str(), 1);
}

int refuse(const std::string& why, cli::Exit code) {
  if (!why.empty()) std::cerr << "gavel-bench-peers: " << why << '\n';
  return static_cast<int>(code);
}

}  // namespace

int main(int argc, char** argv) {
  bus::keep_standard_streams();
  std::setlocale(LC_ALL, "");
  // Output goes to pipes and programs too: numbers look the same everywhere.
  std::setlocale(LC_NUMERIC, "C");

  Typed typed;
  typed.run.bench = bench::own_directory() / "gavel-bench";
  args::Command app(kAbout, "gavel-bench-peers");
  declare(app, typed);
  declare_turn(app, typed);
  if (const auto stop = app.parse(argc, argv))
    return stop->is_error() ? refuse(cli::harmless(stop->message) + "; see gavel-bench-peers --help", cli::Exit::usage)
                            : 0;
  look_for_servers_too();
  try {
    return static_cast<int>(run(typed));
  } catch (const cli::Failure& failure) {
    return refuse(failure.message, failure.code);
  } catch (const std::exception& error) {
    return refuse(std::string("internal error: ") + error.what(), cli::Exit::internal);
  }
}
