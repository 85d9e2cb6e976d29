// The accountant's reports. Each adds up rows of the journal, so its totals are those of the journal's accounts.
#pragma once

#include <functional>
#include <map>

#include "client/office/books/ledger_books.hpp"
#include "common/ledger/journal.hpp"

namespace gavel::office {

using Journal = std::vector<ledger::JournalRow>;

/// `cashiers` are by the ID of the payment.
Book takings_report(const Journal& journal, const std::map<std::uint64_t, std::string>& cashiers);
Book tax_report(const Journal& journal, bool by_treatment = false);

// These two need the journal from its beginning.
Book open_items_report(const Journal& journal, const Statements& statements);

struct LotOwner {
  std::string name = {};
  std::string party_id = {};  ///< Empty if the lot has no seller.
};
/// An invoice books a lot's price under its buyer, so `owner_of` names the owner for each row of `unsettled lots`.
Book held_money_report(const Journal& journal, const std::function<LotOwner(const ledger::JournalRow&)>& owner_of);

/// Appends a row with the sums for each currency, and returns how many it has added.
std::size_t add_totals(Book& report);

}  // namespace gavel::office
