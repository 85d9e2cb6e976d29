// Keeps a backup from filling a disk that a node may also write to.
#pragma once

#include <algorithm>
#include <cstdint>
#include <filesystem>
#include <string>

#include "client/house/serve/backup_notes.hpp"
#include "client/print/failure.hpp"

namespace gavel::cli {

/// Why `bytes` more do not fit into the folder. Empty if they fit. The reserve is the same as that of the file store.
inline std::string lack_of_room(const std::string& folder, std::uint64_t bytes) {
  constexpr std::uint64_t kLargestReserve = std::uint64_t{1} << 30U;
  std::error_code error;
  const auto disk = std::filesystem::space(folder, error);
  const std::uint64_t reserve = std::min<std::uint64_t>(kLargestReserve, disk.capacity / 10);
  if (error || disk.available >= reserve + bytes) return {};
  return "the disk of " + folder + std::string(serve::kTooFullNote) + ", which leaves " +
         std::to_string(reserve >> 20U) + " MiB free for the node";
}

inline void require_room(const std::string& folder, std::uint64_t bytes) {
  if (const std::string why = lack_of_room(folder, bytes); !why.empty())
    fail_with(Exit::internal, why + ". Free some space, or back up to a larger disk");
}

}  // namespace gavel::cli
