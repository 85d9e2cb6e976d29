// A row of named values in one array. It becomes a JSON object only for JSON and terminal output, because such an
// object allocates for each text and is slow to destroy.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "client/print/output.hpp"

namespace gavel::office {

class FlatRow {
 public:
  using Value = std::variant<std::nullptr_t, bool, std::uint64_t, std::int64_t, std::string, cli::Row>;

  /// A key keeps the position that it got first.
  Value& field(std::string_view key);
  /// For a value of any shape, such as a list.
  cli::Row& operator[](std::string_view key);
  const Value* find(std::string_view key) const;
  bool contains(std::string_view key) const { return find(key) != nullptr; }
  /// Null if the key is missing.
  cli::Row value(std::string_view key) const;
  /// The value as cli::cell() shows it.
  std::string cell(std::string_view key) const { return cli::cell(value(key)); }
  void erase(std::string_view key);

  /// Lets a FlatRow convert to a cli::Row.
  friend void to_json(cli::Row& json, const FlatRow& row);

 private:
  std::vector<std::pair<std::string, Value>> fields_;
};

}  // namespace gavel::office
