// The log of changes by staff. These messages belong to the accounts' group.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/codec.hpp"

namespace gavel::customers {

/// The log keeps this many entries. Another one removes the oldest.
inline constexpr std::uint64_t kMaxChanges = 500'000;

/// It holds no amounts and no personal details, only the identifiers of what was changed.
struct Change {
  std::uint64_t number = 0;
  WallTime time = {};
  std::string account = {};  ///< Empty for the operator key.
  std::string action = {};   ///< A code such as "void_bid".
  std::string sale = {};
  std::string subject = {};  ///< A lot number, a document number, an account name or a person's ID.
  GAVEL_FIELDS(number, time, account, action, sale, subject);
};

/// From the gateway that saw a staff member's command succeed. The group sets the number and the time.
struct RecordChange {
  static constexpr std::uint64_t kKind = 4100;
  static constexpr Level kSince = 3;
  std::uint64_t request = 0;  ///< Identifies the command, so that a retry adds no second entry.
  Change change = {};
  GAVEL_FIELDS(request, change);
};
/// The latest entries first.
struct AskChanges {
  static constexpr std::uint64_t kKind = 4101;
  static constexpr Level kSince = 3;
  std::string sale = {};     ///< If it is not empty, only the entries of this sale are listed.
  std::uint64_t before = 0;  ///< The `next` of the previous page, or 0.
  GAVEL_FIELDS(sale, before);
};
struct Changes {
  static constexpr std::uint64_t kKind = 4102;
  static constexpr Level kSince = 3;
  std::vector<Change> changes = {};
  std::optional<std::uint64_t> next = {};
  GAVEL_FIELDS(changes, next);
};

}  // namespace gavel::customers
