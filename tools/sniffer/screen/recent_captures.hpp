// The latest captures without a gap, so that the screen can save them as a recording. A copy shares the captures.
#pragma once

#include <deque>
#include <memory>
#include <string>

#include "common/base/result.hpp"
#include "tools/sniffer/capture/capture.hpp"
#include "tools/sniffer/message/names.hpp"

namespace gavel::sniffer {

class RecentCaptures {
 public:
  explicit RecentCaptures(std::size_t most_bytes = 64U << 20U) : most_bytes_(most_bytes) {}

  void add(const Capture& capture);
  /// Writes a new file into the directory, and returns a sentence about it for the user.
  Result<std::string> save(const std::string& cluster, const std::string& directory) const;

 private:
  std::size_t most_bytes_;
  std::deque<std::shared_ptr<const Capture>> captures_;
  std::size_t bytes_ = 0;
  Names earlier_names_;  ///< From the captures that were dropped.
};

}  // namespace gavel::sniffer
