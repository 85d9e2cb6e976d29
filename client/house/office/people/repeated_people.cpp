#include "client/house/office/people/repeated_people.hpp"

#include <algorithm>
#include <unordered_map>

#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_search.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "common/text/house/person_details.hpp"
#include "common/unicode/names.hpp"

namespace gavel::office {
namespace {

std::string comparable_value(const PersonRow& row, const std::string& field) {
  const auto found = row.values.find(field);
  if (found == row.values.end() || found->second == "-") return {};
  return field == "email"   ? people::email_key(found->second)
         : field == "phone" ? bare_word(found->second)
                            : found->second;
}

std::vector<std::string> identifying_keys(const PersonRow& row) {
  const std::string name = name_key({.name = unicode::folded_name(comparable_value(row, "name")),
                                     .company = unicode::folded_name(comparable_value(row, "company"))});
  std::vector<std::string> keys;
  for (const std::string field : {"person", "reference", "email", "paddle", "phone", "billing_street"})
    if (std::string key = comparable_value(row, field); !key.empty())
      keys.push_back(key.append("\n").append(field).append("\n").append(name));
  return keys;
}

/// A list of donors can have one person under two IDs.
bool are_told_apart(const PersonRow& first, const PersonRow& second, bool ignores_reference) {
  // After a merge, one person can have two paddles in an export of bidders.
  if (const std::string id = comparable_value(first, "person"); !id.empty())
    return id != comparable_value(second, "person");
  return std::ranges::any_of(split_at("company reference email paddle vat_number bank_account commission", " "),
                             [&](const std::string& field) {
                               const std::string one = comparable_value(first, field);
                               const std::string other = comparable_value(second, field);
                               return !one.empty() && !other.empty() && one != other &&
                                      (field != "reference" || !ignores_reference);
                             });
}

/// Fills empty fields. Details that differ go into the notes, and the parts of two addresses are never mixed.
void join_person_rows(PersonRow& joined, const PersonRow& row) {
  const PersonRow before{joined.values, {}, {}, {}};
  for (const auto& [field, value] : row.values) {
    const std::string street = comparable_value(before, field.substr(0, field.find('_')) + "_street");
    const std::string new_street = comparable_value(row, field.substr(0, field.find('_')) + "_street");
    if (!before.values.contains(field) && (street.empty() || street == new_street))
      joined.values[field] = value;
    else if (!is_among(field, "name paddle bank_account bank_code account_holder commission") && value != "-" &&
             comparable_value(before, field) != comparable_value(row, field))
      joined.further.push_back(std::string(field).append(": ").append(value));
  }
  joined.further.insert(joined.further.end(), row.further.begin(), row.further.end());
}

}  // namespace

RepeatedPeople find_repeated_people(const ColumnPlan& plan) {
  RepeatedPeople repeated;
  const PersonRowReader reader(plan);
  std::unordered_map<std::string, const SheetRow*> first_with_key;
  for (const SheetRow& line : plan.body()) {
    sheet::stop_if_cancelled();
    const auto row = reader.read(line);
    if (!row) continue;
    const std::vector<std::string> keys = identifying_keys(*row);
    const SheetRow* first = &line;
    for (const std::string& key : keys) {
      const auto earlier = first_with_key.find(key);
      if (earlier == first_with_key.end()) continue;
      const auto [joined, is_new] = repeated.joined.try_emplace(earlier->second->number);
      if (is_new) joined->second = reader.read(*earlier->second).value();
      if (are_told_apart(joined->second, *row, has_donor_ids(plan))) continue;
      first = earlier->second;
      join_person_rows(joined->second, *row);
      repeated.first_lines[line.number] = first->number;
      break;
    }
    for (const std::string& key : keys) first_with_key.try_emplace(key, first);
  }
  return repeated;
}

}  // namespace gavel::office
