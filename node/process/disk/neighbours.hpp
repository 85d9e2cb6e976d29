// Where the other voters of the directory were last, kept in the data directory. A node that starts knows nobody until
// the cluster has a leader again, and after an outage of all nodes there is none until a majority has found each other:
// where beacons do not reach, and the node that --join names is gone, by this alone.
#pragma once

#include <future>
#include <string>
#include <vector>

namespace gavel::node {

class Neighbours {
 public:
  /// `file`: of this life and the one before.
  explicit Neighbours(std::string file);

  /// "tcp://a.b.c.d:port" each, from the life before.
  const std::vector<std::string>& former() const { return former_; }
  /// Writes them down in a thread of its own if they are others than before; nobody waits for it, and nothing rests on
  /// it.
  void keep(std::vector<std::string> endpoints);

 private:
  const std::string file_;
  const std::vector<std::string> former_;
  std::vector<std::string> kept_;
  std::future<void> writing_;
};

}  // namespace gavel::node
