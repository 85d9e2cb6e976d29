// How many files a command transfers at once.
#pragma once

#include <cstddef>

namespace gavel::cli {

/// Each transfer mostly waits for round trips to the node and to S3. A node accepts 32 uploads at once, so two such
/// commands still leave room for the web server's.
inline constexpr std::size_t kFilesInFlight = 12;

}  // namespace gavel::cli
