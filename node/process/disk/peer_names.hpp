// Saves the names of the other nodes in the data directory. They are also in the metadata group's log, but after a
// power cut a node cannot apply that log until a quorum is back.
#pragma once

#include <future>
#include <map>
#include <string>

#include "common/base/ids.hpp"

namespace gavel::node {

class PeerNames {
 public:
  /// Reads the file, if it exists, and skips invalid lines.
  explicit PeerNames(std::string file);

  const std::map<Uid, std::string>& saved() const { return saved_; }
  /// Writes the file in the background if the names have changed. Call it regularly: it never waits for the disk, and
  /// does nothing while the previous write is pending.
  void save(std::map<Uid, std::string> names);

 private:
  std::string file_;
  std::map<Uid, std::string> saved_;
  std::future<void> writing_;
};

}  // namespace gavel::node
