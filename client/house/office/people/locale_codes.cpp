#include "client/house/office/people/locale_codes.hpp"

#include <unicode/locid.h>
#include <unicode/udata.h>
#include <unicode/unistr.h>
#include <unicode/ures.h>

#include <array>
#include <map>
#include <vector>

#include "client/house/sheet/text_file.hpp"
#include "common/unicode/names.hpp"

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
    "of;TZ:Tanzania, United Republic of;CD:DRC|DR Congo|Democratic Republic of the Congo;CG:Republic of the Congo;"
    "CD:Congo, Democratic Republic of the;KP:Korea, Democratic People's Republic of;LA:Lao People's Democratic "
    "Republic|Lao PDR;"
    "SY:Syrian Arab Republic;VE:Venezuela, Bolivarian Republic of;BO:Bolivia, Plurinational State of;PS:Palestine, "
    "State of;"
    "FM:Micronesia, Federated States of;VG:Virgin Islands, British|BVI;VI:Virgin Islands, U.S.|USVI;US:America;CN:P.R. "
    "China;"
    "TW:Republic of China;AT:Oesterreich;DK:Daenemark;RO:Rumaenien;TR:Tuerkei;ZA:Suedafrika;"
    // Older European address lists have the letters of number plates.
    "DE:D;AT:A;FR:F;IT:I;BE:B;ES:E;LU:L";

std::string locale_name_key(const std::string& name) {
  std::string plain = unicode::without_accents(name);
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

std::string listed_country_code(const std::string& name) {
  static const CodesByName kCountries = all_country_names();
  const std::string key = locale_name_key(name);
  // "N.I." and "n.a." do not mean Nicaragua and Namibia.
  if (key.size() <= 3 && name.find('.') != std::string::npos && !sheet::is_among(key, "uk gb us usa uae nz hk prc"))
    return {};
  for (const std::string_view title : {"", "republicof", "kingdomof", "principalityof"})
    if (const auto found = key.starts_with(title) ? kCountries.find(key.substr(title.size())) : kCountries.end();
        found != kCountries.end())
      return found->second;
  return {};
}

}  // namespace

std::string country_code(const std::string& name) {
  if (std::string code = listed_country_code(name); !code.empty()) return code;
  // Both parts of "Germany (DE)" or "[FR] France" must agree, because "Georgia (US)" is a state.
  constexpr std::size_t kMaxCountryWords = 12;
  std::string plain = name;
  sheet::replace_all(plain, "–", "-");
  const auto words = sheet::split_at(plain, " ()[]/|:,-");
  for (std::size_t cut = 1; cut < words.size() && words.size() <= kMaxCountryWords; ++cut) {
    std::array<std::string, 2> parts;
    for (std::size_t i = 0; i < words.size(); ++i) parts[i < cut ? 0 : 1] += words[i] + ' ';
    if (std::string code = listed_country_code(parts[0]); !code.empty() && code == listed_country_code(parts[1]))
      return code;
  }
  return {};
}

std::string language_code(const std::string& name) {
  static const CodesByName kLanguages = all_language_names();
  if (name.size() > 2 && (name[2] == '-' || name[1] == '.')) return {};
  const auto found = kLanguages.find(locale_name_key(name.substr(0, name.find('('))));  // "English (Canada)"
  return found == kLanguages.end() ? "" : found->second;
}

}  // namespace gavel::office
