#include "client/house/office/people/person_json.hpp"

#include "client/house/office/books/sale_row.hpp"
#include "common/text/house/person_details.hpp"

namespace gavel::office {

cli::Row person_json(const people::Person& person) {
  SaleRow json;
  json.number("id", person.id).text("account", person.account);
  for (const people::DetailField& field : people::kDetailFields)
    json.text(std::string(field.key).c_str(), field.of(person.details));
  json.text("reference", person.staff.reference)
      .text("notes", person.staff.notes)
      .flag("email_verified", person.email_verified)
      .flag("approved", person.approved)
      .text("state", words_for(person.state))
      .text("waits_for", person.waits_for)
      .time("created", person.created);
  json.row["merged_ids"] = person.merged_ids;
  return std::move(json.row);
}

std::string display_name(const people::Person& person) {
  for (const std::string* name : {&person.details.name, &person.details.company, &person.account})
    if (!name->empty()) return *name;
  return "person " + std::to_string(person.id);
}

}  // namespace gavel::office
