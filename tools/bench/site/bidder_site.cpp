#include "tools/bench/site/bidder_site.hpp"

#include <algorithm>
#include <csignal>
#include <fstream>
#include <utility>

#include "client/remote/house/people_queries.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/desk.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/load/lot_bidding.hpp"

namespace gavel::bench {
namespace {

std::filesystem::path site_programs(const std::string& given) {
  auto programs = given.empty() ? own_directory() : std::filesystem::absolute(given);
  for (const char* name : {"gavel-node", "gavel-web", "gavel-mail"})
    require_program(programs / name, "the directory must contain gavel-node, gavel-web and gavel-mail");
  return programs;
}

TargetOptions site_cluster(const SiteOptions& options, const std::filesystem::path& programs) {
  TargetOptions target = options.target;
  target.own.program = programs / "gavel-node";
  target.own.draws_key = true;
  target.own.spread = false;
  if (options.addresses == 0) target.own.extra.emplace_back("--client-rate=0");
  return target;
}

}  // namespace

void require_success(const HttpResponse& response) {
  if (response.status == 0) cli::fail_with(cli::Exit::internal, "gavel-web closed a connection");
  if (response.status != 200)
    cli::fail_with(cli::Exit::internal, "gavel-web responded with " + std::to_string(response.status) + ": " +
                                            cli::harmless(std::string(response.body.substr(0, 300))));
}

std::string bid_json(std::int64_t amount) {
  return R"({"amount":{"minor":)" + std::to_string(amount) + R"(,"currency":"EUR"},"meant":true})";
}

BidderSite::BidderSite(const SiteOptions& options)
    : programs_(site_programs(options.programs)),
      target_(site_cluster(options, programs_)),
      directory_(std::filesystem::path(target_.settings().key).parent_path()),
      nodes_(target_.pids()) {
  if (options.caddy) caddy_.emplace(programs_ / "gavel", directory_);
  cli::need(cluster().open_standing("house/people"));
  sign_up(options);
  cli::need(cluster().set({.accounts_required = true}));
  launch_servers();
  post_for_all("/api/person", [](std::size_t bidder) {
    return R"({"details":{"name":"Bidder","email":")" + std::to_string(bidder) + R"(@example.org"}})";
  });
  wait_or_fail("the verification links are sent", 5min,
               [this] { return cli::need(cluster().call(mail::AskMailStatus{})).waiting == 0; });
}

std::unique_ptr<Process> BidderSite::launch(const std::string& name, keys::Holder holder,
                                            std::vector<std::string> arguments) {
  arguments.insert(arguments.end(), {"--beacon-port", std::to_string(target_.settings().beacon_port)});
  for (const std::string& node : target_.settings().nodes) arguments.push_back("--node=" + node);
  return target_.own()->launch_server(name, holder, std::move(arguments));
}

void BidderSite::launch_servers() {
  std::vector<std::string> arguments{"--listen", "127.0.0.1:0", "--proxy=127.0.0.1"};
  if (!caddy_) {
    write_certificate(directory_ / "tls.pem");
    arguments.push_back("--certificate=" + (directory_ / "tls.pem").string());
  }
  web_ = launch("web", keys::Holder::web, arguments);
  mail_ = launch("mail", keys::Holder::operators, {"--folder", mail_folder(), "--site", "https://localhost"});
  wait_or_fail("gavel-web listens", 30s, [this] {
    const std::string_view address = caddy_ ? "http://127.0.0.1:" : "https://127.0.0.1:";
    std::ifstream log(directory_ / "web.log");
    for (std::string line; std::getline(log, line) && !log.eof();)
      if (const auto at = line.find(address); at != std::string::npos)
        port_ = static_cast<std::uint16_t>(std::stoi(line.substr(at + address.size())));
    return port_ != 0;
  });
  if (caddy_) {
    caddy_->start(port_);
    port_ = caddy_->port();
  }
  get("/api/sales");  // The response shows that the server has reached the cluster.
}

/// A node hashes one password at a time, so this uses all nodes instead of the web server's one.
void BidderSite::sign_up(const SiteOptions& options) {
  const GroupId accounts = cli::need(cluster().open_standing("shop/customers")).group;
  std::size_t signed_up = 0;
  std::function<void(cli::Connection&)> next = [&](cli::Connection& node) {
    const std::size_t bidder = headers_.size();
    if (bidder == options.bidders) return;
    const desk::SignUp request{
        account_of(bidder), {"measured by gavel-bench"}, {bus::random_bytes(shop::kSessionKeyBytes)}, true};
    headers_.push_back("Authorization: Bearer " + in_hex(request.session.bytes + request.name) + "\r\n");
    // Loopback is exempt from the limits, so the bidders appear behind a proxy, in the range for benchmarks.
    if (options.addresses != 0)
      headers_.back() += "X-Forwarded-For: 198.18." + std::to_string(bidder % options.addresses / 256) + "." +
                         std::to_string(bidder % options.addresses % 256) + "\r\n";
    node.begin_command(accounts, wire::encode_as<desk::Request>(request), 1min, [&](const client::Outcome& outcome) {
      if (wire::claimed_kind(outcome.body) != customers::SessionNow::kKind)
        cli::fail_with(cli::Exit::no_quorum, "a bidder cannot sign up: " + outcome.message);
      ++signed_up;
      next(node);
    });
  };
  std::vector<std::unique_ptr<cli::Connection>> connections;
  for (const std::string& endpoint : target_.gateways()) {
    connections.push_back(std::make_unique<cli::Connection>(target_.settings(), endpoint));
    for (int in_flight = 0; in_flight < 2; ++in_flight) next(*connections.back());
  }
  wait_or_fail("all bidders have signed up", 1h, [&] {
    for (const auto& connection : connections) connection->turn_without_waiting();
    return signed_up == options.bidders;
  });
}

void BidderSite::post_for_all(const std::string& path, const std::function<std::string(std::size_t)>& body_of) const {
  constexpr std::size_t kConnections = 16;
  HttpsClients clients(port_, kConnections);
  for (std::size_t bidder = 0; bidder < bidders(); ++bidder) {
    clients.send(bidder % kConnections, http_request(path, headers_[bidder], body_of(bidder)), require_success);
    clients.drain(kConnections);
  }
  clients.drain();
}

void BidderSite::without_logins(const std::function<void()>& prepare) {
  cli::need(cluster().set({.accounts_required = false}));
  prepare();
  cli::need(cluster().set({.accounts_required = true}));
}

directory::Sale BidderSite::open_sale(std::size_t lots) {
  directory::Sale opened;
  without_logins([&] { opened = make_sale(cluster(), lots, 0, {}, 48h); });
  const auto revision = cli::need(cli::RemoteSale(cluster(), opened).view()).revision;
  post_for_all("/api/sales/" + opened.id + "/register",
               [revision](std::size_t /*bidder*/) { return R"({"revision":)" + std::to_string(revision) + "}"; });
  return opened;
}

std::string BidderSite::get(const std::string& path) const {
  HttpsClients client(port_, 1);
  std::string body;
  client.send(0, http_request(path, headers_.front()), [&body](const HttpResponse& response) {
    require_success(response);
    body = response.body;
  });
  client.drain();
  return body;
}

pid_t BidderSite::leader_of(const directory::Sale& sale) {
  return target_.pids().at(target_.own()->find(target_.leader_of(sale.group, sale.id).name).value());
}

void BidderSite::kill_node(pid_t node) {
  if (std::erase(nodes_, node) == 0) return;
  killed_cpu_ += processor_time(node);
  ::kill(node, SIGKILL);
}

SiteUsage BidderSite::usage() const {
  const auto seconds = [](std::chrono::duration<double> time) { return time.count(); };
  return {seconds(processor_time(web_->pid())), seconds(processor_time(nodes_) + killed_cpu_),
          seconds(processor_time(mail_->pid())), seconds(own_processor_time()),
          caddy_ ? seconds(processor_time(caddy_->pid())) : 0};
}

}  // namespace gavel::bench
