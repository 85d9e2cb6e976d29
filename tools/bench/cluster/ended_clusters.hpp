// Keeps the logs of the temporary clusters until the program knows whether its run has failed.
#pragma once

#include <filesystem>
#include <iostream>
#include <utility>
#include <vector>

namespace gavel::bench {

class EndedClusters {
 public:
  static EndedClusters& of_this_run() {
    static EndedClusters all;
    return all;
  }
  EndedClusters(const EndedClusters&) = delete;
  EndedClusters& operator=(const EndedClusters&) = delete;
  ~EndedClusters() {
    std::error_code ignored;
    for (const auto& directory : directories_) std::filesystem::remove_all(directory, ignored);
  }

  /// Deletes the cluster's data now, and its logs when the program exits.
  void add(const std::filesystem::path& directory) {
    std::error_code ignored;
    for (const auto& entry : std::filesystem::directory_iterator(directory, ignored))
      if (entry.path().extension() != ".log") std::filesystem::remove_all(entry.path(), ignored);
    directories_.push_back(directory);
  }

  void keep_logs() {
    for (const auto& directory : std::exchange(directories_, {}))
      std::cerr << "gavel-bench: the logs of the failed run are in " << directory.string() << '\n';
  }

 private:
  EndedClusters() = default;

  std::vector<std::filesystem::path> directories_;
};

}  // namespace gavel::bench
