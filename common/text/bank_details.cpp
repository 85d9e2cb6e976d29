#include "common/text/bank_details.hpp"

#include "common/text/text.hpp"

namespace gavel::people {

bool is_mistyped_iban(std::string number) {
  std::erase(number, ' ');
  for (char& c : number) c = c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  const auto letter = [](char c) { return c >= 'A' && c <= 'Z'; };
  const auto digit = [](char c) { return c >= '0' && c <= '9'; };
  if (number.size() < 4 || !letter(number[0]) || !letter(number[1]) || !digit(number[2]) || !digit(number[3]))
    return false;
  int remainder = 0;
  for (const char c : number.substr(4) + number.substr(0, 4)) {
    if (!letter(c) && !digit(c)) return true;
    remainder = (digit(c) ? remainder * 10 + (c - '0') : remainder * 100 + (c - 'A' + 10)) % 97;
  }
  return remainder != 1;
}

std::optional<Refused> check_bank_account(const BankAccount& account) {
  if (account == BankAccount{}) return {};
  if (!is_user_text(account.holder, 1, 140))
    return Refused{Refusal::bad_field, "enter the account holder as one line of at most 140 bytes", "holder"};
  if (!is_user_text(account.number, 1, 64))
    return Refused{Refusal::bad_field, "enter the account number as one line of at most 64 bytes", "number"};
  if (is_mistyped_iban(account.number))
    return Refused{Refusal::bad_field, "the IBAN does not match its check digits. Look for a typing error", "number"};
  if (!is_user_text(account.bank, 0, 64))
    return Refused{Refusal::bad_field, "enter the bank code as one line of at most 64 bytes", "bank"};
  return {};
}

}  // namespace gavel::people
