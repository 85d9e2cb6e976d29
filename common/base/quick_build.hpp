// Whether this is the quick build, which is not optimized.
#pragma once

namespace gavel {

#ifdef GAVEL_QUICK
inline constexpr bool kIsQuickBuild = true;
#else
inline constexpr bool kIsQuickBuild = false;
#endif

/// Follows the version that a node of the quick build reports to its cluster.
inline constexpr const char* kQuickVersionSuffix = "+quick";
inline constexpr const char* kQuickBuildNotice =
    "this is a quick build without optimization; for production and benchmarks, run make build";

}  // namespace gavel
