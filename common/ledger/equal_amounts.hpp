// Finds the unpaid settlements whose amount a debit has. Such a debit holds them, and never books or links anything.
// The ledger decides by these rules, and a client's preview predicts that.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::ledger {

struct UnpaidSettlement {
  std::string number = {};
  Money balance = {};
  WallTime sold = {};  ///< When its last lot ended.
};

/// Appends the document if it is a settlement with money to pay out.
void add_if_unpaid(std::vector<UnpaidSettlement>& to, const Statement& statement);

class EqualAmounts {
 public:
  EqualAmounts() = default;
  /// Adds all consignors of these documents.
  explicit EqualAmounts(const std::vector<Statement>& statements);

  /// Adds each settlement, and their sum as it was after each sale.
  void add_consignor(std::vector<UnpaidSettlement> settlements);

  /// The settlements that equal the debit, alone or as a sum, unless the debit is older than their sale.
  /// With `only_own`, the settlement or the sum must include one of the debit's documents.
  std::vector<std::string> equal_to(const StatementLine& debit, bool only_own = false) const;
  /// The debit's own equal settlements, or else all. Empty for an advance, and for a return that fits a document.
  /// Add the consignors of its documents first.
  std::vector<std::string> held_by(const StatementLine& debit) const;

 private:
  /// A range of `numbers_`.
  struct Sum {
    std::size_t first = 0;
    std::size_t end = 0;
    WallTime sold = {};
  };

  std::vector<std::string> numbers_;
  std::multimap<std::pair<Amount, Currency>, Sum> sums_;
};

/// Lists the open debits that fit nothing, and says how to finish them. It continues "cannot ..., because ".
std::string describe_unexplained(const std::vector<StatementLine>& debits);

}  // namespace gavel::ledger
