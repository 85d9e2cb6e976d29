// One process of `gavel-bench library`. It uses only the interface of the library's version 1.6.0, so main.cpp can be
// built with that release for a comparison.
#pragma once

#include <string>
#include <vector>

namespace gavel::bench {

/// As the first argument, this makes gavel-bench run a member.
inline constexpr const char* kLibraryMember = "library-member";

/// The arguments after that one are POLICY DIRECTORY SELF ADDRESS ADDRESS ADDRESS MEGABYTES. The member that makes the
/// load also gets IN-FLIGHT BYTES MICROSECONDS PID PID. It prints its rate, the CPU time of all three for a command,
/// the median and the p99, and returns. The others run until they are killed.
int run_library_member(const std::vector<std::string>& arguments);

}  // namespace gavel::bench
