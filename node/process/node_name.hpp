// What people call a node that was told no name.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>

#include "common/base/ids.hpp"
#include "common/base/print.hpp"

namespace gavel::node {

/// 1 to 64 visible ASCII characters.
inline bool is_node_name(std::string_view name) {
  constexpr std::size_t kMost = 64;
  return !name.empty() && name.size() <= kMost &&
         std::all_of(name.begin(), name.end(), [](char c) { return c > ' ' && c <= '~'; });
}

inline std::string name_from(Uid uid) { return "node-" + hex(uid.value & 0xFFFFFFU); }

}  // namespace gavel::node
