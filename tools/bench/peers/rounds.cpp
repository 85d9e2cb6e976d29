#include "tools/bench/peers/rounds.hpp"

#include <algorithm>
#include <cstring>

#include "client/print/failure.hpp"
#include "tools/bench/peers/ours.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::peers {
namespace {

/// A first guess of what it takes to start and to end a cluster.
constexpr Duration kToStart = 2s;
/// What a turn may take beside that, whose own waits have an end each.
constexpr Duration kAllowance = 5min;
constexpr const char* kMemoryDisk = "/dev/shm";

std::vector<const Known*> chosen(const RunOptions& options) {
  std::vector<const Known*> all;
  for (const std::string& name : options.only) all.push_back(&find_peer(name));
  if (all.empty())
    for (const Known& peer : known_peers()) all.push_back(&peer);
  std::erase_if(all, [&](const Known* peer) {
    const std::string why = hindrance(*peer);
    if (!why.empty()) tell(peer->name + ": " + why);
    return !why.empty();
  });
  return all;
}

Duration estimate(const std::vector<const Known*>& peers, const RunOptions& options) {
  Duration all{};
  for (const Known* peer : peers)
    all += peer->warms_up + kToStart +
           (2 * (options.warm_up + options.measured) + kToStart) * loads_for(peer->name).size();
  return all * options.rounds;
}

std::vector<std::string> command_of(const Known& peer, const RunOptions& options, const Place& place) {
  return {"/proc/self/exe",
          "turn",
          peer.name,
          "--in-flight",
          std::to_string(options.in_flight),
          "--for",
          milliseconds(options.measured),
          "--warm-up",
          milliseconds(options.warm_up),
          "--placement",
          place.spread ? "spread" : "any",
          "--dir",
          peer.on_memory_disk ? kMemoryDisk : place.directory,
          "--bench",
          options.bench};
}

/// One round of one peer, in a child. Why it failed; empty: it did not. Throws if interrupted.
std::string take_turn(const Known& peer, const RunOptions& options, const Place& place, Comparison& comparison) {
  const bench::Folder folder(place.directory);
  const std::string figures = folder.path() + "/figures.json";
  const auto code = bench::run_process({.command = command_of(peer, options, place), .output = figures},
                                       estimate({&peer}, options) / options.rounds + kAllowance);
  const cli::Row said = cli::Row::parse(bench::text_of_file(figures), nullptr, false);
  if (!said.is_object())
    return !code         ? "it took too long"
           : *code > 128 ? std::string("its client was ended by a signal: ") + ::strsignal(*code - 128)
                         : "its client gave exit code " + std::to_string(*code);
  const auto needed = loads_for(peer.name);
  const cli::Row loads = said.value("loads", cli::Row::array());
  for (std::size_t i = 0; i < std::min(needed.size(), loads.size()); ++i)
    comparison.add(peer.name, needed[i], loads[i].at("theirs"), loads[i].at("ours"));
  return said.value("failed", "");
}

}  // namespace

bool run_rounds(const RunOptions& options, const Place& place, Comparison& comparison) {
  const auto peers = chosen(options);
  if (peers.empty()) return false;
  tell("about " + std::to_string(std::chrono::ceil<std::chrono::minutes>(estimate(peers, options)).count()) +
       " minutes");
  bool all = true;
  for (std::size_t round = 1; round <= options.rounds; ++round) {
    for (const Known* peer : peers) {
      tell("round " + std::to_string(round) + " of " + std::to_string(options.rounds) + ", " + peer->title);
      const std::string failed = take_turn(*peer, options, place, comparison);
      if (failed.empty()) continue;
      all = false;
      comparison.add_failure(peer->name, round, failed);
      tell("  failed: " + failed);
    }
  }
  return all;
}

cli::Exit run_turn(const Known& peer, const RunOptions& options, const Place& place) {
  cli::Row loads = cli::Row::array();
  std::string failed;
  try {
    measure_turn(peer, options, place, loads);
  } catch (const cli::Failure& failure) {
    if (failure.code == cli::Exit::interrupted) throw;
    failed = failure.message;
  }
  std::cout << cli::Row{{"loads", loads}, {"failed", failed}} << std::endl;
  return failed.empty() ? cli::Exit::ok : cli::Exit::internal;
}

}  // namespace gavel::peers
