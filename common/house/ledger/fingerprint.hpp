// Recognizes an object that was imported into a second sale.
#pragma once

#include <string>
#include <vector>

#include "common/wire/ledger/handover.hpp"

namespace gavel::sale {

/// A digest of the lot's seller, title and description.
Digest fingerprint_of(const LotTerms& lot);

/// What the other sales know of an imported lot. The pointers refer to the matches, and at most one is set.
struct LotOrigin {
  const handover::MatchingLot* unsold = nullptr;    ///< The lot that its sale must hand over.
  const handover::MatchingLot* conflict = nullptr;  ///< A lot that may be the same object, but is not handed over.
};
/// `is_copy` means that the lot is known to come from another sale, where it has the same number and may be planned.
/// If several sales have it, the first match is its origin.
LotOrigin origin_of(const LotTerms& lot, const std::string& sale, bool is_copy,
                    const std::vector<handover::MatchingLot>& matches);

}  // namespace gavel::sale
