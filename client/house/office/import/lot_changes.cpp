#include "client/house/office/import/lot_changes.hpp"

#include <strings.h>

#include <algorithm>

#include "client/house/office/books/sale_row.hpp"
#include "client/house/office/import/cell_values.hpp"
#include "client/house/office/import/name_likeness.hpp"
#include "common/unicode/names.hpp"

namespace gavel::office {

std::vector<FieldChange> changes_to_lot(const sale::LotTerms& before, const sale::LotTerms& after) {
  if (before == after) return {};
  const cli::Row old_row = SaleRow(before.start_price.currency).fields(before, kExported).row;
  const cli::Row new_row = SaleRow(after.start_price.currency).fields(after, kExported).row;
  std::vector<FieldChange> changes;
  for (const LotField& field : lot_fields()) {
    const auto text_in = [&field](const cli::Row& row) {
      const cli::Row value = row.value(std::string(field.key), cli::Row());
      return value.is_null() ? "" : value.is_string() ? value.get<std::string>() : cli::cell(value);
    };
    if (text_in(old_row) != text_in(new_row))
      changes.push_back(field_change(field.key, text_in(old_row), text_in(new_row)));
  }
  return changes;
}

bool is_another_lot(const sale::LotTerms& before, const sale::LotTerms& after, bool has_titles,
                    std::span<const sale::LotEntry> catalogue) {
  if (is_provisional_name(before.title)) return false;
  // A file without titles has them at the start of its descriptions.
  sale::LotTerms untitled = before;
  untitled.title.clear();
  const bool is_derived = !has_titles && complete_new(untitled, true) && untitled.title == before.title;
  const std::string title = is_derived && !after.description.empty()
                                ? after.description.substr(0, after.description.find('\n'))
                                : after.title;
  if (is_derived && title.starts_with(before.title)) return false;
  const NameLikeness likeness = compare_names(before.title, title);
  if (likeness == NameLikeness::different) return true;
  const auto differs = [](const std::string& old_text, const std::string& new_text) {
    return !old_text.empty() && compare_names(old_text, new_text) < NameLikeness::corrected;
  };
  const bool has_other_seller = differs(before.seller, after.seller);
  const bool has_other_maker = differs(before.maker, after.maker);
  const bool has_other_text = !is_derived && differs(before.description, after.description);
  const bool has_other_price = before.start_price != after.start_price || before.estimate_low != after.estimate_low;
  // Many lots share a title such as "Untitled".
  if (likeness == NameLikeness::same) return has_other_maker && has_other_price && (has_other_seller || has_other_text);
  const bool has_other_identity =
      has_other_seller || has_other_maker || has_other_text ||
      std::ranges::any_of(catalogue, [&](const sale::LotEntry& other) { return other.terms.title == title; });
  if (likeness == NameLikeness::overlapping) return has_other_identity || has_other_price;
  // No further word confirms that "Chain" corrects "Chair", or that "Carpet" completes "Car".
  const bool are_single_words = (before.title + title).find(' ') == std::string::npos;
  return has_other_price && (has_other_identity || are_single_words);
}

bool names_another_lot(std::string title, const sale::LotTerms& lot, std::span<const sale::LotEntry> catalogue) {
  replace_all(title, "…", "");
  title.erase(title.find_last_not_of(". ") + 1);
  if (lot.title.starts_with(title) || is_provisional_name(title) || is_provisional_name(lot.title)) return false;
  const NameLikeness likeness = compare_names(lot.title, title);
  if (likeness == NameLikeness::same || unicode::folded_name(lot.title).starts_with(unicode::folded_name(title)))
    return false;
  if (std::ranges::any_of(catalogue, [&](const sale::LotEntry& other) {
        return (likeness < NameLikeness::corrected || other.terms.title.size() == title.size()) &&
               ::strncasecmp(other.terms.title.c_str(), title.c_str(), title.size()) == 0;
      }))
    return true;
  return likeness == NameLikeness::different &&
         compare_names(lot.maker + ' ' + lot.title, title) == NameLikeness::different &&
         !unicode::folded_name(tidied(lot.description, ' ')).starts_with(unicode::folded_name(title));
}

}  // namespace gavel::office
