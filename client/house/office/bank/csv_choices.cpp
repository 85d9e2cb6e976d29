#include "client/house/office/bank/csv_choices.hpp"

#include <algorithm>

#include "client/house/office/bank/csv_amounts.hpp"
#include "client/house/office/bank/csv_labels.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/print/output.hpp"

namespace gavel::bank {
namespace {

constexpr std::size_t kMaxChoices = 24;
constexpr std::size_t kMaxExampleRows = 4;
/// Banks list transfers ahead of their booking day, for example over a weekend.
constexpr Day kDaysListedAhead = 7;
/// Bounds the memory for the evidence.
constexpr std::size_t kMaxTableCells = 10'000'000;

/// Collects the readings that give different results.
class DistinctReadings {
 public:
  void add(ReadingChoice choice, std::vector<std::string> results) {
    if (choices_.size() == kMaxChoices || std::ranges::count(results_, results) > 0) return;
    choices_.push_back(std::move(choice));
    results_.push_back(std::move(results));
  }

  /// Fails if there are several. Their examples are the rows that tell them apart.
  Result<void> require_one(const std::string& what, const TableEvidence& table, std::vector<ReadingChoice>& choices) {
    if (choices_.size() < 2) return {};
    std::set<std::size_t> rows;
    for (std::size_t one = 0; one < results_.size(); ++one)
      for (std::size_t other = 0; other < one && rows.size() < kMaxExampleRows; ++other)
        rows.insert(static_cast<std::size_t>(std::ranges::mismatch(results_[one], results_[other]).in1 -
                                             results_[one].begin()));
    for (std::size_t i = 0; i < choices_.size(); ++i)
      for (const std::size_t row : rows) choices_[i].examples.emplace_back(table.rows[row]->number, results_[i][row]);
    choices = std::move(choices_);
    return fail("the " + what + " can be read in more than one way. Compare them with your account, and choose one");
  }

 private:
  std::vector<ReadingChoice> choices_;
  std::vector<std::vector<std::string>> results_;
};

struct DateReading {
  const ColumnEvidence* column = nullptr;
  std::string order = {};
  std::vector<Day> days = {};  ///< 0 for a row without a valid date.

  std::ptrdiff_t invalid() const { return std::ranges::count(days, 0); }
  Day earliest() const {
    return std::ranges::min(days, {}, [](Day day) { return std::pair(day == 0, day); });
  }
  Day distance_from(Day today) const { return std::max(today - earliest(), std::ranges::max(days) - today); }
  RowOrder row_order() const {
    if (invalid() > 0 || days.front() == days.back()) return RowOrder::unknown;
    if (std::ranges::is_sorted(days)) return RowOrder::oldest_first;
    return std::ranges::is_sorted(days, std::greater()) ? RowOrder::newest_first : RowOrder::unknown;
  }
};

std::string print_thousandths(std::int64_t value) {
  std::string fraction = std::to_string(1'000 + std::abs(value) % 1'000).substr(1);
  if (fraction.back() == '0') fraction.pop_back();
  return (value < 0 ? "-" : "+") + std::to_string(std::abs(value) / 1'000) + '.' + fraction;
}

class ReadingChooser {
 public:
  ReadingChooser(const TableEvidence& table, const HouseFacts& house, CsvLayout& layout, ReadOptions& options,
                 std::vector<ReadingChoice>& choices)
      : table_(table), house_(house), guess_(layout), layout_(layout), options_(options), choices_(choices) {}

  Result<void> run() {
    use(table_.best_for(Field::status), Field::status);
    if (!layout_.has(Field::name)) use(table_.best_for(Field::name), Field::name);
    if (table_.rows.empty()) return {};
    for (CsvColumn& column : layout_.columns)
      if (const Field field = column.field; !column.is_mapped && field != Field::name && field != Field::text &&
                                            field != Field::account && field != Field::status)
        column.field = Field::none;
    // The dates are settled first, so that the preview shows their column even if the amounts are unclear.
    return choose_dates().and_then([this] { return choose_amounts(); });
  }

 private:
  void use(const ColumnEvidence* column, Field field) {
    if (column) layout_.columns[column->index].field = field;
  }
  void use(const EvidenceColumns& columns, Field field) {
    if (!columns.empty()) use(columns.front(), field);
  }

  static std::string mapping(const ColumnEvidence& column, Field field) { return Mapping{column.index, field}.text(); }

  /// Rules a column out. A column of text stays one, because the keys of the lines depend on it.
  std::string exclusion(const ColumnEvidence& column) const {
    return mapping(column, guess_.columns[column.index].field == Field::text ? Field::text : Field::none);
  }

  std::optional<Currency> default_currency() const {
    return options_.currency.empty() ? house_.currency : currency_in(options_.currency);
  }

  DateReading read_dates(const ColumnEvidence& column, const std::string& order) const {
    DateReading reading{&column, order};
    for (std::size_t row = 0; row < table_.rows.size(); ++row)
      reading.days.push_back(parse_day(table_.cell(row, column), order).value_or(0));
    return reading;
  }

  std::vector<DateReading> date_orders(const ColumnEvidence& column) const {
    if (!options_.date_order.empty() && !options_.stored.has_date_order)
      return {read_dates(column, options_.date_order)};
    const DateReading day_first = read_dates(column, "dmy");
    const DateReading month_first = read_dates(column, "mdy");
    const DateReading year_first = read_dates(column, "ymd");
    std::vector<DateReading> readings{day_first};
    // No country writes the month first with points.
    if (month_first.days != day_first.days &&
        (table_.cell(0, column).find('.') > 2 || month_first.invalid() < day_first.invalid()))
      readings.push_back(month_first);
    // A short year rarely comes first. It is possible if it brings the statement much closer to today.
    // With points or the name of a month it is rarer still, so the statement must then be recent.
    constexpr Day kHalfYear = 183;
    const Day distance = year_first.distance_from(house_.today);
    const bool is_plain =
        table_.cell(0, column).substr(0, 6).find_first_not_of("0123456789-/") == std::string_view::npos;
    if (distance < day_first.distance_from(house_.today) - kHalfYear && (is_plain || distance <= 2 * kHalfYear))
      readings.push_back(year_first);
    if (options_.stored.has_date_order && std::ranges::count(readings, options_.date_order, &DateReading::order) == 0)
      readings.push_back(read_dates(column, options_.date_order));
    const std::ptrdiff_t fewest = std::ranges::min(readings, {}, &DateReading::invalid).invalid();
    prefer(readings, [fewest](const DateReading& one) { return one.invalid() == fewest; });
    return readings;
  }

  void discard_impossible(std::vector<DateReading>& readings) const {
    prefer(readings,
           [this](const DateReading& one) { return std::ranges::max(one.days) - kDaysListedAhead <= house_.today; });
    // Between columns, any future date counts, because value dates lie ahead far more often than booking dates.
    std::set<const ColumnEvidence*> past;
    for (const DateReading& one : readings)
      if (std::ranges::max(one.days) <= house_.today) past.insert(one.column);
    prefer(readings, [&past](const DateReading& one) { return past.contains(one.column); });
    if (readings.size() < 2) return;
    std::vector<Day> issued(table_.rows.size());
    for (std::size_t row = 0; row < issued.size(); ++row)
      for (const NamedInvoice& invoice : table_.invoices_named_in(row))
        issued[row] = std::max(issued[row], invoice.issued);
    prefer(readings, [&issued](const DateReading& one) {
      return std::ranges::equal(one.days, issued, [](Day day, Day first) { return day == 0 || day >= first; });
    });
  }

  /// Keeps the readings in the stored order. If the dates have ruled those out, it adds one again and returns false.
  bool keep_stored_order(std::vector<DateReading>& readings) const {
    prefer(readings, [this](const DateReading& one) { return one.order == options_.date_order; });
    if (readings.front().order == options_.date_order) return true;
    readings.push_back(read_dates(*readings.front().column, options_.date_order));
    return false;
  }

  Result<void> choose_dates() {
    EvidenceColumns columns;
    for (const ColumnEvidence& column : table_.columns) {
      if (column.has_dates) layout_.date_columns.push_back(column.index);
      if (column.has_dates && !column.is_mapped) columns.push_back(&column);
    }
    if (const EvidenceColumns named = table_.best_for(Field::date); !named.empty()) columns = named;
    if (columns.empty() || columns.size() > kMaxChoices) return {};
    std::vector<DateReading> readings;
    for (const ColumnEvidence* column : columns) std::ranges::move(date_orders(*column), std::back_inserter(readings));
    prefer(readings, [](const DateReading& one) { return 2 * one.invalid() <= std::ssize(one.days); });
    discard_impossible(readings);
    const bool is_contradicted = options_.stored.has_date_order && !keep_stored_order(readings);
    DistinctReadings distinct;
    for (const DateReading& reading : readings) {
      ReadingChoice choice;
      if (columns.size() > 1) choice.columns = {mapping(*reading.column, Field::date)};
      if (is_contradicted || std::ranges::count(readings, reading.column, &DateReading::column) > 1)
        choice.date_order = reading.order;
      std::vector<std::string> results;
      for (const Day day : reading.days) results.push_back(day == 0 ? "-" : print_day(day));
      distinct.add(std::move(choice), std::move(results));
    }
    auto one = distinct.require_one("booking dates", table_, choices_);
    if (!one && is_contradicted) return fail(contradiction_of("dates"));
    return one.map([&] {
      use(readings.front().column, Field::date);
      options_.date_order = readings.front().order;
      row_order_ = readings.front().row_order();
    });
  }

  ReadingChoice choice_for(const AmountReading& reading, const std::vector<AmountReading>& rivals) const {
    ReadingChoice choice;
    for (const auto& [column, field] : reading.money_columns()) choice.columns.push_back(mapping(*column, field));
    const std::string word = cli::joined(words_in(reading.debit_word), "-");
    if (reading.sign)
      choice.columns.push_back(mapping(*reading.sign, Field::sign) +
                               (reading.debit_word.empty() ? "" : ':' + (word.empty() ? "-" : word)));
    for (const AmountReading& rival : rivals) {
      if (rival.money_columns() != reading.money_columns()) continue;
      if (rival.is_in_cents) choice.decimal_mark = reading.is_in_cents ? "cents" : "point";
      if (!rival.sign || reading.sign) continue;
      // The column may still be a status, so this answer must not rule it out altogether.
      const std::string no_debit = mapping(*rival.sign, Field::sign) + ":+";
      if (std::ranges::count(choice.columns, no_debit) == 0) choice.columns.push_back(no_debit);
    }
    return choice;
  }

  Result<void> choose_amounts() {
    const auto readings = amount_readings(table_, guess_, options_, row_order_);
    if (!readings) return fail(readings.error().message);
    if (readings->empty()) return {};
    const std::int64_t cents = default_currency().value_or(Currency()).scale();
    DistinctReadings distinct;
    for (const AmountReading& reading : *readings) {
      const auto currency = reading.money_columns().front().first->currency;
      std::vector<std::string> results;
      for (const std::int64_t value : reading.values(table_))
        results.push_back(print_thousandths(reading.is_in_cents ? value / cents : value) +
                          (currency && currency != default_currency() ? ' ' + std::string(currency->code()) : ""));
      distinct.add(choice_for(reading, *readings), std::move(results));
    }
    if (auto one = distinct.require_one("amounts", table_, choices_); !one) return one;
    const AmountReading& reading = readings->front();
    for (const auto& [column, field] : reading.money_columns()) use(column, field);
    use(reading.sign, Field::sign);
    use(reading.fee, Field::fee);
    use(reading.balance, Field::balance);
    if (!reading.balance) use(table_.best_for(Field::balance), Field::balance);
    layout_.debit_word = reading.debit_word;
    layout_.labels = check_labels(table_, layout_, reading);
    layout_.amount_mappings = choice_for(reading, {}).columns;
    if (reading.is_in_cents) options_.decimal_mark = "cents";
    return choose_currency(reading);
  }

  /// Whether an unused column has amounts in another currency, as "Amount Currency" does.
  bool has_foreign_amounts(const ColumnEvidence& column) const {
    const CsvColumn& given = layout_.columns[column.index];
    if (given.field != Field::none || column.is_mapped || column.is_incidental ||
        column.positive + column.negative == 0)
      return false;
    return column.is_original || std::ranges::any_of(words_in(given.header), [](const std::string& word) {
             return meaning_of(word).field == Field::currency;
           });
  }

  /// Whether the codes may belong to another column of numbers, such as the amount that the payer sent.
  bool may_be_foreign(const ColumnEvidence& codes) const {
    if (std::ranges::count(table_.columns, true, &ColumnEvidence::has_currencies) == 1 && codes.has_currencies &&
        std::ranges::any_of(table_.columns, [this](const ColumnEvidence& one) { return has_foreign_amounts(one); }))
      return true;
    bool has_other_neighbour = false;
    for (const std::size_t i : {codes.index - 1, codes.index + 1}) {
      if (i >= table_.columns.size() || table_.columns[i].numbers.empty()) continue;
      if (layout_.columns[i].field != Field::none && !codes.is_unknown()) return false;
      has_other_neighbour = has_other_neighbour || table_.columns[i].is_original;
    }
    return has_other_neighbour ||
           (codes.is_unknown() && std::ranges::any_of(table_.columns, [this](const ColumnEvidence& other) {
              return !other.numbers.empty() && !other.is_incidental &&
                     layout_.columns[other.index].field == Field::none;
            }));
  }

  /// Whether a balance that runs through all rows shows that these codes are not its currency. A payment service
  /// converts each foreign balance to zero, so only money that stays across a change of the code is evidence.
  bool is_ruled_out(const ColumnEvidence& codes, const AmountReading& amounts) const {
    const bool has_original = std::ranges::any_of(table_.columns, &ColumnEvidence::is_original);
    const std::vector<std::int64_t> values = amounts.values(table_);
    for (std::size_t row = 1; row < values.size(); ++row) {
      if (table_.cell(row, codes) == table_.cell(row - 1, codes)) continue;
      const std::int64_t above = amounts.balance->number(row - 1);
      const std::int64_t own = amounts.balance->number(row);
      if ((above + values[row] == own ? above : own) != 0 || (has_original && may_be_foreign(codes))) return true;
    }
    return false;
  }

  Result<void> choose_currency(const AmountReading& amounts) {
    if (layout_.has(Field::currency) || amounts.money_columns().front().first->currency) return {};
    EvidenceColumns columns = table_.best_for(Field::currency);
    if (columns.empty() || may_be_foreign(*columns.front()))
      for (const ColumnEvidence& column : table_.columns)
        if (column.is_unknown() && column.has_currencies) columns.push_back(&column);
    if (amounts.balance && amounts.confirmed_steps + 1 == table_.rows.size())
      std::erase_if(columns, [&](const ColumnEvidence* one) {
        return (one->is_unknown() || one->values.size() - one->values.count("") != 1) && is_ruled_out(*one, amounts);
      });
    const auto fallback = default_currency();
    const std::string usual = fallback ? std::string(fallback->code()) : "-";
    DistinctReadings distinct;
    for (const ColumnEvidence* column : columns) {
      std::vector<std::string> results;
      for (std::size_t row = 0; row < table_.rows.size(); ++row)
        results.push_back(table_.cell(row, *column).empty() ? usual
                                                            : cli::harmless(std::string(table_.cell(row, *column))));
      distinct.add({{mapping(*column, Field::currency)}}, std::move(results));
    }
    if (columns.size() == 1 && may_be_foreign(*columns[0]) && (fallback || columns[0]->values.size() != 1))
      distinct.add({{exclusion(*columns[0])}}, std::vector(table_.rows.size(), usual));
    return distinct.require_one("currencies", table_, choices_).map([&] { use(columns, Field::currency); });
  }

  const TableEvidence& table_;
  const HouseFacts& house_;
  const CsvLayout guess_;
  CsvLayout& layout_;
  ReadOptions& options_;
  std::vector<ReadingChoice>& choices_;
  RowOrder row_order_ = RowOrder::unknown;
};

}  // namespace

Result<void> choose_reading(const std::vector<sheet::SheetRow>& rows, const HouseFacts& house, CsvLayout& layout,
                            ReadOptions& options, std::vector<ReadingChoice>& choices) {
  if (rows.size() * layout.columns.size() > kMaxTableCells)
    return fail("the table has too many cells: the limit is " + std::to_string(kMaxTableCells) +
                ". Download a shorter period");
  const TableEvidence table(rows, layout, options, house);
  return ReadingChooser(table, house, layout, options, choices).run();
}

}  // namespace gavel::bank
