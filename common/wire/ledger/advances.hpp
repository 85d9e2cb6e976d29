// Money that a consignor gets before their settlement. These messages belong to the families of transfers.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/ledger/messages.hpp"

namespace gavel::ledger {

/// The most advances that can wait for a settlement, so that all fit into one response.
inline constexpr std::size_t kMaxAdvances = 2'000;

/// The consignor's next settlement in this currency books the advance as a payout. The reply is Done.
struct RecordAdvance {
  static constexpr std::uint64_t kKind = 7105;
  static constexpr Level kSince = level_of(Feature::recorded_advances);
  std::uint64_t person = 0;
  Money amount = {};
  // The other fields are as in RecordPayment.
  Method method = Method::bank;
  std::string reference = {};
  WallTime date = {};
  std::string idempotency_key = {};
  std::string recorded_by = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(person, amount, method, reference, date, idempotency_key, recorded_by, despite);
};
/// Removes an advance that no settlement has deducted yet. The reply is Done.
struct RemoveAdvance {
  static constexpr std::uint64_t kKind = 7106;
  static constexpr Level kSince = level_of(Feature::recorded_advances);
  std::uint64_t id = 0;
  GAVEL_FIELDS(id);
};

struct AskAdvances {
  static constexpr std::uint64_t kKind = 7113;
  static constexpr Level kSince = level_of(Feature::recorded_advances);
  std::uint64_t person = 0;  ///< 0 lists all.
  GAVEL_FIELDS(person);
};
struct Advance {
  std::uint64_t id = 0;
  std::uint64_t person = 0;  ///< After merges.
  Money amount = {};
  Method method = Method::bank;
  std::string reference = {};
  WallTime date = {};
  std::string recorded_by = {};
  GAVEL_FIELDS(id, person, amount, method, reference, date, recorded_by);
};
/// Those that no settlement has deducted yet, oldest first.
struct Advances {
  static constexpr std::uint64_t kKind = 7118;
  static constexpr Level kSince = level_of(Feature::recorded_advances);
  std::vector<Advance> advances = {};
  GAVEL_FIELDS(advances);
};

}  // namespace gavel::ledger
