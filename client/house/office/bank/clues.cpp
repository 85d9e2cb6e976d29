#include "client/house/office/bank/clues.hpp"

#include "client/house/office/bank/values.hpp"

namespace gavel::bank {
namespace {

/// Finds a reference such as "PAY7-1798675200000". Until staff confirm the run, no payment has it.
bool has_run_reference(const std::vector<std::string>& words) {
  constexpr std::size_t kTimeDigits = 13;
  for (std::size_t i = 2; i < words.size(); ++i)
    if (words[i - 2] == "pay" && is_digit(words[i - 1][0]) && is_digit(words[i][0]) && words[i].size() == kTimeDigits)
      return true;
  return false;
}

}  // namespace

Clues::Clues(const Line& line, const Receivables& books) {
  // Some exports have the reference in the column of the name.
  const std::string main_text = line.text + ' ' + line.name;
  const std::string all_text = line.text + ' ' + line.extra_text + ' ' + line.name;
  named = books.numbers.find(main_text, line.day);
  // Unused columns are full of other numbers, which must not spoil an exact one.
  if (!line.extra_text.empty())
    if (auto more = books.numbers.find(all_text, line.day);
        named.invoices.empty() || (more.is_exact && !more.invoices.empty()))
      named = std::move(more);
  words = word_set(main_text);
  const std::vector<std::string> all_words = words_in(all_text);
  for (const std::string& word : folded_words(all_text))
    if (!is_digit(word[0])) words.insert(word);

  payers = books.buyers_named_in(word_set(line.name));
  if (payers.empty()) payers = books.buyers_named_in(words);
  has_full_name = !payers.empty();
  if (!has_full_name) payers = books.buyers_abbreviated_in(line.name.empty() ? all_text : line.name);

  settlements = books.payouts_named_in(all_words);
  const bool is_run = has_run_reference(all_words);
  // A buyer who also consigns may quote a settlement beside an invoice.
  if (!named.invoices.empty() && (!is_run || settlements.empty())) return;
  if (settlements.empty()) settlements = books.settlement_numbers.find(all_text).invoices;
  names_payout = is_run || !settlements.empty();
}

}  // namespace gavel::bank
