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

/// The code of each country, by its name in this language.
std::map<std::string, std::string> codes_by_name(const char* language) {
  std::map<std::string, std::string> codes;
  for (const char* const* code = icu::Locale::getISOCountries(); *code != nullptr; ++code)
    codes[country_name(*code, language)] = *code;
  return codes;
}

}  // namespace

std::string postal_address(const std::string& street, const std::string& postcode, const std::string& city,
                           const std::string& region, const std::string& code, const std::string& house_country) {
  const std::string country = country_name(code);
  const std::string& order = code.empty() ? house_country : code;
  if (order == "US" || order == "CA" || order == "AU")
    return joined_words({street, joined_words({city, region, postcode}, " "), country}, "\n");
  if (order == "GB" || order == "IE") return joined_words({street, city, region, postcode, country}, "\n");
  return joined_words({street, joined_words({postcode, city}, " "), region, country}, "\n");
}

std::string country_of_house(const std::string& address, const std::string& language) {
  static const auto kCodes = [] {
    std::map<std::string, std::string> codes{{"USA", "US"}, {"UK", "GB"}};
    codes.merge(codes_by_name("en"));
    codes.merge(codes_by_name("de"));
    codes.erase("Georgia");  // On the last line of an address, this is more often the American state.
    return codes;
  }();
  const auto found = kCodes.find(address.substr(address.rfind('\n') + 1));
  return found != kCodes.end() ? found->second : std::string(icu::Locale(language.c_str()).getCountry());
}

std::string with_country_in(const std::string& language, const std::string& address) {
  if (language == "en") return address;
  static const auto kCodes = codes_by_name("en");
  const std::size_t last_line = address.rfind('\n') + 1;
  const auto found = kCodes.find(address.substr(last_line));
  return found == kCodes.end() ? address : address.substr(0, last_line) + country_name(found->second, language.c_str());
}

}  // namespace gavel::unicode
