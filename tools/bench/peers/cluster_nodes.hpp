// The processes of a peer's nodes with their data and ports, and the ways in which starting them fails.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <string>
#include <vector>

#include "tools/bench/cluster/folder.hpp"
#include "tools/bench/cluster/ports.hpp"
#include "tools/bench/cluster/process.hpp"

namespace gavel::peers {

inline constexpr std::size_t kNodes = 3;

/// Where nodes run.
struct Place {
  std::string directory;  ///< their data go below it
  bool spread = false;  ///< each node keeps to its share of the processors; otherwise it runs where the system puts it
};

class ClusterNodes {
 public:
  /// `name` is for messages.
  ClusterNodes(std::string name, const Place& place)
      : name_(std::move(name)), folder_(place.directory), spread_(place.spread) {}

  /// Each node has three TCP ports on loopback. Its clients use the first.
  std::uint16_t port(std::size_t node, std::size_t index = 0) const {
    return static_cast<std::uint16_t>(first_port_ + index * kNodes + node);
  }
  std::string address(std::size_t node, std::size_t index = 0) const {
    return "127.0.0.1:" + std::to_string(port(node, index));
  }
  const bench::Folder& folder() const { return folder_; }
  std::string log_of(std::size_t node) const { return folder_.path() + "/" + std::to_string(node + 1) + ".log"; }
  void start(std::vector<std::string> command, std::function<bool()> before = {});
  /// Throws cli::Failure, with what it said last, if a node has ended.
  std::vector<pid_t> pids();
  /// Waits until `serves`. Throws cli::Failure if a node ends meanwhile, or if it takes longer than `most`.
  void wait_until_ready(Duration most, const std::function<bool()>& serves);
  void kill() { children_.clear(); }
  /// With a signal that they understand; kills those that are still there after `grace`.
  void end(Duration grace, int signal);

 private:
  std::string name_;
  bench::Folder folder_;  ///< goes after the processes
  bool spread_;
  std::uint16_t first_port_ = bench::first_of_free_ports(3 * kNodes);
  std::deque<bench::Process> children_;
};

}  // namespace gavel::peers
