#include "tools/bench/peers/ours.hpp"

#include <algorithm>
#include <fstream>

#include "client/print/failure.hpp"
#include "tools/bench/peers/child.hpp"
#include "tools/bench/peers/scratch.hpp"

namespace gavel::peers {
namespace {

/// What starting three nodes, filling a shop and ending them may take beside the load.
constexpr Duration kAllowance = 3min;
constexpr Duration kGrace = 5s;
constexpr std::size_t kLastLines = 5;

constexpr std::size_t kUsualClients = 8;
constexpr std::size_t kMostOfOneClient = 64;
/// At a rate: what falls due while a disk stalls is to wait for the cluster, not for a client's window.
constexpr std::size_t kClientsOfRate = 16;

std::string milliseconds(Duration time) {
  return std::to_string(std::chrono::duration_cast<std::chrono::milliseconds>(time).count()) + "ms";
}

/// What gavel-bench prints about a cluster of its own.
cli::Row measure_by(std::vector<std::string> command, const Place& place, const Load& load) {
  const Folder folder(place.directory);
  const std::string said = folder.path() + "/said";
  const std::string figures = folder.path() + "/figures.json";
  command.insert(command.end(), {"--nodes", std::to_string(kNodes), "--dir", folder.path(), "--placement",
                                 place.spread ? "spread" : "any", "-o", "json"});
  Child child({std::move(command), said, figures});
  int code = -1;
  try {
    code = child.wait(load.warm_up + load.measured + kAllowance);
  } catch (const cli::Failure&) {  // interrupted: its nodes go first
    child.end(kGrace);
    throw;
  }
  if (code < 0) child.end(kGrace);
  std::ifstream in(figures);
  cli::Row read = cli::Row::parse(in, nullptr, false);
  if (code != 0 || !read.is_structured())
    cli::fail_with(cli::Exit::internal, "gavel-bench " +
                                            (code < 0 ? "took too long" : "gave exit code " + std::to_string(code)) +
                                            end_of(said, kLastLines));
  return read;
}

}  // namespace

std::size_t clients_for(std::size_t in_flight) {
  std::size_t clients =
      std::max(std::min(in_flight, kUsualClients), (in_flight + kMostOfOneClient - 1) / kMostOfOneClient);
  while (in_flight % clients != 0) ++clients;
  return clients;
}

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
