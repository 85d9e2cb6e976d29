// Finds what a payout run could pay, and what it could deduct.
#pragma once

#include <vector>

#include "common/house/ledger/lot_funds.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "node/house/ledger/office.hpp"
#include "node/house/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

/// The documents on which the person owes money that a payout can settle, oldest first.
std::vector<Statement> deductible_debts(const Store& store, people::PersonId person, Currency currency);

class DueSettlementList {
 public:
  DueSettlementList(SQLite::Database& database, const Store& store, const Office& office, const ProceedsBook& proceeds);

  payouts::DueSettlements page(const payouts::AskDueSettlements& ask, const RunFacts& runs) const;
  /// See payouts::AskPayoutChecks. The bank accounts are left empty.
  Result<std::vector<payouts::PayoutCheck>> check(const std::vector<std::string>& numbers, const RunFacts& runs) const;

 private:
  payouts::DueSettlement summary_of(const DocumentRow& row, const Statement& settlement) const;
  void add_debts(payouts::DueSettlement& due) const;

  const Store& store_;
  const Office& office_;
  const ProceedsBook& proceeds_;
  shop::Selection<DocumentRow> candidates_;
};

}  // namespace gavel::ledger
