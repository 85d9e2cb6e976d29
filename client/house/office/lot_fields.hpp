// The table of a lot's fields. It defines the columns of imports and exports, the options of `gavel lot`, and the
// details on a lot's web page.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "common/wire/sale/terms.hpp"

namespace gavel::office {

/// How a field is read and written. The first three suit any member of that kind. Each of the others is one field.
enum class FieldType : std::uint8_t {
  line,
  paragraphs,
  amount,  ///< Zero means none.
  start,
  estimate,
  steps,
  quantity,
  picture,
  kind,
  tax_basis,
  interval,
  currency,
  lot_suffix,
  no_buy_now,
  premium,
  commission,
  tax_treatment,
  ownership,
  resale_right,
  live
};

/// Where a field appears. Every field can be imported.
inline constexpr unsigned kExported = 1;  ///< In `gavel sale export SALE catalogue`.
inline constexpr unsigned kShown = 4;     ///< In `gavel lot show`.
inline constexpr unsigned kListed = 8;    ///< In the JSON of lot lists and events.

/// The member that stores a line, paragraphs or an amount.
struct FieldMember {
  constexpr FieldMember() = default;
  constexpr FieldMember(std::string sale::LotTerms::*member) : text(member) {}
  constexpr FieldMember(sale::Amount sale::LotTerms::*member) : amount(member) {}

  std::string sale::LotTerms::*text = nullptr;
  sale::Amount sale::LotTerms::*amount = nullptr;
};

struct LotField {
  std::string_view key;  ///< The column, the JSON key and the option.
  FieldType type = FieldType::line;
  FieldMember member = {};
  unsigned uses = 0;
  std::string_view help = {};   ///< Empty if the field has no option.
  std::string_view names = {};  ///< The column headers that import recognizes, as sheet::bare_word() writes them.
  /// A field with labels is listed among the details on a lot's web page. Its key must be its member's name.
  std::string_view label = {};
  std::string_view german_label = {};
  bool is_money = type >= FieldType::amount && type <= FieldType::steps;
};

std::span<const LotField> lot_fields();
/// Returns null for an unknown key.
const LotField* find_field(std::string_view key);
/// Returns the keys in `first`, followed by those of all other fields with this use. Spaces separate the keys.
std::string field_keys(unsigned use, std::string first = {});

}  // namespace gavel::office
