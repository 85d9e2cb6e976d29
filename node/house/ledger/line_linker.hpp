// Links open bank lines to the transfers that staff have recorded, whichever of the two comes first.
#pragma once

#include <map>
#include <set>

#include "common/house/ledger/bank_records.hpp"
#include "node/house/ledger/payout_runs.hpp"

namespace gavel::ledger {

/// It caches documents, so use it within one command, and after that command's last payment.
class LineLinker {
 public:
  LineLinker(Store& store, const Transfers& transfers, const PayoutBook& runs)
      : store_(store), transfers_(transfers), runs_(runs) {}

  /// Tries these open lines. A reversal with an ID above `last_payment` was recorded while they were open.
  void link(std::vector<StatementLine> lines, std::uint64_t last_payment = UINT64_MAX);
  /// Tries the lines that the payments after this one may explain.
  void link_new_payments(std::uint64_t last_payment);
  /// Tries the lines of these documents.
  void link_lines_of(const std::vector<std::string>& numbers, std::uint64_t last_payment = UINT64_MAX);

  /// Whether this payment, which is not stored yet, would explain an open line.
  bool closes_line(const Statement& statement, Payment payment);
  /// Nothing unless this is a transfer by bank or cheque.
  std::optional<BankRecord> record_of(TransferId transfer);

 private:
  const Statement& statement_of(const DocumentRow& row);
  std::vector<std::string> with_reissues(const std::vector<std::string>& numbers);
  LinkFacts facts_for(const StatementLine& line);

  Store& store_;
  const Transfers& transfers_;
  const PayoutBook& runs_;
  std::map<DocumentId, Statement> statements_;
  std::map<std::string, std::vector<DocumentRow>> rows_by_sale_;
};

}  // namespace gavel::ledger
