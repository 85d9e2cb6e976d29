#include "node/house/ledger/bank_layouts.hpp"

#include <algorithm>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/layout_answers.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kMaxBankLayouts = 200;
constexpr std::size_t kMaxBankLayoutBytes = 32'768;
constexpr std::size_t kBankLayoutsPerPage = 8;

bool has_only_plain_text(const BankLayout& layout) {
  std::vector<std::string> texts{layout.shape, layout.currency, layout.date_order, layout.decimal_mark,
                                 layout.encoding};
  for (const auto* list : {&layout.headers, &layout.currencies, &layout.accounts, &layout.columns})
    texts.insert(texts.end(), list->begin(), list->end());
  for (const auto* list : {&layout.booked_words, &layout.credit_words})
    for (const BankWord& one : *list) texts.push_back(one.word);
  return std::ranges::all_of(texts,
                             [](const std::string& text) { return is_plain_text(text, 0, kMaxBankLayoutBytes); });
}

}  // namespace

BankLayouts::BankLayouts(SQLite::Database& database, shop::RowSum& sum)
    : rows_(database, sum),
      page_(database, "WHERE id > ? ORDER BY id LIMIT ?"),
      size_(database, "SELECT count(*) FROM bank_layouts") {}

Reply BankLayouts::store(BankLayout layout, Level level) {
  const std::uint64_t seen = layout.revision++;
  const Row row{layout.id, {wire::encode(layout)}};
  if (layout.id == 0 || row.layout.bytes.size() > kMaxBankLayoutBytes || !has_only_plain_text(layout))
    return with_code("bank_layout_invalid"_code,
                     Refused{"a bank layout needs an ID, and at most 32 KiB of plain text"});
  const auto before = rows_.find(layout.id);
  if (before && before->layout.bytes == row.layout.bytes) return Done{};
  if (seen != (before ? decoded<BankLayout>(before->layout).revision : 0) &&
      !sale::broken(sale::Mistake::stores_outdated_layout))
    return with_code("edit_conflict"_code,
                     Refused{"a colleague has changed this bank layout. Import the file again to see it"});
  // Version 1.5.0 sends such a layout after every plain import.
  if (!before && !has_answers(layout) && has(level, Feature::level_checksums)) return Done{};
  if (!before && size_.value_or(std::uint64_t{0}) >= kMaxBankLayouts)
    return with_code("too_many_bank_layouts"_code, Refused{"the ledger already has " + std::to_string(kMaxBankLayouts) +
                                                           " bank layouts. Forget one that you no longer use"});
  put_row(rows_, before, row);
  return Done{};
}

Reply BankLayouts::forget(std::uint32_t id) {
  const auto row = rows_.find(id);
  if (!row)
    return with_code("unknown_bank_layout"_code,
                     Refused{.message = "there is no bank layout " + std::to_string(id), .not_found = true});
  rows_.remove(*row);
  return Done{};
}

StoredBankLayouts BankLayouts::page(std::uint64_t after) const {
  StoredBankLayouts found;
  for (const Row& row : page_.all(after, kBankLayoutsPerPage)) found.layouts.push_back(decoded<BankLayout>(row.layout));
  if (found.layouts.size() == kBankLayoutsPerPage) found.next = found.layouts.back().id;
  return found;
}

}  // namespace gavel::ledger
