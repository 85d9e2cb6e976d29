// Parses and formats times in a named zone, using the system's zone database. It ignores $TZ.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::cli {

Result<void> check_zone(const std::string& zone);
/// Parses "2026-12-20 18:00", with optional seconds and UTC offset. It rejects a time that a clock change skips. The
/// offset is required if the time occurs twice, or if `zone` is empty.
Result<WallTime> parse_time(const std::string& text, const std::string& zone);
/// "2026-12-20 18:00:00 CET"; in UTC if there is no such zone.
std::string moment_at(WallTime time, const std::string& zone);

}  // namespace gavel::cli
