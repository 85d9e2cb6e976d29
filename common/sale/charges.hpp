// What buyers pay and sellers get. Each amount is rounded half up to the minor unit for each lot, and then added.
#pragma once

#include "common/wire/sale/records.hpp"

namespace gavel::sale {

Charges charges_for(Amount hammer, Taxed taxed, const Terms& sale);

/// At any hammer price.
bool is_dearer(const Bands& these, const Bands& those);

struct Proceeds {
  Amount hammer = 0;
  Amount commission = 0;
  Amount tax = 0;  ///< on the commission
  Amount payout() const { return hammer - commission - tax; }
};
Proceeds proceeds_of(Amount hammer, const Terms& sale);

/// "winter-0007"; empty for 0.
std::string invoice_name(const std::string& sale, std::uint32_t number);
Charges sum_of(const Invoice& invoice);
Amount paid_of(const Invoice& invoice);
/// What is still to be paid; negative: to be paid back. A credit note counts with its invoice, and has nothing open.
Amount open_of(const Invoice& invoice);
/// The payment service has not answered yet.
bool is_being_paid(const Invoice& invoice);

}  // namespace gavel::sale
