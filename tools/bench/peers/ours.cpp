#include "tools/bench/peers/ours.hpp"

#include <algorithm>

#include "client/print/failure.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::peers {
namespace {

/// What starting three nodes, filling a shop and ending them may take beside the load.
constexpr Duration kAllowance = 3min;

constexpr std::size_t kUsualClients = 8;
constexpr std::size_t kMostOfOneClient = 64;
/// At a rate: what falls due while a disk stalls is to wait for the cluster, not for a client's window.
constexpr std::size_t kClientsOfRate = 16;

/// What gavel-bench prints about a cluster of its own.
cli::Row measure_by(std::vector<std::string> command, const Place& place, const Load& load) {
  const bench::Folder folder(place.directory);
  const std::string said = folder.path() + "/said";
  const std::string figures = folder.path() + "/figures.json";
  command.insert(command.end(), {"--nodes", std::to_string(kNodes), "--dir", folder.path(), "--placement",
                                 place.spread ? "spread" : "any", "-o", "json"});
  const auto code = bench::run_process({std::move(command), said, figures}, load.warm_up + load.measured + kAllowance);
  cli::Row read = cli::Row::parse(bench::text_of_file(figures), nullptr, false);
  if (code != 0 || !read.is_structured())
    cli::fail_with(cli::Exit::internal, "gavel-bench " +
                                            (code ? "gave exit code " + std::to_string(*code) : "took too long") +
                                            bench::last_lines(said));
  return read;
}

/// Connections that share so many bids in flight evenly: at least eight if there are as many bids, and no more bids to
/// each than one session allows.
std::size_t clients_for(std::size_t in_flight) {
  std::size_t clients =
      std::max(std::min(in_flight, kUsualClients), (in_flight + kMostOfOneClient - 1) / kMostOfOneClient);
  while (in_flight % clients != 0) ++clients;
  return clients;
}

}  // namespace

std::string milliseconds(Duration time) { return std::to_string(time / 1ms) + "ms"; }

cli::Row measure_ours(const std::string& program, const Place& place, const Load& load, bool durable) {
  std::vector<std::string> command{
      program,        load.reads ? "reads" : "bids",
      "--durability", durable ? "fsync" : "memory",
      "--clients",    std::to_string(load.rate > 0 ? kClientsOfRate : clients_for(load.in_flight)),
      "--for",        milliseconds(load.measured),
      "--warm-up",    milliseconds(load.warm_up)};
  if (!load.reads)
    command.insert(command.end(), {"--lots", "500", "--amounts", "rising", "--size", std::to_string(kValueSize)});
  if (load.in_flight == 1 && load.rate == 0) command.insert(command.end(), {"--through", "leader"});  // as the peers'
  if (load.rate > 0)
    command.insert(command.end(), {"--rate", std::to_string(load.rate)});
  else
    command.insert(command.end(), {"--in-flight", std::to_string(load.in_flight)});
  const cli::Row read = measure_by(std::move(command), place, load);
  const cli::Row row = read.is_array() && !read.empty() ? read.front() : read;
  if (const auto failed = row.value("failed", 0) + row.value("unanswered", 0) + row.value("refused", 0); failed > 0)
    cli::fail_with(cli::Exit::internal, std::to_string(failed) + " requests failed or were refused");
  return row;
}

cli::Row measure_our_purchases(const std::string& program, const Place& place, const Load& load) {
  std::vector<std::string> command{program,      "shop",
                                   "--only-buy", "--until-paid",
                                   "--clients",  "0+" + std::to_string(load.in_flight),
                                   "--deaths",   "none",
                                   "--runs",     "1",
                                   "--calls",    "10000000",
                                   "--at-most",  milliseconds(load.measured)};
  // PostgreSQL's clients also share 64 connections, and connect to the primary.
  command.insert(command.end(), {"--connections", "64", "--warm-up", milliseconds(load.warm_up)});
  if (load.in_flight == 1) command.emplace_back("--through-leader");
  const cli::Row read = measure_by(std::move(command), place, load);
  const cli::Row row = read.value("shop", cli::Row::array()).at(0);
  if (row.value("failed", 0) > 0) cli::fail_with(cli::Exit::internal, cli::cell(row["failed"]) + " purchases failed");
  return row;
}

}  // namespace gavel::peers
