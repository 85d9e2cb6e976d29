#include "client/cli/auction/amounts.hpp"

#include <algorithm>
#include <array>

#include "client/cli/commands.hpp"

namespace gavel::cli {
namespace {

bool amounts_are_unexpanded = false;

/// What a shell makes of $100 and of $20.00, for it takes $1 and $2 for variables: nothing is left of them.
bool lost_its_beginning(const std::string& text) {
  return text.size() > 1 && text.find_first_not_of("0.,") == std::string::npos;
}

}  // namespace

void expect_unexpanded_amounts() { amounts_are_unexpanded = true; }

Money read_amount(const std::string& text, const std::string& currency, Currency otherwise) {
  if (!currency.empty()) {
    const auto wanted = Currency::parse(currency);
    if (!wanted) fail_with(Exit::usage, "--currency: " + wanted.error().message);
    otherwise = *wanted;
  }
  const auto money = parse_money(text, otherwise);
  if (!money) fail_with(Exit::usage, money.error().message);
  if (!currency.empty() && money->currency != otherwise)
    fail_with(Exit::usage,
              "--currency is " + currency + ", but the amount is in " + std::string(money->currency.code()));
  if (lost_its_beginning(text) && amounts_are_unexpanded)
    fail_with(Exit::usage, "'" + text +
                               "' looks like the end of an amount; write the whole amount without spaces, such as "
                               "1000. For zero, write 0");
  if (lost_its_beginning(text))
    fail_with(Exit::usage, "'" + text +
                               "' looks like an amount whose $ was expanded by the shell; use single quotes ('$100') "
                               "or omit the $. For zero, write 0");
  return *money;
}

void check_amount(const std::string& text, const std::string& currency) {
  if (!currency.empty()) return static_cast<void>(read_amount(text, currency, {}));
  // Which signs and how many decimals it may have depends on the auction's currency.
  constexpr std::array kKinds{"EUR", "KWD", "JPY", "USD", "CNY", "SEK", "CLF", "INR", "NIO"};
  const bool may_be = std::any_of(kKinds.begin(), kKinds.end(), [&](const char* code) {
    return parse_money(text, *Currency::parse(code)).has_value();
  });
  if (!may_be || lost_its_beginning(text)) read_amount(text, {}, {});
}

}  // namespace gavel::cli
