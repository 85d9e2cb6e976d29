// Decides whether a bank layout is worth storing.
#pragma once

#include "common/wire/ledger/bank.hpp"

namespace gavel::ledger {

/// False if the layout only describes the files to which it applies.
inline bool has_answers(const BankLayout& layout) {
  return !(layout.currency.empty() && layout.columns.empty() && layout.date_order.empty() &&
           layout.decimal_mark.empty() && layout.encoding.empty() && layout.booked_words.empty() &&
           layout.credit_words.empty());
}

}  // namespace gavel::ledger
