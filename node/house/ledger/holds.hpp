// Why lots or payouts must not leave the house without a decision by staff. Each function returns an empty text if
// nothing holds them back. The books must be complete.
#pragma once

#include <string>
#include <vector>

#include "common/house/ledger/books.hpp"
#include "common/house/ledger/lot_funds.hpp"
#include "common/house/ledger/pickup.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

std::string hold_on_lots(const Books& books, const Store& store, const std::vector<PickupRow>& rows);

/// Checks any number of a sale's settlements, and reads the sale only once. It keeps a reference to the books.
class PayoutHolds {
 public:
  /// With `only`, it can check only that consignor's settlements.
  PayoutHolds(const Books& books, const Store& store, const std::optional<Party>& only = {});

  std::string hold_on(const Statement& settlement);
  const LotFunds& funds() const { return funds_; }
  /// Some lot cannot be priced, so each check reads the whole sale again to find out whose it is.
  bool is_slow() const { return !drafts_; }

 private:
  std::string hold_on_lot(const Line& settled);

  const Books& books_;
  const Store& store_;
  LotFunds funds_;
  Result<std::vector<Document>> drafts_;
  std::map<std::string_view, const LotResult*> results_;
  std::optional<std::set<DocumentId>> outdated_;  ///< The invoices. Few sales need them.
};

/// The sale's documents, without the settlements of lots whose payment is disputed, taken back or written off.
std::vector<Statement> without_held_settlements(const std::vector<Statement>& statements, const Store& store,
                                                Level level = kLevel);

}  // namespace gavel::ledger
