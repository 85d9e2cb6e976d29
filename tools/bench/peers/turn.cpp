#include "tools/bench/peers/turn.hpp"

#include <algorithm>
#include <cmath>
#include <filesystem>

#include "client/print/failure.hpp"
#include "tools/bench/peers/ours.hpp"
#include "tools/bench/peers/service.hpp"
#include "tools/bench/report/figures.hpp"

namespace gavel::peers {
namespace {

/// With the keys of gavel-bench's rows.
cli::Row row(const Measured& measured) {
  const auto percentile = [&](double percent) { return measured.latencies.percentile(percent).count(); };
  return {{"operations", measured.writes},
          {"per_second", std::llround(measured.rate)},
          {"p50_us", percentile(50)},
          {"p99_us", percentile(99)},
          {"p999_us", percentile(99.9)},
          {"max_us", measured.latencies.max().count()},
          {"client_cpu_us", bench::rounded(measured.client_cpu)},
          {"node_cpu_us", bench::rounded(measured.nodes_cpu)}};
}

void warm_up(const Known& known, Peer& peer, std::size_t in_flight) {
  if (known.warms_up > 0s) measure(peer, {in_flight, 0, known.warms_up, 500ms});
}

/// `before`: rows of the same side, of which the first is under the full load.
cli::Row measure_under(const Needed& needed, const RunOptions& options, const std::vector<cli::Row>& before,
                       const std::function<cli::Row(const Load&)>& measure_side) {
  Load load{options.in_flight, 0, options.warm_up, options.measured, is_read(needed.load)};
  if (needed.load == LoadKind::single || needed.load == LoadKind::single_read) load.in_flight = 1;
  if (needed.load == LoadKind::half) load.rate = before.front().value("per_second", 0.0) / 2;
  if (needed.load != LoadKind::best) return measure_side(load);
  cli::Row best = before.front();
  for (const std::size_t depth : kDepths) {
    if (depth == options.in_flight) continue;
    load.in_flight = depth;
    if (auto one = measure_side(load); one["per_second"] > best["per_second"]) best = std::move(one);
  }
  return best;
}

}  // namespace

Turn::Turn(const RunOptions& options, const Scratch& scratch, const Known& peer, const Tell& tell)
    : options_(options), scratch_(scratch), peer_(peer), tell_(tell) {}

void Turn::run() {
  const auto needed = loads_for(peer_.name);
  const Place place{scratch_.path(), options_.spread};
  if (peer_.name == kNodePeer) return run_library(place);
  for (const Needed& load : needed) ours_.push_back(told("gavel", load, ours(place, load)));
  const auto peer = peer_.start(place);
  warm_up(peer_, *peer, options_.in_flight);
  const auto theirs = [&peer](const Load& load) { return row(measure(*peer, load)); };
  for (const Needed& load : needed)
    theirs_.push_back(told(peer_.name, load, measure_under(load, options_, theirs_, theirs)));
}

void Turn::run_library(const Place& place) {
  const auto program = std::filesystem::path(options_.bench).replace_filename("gavel-bench-service").string();
  const auto service = [&](const Load& load) { return row(measure_service(program, place, load)); };
  for (const Needed& load : loads_for(peer_.name)) {
    cli::Row node = told(peer_.name, load, ours(place, load));
    ours_.push_back(told("library", load, measure_under(load, options_, ours_, service)));
    theirs_.push_back(std::move(node));
  }
}

cli::Row Turn::ours(const Place& place, const Needed& needed) const {
  return measure_under(needed, options_, ours_, [&](const Load& load) {
    return peer_.purchases ? measure_our_purchases(options_.bench, place, load)
                           : measure_ours(options_.bench, place, load, needed.durable);
  });
}

cli::Row Turn::rows() const {
  cli::Row rows = cli::Row::array();
  for (std::size_t i = 0; i < theirs_.size(); ++i) rows.push_back({{"theirs", theirs_[i]}, {"ours", ours_[i]}});
  return rows;
}

cli::Row Turn::told(const std::string& system, const Needed& needed, cli::Row row) const {
  tell_("  " + system + ", " + (needed.durable ? "fsync, " : "memory, ") + described(needed.load, options_.in_flight) +
        ": " + cli::cell(row.value("per_second", cli::Row())) + "/s, median " +
        cli::cell(row.value("p50_us", cli::Row())) + " us, p99 " + cli::cell(row.value("p99_us", cli::Row())) + " us");
  return row;
}

cli::Row measure_alone(const Known& known, const Place& place, const Load& load) {
  if (const std::string why = hindrance(known); !why.empty()) cli::fail_with(cli::Exit::usage, known.name + ": " + why);
  if (known.name == kNodePeer) cli::fail_with(cli::Exit::usage, "to measure gavel-node alone, run `gavel-bench bids`");
  const auto peer = known.start(place);
  warm_up(known, *peer, std::max<std::size_t>(load.in_flight, 64));
  return row(measure(*peer, load));
}

}  // namespace gavel::peers
