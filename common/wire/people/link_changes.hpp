// The query from which the people group's job learns what to tell the sales and the ledger.
#pragma once

#include <cstdint>
#include <variant>

#include "common/base/features.hpp"
#include "common/wire/party.hpp"

namespace gavel::people {

struct AskLinkChanges {
  static constexpr std::uint64_t kKind = 6800;
  static constexpr Level kSince = level_of(Feature::party_ids);
  std::uint64_t after = 0;
  WallTime accounts_since = {};  ///< Of earlier changes, only merges are listed.
  GAVEL_FIELDS(after, accounts_since);
};
using ChangesQuestion = std::variant<AskLinkChanges>;

/// If there are no further changes, `through` equals `after`.
struct LinkChangesPage {
  static constexpr std::uint64_t kKind = 6801;
  static constexpr Level kSince = level_of(Feature::party_ids);
  LinkChanges changes = {};
  GAVEL_FIELDS(changes);
};
using ChangesAnswer = std::variant<LinkChangesPage>;

}  // namespace gavel::people
