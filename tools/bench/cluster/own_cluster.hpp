// A cluster of this program's own on this machine: nodes on loopback, under a name and a beacon port that nobody else
// uses, with their data in a directory that goes with them. Nodes are numbered from 1; the first founds the cluster,
// and has the lowest priority, so that with five nodes it is no member of the first auction.
#pragma once

#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "client/print/settings.hpp"
#include "common/bus/processors.hpp"
#include "common/keys/key.hpp"
#include "tools/bench/cluster/process.hpp"

namespace gavel::bench {

struct OwnClusterOptions {
  std::size_t nodes = 3;
  /// fsync or memory, as gavel-node has it.
  std::string durability = "fsync";
  /// gavel-node; empty: the one beside this program.
  std::string program;
  /// Where its directory is made; empty: the system's place for such.
  std::string place;
  /// Auctions that a node takes.
  std::size_t slots = 1000;
  /// Each node keeps to its share of the processors; otherwise it runs where the system puts it.
  bool spread = true;
  /// A payment service, of which all nodes are told: gavel-payment, beside their program.
  bool pays = false;
  /// A file with the house key that its nodes get; empty: none, unless one is drawn for it.
  std::string key;
  bool draws_key = false;
  /// Further options of gavel-node.
  std::vector<std::string> extra;
  bool keep = false;
  /// The failure domain of each node. Empty if the nodes have no labels.
  std::vector<std::string> domains = {};
};

class OwnCluster {
 public:
  /// Returns when all nodes serve, and vote in the directory. Throws cli::Failure with what a node said if that fails.
  explicit OwnCluster(OwnClusterOptions options);
  /// Ends the nodes and removes their data.
  ~OwnCluster();
  OwnCluster(const OwnCluster&) = delete;
  OwnCluster& operator=(const OwnCluster&) = delete;

  /// How to reach it, with the rest taken from `settings`.
  cli::Settings settings(cli::Settings settings) const;
  std::vector<pid_t> pids() const;
  std::size_t size() const { return nodes_.size(); }
  /// Where the node takes clients: "tcp://127.0.0.1:port".
  std::string endpoint(std::size_t node) const { return "tcp://" + nodes_.at(node).address; }
  /// Starts one more node, and waits until it serves. The cluster must have no failure domains.
  void add_node();
  /// SIGKILL; returns when it is dead.
  void kill(std::size_t node);
  /// Sends SIGSTOP. The node falls silent without closing its connections, as if its site had lost power.
  void freeze(std::size_t node);
  /// Empty if the nodes have no labels.
  std::string domain_of(std::size_t node) const { return options_.domains.empty() ? "" : options_.domains.at(node); }
  /// Starts a killed node again, on the data that it has, and waits until it serves.
  void restart(std::size_t node);
  /// The node's index by what people call it ("n3"); nothing if there is none.
  std::optional<std::size_t> find(const std::string& name) const;

  struct Web {
    pid_t pid = 0;
    std::uint16_t port = 0;
  };
  /// A gavel-web beside the nodes; returns when it listens.
  Web launch_web();
  /// Starts gavel-NAME from the nodes' directory, with its share of the cluster key.
  std::unique_ptr<Process> launch_server(const std::string& name, keys::Holder holder,
                                         std::vector<std::string> command) const;

 private:
  struct Node {
    std::string name;
    std::filesystem::path data;
    std::string address;  ///< "127.0.0.1:port", once it serves
    std::unique_ptr<Process> process;
  };
  /// Where it listens.
  std::string launch_payment();
  void launch(Node& node, bool founds);
  void wait_serving(Node& node);
  void wait_joined();
  bus::Processors share_of_processors(const Node& node) const;
  std::string log_of(const std::string& name) const { return directory_ / (name + ".log"); }
  void end_all();

  OwnClusterOptions options_;
  std::string name_;
  std::uint16_t beacon_port_;
  std::filesystem::path directory_;
  std::unique_ptr<Process> payment_;
  std::unique_ptr<Process> web_;
  std::vector<Node> nodes_;
};

}  // namespace gavel::bench
