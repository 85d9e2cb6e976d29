#include "client/house/office/books/flat_row.hpp"

#include <algorithm>

namespace gavel::office {
namespace {

/// Most keys differ in their length or first letter, which saves a call of memcmp.
auto has_key(std::string_view key) {
  return
      [key](const auto& one) { return one.first.size() == key.size() && one.first[0] == key[0] && one.first == key; };
}

}  // namespace

const FlatRow::Value* FlatRow::find(std::string_view key) const {
  const auto found = std::ranges::find_if(fields_, has_key(key));
  return found == fields_.end() ? nullptr : &found->second;
}

FlatRow::Value& FlatRow::field(std::string_view key) {
  constexpr std::size_t kUsualFields = 18;
  fields_.reserve(kUsualFields);
  const auto found = std::ranges::find_if(fields_, has_key(key));
  return found == fields_.end() ? fields_.emplace_back(key, nullptr).second : found->second;
}

cli::Row& FlatRow::operator[](std::string_view key) { return field(key).emplace<cli::Row>(value(key)); }

cli::Row FlatRow::value(std::string_view key) const {
  const Value* found = find(key);
  return found == nullptr ? cli::Row() : std::visit([](const auto& one) { return cli::Row(one); }, *found);
}

void FlatRow::erase(std::string_view key) { std::erase_if(fields_, has_key(key)); }

void to_json(cli::Row& json, const FlatRow& row) {
  auto& object = (json = cli::Row::object()).get_ref<cli::Row::object_t&>();
  object.reserve(row.fields_.size());
  for (const auto& [key, value] : row.fields_)
    std::visit([&](const auto& one) { object.emplace_back(key, one); }, value);
}

}  // namespace gavel::office
