// The options and the display of a person's details.
#include <algorithm>

#include "client/cli/house/person/person_commands.hpp"
#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/person_json.hpp"
#include "common/text/house/person_details.hpp"

namespace gavel::cli {
namespace {

constexpr std::string_view kBillingPrefix = "billing_";

/// The billing address is the main one, so its options are --street, --city and so on.
std::string detail_option(std::string_view key) {
  if (key.starts_with(kBillingPrefix)) key.remove_prefix(kBillingPrefix.size());
  std::string name = "--" + std::string(key);
  std::ranges::replace(name, '_', '-');
  return name;
}

std::string detail_help(std::string_view key) {
  if (key == "name") return "Set the full name";
  if (key == "email") return "Set the e-mail address";
  if (key == "phone") return "Set the phone number";
  if (key == "vat_number") return "Set the VAT number";
  if (key == "tax_exemption") return "Record a tax exemption, such as the number of a resale certificate";
  if (key == "language") return "Set the language of e-mail and invoices, such as de";
  const std::size_t separator = key.find('_');
  if (separator == std::string_view::npos) return "Set the " + std::string(key);
  return "Set the " + std::string(key.substr(separator + 1)) + " of the " + std::string(key.substr(0, separator)) +
         " address";
}

bool is_settable(const people::DetailField& field, bool for_staff) { return for_staff || field.key != "tax_exemption"; }

std::string one_line(const people::Address& address) {
  std::vector<std::string> parts = sheet::split_at(address.street, "\n");
  for (const std::string& part :
       {sheet::tidied(address.postcode + " " + address.city, ' '), address.region, address.country})
    if (!part.empty()) parts.push_back(part);
  return joined(parts);
}

}  // namespace

void takes_details(SaleCommand command, bool for_staff) {
  for (const people::DetailField& field : people::kDetailFields)
    if (is_settable(field, for_staff)) command.takes(detail_option(field.key) + " TEXT", detail_help(field.key));
  if (!for_staff) return;
  command.takes("--reference TEXT", "Set your own customer number, by which imports find the person")
      .takes("--notes TEXT", "Set the staff notes. They are part of the person's data download");
}

bool read_details(const TypedWords& typed, bool for_staff, people::Put& put) {
  bool any = false;
  const auto read = [&](std::string_view key, bool multiline, std::string& value) {
    const std::string option = detail_option(key);
    if (!typed.has(option)) return;
    any = true;
    const std::string text = sheet::tidied(typed[option], multiline ? '\n' : ' ');
    value = text == "none" ? "" : office::normalized_detail(key, text);
    if (value.empty() && !text.empty() && text != "none")
      std::cerr << "gavel: " << option << ": '" << harmless(text) << "' is read as none\n";
  };
  for (const people::DetailField& field : people::kDetailFields)
    if (is_settable(field, for_staff)) read(field.key, field.multiline, field.in(put.details));
  if (for_staff) {
    read("reference", false, put.staff.reference);
    read("notes", true, put.staff.notes);
  }
  for (const auto& refused : {people::check(put.details), people::check(put.staff)})
    if (refused) fail_with(Exit::usage, detail_option(refused->field) + ": " + refused->message);
  return any;
}

std::string describe_person(const people::Person& person) {
  const std::string id = "person " + std::to_string(person.id);
  const std::string name = harmless(office::display_name(person));
  return name == id ? id : id + " (" + name + ")";
}

void show_person(Context& context, const people::Person& person, const std::string& new_email) {
  constexpr std::size_t kLabelWidth = 15;
  const people::Details& details = person.details;
  std::string text;
  const auto line = [&text](std::string label, const std::string& value) {
    label.resize(kLabelWidth, ' ');
    for (const std::string& part : sheet::split_at(value, "\n")) {
      text.append(text.empty() ? "" : "\n").append(label).append(harmless(part));
      label.assign(kLabelWidth, ' ');
    }
  };
  std::vector<std::string> merged;
  for (const people::PersonId id : person.merged_ids) merged.push_back(std::to_string(id));
  line("person", person.id == 0 ? "no details yet" : std::to_string(person.id));
  line("account", person.account);
  line("name", details.name);
  line("company", details.company);
  line("e-mail",
       details.email.empty() ? "" : details.email + (person.email_verified ? " (verified)" : " (not verified)"));
  line("new e-mail", new_email.empty() ? "" : new_email + " (takes effect once verified)");
  line("phone", details.phone);
  line("billing", one_line(details.billing));
  line("delivery", one_line(details.delivery));
  line("VAT number", details.vat_number);
  line("tax exemption", details.tax_exemption);
  line("language", details.language);
  line("reference", person.staff.reference);
  line("notes", person.staff.notes);
  line("approved", person.approved ? "yes" : "");
  line("merged IDs", joined(merged));
  if (person.state != people::State::active)
    line("state", person.state == people::State::deleted ? "deleted"
                  : person.waits_for.empty()             ? "being deleted"
                                                         : "being deleted; waiting for " + person.waits_for);
  Row data = office::person_json(person);
  if (!new_email.empty()) data["new_email"] = new_email;
  context.output().record(data, text);
}

}  // namespace gavel::cli
