#include "tools/bench/peers/turn.hpp"

#include <algorithm>
#include <filesystem>

#include "client/print/failure.hpp"
#include "tools/bench/peers/ours.hpp"
#include "tools/bench/peers/service.hpp"

namespace gavel::peers {
namespace {

void warm_up(const Known& known, Peer& peer, std::size_t in_flight) {
  if (known.warms_up > 0s) measure(peer, {in_flight, 0, known.warms_up, 500ms});
}

/// Measures Gavel or a peer under each of a turn's loads.
class Side {
 public:
  Side(std::string name, const RunOptions& options, std::function<cli::Row(const Load&, bool durable)> measure_load)
      : name_(std::move(name)), options_(options), measure_load_(std::move(measure_load)) {}

  /// The full load must come first, because others depend on its result.
  cli::Row measure(const Needed& needed) {
    cli::Row row = measure_quietly(needed);
    if (needed.load == LoadKind::full) full_ = row;
    const auto figure = [&row](const char* key) { return cli::cell(row.value(key, cli::Row())); };
    tell("  " + name_ + ", " + (needed.durable ? "fsync, " : "memory, ") + described(needed.load, options_.in_flight) +
         ": " + figure("per_second") + "/s, median " + figure("p50_us") + " us, p99 " + figure("p99_us") + " us");
    return row;
  }

 private:
  cli::Row measure_quietly(const Needed& needed) const {
    Load load{options_.in_flight, 0, options_.warm_up, options_.measured, is_read(needed.load)};
    if (needed.load == LoadKind::single || needed.load == LoadKind::single_read) load.in_flight = 1;
    if (needed.load == LoadKind::half) load.rate = full_.value("per_second", 0.0) / 2;
    if (needed.load != LoadKind::best) return measure_load_(load, needed.durable);
    cli::Row best = full_;
    for (const std::size_t depth : kDepths) {
      if (depth == options_.in_flight) continue;
      load.in_flight = depth;
      if (auto one = measure_load_(load, needed.durable); one["per_second"] > best["per_second"]) best = std::move(one);
    }
    return best;
  }

  std::string name_;
  const RunOptions& options_;
  std::function<cli::Row(const Load&, bool durable)> measure_load_;
  cli::Row full_;
};

}  // namespace

void measure_turn(const Known& known, const RunOptions& options, const Place& place, cli::Row& loads) {
  const auto needed = loads_for(known.name);
  Side nodes(known.name == kNodePeer ? kNodePeer : "gavel", options, [&](const Load& load, bool durable) {
    return known.purchases ? measure_our_purchases(options.bench, place, load)
                           : measure_ours(options.bench, place, load, durable);
  });
  const auto program = std::filesystem::path(options.bench).replace_filename("gavel-bench-service").string();
  Side library("library", options, [&](const Load& load, bool) { return row(measure_service(program, place, load)); });
  if (known.name == kNodePeer) {
    for (const Needed& load : needed) {
      const cli::Row node = nodes.measure(load);
      loads.push_back({{"theirs", node}, {"ours", library.measure(load)}});
    }
    return;
  }
  // Gavel runs all its loads first, so that the peer's nodes do not run beside it.
  std::vector<cli::Row> ours;
  for (const Needed& load : needed) ours.push_back((is_beside_library(known.name) ? library : nodes).measure(load));
  const auto peer = known.start(place);
  warm_up(known, *peer, options.in_flight);
  Side theirs(known.name, options, [&](const Load& load, bool) { return row(measure(*peer, load)); });
  for (std::size_t i = 0; i < needed.size(); ++i)
    loads.push_back({{"theirs", theirs.measure(needed[i])}, {"ours", ours[i]}});
}

cli::Row measure_alone(const Known& known, const Place& place, const Load& load) {
  if (const std::string why = hindrance(known); !why.empty()) cli::fail_with(cli::Exit::usage, known.name + ": " + why);
  if (known.name == kNodePeer) cli::fail_with(cli::Exit::usage, "to measure gavel-node alone, run `gavel-bench bids`");
  const auto peer = known.start(place);
  warm_up(known, *peer, std::max<std::size_t>(load.in_flight, 64));
  return row(measure(*peer, load));
}

}  // namespace gavel::peers
