#include "client/cli/house/ledger/bank_layouts.hpp"

#include <iostream>

#include "client/cli/house/sale/rows.hpp"
#include "client/house/staff/bank_import.hpp"
#include "common/requests/bank.hpp"

namespace gavel::cli {
namespace {

std::string options_of_layout(const ledger::BankLayout& layout) {
  std::vector<std::string> options;
  for (const std::string& mapping : layout.columns) options.push_back("--map " + mapping);
  for (const auto& [option, value] : {std::pair{"--currency ", layout.currency},
                                      {"--date-order ", layout.date_order},
                                      {"--decimal ", layout.decimal_mark},
                                      {"--encoding ", layout.encoding}})
    if (!value.empty()) options.push_back(option + value);
  return joined(options, " ");
}

std::vector<std::string> words_with_headers(const ledger::BankLayout& layout,
                                            const std::vector<ledger::BankWord>& words) {
  std::vector<std::string> shown;
  for (const ledger::BankWord& one : words) {
    const std::string header = one.column - 1 < layout.headers.size() ? layout.headers[one.column - 1] : "";
    shown.push_back((header.empty() ? std::to_string(one.column) : header) + ": " + one.word);
  }
  return shown;
}

void list_bank_layouts(Context& context, const TypedWords& /*typed*/) {
  constexpr std::size_t kHeadersWidth = 40;
  Section section = sale_section("layouts", "id headers currencies accounts options booked_words credit_words",
                                 "there are no bank layouts. Booking a CSV file or a workbook stores one");
  section.columns[1].shown = [](const Row& headers) {
    const std::string text = cell(headers);
    return width_of(text) > kHeadersWidth ? fitted(text, kHeadersWidth - 3) + "..." : text;
  };
  for (const ledger::BankLayout& layout : need(staff::read_bank_layouts(context.cluster())))
    section.rows.push_back({{"id", layout.id},
                            {"headers", layout.headers},
                            {"currencies", layout.currencies},
                            {"accounts", layout.accounts},
                            {"options", options_of_layout(layout)},
                            {"booked_words", words_with_headers(layout, layout.booked_words)},
                            {"credit_words", words_with_headers(layout, layout.credit_words)}});
  context.output().list(section);
}

void forget_bank_layout(Context& context, const TypedWords& typed) {
  const std::uint64_t id = typed.number("LAYOUT");
  if (id > UINT32_MAX) fail_with(Exit::not_found, "there is no bank layout " + std::to_string(id));
  need(context.cluster().call(ledger::ForgetBankLayout{static_cast<std::uint32_t>(id)}));
  context.output().record(SaleRow().count("id", id).row,
                          "forgot bank layout " + std::to_string(id) + ". Its payments stay booked");
}

}  // namespace

std::string describe_bank_layout(const ledger::BankLayout& layout) {
  std::vector<std::string> parts{options_of_layout(layout)};
  std::erase(parts, "");
  if (!layout.booked_words.empty())
    parts.push_back("confirmed words (" + joined(words_with_headers(layout, layout.booked_words)) + ')');
  if (!layout.credit_words.empty())
    parts.push_back("words that mark no debit (" + joined(words_with_headers(layout, layout.credit_words)) + ')');
  return harmless(joined(parts));
}

void report_bank_layout(std::string_view verb, const ledger::BankLayout& layout) {
  const std::string answers = describe_bank_layout(layout);
  if (answers.empty()) return;
  std::cerr << "gavel: " << verb << " this bank's layout: " << answers
            << ". If it is wrong, run gavel ledger bank forget " << layout.id << '\n';
}

void add_bank_layouts(args::Command& noun, Context& context) {
  const SaleCommand layouts(noun, context, list_bank_layouts, "layouts",
                            "List the options and words that imports have stored for each bank", "ledger bank layouts");
  SaleCommand(noun, context, forget_bank_layout, "forget", "Forget a bank's layout, so that the next import asks again",
              "ledger bank forget 482113")
      .needs("LAYOUT", "An ID from gavel ledger bank layouts");
}

}  // namespace gavel::cli
