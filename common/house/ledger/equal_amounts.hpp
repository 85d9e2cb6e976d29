// Finds the unpaid settlements whose amount a debit has. Such a debit holds them, and never books or links anything.
// Earlier amounts count too, so that a later fee, correction or payout ends no hold.
// The ledger decides by these rules, and a client's preview predicts that.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::ledger {

class EqualAmounts {
 public:
  EqualAmounts() = default;
  explicit EqualAmounts(const std::vector<Statement>& statements) { add(statements); }

  /// Adds all consignors of these documents.
  void add(const std::vector<Statement>& statements);
  /// Adds every balance that each settlement has had, and their sum as it was after each sale. It needs all of the
  /// consignor's settlements and corrections, including the paid ones.
  void add_consignor(const std::vector<const Statement*>& documents);

  /// The settlements that equal the debit, alone or as a sum, whatever its date.
  std::vector<std::string> equal_to(const StatementLine& debit) const { return find(debit, std::nullopt, false); }
  /// The debit's own equal settlements, or else all, unless the debit is older than their sale. Empty for an advance,
  /// and for a return that fits a document. Add the consignors of its documents first.
  std::vector<std::string> held_by(const StatementLine& debit) const;

 private:
  struct Settlement {
    Currency currency = {};
    WallTime sold = {};                    ///< When its last lot ended.
    std::vector<std::string> unpaid = {};  ///< Its own number and those of its reissues, if they are unpaid today.
  };
  struct Change {
    WallTime time = {};
    std::size_t settlement = 0;
    Amount amount = 0;
    std::uint64_t payment = 0;  ///< 0 for a document.
  };
  /// A range of `parts_`.
  struct Sum {
    std::size_t first = 0;
    std::size_t end = 0;
  };

  /// Adds the amounts that were due after each change.
  void replay(const std::vector<Change>& changes);
  /// With `only_own`, the settlement or the sum must include one of the debit's documents.
  std::vector<std::string> find(const StatementLine& debit, std::optional<WallTime> sold_by, bool only_own) const;

  std::vector<Settlement> settlements_;
  std::vector<std::size_t> parts_;  ///< Positions in `settlements_`.
  std::multimap<std::pair<Amount, Currency>, Sum> sums_;
};

/// Lists the `open` debits that fit nothing or only an amount, and says how to finish them. `unexplained` are those
/// that fit nothing, ordered by ID. The text continues "cannot ..., because ", and is empty if there is no such debit.
std::string describe_unmatched(const std::vector<StatementLine>& open, const std::vector<StatementLine>& unexplained);

}  // namespace gavel::ledger
