#include "tools/bench/site/request_costs.hpp"

#include <algorithm>
#include <future>
#include <nlohmann/json.hpp>
#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::bench {
namespace {

constexpr std::size_t kCostLots = 500;
constexpr std::size_t kLotsOfEachBidder = 160;
/// A slow list on all connections would run into the server's timeout.
constexpr std::size_t kListConnections = 32;

/// The last bidder leaves a high maximum on every lot. The others are then outbid at once, which sends no mail that
/// would disturb the reads.
void place_earlier_bids(BidderSite& site, GroupId group) {
  cli::Connection& connection = site.cluster().connection();
  std::size_t in_flight = 0;
  const auto wait = [&](std::size_t most) {
    while (in_flight > most) connection.turn(bus::steady_now() + 50ms);
  };
  const auto bid = [&](std::size_t turn, std::size_t bidder, std::size_t amount, bool is_maximum) {
    const sale::Bid offer{std::to_string(turn % kCostLots + 1),
                          BidderSite::account_of(bidder),
                          {static_cast<std::int64_t>(amount), {}},
                          is_maximum,
                          true};
    ++in_flight;
    connection.begin_command(group, wire::encode_as<sale::Command>(offer), 30s, [&](const client::Outcome& outcome) {
      --in_flight;
      if (const auto error = cli::error_in(outcome)) cli::fail_with(*error);
    });
    wait(200);
  };
  const std::size_t last = site.bidders() - 1;
  for (std::size_t turn = 0; turn < kCostLots; ++turn) bid(turn, last, 10'000'000, true);
  for (std::size_t turn = 0; turn < last * kLotsOfEachBidder; ++turn)
    bid(turn, turn / kLotsOfEachBidder, 1'000 + turn, false);
  wait(0);
}

struct RequestLoad {
  std::string name;
  std::size_t connections;
  Duration length;
  std::function<std::string(std::size_t turn)> request;
};

/// A closed loop. The time and the CPU time include the requests that are in flight at the end.
NamedFigures measure_requests(const BidderSite& site, HttpsClients& clients, const RequestLoad& load) {
  std::size_t sent = 0;
  double succeeded = 0;
  const SiteUsage before = site.usage();
  const TimePoint begun = bus::steady_now();
  const auto is_over = [&] { return bus::steady_now() >= begun + load.length; };
  std::function<void(std::size_t)> next = [&](std::size_t connection) {
    clients.send(connection, load.request(sent++), [&, connection](const HttpResponse& response) {
      // A bid can be overtaken by the next one for its lot.
      if (response.status != 409) require_success(response);
      if (response.status == 200) ++succeeded;
      if (!is_over()) next(connection);
    });
  };
  for (std::size_t connection = 0; connection < load.connections; ++connection) next(connection);
  clients.run_until(is_over, load.length + 1min);
  clients.drain();
  if (succeeded == 0) cli::fail_with(cli::Exit::internal, load.name + ": all requests were refused");
  const std::chrono::duration<double> took = bus::steady_now() - begun;
  const SiteUsage used = site.usage() - before;
  const double scale = 1e6 / succeeded;
  NamedFigures figures{
      {load.name + ": per second", succeeded / took.count()},
      {load.name + ": CPU of all servers, us", scale * (used.web + used.nodes + used.mail + used.caddy)},
      {load.name + ": CPU of gavel-web, us", scale * used.web},
      {load.name + ": CPU of the nodes, us", scale * used.nodes},
      {load.name + ": CPU of gavel-mail, us", scale * used.mail},
      {load.name + ": CPU of gavel-bench, us", scale * used.bench}};
  if (used.caddy > 0) figures.emplace_back(load.name + ": CPU of Caddy, us", scale * used.caddy);
  return figures;
}

/// Bids on the open connections while as many visitors connect from another thread. Returns the slowest bid's time.
Duration slowest_while_others_connect(const BidderSite& site, HttpsClients& clients, std::size_t connections,
                                      const std::function<std::string()>& next_bid) {
  auto arrivals = std::async(std::launch::async, [&] {
    HttpsClients visitors(site.port(), connections);
    for (std::size_t visitor = 0; visitor < connections; ++visitor)
      visitors.send(visitor, http_request("/api/sales", {}), require_success);
    visitors.drain();
  });
  Duration slowest{};
  std::function<void(std::size_t)> next = [&](std::size_t connection) {
    clients.send(connection, next_bid(), [&, connection, sent = bus::steady_now()](const HttpResponse& response) {
      if (response.status != 409) require_success(response);
      slowest = std::max(slowest, bus::steady_now() - sent);
      if (arrivals.wait_for(0s) != std::future_status::ready) next(connection);
    });
  };
  for (std::size_t connection = 0; connection < std::min(connections, kListConnections); ++connection) next(connection);
  clients.drain();
  arrivals.get();
  return slowest;
}

}  // namespace

NamedFigures measure_request_costs(const SiteOptions& options, std::size_t connections, Duration length) {
  BidderSite site(options);
  const directory::Sale read = site.open_sale(kCostLots);
  site.without_logins([&] { place_earlier_bids(site, read.group); });
  const std::string mine = "/api/sales/" + read.id + "/mine";
  if (nlohmann::json::parse(site.get(mine)).at("lots").size() != kLotsOfEachBidder)
    cli::fail_with(cli::Exit::internal, "a bidder's list lacks some of the lots that they bid on");

  HttpsClients clients(site.port(), connections);
  const auto measure = [&](const RequestLoad& load) {
    // This keeps the TLS handshakes out of the measurement.
    for (std::size_t connection = 0; connection < load.connections; ++connection)
      clients.send(connection, http_request("/api/sales", {}), require_success);
    clients.drain();
    return measure_requests(site, clients, load);
  };
  const auto get = [&site](const std::string& path, std::size_t turn) {
    return http_request(path, site.headers_of(turn % (site.bidders() - 1)));
  };
  const auto lot_path = [](const directory::Sale& in, std::size_t turn) {
    return "/sales/" + in.id + "/lots/" + std::to_string(turn % kCostLots + 1);
  };
  const std::size_t few = std::min(connections, kListConnections);
  const std::vector<NamedFigures> reads{
      measure({"own lots in a sale", few, length / 6, [&](std::size_t turn) { return get(mine, turn); }}),
      measure(
          {"own lots across sales", few, length / 6, [&](std::size_t turn) { return get("/api/account/bids", turn); }}),
      measure(
          {"lot page", connections, length / 6, [&](std::size_t turn) { return get(lot_path(read, turn), turn); }})};

  const directory::Sale contested = site.open_sale(kCostLots);
  std::size_t bids = 0;
  const auto bid = [&] {
    const std::size_t turn = bids++;
    const std::size_t round = turn / kCostLots;
    return http_request("/api" + lot_path(contested, turn) + "/bids",
                        site.headers_of((turn % kCostLots + round) % site.bidders()),
                        bid_json(static_cast<std::int64_t>(10'000 + 100 * round)));
  };
  NamedFigures figures = measure({"accepted bids", connections, length, [&](std::size_t /*turn*/) { return bid(); }});
  for (const NamedFigures& one : reads) figures.insert(figures.end(), one.begin(), one.end());
  figures.emplace_back("slowest bid while others connect, ms",
                       1.0 * slowest_while_others_connect(site, clients, connections, bid) / 1ms);
  return figures;
}

}  // namespace gavel::bench
