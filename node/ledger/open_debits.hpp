// What depends on the open debits of bank statements. A debit concerns lots, so it follows them to corrected documents.
#pragma once

#include <map>
#include <set>

#include "common/ledger/standing_lines.hpp"
#include "node/ledger/line_table.hpp"
#include "node/ledger/payout_runs.hpp"

namespace gavel::ledger {

/// Reads the open debits once. Use it within one command or query.
class OpenDebits {
 public:
  OpenDebits(const Store& store, const Transfers& transfers, const ProceedsBook& proceeds, const PayoutBook& runs);

  /// Why a payout run must not pay this settlement, or an empty text. It has no name or text of the line.
  std::string hold_on(const std::string& settlement) const;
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

  const Store& store_;
  const Transfers& transfers_;
  const ProceedsBook& proceeds_;
  std::map<DocumentId, Debit> by_document_;
  std::map<std::pair<std::string, Item>, Debit> by_lot_;
  std::map<std::string, std::set<std::string>> invoiced_lots_;  ///< By sale.
};

}  // namespace gavel::ledger
