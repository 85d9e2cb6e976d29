// The query with which the people group learns whether a sale still needs a person who is to be deleted.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/level.hpp"
#include "common/wire/fields.hpp"

namespace gavel::sale {

/// For nodes only.
struct AskObligations {
  static constexpr std::uint64_t kKind = 6050;
  static constexpr Level kSince = 3;
  std::vector<std::uint64_t> people = {};  ///< The person's ID and the IDs that were merged into it.
  std::string account = {};                ///< Empty if the person has none.
  GAVEL_FIELDS(people, account);
};
struct Obligations {
  static constexpr std::uint64_t kKind = 6051;
  static constexpr Level kSince = 3;
  std::string what = {};  ///< The first obligation, such as "an open bid on lot 12". Empty if there is none.
  GAVEL_FIELDS(what);
};

}  // namespace gavel::sale
