// Warns that a benchmark measures unoptimized programs.
#pragma once

#include <atomic>
#include <iostream>
#include <string_view>

#include "common/base/quick_build.hpp"

namespace gavel::bench {

/// Prints one warning for each process if gavel-bench, or the node that reported this version, is a quick build.
inline void warn_of_quick_build(std::string_view node_version) {
  static std::atomic_flag warned;
  const bool is_node = node_version.ends_with(kQuickVersionSuffix);
  if (!(is_node || kIsQuickBuild) || warned.test_and_set()) return;
  std::cerr << "gavel-bench: warning: " << (is_node ? "gavel-node" : "gavel-bench")
            << " is a quick build without optimization, so the results are too slow; run make build first\n";
}

}  // namespace gavel::bench
