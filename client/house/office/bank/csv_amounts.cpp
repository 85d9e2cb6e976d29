#include "client/house/office/bank/csv_amounts.hpp"

#include <algorithm>

#include "client/house/office/bank/csv_labels.hpp"
#include "client/house/office/bank/values.hpp"

namespace gavel::bank {
namespace {

using AmountReadings = std::vector<AmountReading>;

/// These bound the search. Beyond them, staff must map the columns.
constexpr std::size_t kMaxNumberColumns = 24;
constexpr std::size_t kMaxReadings = 500;

std::size_t nonzero_rows(const ColumnEvidence& column) { return column.positive + column.negative; }

bool share_no_row(const ColumnEvidence& one, const ColumnEvidence& other) {
  for (std::size_t row = 0; row < one.numbers.size(); ++row)
    if (one.number(row) != 0 && other.number(row) != 0) return false;
  return true;
}

bool has_column_per_currency(const EvidenceColumns& columns) {
  for (const ColumnEvidence* one : columns)
    for (const ColumnEvidence* other : columns)
      if (one != other && (!one->currency || one->currency == other->currency || !share_no_row(*one, *other)))
        return false;
  return columns.size() > 1;
}

struct BalanceFit {
  std::size_t steps = 0;
  std::size_t exact = 0;
  std::size_t ignoring_signs = 0;
  std::size_t opposite = 0;
  bool is_before = false;  ///< Each row has the balance before its transfer.
};

/// Tries both orders of the rows. A row without a balance may be part of the next one, as when a bank gives only the
/// last of each day, or it may be pending.
BalanceFit fit_balance(const std::vector<std::int64_t>& values, const ColumnEvidence& balance, RowOrder order) {
  BalanceFit oldest_first;
  BalanceFit newest_first;
  std::size_t last = values.size();
  long double between = 0;  // A hostile file could overflow an integer.
  for (std::size_t row = 0; row < values.size(); ++row) {
    if (!balance.numbers[row]) {
      between += static_cast<long double>(values[row]);
      continue;
    }
    const std::int64_t step = last < row ? balance.number(row) - balance.number(last) : 0;
    const auto count = [between](BalanceFit& fit, std::int64_t change, std::int64_t value) {
      if (change == 0 && value == 0) return;
      ++fit.steps;
      if (change == value || static_cast<long double>(change - value) == between) ++fit.exact;
      if (-change == value || static_cast<long double>(-change - value) == between) ++fit.opposite;
      if (std::abs(change) == std::abs(value)) ++fit.ignoring_signs;
    };
    if (last < row) {
      count(oldest_first, step, values[row]);
      count(newest_first, -step, values[last]);
    }
    last = row;
    between = 0;
  }
  // A balance before each transfer looks like one after it, with the order of the rows and all signs reversed.
  if (BalanceFit& reversed = order == RowOrder::oldest_first ? newest_first : oldest_first;
      order != RowOrder::unknown && std::max(reversed.exact, reversed.opposite) == reversed.steps) {
    reversed.exact = reversed.opposite;
    reversed.is_before = true;
  }
  return std::ranges::max(oldest_first, newest_first, {}, [](const BalanceFit& fit) {
    return std::tuple(std::max(fit.exact, fit.ignoring_signs), fit.exact, !fit.is_before);
  });
}

class AmountSearch {
 public:
  AmountSearch(const TableEvidence& table, const CsvLayout& layout, RowOrder order)
      : table_(table), layout_(layout), order_(order) {
    for (const ColumnEvidence& column : table.columns)
      if (column.is_unknown() && nonzero_rows(column) > 0) unknown_.push_back(&column);
    if (unknown_.size() > kMaxNumberColumns) unknown_.clear();
    balances_ = table.best_for(Field::balance);
    std::erase_if(balances_, [](const ColumnEvidence* column) { return column->numbers.empty(); });
    balances_.resize(std::min(balances_.size(), kMaxNumberColumns));
  }

  Result<AmountReadings> run() {
    add_named();
    // Only a balance with a known header can overrule other headers, and nothing overrules staff.
    if (readings_.empty() || (!balances_.empty() && !is_mapped_)) add_unnamed();
    if (readings_.size() > kMaxReadings) return AmountReadings();
    if (balances_.empty()) balances_ = unknown_;
    std::size_t most = 0;
    for (AmountReading& reading : readings_) {
      find_balance(reading);
      most = std::max(most, reading.confirmed_steps);
    }
    prefer(readings_, [most](const AmountReading& one) { return one.confirmed_steps == most; });
    prefer(readings_, [](const AmountReading& one) { return one.is_named; });
    prefer(readings_, [](const AmountReading& one) { return !one.needs_balance; });
    // Beside a column such as "-12.50" and "80.00", bare positive integers are not the amounts.
    if (std::ranges::any_of(readings_, has_signed_decimals)) std::erase_if(readings_, has_bare_integers);
    if (std::ranges::any_of(readings_, [this](const AmountReading& one) { return lacks_signs(one); }))
      return fail(
          "the balance shows that some positive amounts are debits, but no column marks them. Map the column with "
          "the sign, or download the statement as CAMT.053");
    if (std::ranges::any_of(readings_, [this](const AmountReading& one) { return marks_only_credits(one); }))
      return fail(
          "only some amounts are marked CR, so the others may be debits. Give each amount its sign, or download the "
          "statement as CAMT.053");
    if (!is_mapped_ && !readings_.empty() &&
        std::ranges::all_of(readings_, [this](const AmountReading& one) { return opposes_balance(one); }))
      return fail(
          "the balance falls with the credits and rises with the debits, so the signs may be reversed. Map the columns "
          "with the amounts, or download the statement as CAMT.053");
    return std::move(readings_);
  }

 private:
  static bool has_signed_decimals(const AmountReading& one) {
    return one.amounts.size() == 1 && one.amounts[0]->has_fractions && one.amounts[0]->positive > 0 &&
           one.amounts[0]->negative > 0;
  }
  static bool is_unsigned(const AmountReading& one) {
    return one.amounts.size() == 1 && one.amounts[0]->negative == 0 && !one.sign && !one.debit && !one.credit;
  }
  static bool has_bare_integers(const AmountReading& one) { return is_unsigned(one) && !one.amounts[0]->has_fractions; }

  void add_named() {
    EvidenceColumns amounts = table_.best_for(Field::amount);
    EvidenceColumns debits = table_.best_for(Field::debit);
    EvidenceColumns credits = table_.best_for(Field::credit);
    const auto is_mapped = [](const EvidenceColumns& columns) { return !columns.empty() && columns[0]->is_mapped; };
    is_mapped_ = is_mapped(amounts) || is_mapped(debits) || is_mapped(credits);
    if (is_mapped(amounts))
      debits = credits = {};
    else if (is_mapped_ || (!amounts.empty() && amounts[0]->is_empty))
      amounts.clear();
    if (amounts.size() + debits.size() + credits.size() > kMaxNumberColumns) return;
    if (has_column_per_currency(amounts)) return add_signs({.amounts = amounts, .is_named = true});
    if (!is_mapped_ && debits.empty() && credits.empty()) add_unnamed_debits(amounts);
    if (amounts.empty() && debits.empty() != credits.empty()) {
      const ColumnEvidence& known = debits.empty() ? *credits[0] : *debits[0];
      EvidenceColumns& missing = debits.empty() ? debits : credits;
      for (const ColumnEvidence* column : unknown_)
        if (share_no_row(known, *column)) missing.push_back(column);
    }
    for (EvidenceColumns* columns : {&amounts, &debits, &credits})
      if (columns->empty()) columns->push_back(nullptr);
    for (const ColumnEvidence* amount : amounts)
      for (const ColumnEvidence* debit : debits)
        for (const ColumnEvidence* credit : credits) {
          AmountReading reading{.debit = debit, .credit = credit, .is_named = true};
          if (amount) reading.amounts = {amount};
          if (amount || debit || credit) add_signs(reading);
        }
  }

  /// A column of amounts without signs may have only the credits, if another column fills its gaps.
  void add_unnamed_debits(const EvidenceColumns& amounts) {
    for (const ColumnEvidence* credit : amounts) {
      if (credit->negative > 0 || credit->positive == 0) continue;
      for (const ColumnEvidence& debit : table_.columns)
        if ((debit.meaning.field == Field::amount || (debit.is_unknown() && debit.has_fractions)) &&
            (debit.positive == 0) != (debit.negative == 0) && share_no_row(*credit, debit) && sign_columns().empty())
          add_fees({.debit = &debit, .credit = credit, .is_named = true});
    }
  }

  void add_unnamed() {
    const auto is_most = [this](std::size_t rows) { return 2 * rows > table_.rows.size(); };
    for (const ColumnEvidence* one : unknown_) {
      bool is_side = false;
      for (const ColumnEvidence* other : unknown_) {
        if (!share_no_row(*one, *other) || !is_most(nonzero_rows(*one) + nonzero_rows(*other))) continue;
        is_side = is_side || one->positive == 0 || one->negative == 0;
        if (other->positive > other->negative) add_fees({.debit = one, .credit = other});
      }
      if (is_side || (!is_most(nonzero_rows(*one)) && !one->has_fractions)) continue;
      add_signs({.amounts = {one}, .needs_balance = 3 * nonzero_rows(*one) < table_.rows.size()});
      if (one->negative > 0 || !sign_columns().empty()) continue;
      // In a period without credits, their column is empty.
      const auto empty = std::ranges::find_if(table_.columns, [&](const ColumnEvidence& other) {
        return other.is_unknown() && (other.is_empty || (!other.numbers.empty() && nonzero_rows(other) == 0)) &&
               (table_.has_header ? !layout_.columns[other.index].header.empty()
                                  : other.index + 1 == one->index || other.index == one->index + 1);
      });
      if (empty != table_.columns.end()) add_fees({.debit = one, .credit = &*empty});
    }
    for (const ColumnEvidence& column : table_.columns)
      if (column.meaning.field == Field::amount && nonzero_rows(column) > 0) add_signs({.amounts = {&column}});
  }

  static bool has_only_marks(const ColumnEvidence& column) {
    return std::ranges::all_of(column.values, sign_of_marker);
  }

  /// The mark of the debits, if the column has known marks for both sides and others, such as "NEUTRAL". Those others
  /// then count as unknown words.
  static std::string debit_mark_among_others(const ColumnEvidence& column) {
    const auto debit = std::ranges::find(column.values, -1, sign_of_marker);
    if (debit == column.values.end() || has_only_marks(column) || column.values.contains("") ||
        std::ranges::count(column.values, 1, sign_of_marker) == 0)
      return {};
    return *debit;
  }

  /// The columns that have the header of a sign, or else only known marks.
  EvidenceColumns sign_columns() const {
    EvidenceColumns signs = table_.best_for(Field::sign);
    if (!signs.empty()) return signs;
    for (const ColumnEvidence& column : table_.columns)
      if (!column.is_mapped && !column.is_empty && !column.values.empty() && has_only_marks(column) &&
          (column.meaning.field == Field::none || (column.meaning.field == Field::text && column.values.size() > 1)))
        signs.push_back(&column);
    return signs;
  }

  void add_signs(const AmountReading& plain) {
    if (plain.amounts.empty()) return add_fees(plain);
    const bool is_signed = plain.amounts[0]->negative > 0 || (plain.debit && plain.credit);
    const EvidenceColumns signs = is_signed ? table_.best_for(Field::sign) : sign_columns();
    for (const ColumnEvidence* sign : signs) {
      if (!is_signed && layout_.debit_word.empty() && !has_only_marks(*sign) && sign->values.size() == 2) {
        add_debit_words(plain, *sign);
        continue;
      }
      AmountReading marked = plain;
      marked.sign = sign;
      marked.debit_word = layout_.debit_word.empty() ? debit_mark_among_others(*sign) : layout_.debit_word;
      add_fees(marked);
    }
    if (!signs.empty()) return;
    add_fees(plain);
    if (is_signed) return;
    for (const ColumnEvidence& column : table_.columns)
      if (column.meaning.field == Field::none && !column.is_mapped && !column.is_empty && !column.has_currencies &&
          !layout_.columns[column.index].marks_no_debit)
        add_debit_words(plain, column);
  }

  /// A column of two words may mark debits in a language that Gavel does not know.
  void add_debit_words(AmountReading reading, const ColumnEvidence& column) {
    const auto is_word = [](const std::string& text) {
      return !words_in(text).empty() && std::ranges::none_of(text, is_digit);
    };
    const bool is_sign = column.meaning.field == Field::sign;
    const bool is_pair = column.values.size() == 2 && (is_sign || std::ranges::all_of(column.values, is_word));
    const bool has_known_debit =
        std::ranges::count_if(column.values, suggests_debit) > (column.values.contains("-") ? 1 : 0);
    reading.sign = &column;
    if (column.values.size() == 2 && column.values.contains("") && sign_of_marker(*column.values.rbegin()) > 0) {
      reading.debit_word = "-";  // It has no words, like an empty cell.
      return add_fees(reading);
    }
    if (!is_sign && !has_known_debit && !resembles_signs(column, table_.rows.size())) reading.needs_balance = true;
    for (const std::string& word : column.values) {
      // A letter can mean the opposite in another language, as "C" does for "cargo".
      const bool is_open = sign_of_marker(word) == 0 || word.size() == 1;
      const bool may_be_debit = has_known_debit ? suggests_debit(word) : is_pair && is_open;
      if (!may_be_debit || words_in(word).empty()) continue;
      reading.debit_word = word;
      add_fees(reading);
    }
  }

  /// The layout says whether the fee is usually still to be subtracted. The balance can prove the opposite.
  void add_fees(const AmountReading& plain) {
    if (readings_.size() > kMaxReadings) return;
    const EvidenceColumns fees = table_.best_for(Field::fee);
    if (fees.empty()) return readings_.push_back(plain);
    for (const bool subtracts : {false, true}) {
      if (!subtracts && fees[0]->is_mapped) continue;
      AmountReading& reading = readings_.emplace_back(plain);
      if (subtracts) reading.fee = fees[0];
      if (subtracts != layout_.has(Field::fee)) reading.needs_balance = true;
    }
  }

  void find_balance(AmountReading& reading) const {
    if (balances_.empty()) return;
    const std::vector<std::int64_t> values = reading.values(table_);
    for (const ColumnEvidence* balance : balances_) {
      if (balance == reading.debit || balance == reading.credit || std::ranges::count(reading.amounts, balance) > 0)
        continue;
      const BalanceFit fit = fit_balance(values, *balance, order_);
      // A column that repeats one amount among zeros, such as a refund, fits one step by chance.
      if (reading.is_named && balance->is_unknown() && nonzero_rows(*balance) < 2) continue;
      if (2 * fit.exact <= fit.steps || fit.exact <= reading.confirmed_steps) continue;
      reading.balance = fit.is_before ? nullptr : balance;
      reading.confirmed_steps = fit.exact;
    }
  }

  bool lacks_signs(const AmountReading& reading) const {
    return is_unsigned(reading) && std::ranges::any_of(balances_, [&](const ColumnEvidence* balance) {
             const BalanceFit fit = fit_balance(reading.values(table_), *balance, order_);
             return balance != reading.amounts[0] && fit.ignoring_signs == fit.steps && fit.exact < fit.steps;
           });
  }

  /// A card's statement or a bookkeeper's export can have the opposite signs of a bank account.
  bool opposes_balance(const AmountReading& reading) const {
    return reading.confirmed_steps == 0 && std::ranges::any_of(balances_, [&](const ColumnEvidence* balance) {
             const BalanceFit fit = fit_balance(reading.values(table_), *balance, order_);
             return balance->meaning.field == Field::balance && fit.steps > 0 && fit.opposite == fit.steps;
           });
  }

  bool marks_only_credits(const AmountReading& reading) const {
    if (!is_unsigned(reading) || reading.confirmed_steps + 1 == table_.rows.size()) return false;
    const ColumnEvidence& amounts = *reading.amounts[0];
    std::size_t marked = 0;
    for (std::size_t row = 0; row < table_.rows.size(); ++row)
      if (amounts.number(row) > 0 && letters_in(table_.cell(row, amounts)) == "cr") ++marked;
    return marked > 0 && marked < amounts.positive;
  }

  const TableEvidence& table_;
  const CsvLayout& layout_;
  RowOrder order_;
  EvidenceColumns unknown_;  ///< The columns of numbers whose meaning is open.
  EvidenceColumns balances_;
  bool is_mapped_ = false;
  AmountReadings readings_;
};

/// Whole numbers can be cents. The header or the amounts of the named invoices may tell.
void add_units(AmountReadings& readings, AmountReading reading, const TableEvidence& table) {
  bool names_cents = false;
  for (const auto& [column, field] : reading.money_columns()) {
    if (column->has_fractions) return readings.push_back(reading);
    names_cents = names_cents || column->is_in_cents;
  }
  if (reading.balance && reading.balance->has_fractions) return readings.push_back(reading);
  bool fits_cents = false;
  bool fits_units = false;
  const std::vector<std::int64_t> values = reading.values(table);
  for (std::size_t row = 0; row < values.size() && !fits_units; ++row)
    for (const NamedInvoice& invoice : table.invoices_named_in(row)) {
      const std::int64_t written = std::abs(values[row]) / 1'000;
      fits_cents = fits_cents || written == invoice.total.minor;
      fits_units = fits_units || written == invoice.total.minor / invoice.total.currency.scale();
    }
  if (!names_cents) readings.push_back(reading);
  reading.is_in_cents = true;
  if (names_cents || (!fits_units && (fits_cents || !reading.is_named))) readings.push_back(reading);
}

}  // namespace

std::vector<std::pair<const ColumnEvidence*, Field>> AmountReading::money_columns() const {
  std::vector<std::pair<const ColumnEvidence*, Field>> all;
  for (const ColumnEvidence* amount : amounts) all.emplace_back(amount, Field::amount);
  if (debit) all.emplace_back(debit, Field::debit);
  if (credit) all.emplace_back(credit, Field::credit);
  return all;
}

std::vector<std::int64_t> AmountReading::values(const TableEvidence& table) const {
  std::vector<std::int64_t> all;
  for (std::size_t row = 0; row < table.rows.size(); ++row) {
    const auto number = [row](const ColumnEvidence* column) { return column ? column->number(row) : 0; };
    std::int64_t value = number(credit) - std::abs(number(debit));
    if (value == 0) {
      for (const ColumnEvidence* amount : amounts) value += number(amount);
      if (sign && value > 0) value *= sign_in_column(table.cell(row, *sign), debit_word);
    }
    all.push_back(value - std::abs(number(fee)));
  }
  return all;
}

Result<AmountReadings> amount_readings(const TableEvidence& table, const CsvLayout& layout, const ReadOptions& options,
                                       RowOrder order) {
  auto found = AmountSearch(table, layout, order).run();
  if (!found || !options.decimal_mark.empty()) return found;
  AmountReadings readings;
  for (const AmountReading& reading : *found) add_units(readings, reading, table);
  return readings;
}

}  // namespace gavel::bank
