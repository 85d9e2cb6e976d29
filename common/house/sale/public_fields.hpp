// The fields of a sale's records that anyone may read. A field that is not listed here stays with the house, so a new
// field is private until it is added to its list.
#pragma once

#include <tuple>
#include <type_traits>

#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// A copy of a record that holds only its public fields. The others have their default values.
template <class Record>
class Public {
 public:
  explicit Public(const Record& whole) { listed(shown_) = listed(whole); }

  /// The record in the layout that released clients decode.
  const Record& record() const { return shown_; }

 private:
  template <class Fields>
  static auto listed(Fields& of) {
    if constexpr (std::is_same_v<Record, Terms>) {
      return std::tie(of.sale, of.title, of.limit, of.steps, of.window, of.cap, of.factor, of.patience, of.premium,
                      of.tax, of.zone, of.conditions, of.letterhead, of.endorsement, of.full_disclosure,
                      of.tax_treatment, of.tax_tenths);
    } else if constexpr (std::is_same_v<Record, LotTerms>) {
      return std::tie(of.number, of.title, of.kind, of.start_price, of.buy_now, of.steps, of.floor, of.fall, of.every,
                      of.taxed, of.quantity, of.description, of.estimate_low, of.estimate_high, of.picture,
                      of.picture_hash, of.maker, of.category, of.condition, of.fair_value, of.marks, of.billing.premium,
                      of.billing.tax_treatment, of.billing.resale_right, of.live);
    } else if constexpr (std::is_same_v<Record, Offer>) {
      return std::tie(of.ordinal, of.slot, of.time, of.paddle, of.session, of.request, of.via);
    } else {
      static_assert(std::is_same_v<Record, Outcome>, "list the public fields of this record");
      return std::tie(of.state, of.opened, of.voided, of.buyer, of.offered_on, of.entered);
    }
  }

  Record shown_;
};

}  // namespace gavel::sale
