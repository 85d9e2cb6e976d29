// What an import of lots or people would do with one row.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/house/sheet/sheet.hpp"
#include "common/wire/fields.hpp"

namespace gavel::office {

enum class Finding : std::uint8_t { added, changed, same, bad };

struct FieldChange {
  std::string field = {};
  std::string before = {};
  std::string after = {};
  GAVEL_FIELDS(field, before, after);
};
/// Shortens long values to the place where they begin to differ.
FieldChange field_change(std::string_view field, const std::string& before, const std::string& after);

struct PlannedLine {
  std::size_t number = 0;
  const sheet::SheetRow* row = nullptr;  ///< Points into the table of the plan.
  Finding finding = Finding::bad;
  Phrase words = {};  ///< What changes, what is wrong, or whom a new person resembles.
  std::vector<FieldChange> changes = {};
  bool replaces = false;  ///< The row would turn a stored lot or person into another one.

  std::string text(std::size_t column) const;
};

}  // namespace gavel::office
