// Turns the cells of one row into a person's fields.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

struct PersonRow {
  /// By field. The parts of a name or a street are joined. The value "-" clears a field.
  std::map<std::string, std::string, std::less<>> values;
  /// Further phone numbers, e-mail addresses and addresses, as lines for the staff notes.
  std::vector<std::string> further;
  /// The name without its middle part and the street as its cell has it. A stored person can have these forms.
  std::string short_name;
  std::string written_street;
};

class PersonRowReader {
 public:
  explicit PersonRowReader(const ColumnPlan& plan);
  Result<PersonRow> read(const SheetRow& line) const;

 private:
  const ColumnPlan& plan_;
  std::vector<const ImportColumn*> columns_;  ///< Those with a field, from the clearest header to the least clear.
};

}  // namespace gavel::office
