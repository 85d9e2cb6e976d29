// Lists the accounts that may wait for approval as bidders.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/fields.hpp"

namespace gavel::customers {

/// For staff. The order is that of AskAccounts.
struct AskAccountsWithoutRole {
  static constexpr std::uint64_t kKind = 4320;
  static constexpr Level kSince = level_of(Feature::office_queries);
  std::string after = {};
  GAVEL_FIELDS(after);
};
using ApprovalQuestion = std::variant<AskAccountsWithoutRole>;

struct AccountsWithoutRole {
  static constexpr std::uint64_t kKind = 4321;
  static constexpr Level kSince = level_of(Feature::office_queries);
  std::vector<std::string> names = {};
  std::optional<std::string> next = {};  ///< The `after` of the next page. An empty page can have one too.
  GAVEL_FIELDS(names, next);
};
using ApprovalAnswer = std::variant<AccountsWithoutRole>;

}  // namespace gavel::customers
