// The codes of RFC 6238, with the parameters that every authenticator app supports: SHA-1, six digits and 30 seconds.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"

namespace gavel::totp {

inline constexpr std::size_t kDigits = 6;

/// The number of the 30-second interval that contains this time.
constexpr std::int64_t step_at(WallTime time) { return time.micros / 30'000'000; }
std::string code_at(BytesView secret, std::int64_t step);

}  // namespace gavel::totp
