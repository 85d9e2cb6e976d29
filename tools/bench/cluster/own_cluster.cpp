#include "tools/bench/cluster/own_cluster.hpp"

#include <algorithm>
#include <csignal>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string_view>

#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/remote/cluster.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_file.hpp"
#include "tools/bench/cluster/build_warning.hpp"
#include "tools/bench/cluster/ended_clusters.hpp"
#include "tools/bench/cluster/folder.hpp"
#include "tools/bench/cluster/ports.hpp"
#include "tools/bench/cluster/status.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::bench {
namespace {

namespace fs = std::filesystem;

constexpr Duration kToServe = 15s;
constexpr Duration kToEnd = 3s;

std::string written(const fs::path& file, const keys::Key& key) {
  if (const auto done = keys::write_key(file, key); !done) cli::fail_with(cli::Exit::internal, done.error().message);
  return file;
}

/// What the process wrote of where it listens; nothing before.
nlohmann::json card_of(const fs::path& path, pid_t process) {
  std::ifstream file(path);
  auto card = nlohmann::json::parse(file, nullptr, false);
  return card.is_discarded() || card.value("pid", 0) != process ? nlohmann::json() : card;
}

std::string without_scheme(const std::string& endpoint) {
  constexpr std::string_view kScheme = "tcp://";
  return endpoint.starts_with(kScheme) ? endpoint.substr(kScheme.size()) : endpoint;
}

/// Where the node of that process takes clients; empty before it does.
std::string serves_at(const fs::path& data, pid_t process) {
  const auto card = card_of(data / "node.json", process);
  return card.is_null() ? std::string() : without_scheme(card.at("endpoints").value("client", std::string()));
}

}  // namespace

OwnCluster::OwnCluster(OwnClusterOptions options) : options_(std::move(options)) {
  options_.program =
      require_program(options_.program.empty() ? own_directory() / "gavel-node" : fs::path(options_.program),
                      "set the path of gavel-node with --node-program");
  name_ = "bench-" + std::to_string(bus::random_seed() % 1'000'000'000);
  beacon_port_ = free_beacon_port();
  directory_ = fresh_directory(options_.place);
  try {
    if (options_.draws_key)
      options_.key = written(directory_ / "house.key", keys::key_from(bus::random_bytes(keys::kKeyBytes)));
    if (options_.pays) options_.extra.insert(options_.extra.end(), {"--payment", launch_payment()});
    for (std::size_t i = 1; i <= options_.nodes; ++i) {
      const std::string name = "n" + std::to_string(i);
      launch(nodes_.emplace_back(Node{name, directory_ / name, {}, {}}), i == 1);
    }
    for (Node& node : nodes_) wait_serving(node);
    wait_joined();
    // The simulated bidders have no accounts. An earlier release's node would reject --allow-any-name.
    if (!options_.key.empty()) cli::need(cli::need(cli::Cluster::at(settings({}))).set({.accounts_required = false}));
  } catch (...) {
    end_all();
    throw;
  }
}

OwnCluster::~OwnCluster() { end_all(); }

std::unique_ptr<Process> OwnCluster::launch_server(const std::string& name, keys::Holder holder,
                                                   std::vector<std::string> command) const {
  const auto program =
      require_program(fs::path(options_.program).replace_filename("gavel-" + name), "run `make build`");
  command.insert(command.begin(), {program, "--cluster", name_});
  if (const auto house = keys::read_key(options_.key); house && house->key.holder == keys::Holder::nodes)
    command.push_back("--key=" + written(directory_ / (name + ".key"), keys::share_of(house->key, holder)));
  return std::make_unique<Process>(ProcessOptions{std::move(command), log_of(name)});
}

OwnCluster::Web OwnCluster::launch_web() {
  web_ = launch_server("web", keys::Holder::web, {"--node", nodes_.front().address, "--listen", "127.0.0.1:0"});
  constexpr std::string_view kAt = "http://127.0.0.1:";
  std::string said;
  wait_or_fail("gavel-web listens", kToServe, [&] {
    said = last_lines(log_of("web"));
    if (!web_->alive()) cli::fail_with(cli::Exit::internal, "gavel-web exited:" + said);
    return said.find(kAt) != std::string::npos;
  });
  return {web_->pid(), static_cast<std::uint16_t>(std::stoi(said.substr(said.find(kAt) + kAt.size())))};
}

std::string OwnCluster::launch_payment() {
  const fs::path data = directory_ / "payment";
  payment_ = launch_server("payment", keys::Holder::payments,
                           {"--data-dir", data, "--listen", "127.0.0.1", "--provider=simulator"});
  nlohmann::json card;
  wait_or_fail("the payment service listens", kToServe, [&] {
    if (!payment_->alive())
      cli::fail_with(cli::Exit::internal, "gavel-payment exited:" + last_lines(log_of("payment")));
    card = card_of(data / "payment.json", payment_->pid());
    return !card.is_null();
  });
  return without_scheme(card.value("endpoint", std::string()));
}

void OwnCluster::launch(Node& node, bool founds) {
  std::vector<std::string> command{options_.program,
                                   "--data-dir",
                                   node.data,
                                   "--cluster",
                                   name_,
                                   "--name",
                                   node.name,
                                   "--listen",
                                   "127.0.0.1",
                                   "--beacon-port",
                                   std::to_string(beacon_port_),
                                   "--priority",
                                   node.name.substr(1),
                                   "--slots",
                                   std::to_string(options_.slots),
                                   "--durability",
                                   options_.durability};
  if (!options_.key.empty()) command.push_back("--key=" + options_.key);
  if (const auto domain = domain_of(static_cast<std::size_t>(&node - nodes_.data())); !domain.empty())
    command.push_back("--failure-domain=" + domain);
  if (founds) command.emplace_back("--bootstrap");
  if (const auto share = share_of_processors(node); !share.empty())
    command.insert(command.end(), {"--cpus", bus::print(share)});
  command.insert(command.end(), options_.extra.begin(), options_.extra.end());
  node.process = std::make_unique<Process>(ProcessOptions{command, log_of(node.name)});
}

/// Empty: any. Whoever gives nodes an option of the same name has the say.
bus::Processors OwnCluster::share_of_processors(const Node& node) const {
  const auto is_of_user = [](const std::string& option) { return option.starts_with("--cpus"); };
  if (!options_.spread || std::any_of(options_.extra.begin(), options_.extra.end(), is_of_user)) return {};
  return bus::share_of(bus::usable_processors(), static_cast<std::size_t>(&node - nodes_.data()), options_.nodes);
}

void OwnCluster::wait_serving(Node& node) {
  wait_or_fail(node.name + " is ready", kToServe, [&] {
    if (!node.process->alive()) {
      const std::string said = last_lines(log_of(node.name));
      cli::fail_with(cli::Exit::internal, node.name + " (" + options_.program + ") exited during startup" +
                                              (said.empty() ? " with no output: is it a gavel-node?" : ":" + said));
    }
    node.address = serves_at(node.data, node.process->pid());
    return !node.address.empty();
  });
}

void OwnCluster::wait_joined() {
  cli::Connection connection(settings({}), "tcp://" + nodes_.front().address);
  wait_or_fail("all nodes are voters in the metadata group", kToServe, [&] {
    const auto report = status_of(connection);
    if (report) warn_of_quick_build(report->version);
    const auto* metadata = group_in(report, kDirectoryGroup);
    return metadata != nullptr && metadata->config.voters.size() == std::min<std::size_t>(nodes_.size(), 7);
  });
}

cli::Settings OwnCluster::settings(cli::Settings settings) const {
  settings.cluster = name_;
  settings.beacon_port = beacon_port_;
  settings.key = options_.key;
  settings.nodes.clear();
  for (const Node& node : nodes_)
    if (!node.address.empty()) settings.nodes.push_back(node.address);
  return settings;
}

std::vector<pid_t> OwnCluster::pids() const {
  std::vector<pid_t> all;
  for (const Node& node : nodes_) all.push_back(node.process->pid());
  return all;
}

void OwnCluster::add_node() {
  const std::string name = "n" + std::to_string(++options_.nodes);
  launch(nodes_.emplace_back(Node{name, directory_ / name, {}, {}}), false);
  wait_serving(nodes_.back());
}

void OwnCluster::kill(std::size_t node) { nodes_.at(node).process->kill(); }

void OwnCluster::freeze(std::size_t node) { ::kill(nodes_.at(node).process->pid(), SIGSTOP); }

void OwnCluster::restart(std::size_t node) {
  launch(nodes_.at(node), false);
  wait_serving(nodes_.at(node));
}

std::optional<std::size_t> OwnCluster::find(const std::string& name) const {
  for (std::size_t i = 0; i < nodes_.size(); ++i)
    if (nodes_[i].name == name) return i;
  return {};
}

void OwnCluster::end_all() {
  for (Node& node : nodes_)
    if (node.process) node.process->ask_to_end();
  const TimePoint until = bus::steady_now() + kToEnd;
  for (Node& node : nodes_)
    if (node.process) node.process->kill(until - bus::steady_now());
  nodes_.clear();
  payment_.reset();
  if (!options_.keep) EndedClusters::of_this_run().add(directory_);
}

}  // namespace gavel::bench
