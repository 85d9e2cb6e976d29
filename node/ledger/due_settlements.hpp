// Finds what a payout run could pay, and what it could deduct.
#pragma once

#include <vector>

#include "common/wire/ledger/payouts.hpp"
#include "node/ledger/office.hpp"
#include "node/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

/// The documents on which the person owes money that a payout can settle, oldest first.
std::vector<Statement> deductible_debts(const Store& store, people::PersonId person, Currency currency);

class DueSettlementList {
 public:
  DueSettlementList(SQLite::Database& database, const Store& store, const Office& office, const ProceedsBook& proceeds);

  payouts::DueSettlements page(const payouts::AskDueSettlements& ask) const;

 private:
  /// `books` keeps the last sale's books between calls.
  void add_checks(payouts::DueSettlement& due, const Document& settlement, std::optional<Books>& books) const;

  const Store& store_;
  const Office& office_;
  const ProceedsBook& proceeds_;
  shop::Selection<DocumentRow> candidates_;
};

}  // namespace gavel::ledger
