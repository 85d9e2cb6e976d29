#include "client/house/office/bank/stored_answers.hpp"

#include <algorithm>
#include <span>

#include "client/house/office/bank/csv_layout.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"

namespace gavel::bank {
namespace {

bool decides_amounts(Field field) {
  return std::ranges::count(std::array{Field::amount, Field::debit, Field::credit, Field::sign, Field::fee}, field) > 0;
}

/// In a file without debits, the column of the credits looks like that of all amounts. Returns whether an unmapped
/// column now fills its gaps.
bool has_other_side(std::size_t amounts, const CsvLayout& layout, const sheet::Sheet& table) {
  std::set<std::size_t> in_gaps;
  std::set<std::size_t> beside_amounts;
  for (const sheet::SheetRow& row : std::span(table.lines).subspan(layout.first_row)) {
    if (!looks_like_transfer(row)) continue;
    const auto has_number = [&row](std::size_t i) { return parse_amount(row.cells.text(i)).value_or(0) != 0; };
    std::set<std::size_t>& found = has_number(amounts) ? beside_amounts : in_gaps;
    for (const std::size_t i : row.cells.filled())
      if (i < layout.columns.size() && !layout.columns[i].is_mapped && layout.columns[i].field == Field::none &&
          has_number(i))
        found.insert(i);
  }
  return !std::ranges::includes(beside_amounts, in_gaps);
}

StatementFile read_table_or_problem(const sheet::Sheet& table, const ReadOptions& options, const HouseFacts& house) {
  StatementFile file;
  if (const auto read = read_bank_table(table, options, house, file); !read) file.problem = read.error().message;
  return file;
}

bool agrees_with_balances(const StatementFile& file) {
  return file.problem.empty() &&
         std::ranges::all_of(file.statements, [](const AccountStatement& one) { return one.difference() == 0; });
}

std::map<std::size_t, std::string> amounts_by_row(const StatementFile& file) {
  std::map<std::size_t, std::string> amounts;
  for (const AccountStatement& statement : file.statements)
    for (const Line& line : statement.lines)
      amounts[line.row] = (line.amount.minor < 0 ? "" : "+") + format_amount(line.amount_with_fee());
  return amounts;
}

/// Turns `file` into a question if `rival` has other amounts. `doubted` has the mappings that `rival` was read without.
void ask_about_amounts(StatementFile& file, const StatementFile& rival, const std::vector<Mapping>& doubted) {
  ReadingChoice by_balance;
  ReadingChoice as_stored;
  for (const Mapping& one : doubted) {
    as_stored.columns.push_back(one.text());
    if (const Field field = rival.columns[one.column].field; !decides_amounts(field))
      by_balance.columns.push_back(Mapping{one.column, field}.text());
  }
  by_balance.columns.insert(by_balance.columns.end(), rival.amount_mappings.begin(), rival.amount_mappings.end());
  auto amounts = amounts_by_row(file);
  for (const auto& [row, amount] : amounts_by_row(rival)) {
    const std::string& stored = amounts.try_emplace(row, "-").first->second;
    if (stored == amount) continue;
    by_balance.examples = {{row, amount}};
    as_stored.examples = {{row, stored}};
    file.choices = {by_balance, as_stored};
    file.problem = contradiction_of("balances");
    return;
  }
}

}  // namespace

ReadOptions with_stored_answers(const ReadOptions& given, const ledger::BankLayout& stored, const sheet::Sheet& table) {
  CsvLayout layout = detect_layout(table.lines);
  for (const auto* texts : {&stored.columns, &given.columns})
    for (const std::string& text : *texts) std::ignore = correct_layout(layout, text);
  std::vector<Mapping> typed;
  for (const std::string& text : given.columns) {
    const auto mapping = parse_mapping(layout, text);
    if (!mapping) return given;  // The reader reports it.
    typed.push_back(*mapping);
  }
  ReadOptions options = given;
  options.columns.clear();
  options.stored = {.booked_words = stored.booked_words, .credit_words = stored.credit_words};
  for (const std::string& text : stored.columns) {
    const auto old = parse_mapping(layout, text);
    const auto replaces_it = [&old](const Mapping& one) {
      return one.column == old->column || one.displaces(old->field);
    };
    if (old && std::ranges::none_of(typed, replaces_it) &&
        !(old->field == Field::amount && has_other_side(old->column, layout, table)))
      options.columns.push_back(text);
  }
  options.stored.mappings = options.columns.size();
  for (const Mapping& one : typed) options.columns.push_back(one.text());
  const auto inherit = [](std::string& option, const std::string& answer) {
    if (!option.empty()) return false;
    option = answer;
    return !answer.empty();
  };
  options.stored.has_date_order = inherit(options.date_order, stored.date_order);
  options.stored.has_decimal_mark = inherit(options.decimal_mark, stored.decimal_mark);
  inherit(options.encoding, stored.encoding);
  return options;
}

StatementFile read_checked_table(const sheet::Sheet& table, const ReadOptions& options, const HouseFacts& house) {
  StatementFile file = read_table_or_problem(table, options, house);
  if (!file.problem.empty() || agrees_with_balances(file)) return file;
  const CsvLayout layout{.columns = file.columns};
  ReadOptions without = options;
  std::vector<Mapping> doubted;
  for (const std::string& text : std::span(options.columns).first(options.stored.mappings))
    if (const auto mapping = parse_mapping(layout, text); mapping && decides_amounts(mapping->field)) {
      doubted.push_back(*mapping);
      without.stored.mappings -= std::erase(without.columns, text);
    }
  if (doubted.empty()) return file;
  if (const StatementFile rival = read_table_or_problem(table, without, house); agrees_with_balances(rival))
    ask_about_amounts(file, rival, doubted);
  return file;
}

}  // namespace gavel::bank
