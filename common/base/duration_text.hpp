// Durations as people type them, for the options of every program.
#pragma once

#include <string_view>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel {

/// Reads "60s", "1m30s", "500ms", "1.5h" or "3d". A bare number is in seconds. The error does not repeat the text.
Result<Duration> read_duration(std::string_view text);

}  // namespace gavel
