#include "common/text/house/bank_details.hpp"

#include <algorithm>

#include "common/base/ascii.hpp"
#include "common/text/text.hpp"

namespace gavel::people {

namespace {

bool is_iban_letter(char c) { return c >= 'A' && c <= 'Z'; }
bool is_iban_digit(char c) { return c >= '0' && c <= '9'; }

std::string in_capitals_without_spaces(std::string number) {
  std::erase(number, ' ');
  return upper_case(number);
}

bool begins_like_iban(const std::string& typed) {
  const std::string number = in_capitals_without_spaces(typed);
  return number.size() >= 4 && is_iban_letter(number[0]) && is_iban_letter(number[1]) && is_iban_digit(number[2]) &&
         is_iban_digit(number[3]);
}

/// The check digits miss a zero that is added or dropped directly after them. An unlisted country can have any length.
bool has_wrong_iban_length(const std::string& typed) {
  constexpr std::string_view kLengths =
      "AD24 AE23 AL28 AT20 AZ28 BA20 BE16 BG22 BH22 BI27 BR29 BY28 CH21 CR22 CY28 CZ24 DE22 DJ27 DK18 DO28 EE20 EG29 "
      "ES24 FI18 FO18 FR27 GB22 GE22 GI23 GL18 GR27 GT28 HR21 HU28 IE22 IL23 IQ23 IS26 IT27 JO30 KW30 KZ20 LB28 LC32 "
      "LI21 LT20 LU20 LV21 LY25 MC27 MD24 ME22 MK19 MR27 MT31 MU30 NL18 NO15 PK24 PL28 PS29 PT25 QA29 RO24 RS22 RU33 "
      "SA24 SC31 SD18 SE24 SI19 SK24 SM27 ST25 SV28 TL23 TN24 TR26 UA29 VA22 VG24 XK20";
  const std::string iban = in_capitals_without_spaces(with_plain_spaces(typed));
  const std::size_t at = kLengths.find(iban.substr(0, 2));
  return begins_like_iban(iban) && at != std::string_view::npos &&
         kLengths.substr(at + 2, 2) != std::to_string(iban.size());
}

}  // namespace

std::string with_plain_spaces(std::string number) {
  if (!begins_like_iban(number)) return number;
  for (const std::string_view mark : {"-", "\u00a0", "\u2007", "\u2009", "\u2010", "\u2011", "\u2013", "\u202f"})
    for (auto at = number.find(mark); at != std::string::npos; at = number.find(mark, at))
      number.replace(at, mark.size(), 1, ' ');
  return number;
}

bool is_mistyped_iban(std::string number, Level level) {
  if (!begins_like_iban(number)) return false;
  if (has(level, Feature::checked_payouts)) {
    if (has_wrong_iban_length(number)) return true;
    number = with_plain_spaces(number);
  }
  number = in_capitals_without_spaces(number);
  int remainder = 0;
  for (const char c : number.substr(4) + number.substr(0, 4)) {
    if (!is_iban_letter(c) && !is_iban_digit(c)) return true;
    remainder = (is_iban_digit(c) ? remainder * 10 + (c - '0') : remainder * 100 + (c - 'A' + 10)) % 97;
  }
  return remainder != 1;
}

bool is_same_account(const BankAccount& one, const BankAccount& other) {
  const auto bare = [](std::string code) {
    std::erase(code, '-');
    return in_capitals_without_spaces(with_plain_spaces(code));
  };
  return bare(one.number) == bare(other.number) && (begins_like_iban(one.number) || bare(one.bank) == bare(other.bank));
}

std::optional<InvalidField> find_invalid_field(const BankAccount& account, Level level) {
  if (account == BankAccount{}) return {};
  if (!is_user_text(account.holder, 1, 140))
    return InvalidField{"holder", phrase("enter the account holder as one line of at most 140 bytes")};
  if (!is_user_text(account.number, 1, 64))
    return InvalidField{"number", phrase("enter the account number as one line of at most 64 bytes")};
  if (has(level, Feature::checked_payouts) && has_wrong_iban_length(account.number))
    return InvalidField{"number", phrase("the IBAN is too short or too long for its country. Look for a typing error")};
  if (is_mistyped_iban(account.number, level))
    return InvalidField{"number", phrase("the IBAN does not match its check digits. Look for a typing error")};
  if (!is_user_text(account.bank, 0, 64))
    return InvalidField{"bank", phrase("enter the bank code as one line of at most 64 bytes")};
  return {};
}

std::optional<Refused> check_bank_account(const BankAccount& account, Level level) {
  return find_invalid_field(account, level).transform(&InvalidField::refusal);
}

}  // namespace gavel::people
