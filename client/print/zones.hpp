// Times in a named zone, by the system's zone database. $TZ has no say here.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/base/time.hpp"

namespace gavel::cli {

Result<void> check_zone(const std::string& zone);
/// "2026-12-20 18:00", with seconds and an offset if wanted. A time that the zone skips is refused, and one that it has
/// twice needs its offset; so does every time if `zone` is empty.
Result<WallTime> parse_time(const std::string& text, const std::string& zone);
/// "2026-12-20 18:00:00 CET"; in UTC if there is no such zone.
std::string moment_at(WallTime time, const std::string& zone);

}  // namespace gavel::cli
