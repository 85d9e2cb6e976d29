#include "tools/bench/cluster/own_cluster.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <fstream>
#include <functional>
#include <nlohmann/json.hpp>
#include <sstream>
#include <string_view>
#include <thread>

#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/remote/cluster.hpp"
#include "client/remote/connection.hpp"
#include "common/base/random.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_file.hpp"
#include "tools/bench/cluster/build_warning.hpp"
#include "tools/bench/cluster/ended_clusters.hpp"

namespace gavel::bench {
namespace {

namespace fs = std::filesystem;

constexpr Duration kToServe = 15s;
constexpr Duration kToEnd = 3s;

/// A UDP port below the ephemeral ones on which nobody listens now.
std::uint16_t free_beacon_port(Random& random) {
  for (int attempt = 0; attempt < 200; ++attempt) {
    const auto port = static_cast<std::uint16_t>(random.between(20'000, 29'999));
    const int probe = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port);
    const bool free = ::bind(probe, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    ::close(probe);
    if (free) return port;
  }
  cli::fail_with(cli::Exit::internal, "no free UDP port between 20000 and 30000 for discovery");
}

std::string node_program(const std::string& given) {
  const fs::path path =
      given.empty() ? fs::read_symlink("/proc/self/exe").parent_path() / "gavel-node" : fs::path(given);
  if (::access(path.c_str(), X_OK) != 0)
    cli::fail_with(cli::Exit::usage,
                   "cannot find " + path.string() + "; set the path of gavel-node with --node-program");
  return path;
}

std::string written(const fs::path& file, const keys::Key& key) {
  if (const auto done = keys::write_key(file, key); !done) cli::fail_with(cli::Exit::internal, done.error().message);
  return file;
}

void wait_until(const std::string& what, Duration patience, const std::function<bool()>& condition) {
  const TimePoint end = bus::steady_now() + patience;
  while (!condition()) {
    if (cli::interrupted()) cli::fail_with(cli::Exit::interrupted, "interrupted");
    if (bus::steady_now() >= end) cli::fail_with(cli::Exit::no_quorum, "timed out waiting until " + what);
    std::this_thread::sleep_for(10ms);
  }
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

fs::path fresh_directory(const std::string& place) {
  std::string path = (place.empty() ? fs::temp_directory_path() : fs::path(place)) / "gavel-bench.XXXXXX";
  if (::mkdtemp(path.data()) == nullptr)
    cli::fail_with(cli::Exit::usage, "cannot create a directory in " + fs::path(path).parent_path().string());
  return path;
}

OwnCluster::OwnCluster(OwnClusterOptions options) : options_(std::move(options)) {
  Random random(bus::random_seed());
  options_.program = node_program(options_.program);
  name_ = "bench-" + std::to_string(random.next() % 1'000'000'000);
  beacon_port_ = free_beacon_port(random);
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

std::string OwnCluster::program_beside(const char* name) const {
  const fs::path program = fs::path(options_.program).parent_path() / name;
  if (::access(program.c_str(), X_OK) != 0)
    cli::fail_with(cli::Exit::usage, "cannot find " + program.string() + "; run `make build`");
  return program;
}

OwnCluster::Web OwnCluster::launch_web() {
  std::vector<std::string> command{program_beside("gavel-web"), "--cluster", name_,        "--node",
                                   nodes_.front().address,      "--listen",  "127.0.0.1:0"};
  if (const auto house = keys::read_key(options_.key); house && house->key.holder == keys::Holder::nodes)
    command.push_back("--key=" + written(directory_ / "web.key", keys::share_of(house->key, keys::Holder::web)));
  web_ = std::make_unique<NodeProcess>(command, directory_ / "web.log");
  constexpr std::string_view kAt = "http://127.0.0.1:";
  std::string said;
  wait_until("gavel-web listens", kToServe, [&] {
    said = last_lines("web");
    if (!web_->alive()) cli::fail_with(cli::Exit::internal, "gavel-web exited:" + said);
    return said.find(kAt) != std::string::npos;
  });
  return {web_->pid(), static_cast<std::uint16_t>(std::stoi(said.substr(said.find(kAt) + kAt.size())))};
}

std::string OwnCluster::launch_payment() {
  const fs::path data = directory_ / "payment";
  std::vector<std::string> command{
      program_beside("gavel-payment"), "--data-dir", data, "--cluster", name_, "--listen", "127.0.0.1",
      "--provider=simulator"};
  if (const auto house = keys::read_key(options_.key); house && house->key.holder == keys::Holder::nodes)
    command.push_back("--key=" + written(directory_ / "pay.key", keys::share_of(house->key, keys::Holder::payments)));
  payment_ = std::make_unique<NodeProcess>(command, directory_ / "payment.log");
  nlohmann::json card;
  wait_until("the payment service listens", kToServe, [&] {
    if (!payment_->alive()) cli::fail_with(cli::Exit::internal, "gavel-payment exited:" + last_lines("payment"));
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
  node.process = std::make_unique<NodeProcess>(command, directory_ / (node.name + ".log"));
}

/// Empty: any. Whoever gives nodes an option of the same name has the say.
bus::Processors OwnCluster::share_of_processors(const Node& node) const {
  const auto is_of_user = [](const std::string& option) { return option.starts_with("--cpus"); };
  if (!options_.spread || std::any_of(options_.extra.begin(), options_.extra.end(), is_of_user)) return {};
  return bus::share_of(bus::usable_processors(), static_cast<std::size_t>(&node - nodes_.data()), options_.nodes);
}

std::string OwnCluster::last_lines(const std::string& name) const {
  std::ifstream log(directory_ / (name + ".log"));
  std::vector<std::string> lines;
  for (std::string line; std::getline(log, line);) lines.push_back(line);
  constexpr std::size_t kShown = 5;
  std::string last;
  for (std::size_t i = lines.size() < kShown ? 0 : lines.size() - kShown; i < lines.size(); ++i)
    last += "\n  " + lines[i];
  return last;
}

void OwnCluster::wait_serving(Node& node) {
  wait_until(node.name + " is ready", kToServe, [&] {
    if (!node.process->alive()) {
      const std::string said = last_lines(node.name);
      cli::fail_with(cli::Exit::internal, node.name + " (" + options_.program + ") exited during startup" +
                                              (said.empty() ? " with no output: is it a gavel-node?" : ":" + said));
    }
    node.address = serves_at(node.data, node.process->pid());
    return !node.address.empty();
  });
}

void OwnCluster::wait_joined() {
  cli::Connection connection(settings({}), "tcp://" + nodes_.front().address);
  wait_until("all nodes are voters in the metadata group", kToServe, [&] {
    const auto outcome = connection.status();
    const auto report = outcome.kind == client::OutcomeKind::ok ? wire::decode<wire::StatusReport>(outcome.body)
                                                                : Result<wire::StatusReport>(fail(outcome.message));
    if (!report) return false;
    warn_of_quick_build(report->version);
    for (const auto& group : report->groups)
      if (group.group == kDirectoryGroup) return group.config.voters.size() == std::min<std::size_t>(nodes_.size(), 7);
    return false;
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
    if (node.process && !node.process->wait_gone(until)) node.process->kill();
  nodes_.clear();
  payment_.reset();
  if (!options_.keep) EndedClusters::of_this_run().add(directory_);
}

}  // namespace gavel::bench
