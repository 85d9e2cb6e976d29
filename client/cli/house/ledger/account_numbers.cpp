// ledger accounts.
#include "common/house/ledger/account_numbers.hpp"

#include <algorithm>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

std::string journal_account_name(std::size_t index) {
  return std::string(words_for(static_cast<ledger::Account>(index)));
}

/// Parses ACCOUNT[:TAX_CODE]=NUMBER. A dash may replace a space in the account's name.
ledger::AccountNumber typed_account_number(const std::string& word) {
  const std::size_t equals = word.find('=');
  if (equals == std::string::npos || equals + 1 == word.size())
    fail_with(Exit::usage, gavel::quoted(word) + " has no number; write it like bank=1800, or bank=none to remove one");
  const std::size_t colon = std::min(word.find(':'), equals);
  ledger::AccountNumber one{word.substr(0, colon), colon < equals ? word.substr(colon + 1, equals - colon - 1) : "",
                            word.substr(equals + 1)};
  if (one.number == "none") one.number.clear();
  const auto dashed = [](char c) { return c == ' ' ? '-' : c; };
  for (std::size_t i = 0; i < ledger::kAccounts; ++i)
    if (std::ranges::equal(journal_account_name(i), one.account, {}, dashed, dashed))
      one.account = journal_account_name(i);
  if (const auto valid = ledger::with_account_numbers({}, {one}); !valid)
    fail_with(Exit::usage, gavel::quoted(word) + ": " + valid.error().message);
  return one;
}

void edit_account_numbers(Context& context, const TypedWords& typed) {
  ledger::SetAccountNumbers set;
  for (const std::string& word : typed_list(typed, "NUMBERS")) set.numbers.push_back(typed_account_number(word));
  if (!set.numbers.empty()) need(context.cluster().call(set));
  const auto numbers = need(context.cluster().call(ledger::AskAccountNumbers{})).numbers;
  Section section = sale_section("accounts", "account tax_code number", "");
  for (std::size_t i = 0; i < ledger::kAccounts; ++i) {
    const std::string account = journal_account_name(i);
    const auto add = [&](const std::string& code) {
      section.rows.push_back(SaleRow()
                                 .text("account", account)
                                 .text("tax_code", code)
                                 .text("number", ledger::account_number_for(numbers, account, code))
                                 .row);
    };
    add({});
    for (const ledger::AccountNumber& one : numbers)
      if (one.account == account && !one.tax_code.empty()) add(one.tax_code);
  }
  context.output().list(section);
}

}  // namespace

void add_ledger_accounts(args::Command& ledger, Context& context) {
  SaleCommand(
      ledger, context, edit_account_numbers, "accounts", "List or set the journal's account numbers (admin)",
      "ledger accounts\nledger accounts bank=1800 card-online=1460\nledger accounts tax:output-19=3806 tax:input=1400")
      .takes_many("NUMBERS", "Each is ACCOUNT=NUMBER or ACCOUNT:TAX_CODE=NUMBER. The number 'none' removes one");
}

}  // namespace gavel::cli
