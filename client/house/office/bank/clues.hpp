// What the text of a line says about invoices, buyers and payouts.
#pragma once

#include "client/house/office/bank/receivables.hpp"

namespace gavel::bank {

struct Clues {
  Clues(const Line& line, const Receivables& books);

  /// Whether the line comes from a known buyer who is not this one.
  bool is_from_other_than(std::size_t buyer) const { return !payers.empty() && !payers.contains(buyer); }

  InvoiceNumbers::Found named;
  Words words;
  std::set<std::size_t> payers;  ///< The buyers who have the payer's name.
  bool has_full_name = true;     ///< False if the payers fit only with an initial.
  bool names_payout = false;
  InvoiceList settlements;  ///< Of that payout, as positions in Receivables::settlements.
};

}  // namespace gavel::bank
