// Decides which simulated charges are approved. The result depends only on the seed and the key, so request order and
// restarts do not change it.
#pragma once

#include <array>
#include <cstdint>
#include <string_view>

#include "common/base/digest.hpp"
#include "common/base/random.hpp"

namespace gavel::payment {

struct Chances {
  std::uint64_t seed = 1;
  std::uint32_t percent = 90;  ///< The share of keys that are approved.
};

inline bool approves(const Chances& chances, std::string_view key) {
  return Random(digest_of(Digest{chances.seed}, key).value).next() % 100 < chances.percent;
}

/// Depends on the key alone, so that a repeated charge gets the same reason after a restart.
inline std::string_view reason_for_decline(std::string_view key) {
  constexpr std::array<std::string_view, 3> kReasons{"insufficient funds", "the card has expired",
                                                     "the card's limit is exceeded"};
  return kReasons[digest_of(key).value % kReasons.size()];
}

}  // namespace gavel::payment
