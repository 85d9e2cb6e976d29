// Finds the columns that give each row its signed amount.
#pragma once

#include "client/house/office/bank/csv_evidence.hpp"

namespace gavel::bank {

struct AmountReading {
  EvidenceColumns amounts = {};  ///< Several if each currency has its own column.
  const ColumnEvidence* debit = nullptr;
  const ColumnEvidence* credit = nullptr;
  const ColumnEvidence* sign = nullptr;
  std::string debit_word = {};  ///< As in CsvLayout.
  const ColumnEvidence* fee = nullptr;
  bool is_in_cents = false;

  bool is_named = false;       ///< Headers or staff say which columns have the money.
  bool needs_balance = false;  ///< Only a running balance would make this reading sensible.
  const ColumnEvidence* balance = nullptr;
  std::size_t confirmed_steps = 0;  ///< How many changes of that balance it explains.

  /// The columns of amounts, debits and credits.
  std::vector<std::pair<const ColumnEvidence*, Field>> money_columns() const;
  /// One for each row, in thousandths of the written number.
  std::vector<std::int64_t> values(const TableEvidence& table) const;
};

enum class RowOrder : std::uint8_t { unknown, oldest_first, newest_first };

/// All readings that have the strongest evidence. A running balance outranks headers, and headers outrank values.
Result<std::vector<AmountReading>> amount_readings(const TableEvidence& table, const CsvLayout& layout,
                                                   const ReadOptions& options, RowOrder order);

/// Drops the candidates that fail the test, unless all of them do.
template <class Candidate, class Test>
void prefer(std::vector<Candidate>& candidates, const Test& test) {
  std::vector<Candidate> passed;
  for (const Candidate& one : candidates)
    if (test(one)) passed.push_back(one);
  if (!passed.empty()) candidates = std::move(passed);
}

}  // namespace gavel::bank
