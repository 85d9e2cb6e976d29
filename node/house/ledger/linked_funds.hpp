// The warnings for a payout that can depend on other sales: a lot that was paid out before it moved, and an invoice
// that was netted against a settlement whose own buyers have not paid.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/house/ledger/lot_funds.hpp"
#include "node/house/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

/// Serves one request about the settlements of one sale, or of the shop. It reads other sales only when it needs them.
class LinkedFunds {
 public:
  LinkedFunds(const Store& store, const ProceedsBook& proceeds, const LotFunds& funds, const RunFacts& runs,
              Level level)
      : store_(store), proceeds_(proceeds), funds_(funds), runs_(runs), level_(level) {}

  /// Includes those of LotFunds::warnings_for().
  std::vector<LotWarning> warnings_for(const Statement& settlement);
  /// How many documents it has read, so that the caller can end its page.
  std::size_t rows_read() const { return rows_read_; }

 private:
  /// A sale and the key of a lot number. In the shop, the sale is empty and the lot is "SALE/LOT".
  using Place = std::pair<std::string, std::string>;
  /// Money that a consignor has had, although the house has not received it.
  struct Advance {
    Amount amount = 0;
    bool since_run = false;
  };
  struct SaleFunds {
    SaleFunds(const Store& store, const std::string& sale, Level level);
    std::vector<Statement> statements;
    LotFunds funds;
  };

  void read_moves_and_payouts(const std::string& sale);
  std::vector<LotWarning> payouts_elsewhere(const std::string& sale, const std::string& lot);
  Advance own_advance(const Statement& settlement);
  Advance advance_behind(const Statement& statement);

  const Store& store_;
  const ProceedsBook& proceeds_;
  const LotFunds& funds_;
  const RunFacts& runs_;
  Level level_;
  std::set<std::string> read_;
  std::map<Place, std::set<Place>> neighbours_;
  std::map<Place, std::vector<LotWarning>> paid_out_;
  std::map<std::string, SaleFunds> sales_;
  std::map<DocumentId, Advance> advances_;
  std::size_t rows_read_ = 0;
  int depth_ = 0;
};

}  // namespace gavel::ledger
