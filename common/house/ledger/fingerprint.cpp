#include "common/house/ledger/fingerprint.hpp"

#include <algorithm>

#include "common/base/digest.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::sale {

Digest fingerprint_of(const LotTerms& lot) {
  return digest_of(folded_seller(lot.seller) + '\0' + lot.title + '\0' + lot.description);
}

LotOrigin origin_of(const LotTerms& lot, const std::string& sale, bool is_copy,
                    const std::vector<handover::MatchingLot>& matches) {
  using handover::MatchingLot;
  const Digest fingerprint = fingerprint_of(lot);
  std::vector<const MatchingLot*> passed;
  std::vector<const MatchingLot*> planned;
  const MatchingLot* conflict = nullptr;
  for (const MatchingLot& one : matches) {
    if (one.fingerprint != fingerprint || (is_copy && one.lot != lot.number)) continue;
    if (is_copy && one.moved_to == sale) return {};
    if (!one.moved_to && !one.in_demand)
      (one.state == State::planned ? planned : passed).push_back(&one);
    else if (conflict == nullptr || one.moved_to)
      conflict = &one;
  }
  if (is_copy && passed.empty() && (conflict == nullptr || !conflict->moved_to)) passed = planned;
  if (passed.size() == 1 || (is_copy && !passed.empty())) return {passed.front()};
  // A consignor can have several identical objects, which only their numbers tell apart.
  if (std::ranges::count(passed, lot.number, &MatchingLot::lot) == 1)
    return {*std::ranges::find(passed, lot.number, &MatchingLot::lot)};
  if (!passed.empty()) return {nullptr, passed.front()};
  return {nullptr, conflict != nullptr || planned.empty() ? conflict : planned.front()};
}

}  // namespace gavel::sale
