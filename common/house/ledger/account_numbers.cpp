#include "common/house/ledger/account_numbers.hpp"

#include <algorithm>
#include <tuple>

#include "common/house/ledger/journal.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kMaxAccountNumbers = 500;
constexpr std::size_t kMaxAccountNumberBytes = 32;

std::string_view side_of_tax_code(std::string_view code) { return code.substr(0, code.find('-')); }

/// A rate must be spelled as the journal spells it, or the code would never match.
bool is_tax_code(std::string_view code) {
  const std::string_view side = side_of_tax_code(code);
  if (side != "input" && side != "output") return false;
  if (side == code) return true;
  const std::string_view rate = code.substr(side.size() + 1);
  const auto is_digits = [](std::string_view text) {
    return !text.empty() && text.size() <= 4 && text.find_first_not_of("0123456789") == std::string_view::npos;
  };
  const std::string_view whole = rate.substr(0, rate.find('.'));
  if (!is_digits(whole) || (whole.size() > 1 && whole.starts_with('0'))) return false;
  return whole == rate || (is_digits(rate.substr(whole.size() + 1)) && !rate.ends_with('0'));
}

bool is_supply_code(std::string_view code) {
  return code == "export" || code == "intra-eu" || code == "exempt" || code == "margin" || code == "untaxed";
}

Result<void> check_account_number(const AccountNumber& one, Level level) {
  bool is_account = false;
  for (std::size_t i = 0; i < kAccounts; ++i)
    is_account = is_account || words_for(static_cast<Account>(i)) == one.account;
  if (!is_account)
    return fail("unknown_journal_account"_code, "the journal has no account with this name; see gavel ledger accounts");
  if (!one.tax_code.empty() && !is_tax_code(one.tax_code) &&
      !(has(level, Feature::bank_imports) && is_supply_code(one.tax_code)))
    return fail("tax_code_invalid"_code,
                "invalid tax code: use input, output, or a code from the journal, such as output-19 or input-5.5");
  const auto is_alphanumeric = [](char c) {
    return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
  };
  const auto is_allowed = [&](char c) { return is_alphanumeric(c) || c == '.' || c == '-' || c == ':'; };
  if (one.number.size() > kMaxAccountNumberBytes || !std::ranges::all_of(one.number, is_allowed) ||
      (!one.number.empty() && !is_alphanumeric(one.number.front())))
    return fail("account_number_invalid"_code,
                "invalid account number: use at most " + std::to_string(kMaxAccountNumberBytes) +
                    " letters, digits, points, dashes and colons, and start with a letter or a digit");
  return {};
}

}  // namespace

Result<std::vector<AccountNumber>> with_account_numbers(std::vector<AccountNumber> numbers,
                                                        const std::vector<AccountNumber>& changes, Level level) {
  const auto key_of = [](const AccountNumber& one) { return std::tie(one.account, one.tax_code); };
  for (const AccountNumber& change : changes) {
    if (const auto valid = check_account_number(change, level); !valid)
      return fail(valid.error().refusal, valid.error().message);
    std::erase_if(numbers, [&](const AccountNumber& one) { return key_of(one) == key_of(change); });
    if (!change.number.empty()) numbers.push_back(change);
    if (numbers.size() > kMaxAccountNumbers)
      return fail("too_many_account_numbers"_code,
                  "the journal can have at most " + std::to_string(kMaxAccountNumbers) + " account numbers");
  }
  std::ranges::sort(numbers, {}, key_of);
  return numbers;
}

std::string account_number_for(const std::vector<AccountNumber>& numbers, std::string_view account,
                               std::string_view tax_code, std::string_view supply_code) {
  for (const std::string_view code :
       {supply_code.empty() ? tax_code : supply_code, tax_code, side_of_tax_code(tax_code), std::string_view()})
    for (const AccountNumber& one : numbers)
      if (one.account == account && one.tax_code == code) return one.number;
  return {};
}

}  // namespace gavel::ledger
