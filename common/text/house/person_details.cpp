#include "common/text/house/person_details.hpp"

#include <algorithm>

#include "common/base/ascii.hpp"
#include "common/text/text.hpp"

namespace gavel::people {
namespace {

bool is_ascii_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); }
bool is_ascii_alphanumeric(char c) { return is_ascii_letter(c) || (c >= '0' && c <= '9'); }

/// Words that are joined by single dots. A word has letters of any script, digits and the given punctuation.
bool is_dotted(std::string_view text, std::string_view punctuation) {
  const auto allowed = [punctuation](char c) {
    return c == '.' || is_ascii_alphanumeric(c) || static_cast<unsigned char>(c) >= 0x80U ||
           punctuation.find(c) != std::string_view::npos;
  };
  return !text.empty() && text.front() != '.' && text.back() != '.' && text.find("..") == std::string_view::npos &&
         std::ranges::all_of(text, allowed);
}

bool is_language_tag(std::string_view tag) {
  const std::string_view language = tag.substr(0, tag.find('-'));
  return (language.size() == 2 || language.size() == 3) && tag.back() != '-' &&
         std::ranges::all_of(language, [](char c) { return c >= 'a' && c <= 'z'; }) &&
         std::ranges::all_of(tag, [](char c) { return c == '-' || is_ascii_alphanumeric(c); });
}

InvalidField invalid_field(std::string_view key, const Phrase& expected) {
  return {key, phrase("invalid {0}: expected {1}", Phrase::field(key), expected)};
}

std::optional<InvalidField> check_field(std::string_view key, const std::string& value, std::size_t max,
                                        bool multiline) {
  if (multiline ? is_user_lines(value, max) : is_user_text(value, 0, max)) return {};
  return invalid_field(key, phrase("{0} of at most {1} bytes, without control characters or a space at either end",
                                   multiline ? phrase("text") : phrase("one line"), max));
}

}  // namespace

bool is_email(std::string_view text) {
  constexpr std::size_t kMaxLocalPart = 64;
  const std::size_t at = text.find('@');
  if (at > kMaxLocalPart || !is_plain_text(text, 1, 254)) return false;
  const std::string_view domain = text.substr(at + 1);
  return is_dotted(text.substr(0, at), "!#$%&'*+-/=?^_`{|}~") && is_dotted(domain, "-") &&
         domain.find('.') != std::string_view::npos;
}

std::string email_key(std::string_view email) { return lower_case(email); }

bool is_country(std::string_view code) {
  constexpr std::string_view kCodes =
      "AD AE AF AG AI AL AM AO AQ AR AS AT AU AW AX AZ BA BB BD BE BF BG BH BI BJ BL BM BN BO BQ BR BS BT BV BW BY "
      "BZ CA CC CD CF CG CH CI CK CL CM CN CO CR CU CV CW CX CY CZ DE DJ DK DM DO DZ EC EE EG EH ER ES ET FI FJ FK "
      "FM FO FR GA GB GD GE GF GG GH GI GL GM GN GP GQ GR GS GT GU GW GY HK HM HN HR HT HU ID IE IL IM IN IO IQ IR "
      "IS IT JE JM JO JP KE KG KH KI KM KN KP KR KW KY KZ LA LB LC LI LK LR LS LT LU LV LY MA MC MD ME MF MG MH MK "
      "ML MM MN MO MP MQ MR MS MT MU MV MW MX MY MZ NA NC NE NF NG NI NL NO NP NR NU NZ OM PA PE PF PG PH PK PL PM "
      "PN PR PS PT PW PY QA RE RO RS RU RW SA SB SC SD SE SG SH SI SJ SK SL SM SN SO SR SS ST SV SX SY SZ TC TD TF "
      "TG TH TJ TK TL TM TN TO TR TT TV TW TZ UA UG UM US UY UZ VA VC VE VG VI VN VU WF WS XK YE YT ZA ZM ZW ";
  return code.size() == 2 && std::ranges::all_of(code, is_ascii_letter) && kCodes.find(code) != std::string_view::npos;
}

std::optional<InvalidField> find_invalid_field(const Details& details) {
  for (const DetailField& field : kDetailFields) {
    const std::string& value = field.of(details);
    if (value.empty()) continue;
    if (field.key.ends_with("_country") && !is_country(value))
      return invalid_field(field.key, phrase("a two-letter ISO 3166 code, such as DE, GB or US"));
    if (auto refused = check_field(field.key, value, field.max_bytes, field.multiline)) return refused;
  }
  if (!details.email.empty() && !is_email(details.email))
    return invalid_field("email", phrase("one address, such as ann@example.org"));
  if (!details.language.empty() && !is_language_tag(details.language))
    return invalid_field("language", phrase("a language tag, such as de or en-GB"));
  return {};
}

std::optional<InvalidField> find_invalid_field(const StaffNotes& staff) {
  if (auto refused = check_field("reference", staff.reference, kMaxReference, false)) return refused;
  return check_field("notes", staff.notes, kMaxNotes, true);
}

std::optional<Refused> check(const Details& details) {
  return find_invalid_field(details).transform(&InvalidField::refusal);
}

std::optional<Refused> check(const StaffNotes& staff) {
  return find_invalid_field(staff).transform(&InvalidField::refusal);
}

Person merged_person(Person into, const Person& duplicate) {
  Details& details = into.details;
  if (duplicate.email_verified && !into.email_verified) {
    details.email = duplicate.details.email;
    into.email_verified = true;
  }
  if (details.billing == Address{}) details.billing = duplicate.details.billing;
  if (details.delivery == Address{}) details.delivery = duplicate.details.delivery;
  for (const DetailField& field : kDetailFields) {
    const bool in_address = field.key.starts_with("billing_") || field.key.starts_with("delivery_");
    if (!in_address && field.of(details).empty()) field.in(details) = field.of(duplicate.details);
  }
  if (into.account.empty()) into.account = duplicate.account;
  if (into.staff.reference.empty()) into.staff.reference = duplicate.staff.reference;
  if (!duplicate.staff.notes.empty() && duplicate.staff.notes != into.staff.notes)
    into.staff.notes += (into.staff.notes.empty() ? "" : "\n") + duplicate.staff.notes;
  into.approved = into.approved || duplicate.approved;
  return into;
}

}  // namespace gavel::people
