// Compares names as likeness.hpp does. It caches the results, because every bid in an auction needs a comparison.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>

#include "node/access/likeness.hpp"

namespace gavel::access {

class NameMatcher {
 public:
  bool are_alike(std::string_view name, std::string_view other);

 private:
  static constexpr std::size_t kMostRemembered = 16384;
  std::unordered_map<std::uint64_t, shop::Likeness> likenesses_;  ///< By the digest of the name.
  /// The bids of one frame usually repeat the previous comparison.
  std::string last_name_, last_other_;
  std::optional<bool> last_answer_;
};

}  // namespace gavel::access
