// Keeps the lines of bank statements open until they are booked, linked or dismissed. BankLines books the payments of
// buyers, and this class books all other lines.
#pragma once

#include "node/house/ledger/bank_lines.hpp"
#include "node/house/ledger/line_linker.hpp"
#include "node/house/ledger/open_debits.hpp"
#include "node/house/ledger/shop_credits.hpp"

namespace gavel::ledger {

class Reconciliation {
 public:
  Reconciliation(Store& store, Transfers& transfers, const BankLines& payments, const PayoutBook& runs,
                 ProceedsBook& proceeds, ShopCredits& credits)
      : store_(store),
        transfers_(transfers),
        payments_(payments),
        runs_(runs),
        proceeds_(proceeds),
        credits_(credits) {}

  /// Both return nothing for another message.
  std::optional<Bytes> apply(const Context& context, BytesView bytes);
  std::optional<Bytes> query(BytesView bytes) const;

  /// Closes the lines that a command of any kind has booked or explained. `last_payment` is from before that command.
  void follow(const Context& context, BytesView command, std::uint64_t last_payment);

 private:
  LineLinker linker() const { return {store_, transfers_, runs_}; }
  Result<StatementLine> find(std::uint64_t id) const;
  Result<StatementLine> find_open(std::uint64_t id) const;
  bool is_valid(const StatementLine& line, Level level) const;
  StatementLines page(const AskStatementLines& ask) const;
  void close_if_paid(const std::string& key);

  Result<void> keep(const KeepBankLines& command, Level level);
  Result<void> dismiss(const DismissBankLines& command, WallTime now);
  Result<void> mark_advance(const MarkAdvance& command);
  Result<void> reopen(const ReopenBankLine& command);
  Result<void> reconcile(const Context& context, const ReconcileBankLine& command);

  /// Returns the sum of the recorded transfers, with the sign of a statement.
  Result<Amount> check_records(const StatementLine& line, const ReconcileBankLine& command) const;
  // If these fail, they have written nothing.
  Result<TransferId> book_parts(const Context& context, const StatementLine& line, const ReconcileBankLine& command,
                                Amount recorded);
  Result<TransferId> book_reversal(const Context& context, const StatementLine& line, const ReconcileBankLine& command);
  Result<Payment> check_part(const Context& context, const StatementLine& line, const Statement& statement,
                             const BankLinePart& part) const;

  Store& store_;
  Transfers& transfers_;
  const BankLines& payments_;
  const PayoutBook& runs_;
  ProceedsBook& proceeds_;
  ShopCredits& credits_;
  mutable std::optional<UnexplainedDebits> unexplained_;  ///< Serves all queries until the next command.
};

}  // namespace gavel::ledger
