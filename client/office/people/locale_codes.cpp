#include "client/office/people/locale_codes.hpp"

#include <unicode/locid.h>
#include <unicode/udata.h>
#include <unicode/unistr.h>
#include <unicode/ures.h>

#include <map>
#include <vector>

#include "client/office/import/name_likeness.hpp"
#include "client/sheet/text_file.hpp"

namespace gavel::office {
namespace {

using CodesByName = std::map<std::string, std::string>;

/// Official, former and everyday names that ICU lacks.
constexpr std::string_view kOtherCountryNames =
    "GB:Great Britain|Britain|England|Scotland|Wales|Northern Ireland|Großbritannien|United Kingdom of Great Britain "
    "and Northern Ireland;"
    "US:United States of America|Vereinigte Staaten von Amerika;NL:Holland;AE:UAE;DE:BRD|Federal Republic of "
    "Germany|Bundesrepublik Deutschland;"
    "IE:Republic of Ireland|Eire;RU:Russian Federation;KR:Korea|Republic of Korea|Korea, Republic of|Korea, "
    "South;CN:PRC|People's Republic of China|Mainland China;"
    "HK:Hong Kong SAR;MO:Macau|Macao SAR;TW:Taiwan, Province of China;CZ:Czech Rep.;SK:Slovak "
    "Republic;MK:Macedonia;BA:Bosnia;MD:Republic of Moldova|Moldova, Republic of;"
    "VA:Vatican|Holy See;MM:Burma;TR:Turkey;SA:KSA;ZA:RSA;BN:Brunei Darussalam;IR:Iran, Islamic Republic "
    "of;TZ:Tanzania, United Republic of;CD:DRC|DR Congo|Democratic Republic of the Congo;CG:Republic of the Congo";

std::string locale_name_key(const std::string& name) {
  std::string plain = without_accents(name);
  sheet::replace_all(plain, "’", "'");
  std::string key;
  for (const std::string& word : sheet::split_at(plain, " .,-'()&"))
    if (key.empty() ? word != "the" : word != "and" && word != "the") key += word == "saint" ? "st" : word;
  return key;
}

void add_locale_name(CodesByName& codes, const icu::UnicodeString& name, const std::string& code) {
  std::string text;
  if (name.length() > 0) codes.emplace(locale_name_key(name.toUTF8String(text)), code);
}

/// ICU has forms such as "Hong Kong", "UK" and "Czech Republic" in tables beside the standard names.
void add_country_forms(CodesByName& codes, const char* language, const char* code) {
  for (const char* table : {"Countries%short", "Countries%variant"}) {
    UErrorCode status = U_ZERO_ERROR;
    const icu::LocalUResourceBundlePointer names(ures_open(U_ICUDATA_ALIAS "-region", language, &status));
    const icu::LocalUResourceBundlePointer forms(ures_getByKey(names.getAlias(), table, nullptr, &status));
    add_locale_name(codes, icu::ures_getUnicodeStringByKey(forms.getAlias(), code, &status), code);
  }
}

CodesByName all_country_names() {
  std::vector<const char*> countries{"XK"};
  for (const char* const* code = icu::Locale::getISOCountries(); *code != nullptr; ++code) countries.push_back(*code);
  // Where two countries share a name, the one that is added first keeps it.
  CodesByName codes;
  icu::UnicodeString name;
  for (const char* code : countries)
    for (const char* spelling : {code, icu::Locale("", code).getISO3Country()}) add_locale_name(codes, spelling, code);
  for (const std::string& entry : sheet::split_at(kOtherCountryNames, ";"))
    for (const std::string& other : sheet::split_at(entry.substr(3), "|"))
      codes.emplace(locale_name_key(other), entry.substr(0, 2));
  for (const char* language : {"en", "de", "fr", "es", "it", "nl", "pt", "pl", "sv", "da"})
    for (const char* code : countries) {
      add_locale_name(codes, icu::Locale("", code).getDisplayCountry(language, name), code);
      add_country_forms(codes, language, code);
    }
  for (const char* code : countries) {
    UErrorCode status = U_ZERO_ERROR;
    icu::Locale own("und", code);
    own.addLikelySubtags(status);
    add_locale_name(codes, icu::Locale("", code).getDisplayCountry(own, name), code);
  }
  return codes;
}

CodesByName all_language_names() {
  CodesByName codes;
  for (const char* const* code = icu::Locale::getISOLanguages(); *code != nullptr; ++code) {
    if (std::string_view(*code).size() != 2) continue;
    icu::UnicodeString name;
    add_locale_name(codes, *code, *code);
    for (const char* language : {"en", "de", *code})
      add_locale_name(codes, icu::Locale(*code).getDisplayLanguage(language, name), *code);
  }
  return codes;
}

}  // namespace

std::string country_code(const std::string& name) {
  static const CodesByName kCountries = all_country_names();
  const std::string key = locale_name_key(name);
  // "N.I." and "n.a." do not mean Nicaragua and Namibia.
  if (key.size() <= 3 && name.find('.') != std::string::npos && !sheet::is_among(key, "uk gb us usa uae nz hk prc"))
    return {};
  const auto found = kCountries.find(key);
  return found == kCountries.end() ? "" : found->second;
}

std::string language_code(const std::string& name) {
  static const CodesByName kLanguages = all_language_names();
  if (name.size() > 2 && (name[2] == '-' || name[1] == '.')) return {};
  const auto found = kLanguages.find(locale_name_key(name));
  return found == kLanguages.end() ? "" : found->second;
}

}  // namespace gavel::office
