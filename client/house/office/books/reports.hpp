// The accountant's reports. Each adds up rows of the journal, so its totals are those of the journal's accounts.
#pragma once

#include <map>

#include "client/house/office/books/ledger_books.hpp"
#include "common/house/ledger/journal.hpp"

namespace gavel::office {

using Journal = std::vector<ledger::JournalRow>;

/// `cashiers` are by the ID of the payment.
Book takings_report(const Journal& journal, const std::map<std::uint64_t, std::string>& cashiers);
Book tax_report(const Journal& journal, bool by_treatment = false);

/// Needs the journal from its beginning.
Book open_items_report(const Journal& journal, const Statements& statements);

struct LotOwner {
  std::string name = {};
  std::string party_id = {};  ///< Empty if the lot has no seller.
};
/// A row of the account `consignors` or `unsettled lots`, or the sum of several.
struct HeldAmount {
  /// An invoice books a lot's price under its buyer, so for an unsettled lot this is not the row's party.
  LotOwner owner = {};
  std::string sale = {};
  Currency currency = {};
  bool is_settled = false;
  sale::Amount amount = 0;
};
/// Needs the amounts from the journal's beginning, in its order. An owner is listed with their latest name.
Book held_money_report(const std::vector<HeldAmount>& amounts);

/// Appends a row with the sums for each currency, and returns how many it has added. The total tax base is
/// that of the sales, without the purchases.
std::size_t add_totals(Book& report);

}  // namespace gavel::office
