// Where a run keeps the data of the clusters that it starts: a fresh directory, which goes when the run ends, however
// it ends. A watchman, a process that does nothing but wait for that, removes it: not even SIGKILL leaves data behind.
#pragma once

#include <string>

#include "tools/bench/cluster/folder.hpp"

namespace gavel::peers {

class Scratch : public bench::Folder {
 public:
  /// Below `parent`, which is on the disk that is to be measured. Before any thread is started. Throws cli::Failure.
  explicit Scratch(const std::string& parent);
  /// When it returns, the directory is gone.
  ~Scratch();

  /// In memory, a sync costs nothing, and figures with it mean nothing.
  bool on_a_disk() const;

 private:
  int alive_ = -1;  ///< the end of a pipe that closes with this process
  int watchman_ = 0;
};

}  // namespace gavel::peers
