#include "client/house/office/people/whole_address.hpp"

#include <algorithm>
#include <span>

#include "client/house/office/import/column_values.hpp"
#include "client/house/office/people/locale_codes.hpp"
#include "client/house/sheet/text_file.hpp"

namespace gavel::office {
namespace {

using AddressParts = std::vector<std::string>;

/// Replaces digits with 9, capitals with A and spaces with an underscore.
std::string address_pattern(std::string text) {
  for (char& c : text) c = c >= '0' && c <= '9' ? '9' : c >= 'A' && c <= 'Z' ? 'A' : c == ' ' ? '_' : c;
  return text;
}

bool is_postcode(const std::string& text) {
  return sheet::is_among(address_pattern(text),
                         "9999 99999 999999 99999-9999 99-999 999_99 9999_AA 9999AA A9A_9A9 A9_9AA A99_9AA A9A_9AA "
                         "AA9_9AA AA99_9AA AA9A_9AA");
}

bool is_region_code(const std::string& text) { return sheet::is_among(address_pattern(text), "AA AAA"); }
bool contains_digit(const std::string& text) { return text.find_first_of("0123456789") != std::string::npos; }

std::string join_parts(std::span<const std::string> parts, const char* separator) {
  std::string text;
  for (const std::string& part : parts) text.append(text.empty() ? "" : separator).append(part);
  return text;
}

std::string take_last_part(AddressParts& parts) {
  std::string last = std::move(parts.back());
  parts.pop_back();
  return last;
}

/// "Troy, NY 12180" or "01067 Dresden".
bool read_city_line(const std::string& line, bool follows_house_number, people::Address& address) {
  const AddressParts all = sheet::split_at(line, " ,");
  const std::span words(all);
  for (const std::size_t size : {std::size_t{2}, std::size_t{1}}) {
    if (words.size() <= size) continue;
    const std::size_t rest = words.size() - size;
    people::Address found = address;
    if (rest > 1 && is_postcode(join_parts(words.last(size), " ")) && is_region_code(words[rest - 1]) &&
        words[rest - 1] != "BOX")
      found = {"", join_parts(words.last(size), " "), join_parts(words.first(rest - 1), " "), words[rest - 1],
               address.country};
    else if (follows_house_number && is_postcode(join_parts(words.first(size), " ")) && kinds_of({line}) != kAddresses)
      found = {"", join_parts(words.first(size), " "), join_parts(words.last(rest), " "), "", address.country};
    if (found.city.empty() || contains_digit(found.city)) continue;
    address = found;
    return true;
  }
  return false;
}

}  // namespace

people::Address split_city_line(const std::string& line) {
  people::Address address;
  if (read_city_line(line, false, address)) return address;
  const AddressParts all = sheet::split_at(line, " ,");
  const std::span words(all);
  for (const std::size_t size : {std::size_t{2}, std::size_t{1}}) {
    if (words.size() <= size) continue;
    const std::size_t rest = words.size() - size;
    if (const std::string first = join_parts(words.first(size), " ");
        is_postcode(first) || sheet::is_among(address_pattern(first), "A-9999 A-99999 AA-9999"))
      return {"", first, join_parts(words.last(rest), " ")};
    if (const std::string last = join_parts(words.last(size), " "); is_postcode(last))
      return {"", last, join_parts(words.first(rest), " ")};
  }
  return {.city = line};
}

people::Address split_address(const std::string& text) {
  std::string lines = text;
  if (text.find('\n') == std::string::npos) sheet::replace_all(lines, "  ", "\n");
  AddressParts parts = sheet::split_at(sheet::tidied(lines, '\n'), "\n");
  people::Address address;
  // Without a postcode before them, "CA" and "Georgia" can be states.
  if (parts.size() > 2 && contains_digit(parts[parts.size() - 2])) address.country = country_code(parts.back());
  if (!address.country.empty()) parts.pop_back();
  if (parts.size() > 2 && is_postcode(parts.back())) {
    address.postcode = take_last_part(parts);
    // Mailchimp's order is fixed, so two names before the postcode are the city and the region.
    if (parts.size() > 2 && !contains_digit(parts[parts.size() - 2]) && (lines != text || is_region_code(parts.back())))
      address.region = take_last_part(parts);
    if (!contains_digit(parts.back()) && (!address.region.empty() || contains_digit(parts[parts.size() - 2])))
      address.city = take_last_part(parts);
  } else if (parts.size() > 1 && read_city_line(parts.back(), contains_digit(parts[parts.size() - 2]), address)) {
    parts.pop_back();
  }
  if (address.postcode.empty()) return {text};
  address.street = join_parts(parts, "\n");
  return address;
}

}  // namespace gavel::office
