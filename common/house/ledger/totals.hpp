// The sums that a document shows, and its balance.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// A line as a document prints it: tax that must not be shown is added to the amounts, and the tax fields are 0.
Line as_printed(Line line);
/// A document as its recipient may see it: every line is as_printed() and does not reveal who owned the lot.
Document for_recipient(Document document);

/// One row of a tax summary. Lines whose tax is included have a row for each wording, with no rate and no tax.
struct TaxTotal {
  TaxRate rate = {};
  bool included = false;
  std::string wording = {};
  Amount net = 0;
  Amount tax = 0;
  bool is_input = false;  ///< The house pays this tax to a consignor. It is never netted with the tax that it charges.
};
struct Totals {
  Amount subtotal = 0;  ///< Of the printed amounts.
  Amount tax = 0;       ///< Only the tax that is shown.
  Amount total = 0;
  std::vector<TaxTotal> by_rate = {};  ///< The highest rate first, and included tax last.
};
Totals totals_of(const Document& document);
Amount total_of(const Document& document);

/// What a charity states on its receipt. Each lot counts separately, and one without a fair market value is not
/// deductible.
struct CharityReceipt {
  Amount paid = 0;        ///< For lots, with premium but without tax, and for donations.
  Amount fair_value = 0;  ///< Of the lots that have one.
  Amount deductible = 0;
  bool has_unvalued_lots = false;

  CharityReceipt& operator+=(const CharityReceipt& other);
};
CharityReceipt charity_receipt_of(const Document& document);

/// Does not include what was written off.
Amount paid_of(const Statement& statement);
Amount written_off_of(const Statement& statement);
/// What the buyer still owes, or the consignor is still owed. Negative: too much was paid. A correction has none.
Amount balance_of(const Statement& statement);
bool is_being_paid(const Statement& statement);
/// "open", "being paid", "to refund", "credited", "settled" or "credit note" for buyers' documents, and "to pay out",
/// "to reclaim", "cancelled", "paid out" or "correction" for consignors'.
std::string_view state_of(const Statement& statement);
/// The company, the real name or the account name: the first that is set.
const std::string& display_name(const Party& party);

}  // namespace gavel::ledger
