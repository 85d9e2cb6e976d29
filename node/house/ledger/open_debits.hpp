// What depends on the open debits of bank statements. A debit concerns lots, so it follows them to corrected documents.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "common/house/ledger/equal_amounts.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "node/house/ledger/line_table.hpp"
#include "node/house/ledger/payout_runs.hpp"

namespace gavel::ledger {

/// Finds the open debits that fit nothing, not even by their amount. It reads every settlement at most once, so discard
/// it when the ledger changes.
class UnexplainedDebits {
 public:
  explicit UnexplainedDebits(const Store& store) : store_(store) {}

  std::vector<StatementLine> among(std::vector<StatementLine> open);

 private:
  const Store& store_;
  std::optional<EqualAmounts> amounts_;
};

/// Reads the open debits once. Use it within one command or query.
class OpenDebits {
 public:
  struct Hold {
    std::uint64_t line = 0;
    std::string message = {};
  };

  OpenDebits(const Store& store, const Transfers& transfers, const ProceedsBook& proceeds, const PayoutBook& runs,
             Level level);

  /// Why a payout run must not pay this settlement, if it must not. The message has no name or text of the line.
  Hold hold_on(const std::string& settlement);
  /// The dismissed debits that have this settlement's amount, and may have paid it.
  std::vector<StatementLine> dismissed_debits(const Document& settlement);
  std::vector<std::string> debited_lots(const std::string& sale) const;

 private:
  struct Debit {
    std::uint64_t line = 0;
    std::string day = {};
    Money amount = {};
    bool is_payout = false;
  };

  void add(const StatementLine& line, std::vector<std::string> numbers);
  std::vector<std::string> paid_with_money_of(const Statement& invoice, Amount debited) const;
  const Debit* debit_behind(const Document& settlement) const;
  /// Null unless a debit fits the settlement's consignor or amount.
  const StatementLine* debit_to_consignor(const DocumentRow& settlement);

  const Store& store_;
  const Transfers& transfers_;
  const ProceedsBook& proceeds_;
  Level level_;
  std::map<DocumentId, Debit> by_document_;
  std::map<std::pair<std::string, Item>, Debit> by_lot_;
  std::map<std::string, std::set<std::string>> invoiced_lots_;  ///< By sale.
  std::vector<StatementLine> debits_;                           ///< Empty below feature level 10.
  std::map<std::uint64_t, std::size_t> by_person_;              ///< Positions in `debits_`.
  EqualAmounts amounts_;
  std::set<DocumentId> compared_;  ///< The documents that `amounts_` has seen.
};

}  // namespace gavel::ledger
