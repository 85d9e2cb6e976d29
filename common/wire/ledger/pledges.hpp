// The pledges of a paddle raise. Each is a donation on the guest's next invoice. These messages belong to the families
// in office.hpp.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// A guest pledges each amount once, so two clerks can record the same paddle. The reply is OfficeDone, whose `extra`
/// is 0 for a repeat.
struct AddPledge {
  static constexpr std::uint64_t kKind = 7480;
  static constexpr Level kSince = level_of(Feature::charity_sales);
  std::string sale = {};
  Paddle paddle = 0;
  Party party = {};
  Amount amount = 0;
  GAVEL_FIELDS(sale, paddle, party, amount);
};
/// Removes a pledge that is not invoiced. The reply is OfficeDone.
struct RemovePledge {
  static constexpr std::uint64_t kKind = 7481;
  static constexpr Level kSince = level_of(Feature::charity_sales);
  std::string sale = {};
  std::uint64_t id = 0;
  GAVEL_FIELDS(sale, id);
};
/// Removes a pledge or another donation, so that no later invoice has it. If it is invoiced, the same step issues its
/// credit note. The reply is OfficeDone, whose `document` is that note.
struct CancelPledge {
  static constexpr std::uint64_t kKind = 7489;
  static constexpr Level kSince = level_of(Feature::gala_corrections);
  std::string sale = {};
  std::uint64_t id = 0;
  std::string reason = {};
  GAVEL_FIELDS(sale, id, reason);
};
struct AskPledges {
  static constexpr std::uint64_t kKind = 7482;
  static constexpr Level kSince = level_of(Feature::charity_sales);
  std::string sale = {};
  std::uint32_t from = 0;
  GAVEL_FIELDS(sale, from);
};

struct Pledge {
  std::uint64_t id = 0;  ///< Of its extra line.
  Paddle paddle = 0;
  Amount amount = 0;
  GAVEL_FIELDS(id, paddle, amount);
};
struct Pledges {
  static constexpr std::uint64_t kKind = 7483;
  static constexpr Level kSince = level_of(Feature::charity_sales);
  std::vector<Pledge> pledges = {};
  std::uint32_t next = 0;  ///< The `from` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(pledges, next);
};

}  // namespace gavel::ledger
