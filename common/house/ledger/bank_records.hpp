// Decides which recorded transfers explain a line of a bank statement. The ledger links lines by these rules, and a
// client's preview predicts that.
#pragma once

#include <functional>
#include <optional>

#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::ledger {

/// A transfer by bank or cheque that the books have.
struct BankRecord {
  TransferId id = 0;
  WallTime time = {};
  Money amount = {};  ///< Positive if money came in, as on a statement.
  std::string reference = {};
  bool is_reversal = false;
  bool is_buyers = false;  ///< It is on invoices.
  TransferId reversed_by = 0;
  WallTime reversed = {};
  bool is_cheque = false;

  bool is_reversible() const { return !is_reversal && reversed_by == 0; }
};

/// Describes one row, with the IDs of rows. The caller adds up the rows of a transfer.
std::optional<BankRecord> bank_record_of(const Statement& statement, const Payment& payment);

/// Whether the later document has taken over a line of the earlier one, for the same party.
bool share_reissued_line(const Statement& one, const Statement& other);

/// Whether a line can be this reversal together with a fee of the bank. Both have the signs of a statement.
bool covers_with_fee(Money line, Money reversal);
/// The same, for a fee that is small enough to need no question.
bool covers_with_usual_fee(Money line, Money reversal);

struct LinkFacts {
  /// Those of the line's documents, and then those of their reissues and of its runs. Each is listed once.
  std::vector<BankRecord> records = {};
  std::vector<std::string> run_references = {};
  std::function<bool(TransferId)> is_linked = {};
  /// A reversal with a higher ID may differ from the line by a usual fee.
  TransferId fees_after = UINT64_MAX;
  /// Whether a transfer may be weeks older than the line.
  bool allows_old_records = false;
};

/// Empty if the line stays open. A buyer's payment explains no line here, because staff confirm that link.
std::vector<TransferId> explaining_records(const StatementLine& line, const LinkFacts& facts);

/// Link lines in this order. A returned payout is evidence for its debit, and a run's sum needs all of its transfers.
inline int link_rank(const StatementLine& line) { return line.amount.minor > 0 ? 0 : !line.runs.empty() ? 1 : 2; }
/// Whether the bank has sent money back, for which it may charge a fee.
inline bool may_include_fee(const StatementLine& line) { return line.is_return || line.amount.minor > 0; }

}  // namespace gavel::ledger
