// The node's own console. At its terminal, an operator can inspect the node and its network, add a seed, set the log
// level and stop the node. The console reads the standard input only when that is a terminal in the foreground, or with
// --console. It never keeps the node waiting: output that the terminal does not accept immediately is dropped.
#pragma once

#include <functional>
#include <string>

#include "node/core/node.hpp"
#include "node/process/network/sightings.hpp"

namespace gavel::node {

class Console {
 public:
  /// Prepares the process to send to a new seed, "host:port". An error's message is for the operator.
  using AddSeed = std::function<Result<void>(const std::string&)>;

  /// Reads the standard input if `wanted` or if it is a terminal in whose foreground this process is.
  Console(bool wanted, const Sightings& sightings, AddSeed add_seed);
  ~Console();
  Console(const Console&) = delete;
  Console& operator=(const Console&) = delete;

  /// To be watched; -1 if there is no console (any more).
  int fd() const { return fd_; }
  /// There is something to read: answers every whole line, to the standard output. At the end of the input the console
  /// ends, and nothing else.
  void on_readable(host::Node& node, Now now, host::NodeEffects& effects);

 private:
  /// Ends with a newline, or is empty for an empty line.
  std::string answer(const std::string& line, host::Node& node, Now now, host::NodeEffects& effects) const;
  std::string join(const std::string& address, host::Node& node, Now now) const;
  void end();

  const AddSeed add_seed_;
  const Sightings& sightings_;
  int fd_ = -1;
  std::string typed_;
};

}  // namespace gavel::node
