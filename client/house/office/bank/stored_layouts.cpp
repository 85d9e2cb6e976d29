#include "client/house/office/bank/stored_layouts.hpp"

#include <algorithm>

#include "client/house/office/bank/csv_labels.hpp"
#include "client/house/office/bank/misreadings.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/stored_answers.hpp"
#include "client/house/office/bank/values.hpp"
#include "common/base/digest.hpp"
#include "common/house/ledger/layout_answers.hpp"

namespace gavel::bank {
namespace {

using ledger::BankLayout;

/// Keeps a layout within the ledger's limit. Further words need confirmation each time.
constexpr std::size_t kMaxLayoutEntries = 100;

template <class Entries, class Entry>
void add_entries(std::vector<Entry>& list, const Entries& more) {
  for (const Entry& one : more)
    if (list.size() < kMaxLayoutEntries && std::ranges::count(list, one) == 0) list.push_back(one);
}

char shape_of_cell(const std::string& text) {
  if (is_date(text)) return 'd';
  // A whole number can be an amount or a reference.
  if (parse_amount(text)) return decimal_mark_in(text) == 0 ? '?' : 'n';
  return letters_in(text).empty() ? '?' : 't';
}

/// A layout with only the headers or the shape of this table.
BankLayout outline_of_table(const sheet::Sheet& table) {
  const CsvLayout detected = detect_layout(table.lines);
  BankLayout outline;
  for (const CsvColumn& column : detected.columns) {
    if (detected.has_header)
      outline.headers.push_back(column.header);
    else
      outline.shape += shape_of_cell(column.sample);
  }
  while (!outline.headers.empty() && outline.headers.back().empty()) outline.headers.pop_back();
  return outline;
}

bool have_same_columns(const BankLayout& one, const BankLayout& other) {
  return std::ranges::equal(one.headers, other.headers, {}, letters_in, letters_in) &&
         std::ranges::equal(one.shape, other.shape, [](char a, char b) { return a == b || a == '?' || b == '?'; });
}

/// A download of several accounts or currencies lists only those that had transfers, so one in common is enough.
bool has_same_origin(const BankLayout& stored, const StatementFile& file) {
  const auto overlap = [](const auto& one, const auto& other) {
    return std::ranges::find_first_of(one, other) != one.end();
  };
  if (!file.currencies.empty() && !overlap(stored.currencies, file.currencies)) return false;
  if (!stored.accounts.empty()) return overlap(stored.accounts, file.accounts);
  // Staff may map the account's column only in a later file.
  return file.accounts.empty() || std::ranges::any_of(file.columns, [](const CsvColumn& one) {
           return one.is_mapped && one.field == Field::account;
         });
}

/// Colleagues who import a bank's first file at the same time get the same ID, so the ledger stores one layout.
std::uint32_t new_layout_id(const BankLayout& layout, const std::vector<BankLayout>& stored) {
  auto id = static_cast<std::uint32_t>(100'000 + digest_of(wire::encode(layout)).value % 900'000);
  while (std::ranges::count(stored, id, &BankLayout::id) > 0) ++id;
  return id;
}

/// The words that staff confirm now apply to this file just as they will to later ones.
Result<void> add_confirmed_words(ReadOptions& options, const sheet::Sheet& table) {
  if (options.booked_words.empty()) return {};
  const CsvLayout layout = detect_layout(table.lines);
  for (const std::string& text : options.booked_words) {
    const auto word = parse_booked_word(layout, text);
    if (!word) return fail(word.error().message);
    options.stored.booked_words.push_back(*word);
  }
  return {};
}

class LayoutFinder {
 public:
  LayoutFinder(const TableSource& source, const ReadOptions& given, const HouseFacts& house)
      : source_(source), given_(given), house_(house) {}

  StatementFile run() {
    std::vector<const BankLayout*> candidates;
    std::set<std::string> currencies;
    for (const BankLayout& one : house_.layouts) {
      // The headers are stored as they were read, and an old layout does not name the code page that was assumed.
      const bool was_assumed = one.encoding.empty() && !decoded("").table;
      if (!have_same_columns(one, decoded(was_assumed ? kFormerDefaultEncoding : one.encoding).outline) &&
          !have_same_columns(one, decoded(given_.encoding).outline))
        continue;
      candidates.push_back(&one);
      if (one.accounts.empty()) currencies.insert(one.currencies.begin(), one.currencies.end());
    }
    std::ranges::stable_sort(candidates, {}, [](const BankLayout* one) { return one->accounts.empty(); });
    for (const BankLayout* one : candidates) {
      // If only the currency tells two layouts apart, a file that names none could belong to either.
      StatementFile file = read(*one, candidates.size() == 1 || currencies.size() == 1 || !one->accounts.empty());
      if (!has_same_origin(*one, file)) continue;
      file.stored_layout = *one;
      return file;
    }
    return read({}, false);
  }

 private:
  struct DecodedTable {
    Result<sheet::Sheet> table;
    BankLayout outline = {};
  };

  const DecodedTable& decoded(const std::string& encoding) {
    if (!tables_.contains(encoding)) {
      DecodedTable& added = tables_.emplace(encoding, DecodedTable{source_(encoding)}).first->second;
      if (added.table) added.outline = outline_of_table(*added.table);
    }
    return tables_.at(encoding);
  }

  StatementFile read(const BankLayout& stored, bool uses_its_currency) {
    const auto& [table, outline] = decoded(given_.encoding.empty() ? stored.encoding : given_.encoding);
    if (!table) return {.problem = table.error().message};
    HouseFacts house = house_;
    // Like the house's currency, a stored one does not apply to a file that hints at another.
    if (!house.currency && uses_its_currency) house.currency = currency_in(stored.currency);
    ReadOptions options = with_stored_answers(given_, stored, *table);
    const auto confirmed = add_confirmed_words(options, *table);
    StatementFile file = read_checked_table(*table, options, house);
    if (file.problem.empty() && !confirmed) file.problem = confirmed.error().message;
    if (!file.problem.empty()) return file;
    if (!has_answers(stored) && file.may_be_in_cents)
      file.remarks.push_back(
          std::string("no amount has decimals. If this bank writes cents, choose that in the import options") +
          (options.encoding_input == unicode::EncodingInput::form ? "" : ", or use --decimal cents"));

    BankLayout& next = file.next_layout.emplace(stored.id == 0 ? outline : stored);
    if (options.encoding != stored.encoding) next.headers = outline.headers;
    add_entries(next.currencies, file.currencies);
    add_entries(next.accounts, file.accounts);
    if (next.id == 0) next.id = new_layout_id(next, house_.layouts);
    if (file.currencies.contains(given_.currency)) next.currency = given_.currency;
    next.columns = options.columns;
    // That no word marks a debit is known only for the words of this file.
    std::erase_if(next.columns, [](const std::string& mapping) { return mapping.ends_with("=sign:+"); });
    add_entries(next.booked_words, options.stored.booked_words);
    add_entries(next.credit_words, file.credit_words);
    next.date_order = options.date_order;
    next.decimal_mark = options.decimal_mark;
    next.encoding = options.encoding;
    file.options = std::move(options);
    return file;
  }

  const TableSource& source_;
  const ReadOptions& given_;
  const HouseFacts& house_;
  std::map<std::string, DecodedTable> tables_;
};

}  // namespace

StatementFile read_with_stored_layout(const TableSource& source, const ReadOptions& given, const HouseFacts& house) {
  return LayoutFinder(source, given, house).run();
}

std::optional<BankLayout> layout_to_store(const StatementFile& file, const std::vector<Proposal>& results) {
  const auto is_in_ledger = [](const Proposal& one) {
    return one.status == Status::booked || one.status == Status::linked || one.status == Status::imported;
  };
  if (file.next_layout == file.stored_layout || std::ranges::none_of(results, is_in_ledger)) return {};
  if (!file.stored_layout && !has_answers(file.next_layout.value_or(BankLayout{}))) return {};
  return file.next_layout;
}

}  // namespace gavel::bank
