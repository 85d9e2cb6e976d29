// What a member has done since it started, for its metrics.
#pragma once

#include <cstdint>

#include "common/base/histogram.hpp"

namespace gavel::group {

struct HostCounters {
  std::uint64_t clients = 0;   ///< The network clients that it serves now.
  std::uint64_t commands = 0;  ///< Received from them, including retries.
  std::uint64_t queries = 0;
  std::uint64_t refused = 0;  ///< Their requests that it has refused before they reached the log.
  Histogram syncs;            ///< How long each sync of the disk took.
  std::uint64_t bytes_written = 0;
  std::uint64_t snapshots_taken = 0;
  std::uint64_t snapshots_installed = 0;  ///< Received from another member.
};

}  // namespace gavel::group
