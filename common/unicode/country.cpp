#include "common/unicode/country.hpp"

#include <unicode/locid.h>
#include <unicode/unistr.h>

#include <map>
#include <string_view>

namespace gavel::unicode {
namespace {

std::string joined_words(std::initializer_list<std::string_view> parts, std::string_view between) {
  std::string text;
  for (const std::string_view part : parts)
    if (!part.empty()) text.append(text.empty() ? "" : between).append(part);
  return text;
}

std::string country_name(const std::string& code, const char* language = "en") {
  if (code.empty()) return code;
  icu::UnicodeString name;
  icu::Locale("", code.c_str()).getDisplayCountry(icu::Locale(language), name);
  std::string text;
  return name.toUTF8String(text).empty() ? code : text;
}

}  // namespace

std::string postal_address(const std::string& street, const std::string& postcode, const std::string& city,
                           const std::string& region, const std::string& code) {
  const std::string country = country_name(code);
  if (code == "US" || code == "CA" || code == "AU")
    return joined_words({street, joined_words({city, region, postcode}, " "), country}, "\n");
  if (code == "GB" || code == "IE") return joined_words({street, city, region, postcode, country}, "\n");
  return joined_words({street, joined_words({postcode, city}, " "), region, country}, "\n");
}

std::string with_country_in(const std::string& language, const std::string& address) {
  if (language == "en") return address;
  static const auto kCodes = [] {
    std::map<std::string, std::string> codes;
    for (const char* const* code = icu::Locale::getISOCountries(); *code != nullptr; ++code)
      codes[country_name(*code)] = *code;
    return codes;
  }();
  const std::size_t last_line = address.rfind('\n') + 1;
  const auto found = kCodes.find(address.substr(last_line));
  return found == kCodes.end() ? address : address.substr(0, last_line) + country_name(found->second, language.c_str());
}

}  // namespace gavel::unicode
