#include "common/unicode/country.hpp"

#include <unicode/locid.h>
#include <unicode/unistr.h>

namespace gavel::unicode {

std::string country_name(const std::string& code) {
  if (code.empty()) return code;
  icu::UnicodeString name;
  icu::Locale("", code.c_str()).getDisplayCountry(icu::Locale::getEnglish(), name);
  std::string text;
  return name.toUTF8String(text).empty() ? code : text;
}

}  // namespace gavel::unicode
