#include "client/house/office/people/person_row.hpp"

#include <algorithm>
#include <utility>

#include "client/house/office/import/name_likeness.hpp"
#include "client/house/office/people/person_columns.hpp"
#include "client/house/office/people/whole_address.hpp"
#include "client/house/sheet/markup.hpp"
#include "common/text/house/person_details.hpp"
#include "common/text/house/tax_ids.hpp"
#include "common/text/text.hpp"
#include "common/unicode/names.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

/// Google Contacts puts this between the values of one cell.
constexpr std::string_view kGoogleSeparator = ":::";

void append_part(std::string& whole, const char* separator, const std::string& part) {
  if (!part.empty() && part != "-") whole.append(whole.empty() ? "" : separator).append(part);
}

/// Exports protect digits with an apostrophe, or write them as floating-point numbers: "101.0", or "4.94511E+10".
Result<void> restore_digits(std::string& text) {
  if (text.starts_with('\'')) text.erase(0, 1);
  if (text.empty() || text.find_first_not_of("0123456789.,Ee+") != std::string::npos) return {};
  if (text.find("E+") != std::string::npos || text.find("e+") != std::string::npos)
    return fail(
        phrase("{0} may have lost digits; format the column as text, and export the file again", gavel::quoted(text)));
  if (text.ends_with(".0") && text.find_first_not_of("0123456789") == text.size() - 2) text.resize(text.size() - 2);
  return {};
}

Result<std::string> text_for_field(const Cell& cell, const std::string& key) {
  if (cell.has_fault()) return fail(cell.problem());
  auto plain = sheet::html_to_text(cell.shown.empty() ? cell.text : cell.shown);
  if (!plain) return tl::unexpected(plain.error());
  if (!unicode::is_ascii(*plain)) {
    // Phones wrap a copied number in invisible left-to-right marks, and write it with non-breaking hyphens.
    for (const char last_byte : {'\xaa', '\xac', '\xad'})
      replace_all(*plain, std::string{'\xe2', '\x80', last_byte}, "");
    if (key == "phone") replace_all(*plain, "\u2011", "-");
  }
  std::string text = tidied(*plain, is_among(key, "notes phone email") || key.ends_with("_street") ? '\n' : ' ');
  if (is_among(key, "paddle person reference phone vat_number bank_account bank_code") || key.ends_with("_postcode") ||
      key.ends_with("_house_number"))
    if (const auto restored = restore_digits(text); !restored) return tl::unexpected(restored.error());
  return unicode::is_ascii(text) ? text : unicode::normalized(text, unicode::Form::nfc);
}

/// Keeps empty values, because the cells of an address correspond by position.
std::vector<std::string> google_values(std::string_view text) {
  std::vector<std::string> values;
  for (auto end = text.find(kGoogleSeparator);; end = text.find(kGoogleSeparator)) {
    values.push_back(tidied(std::string(text.substr(0, end)), '\n'));
    if (end == std::string_view::npos) return values;
    text.remove_prefix(end + kGoogleSeparator.size());
  }
}

/// Splits a list, and reduces "Ann <ann@example.org>" to the address.
std::vector<std::string> emails_in(std::string text) {
  replace_all(text, kGoogleSeparator, ";");
  replace_all(text, "mailto:", "");
  std::vector<std::string> emails = split_at(text, ",;\n");
  for (std::string& email : emails) {
    email = tidied(email, ' ');
    if (const auto open = email.find('<'); open != std::string::npos && email.ends_with('>'))
      email = email.substr(open + 1, email.size() - open - 2);
  }
  // "ann,lee@example.org" is a typing error, and its second half is another person's address.
  return std::ranges::all_of(emails, people::is_email) ? emails : std::vector{tidied(text, ' ')};
}

/// QuickBooks writes "Phone: 555-0101 Fax: 555-0102" into one cell.
std::vector<std::string> phones_in(std::string text) {
  if (text.find(':') != std::string::npos) {
    for (const std::string_view label : {kGoogleSeparator, std::string_view("Phone:"), std::string_view("Mobile:")})
      replace_all(text, label, "\n");
    replace_all(text, "Fax:", "\nFax:");
  }
  return split_at(tidied(text, '\n'), "\n");
}

struct AddressCells {
  std::string prefix;  ///< "billing_" or "delivery_".
  std::string group;
  people::Address address = {};
  std::string more_lines = {};
  std::string house_number = {};
  bool number_comes_first = false;
};

class PersonAssembler {
 public:
  void add(const ImportColumn& column, const std::string& key, const std::string& text) {
    // "NO" and "no" are the codes of Norway and Norwegian.
    if ((key == "language" || key.ends_with("_country")) && text.size() > 2 && people::means_none(text)) return;
    if (key.starts_with("billing_") || key.starts_with("delivery_")) {
      std::size_t position = 0;
      for (const std::string& value : google_values(text)) add_address_part(column, key, value, position++);
    } else if (text != "-" && (key == "email" || key == "phone")) {
      if (people::means_none(text)) return;
      for (const std::string& value : key == "email" ? emails_in(text) : phones_in(text)) {
        // Outlook exports an Exchange path for a colleague.
        const bool is_unusable = value.starts_with("Fax:") || value.starts_with("/o=") || value.starts_with("/O=") ||
                                 (key == "email" && column.match < Match::name && !people::is_email(value));
        is_unusable ? note(column, value) : offer(column, key, value);
      }
    } else if (const std::string value = normalized_detail(key, text); !value.empty()) {
      offer(column, key, value);
    } else {
      cleared_.push_back(key);
    }
  }

  PersonRow finish(const ColumnPlan& plan) {
    for (const std::string& key : cleared_) row_.values.try_emplace(key, "-");
    join_name(plan);
    // An address with a street or a city is better than a country alone, which Outlook fills in by default.
    std::stable_partition(addresses_.begin(), addresses_.end(), [](const AddressCells& cells) {
      return !cells.address.street.empty() || !cells.address.city.empty();
    });
    for (const char* prefix : {"billing_", "delivery_"}) {
      bool is_first = true;
      for (const AddressCells& cells : addresses_)
        if (cells.prefix == prefix) store_address(cells, std::exchange(is_first, false));
    }
    std::erase_if(row_.values, [](const auto& entry) { return entry.second.empty(); });
    return std::move(row_);
  }

 private:
  void note(const ImportColumn& column, const std::string& value) {
    row_.further.push_back((column.header.empty() ? std::string(column.field->key) : column.header) + ": " + value);
  }

  /// The first value of a field is used, and any other goes into the notes.
  void offer(const ImportColumn& column, const std::string& key, const std::string& value) {
    std::string& used = row_.values[key];
    if (used.empty() || used == "-" || (key == "tax_exemption" && kinds_of({used}) == kAnswers))
      used = value;
    else if (used != value && value != "-" && key != "display_name")
      note(column, value);
  }

  std::string take(const char* key) {
    auto entry = row_.values.extract(key);
    return !entry || entry.mapped() == "-" ? "" : std::move(entry.mapped());
  }

  /// Beside first names, "Name" can be the last name or the whole name. The same applies beside last names.
  void join_name(const ColumnPlan& plan) {
    std::string first = take("first_name");
    std::string last = take("last_name");
    const std::string middle = take("middle_name");
    const std::string suffix = take("name_suffix");
    const std::string display = take("display_name");
    std::string& name = row_.values["name"];
    const auto includes = [&name](const std::string& part) {
      std::string words = unicode::folded_name(name);
      std::ranges::replace(words, ',', ' ');
      return name.size() > part.size() && is_among(unicode::folded_name(part), words);
    };
    if (!name.empty() && name != "-") {
      if (!first.empty() && plan.column_for("last_name") == nullptr && !includes(first))
        last = std::exchange(name, {});
      else if (!last.empty() && plan.column_for("first_name") == nullptr && name != last && !includes(last))
        first = std::exchange(name, {});
    }
    if (name.empty() && !(first + last).empty()) {
      for (const std::string& part : {first, middle, last, suffix}) append_part(name, " ", part);
      for (const std::string& part : {first, last}) append_part(row_.short_name, " ", part);
    }
    if (display.empty() || display == row_.values["company"]) return;
    if (name.empty()) name = display;
    if (compare_names(name, display) < NameLikeness::corrected) row_.further.push_back("Also known as: " + display);
    display_name_ = display;
  }

  void add_address_part(const ImportColumn& column, const std::string& key, const std::string& text,
                        std::size_t position) {
    if (text.empty()) return;
    const std::string prefix = key.substr(0, key.find('_') + 1);
    const std::string part = key.substr(prefix.size());
    if (part == "city_line") {
      const people::Address split = split_city_line(text);
      add_address_part(column, prefix + "postcode", split.postcode, position);
      add_address_part(column, prefix + "region", split.region, position);
      return add_address_part(column, prefix + "city", split.city, position);
    }
    const std::string group = column.group + '/' + std::to_string(position);
    auto cells = std::ranges::find_if(
        addresses_, [&](const AddressCells& one) { return one.prefix == prefix && one.group == group; });
    if (cells == addresses_.end()) cells = addresses_.insert(cells, {prefix, group});
    people::Address& address = cells->address;
    if (part == "street_2" && has_word(column.header, "apt apartment suite flat") &&
        text.find_first_of("0123456789") == 0)
      return append_part(cells->more_lines, "\n", split_at(column.header, " /#").front() + ' ' + text);
    if (part == "street_2")
      return append_part(
          cells->more_lines, "\n",
          has_word(column.header, "box") && (kinds_of({text}) & kNumbers) != 0 ? "PO Box " + text : text);
    if (part == "house_number") cells->number_comes_first = has_word(column.header, "house street building");
    std::string& used = part == "street"     ? address.street
                        : part == "postcode" ? address.postcode
                        : part == "city"     ? address.city
                        : part == "region"   ? address.region
                        : part == "country"  ? address.country
                                             : cells->house_number;
    const std::string value = normalized_detail(key, text);
    // A formatted address repeats the separate columns.
    if (used.empty())
      used = value;
    else if (value.find(used) == std::string::npos)
      note(column, tidied(text, ' '));
  }

  people::Address complete_address(const AddressCells& cells) {
    people::Address address = cells.address;
    // A plain "Country" without a street of its own applies to the home and the work address.
    for (const AddressCells& plain : addresses_)
      if (address.country.empty() && plain.prefix == cells.prefix && plain.group.starts_with('/') &&
          plain.address.street.empty())
        address.country = plain.address.country;
    std::string& street = address.street;
    if (const std::string& number = cells.house_number; !number.empty() && number != "-" && !is_among(number, street)) {
      const bool comes_first = address.country.empty()
                                   ? cells.number_comes_first
                                   : is_among(address.country, "US CA GB IE AU NZ FR LU MC ZA IN SG HK");
      street = tidied(comes_first ? number + ' ' + street : street + ' ' + number, '\n');
    }
    append_part(street, "\n", cells.more_lines);
    if (!address.city.empty() || !address.postcode.empty()) return address;
    // QuickBooks begins an address with the recipient.
    for (auto end = street.find('\n'); end != std::string::npos; end = street.find('\n')) {
      const std::string line = street.substr(0, end);
      if (line != row_.values["name"] && line != row_.values["company"] && line != row_.short_name &&
          line != display_name_)
        break;
      street.erase(0, end + 1);
    }
    people::Address split = split_address(street);
    if (!address.region.empty()) split.region = address.region;
    if (!address.country.empty()) split.country = address.country;
    return split;
  }

  void store_address(const AddressCells& cells, bool is_first) {
    const people::Address address = complete_address(cells);
    if (is_first && cells.prefix == "billing_") row_.written_street = cells.address.street;
    std::string line;
    for (const auto& [part, value] : {std::pair("street", &address.street),
                                      {"postcode", &address.postcode},
                                      {"city", &address.city},
                                      {"region", &address.region},
                                      {"country", &address.country}}) {
      if (is_first) row_.values[cells.prefix + part] = *value;
      append_part(line, ", ", *value);
    }
    if (is_first || line == address.country) return;
    replace_all(line, "\n", ", ");
    row_.further.push_back("Other address: " + line);
  }

  PersonRow row_;
  std::string display_name_;
  std::vector<std::string> cleared_;
  std::vector<AddressCells> addresses_;
};

}  // namespace

PersonRowReader::PersonRowReader(const ColumnPlan& plan) : plan_(plan) {
  for (const ImportColumn& column : plan.columns)
    if (column.field != nullptr) columns_.push_back(&column);
  // Further lines of a street keep the order of their columns.
  const auto rank = [](const ImportColumn* column) {
    return column->field->key.ends_with("_street_2") ? Match::none : column->match;
  };
  std::ranges::stable_sort(columns_, std::ranges::greater(), rank);
}

Result<PersonRow> PersonRowReader::read(const SheetRow& line) const {
  if (Phrase fault = plan_.fault_of(line); !fault.empty()) return fail(std::move(fault));
  PersonAssembler person;
  for (const ImportColumn* column : columns_) {
    if (line.cells.text(column->index).empty()) continue;
    const std::string key(column->field->key);
    const auto text = text_for_field(line.cells.at(column->index), key);
    if (!text) return fail(phrase("{0}: {1}", column->label(), text.error()));
    if (key != "notes" && text->size() > people::kMaxNotes)
      return fail(phrase("{0}: the cell has more than {1} bytes; shorten it", column->label(), people::kMaxNotes));
    if (!text->empty()) person.add(*column, key, *text);
  }
  return person.finish(plan_);
}

}  // namespace gavel::office
