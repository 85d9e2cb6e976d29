// Reconciles the shop's two databases during a restore. A backup copies them at different times, so a purchase can be
// complete in one and missing from the other.
#pragma once

#include <cstdint>
#include <string>

namespace gavel::shop {

/// Sets each purchase on which the databases disagree to `paid`, so that the products group records it again without a
/// charge. Returns the number of such purchases. Neither file may be in use. Throws SQLite::Exception.
std::uint64_t record_again(const std::string& products, const std::string& customers);

}  // namespace gavel::shop
