#include "common/text/house/person_merge.hpp"

#include <algorithm>
#include <string_view>

#include "common/text/house/person_details.hpp"

namespace gavel::people {
namespace {

/// The parts of an address are chosen together.
std::string choice_of(const DetailField& field) {
  for (const std::string_view address : {"billing", "delivery"})
    if (field.key.starts_with(address)) return std::string(address);
  return std::string(field.key);
}

void append_part(std::string& text, const std::string& part) {
  if (!part.empty()) text.append(text.empty() ? "" : ", ").append(part);
}

}  // namespace

std::vector<MergeConflict> merge_conflicts(const Person& into, const Person& duplicate) {
  std::vector<MergeConflict> all;
  for (const DetailField& field : kDetailFields) {
    if (all.empty() || all.back().field != choice_of(field)) all.push_back({.field = choice_of(field)});
    append_part(all.back().of_into, field.of(into.details));
    append_part(all.back().of_duplicate, field.of(duplicate.details));
    if (field.key != "email") continue;
    all.back().takes_duplicate = duplicate.email_verified && !into.email_verified;
    all.back().is_fixed = duplicate.email_verified || into.email_verified;
  }
  all.push_back({.field = "reference", .of_into = into.staff.reference, .of_duplicate = duplicate.staff.reference});
  std::erase_if(all, [](const MergeConflict& one) {
    return one.of_into.empty() || one.of_duplicate.empty() || one.of_into == one.of_duplicate ||
           (one.field == "email" && email_key(one.of_into) == email_key(one.of_duplicate));
  });
  return all;
}

Result<Person> merged_by_choice(const Person& into, const Person& duplicate, const std::vector<std::string>& take) {
  const std::vector<MergeConflict> conflicts = merge_conflicts(into, duplicate);
  Person merged = merged_person(into, duplicate);
  for (const std::string& chosen : take) {
    const auto conflict = std::ranges::find(conflicts, chosen, &MergeConflict::field);
    if (conflict == conflicts.end())
      return fail("the records must have two different values for each field that you take. Check the fields' names");
    if (conflict->is_fixed && !conflict->takes_duplicate)
      return fail(
          "cannot take the duplicate's e-mail address, because the other one is verified. Change it afterwards");
    if (chosen == "reference") merged.staff.reference = duplicate.staff.reference;
    for (const DetailField& field : kDetailFields)
      if (choice_of(field) == chosen) field.in(merged.details) = field.of(duplicate.details);
  }
  return merged;
}

}  // namespace gavel::people
