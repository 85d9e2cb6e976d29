#include "client/house/office/people/exemption_words.hpp"

#include <algorithm>

#include "common/text/house/tax_ids.hpp"

namespace gavel::office {
namespace {

bool is_evident_exemption(const std::string& text) {
  static const auto kReasons = split_at(
      "exempt resale resell dealer trade wholesale profit charit church religio school universit educat museum "
      "government federal "
      "diplomat embassy export overseas outofstate noneu nonresident nontaxable farm agricult tribal cert permit "
      "onfile "
      "reversecharge befrei steuerfrei ausfuhr drittland haendler gemeinn innergemeinschaft",
      " ");
  const std::string word = bare_word(text);
  return text.find_first_of("123456789") != std::string::npos || kinds_of({text}) == kAnswers ||
         is_among(word, "x y") || std::ranges::any_of(kReasons, [&](const std::string& reason) {
           return word.find(reason) != std::string::npos;
         });
}

}  // namespace

std::string first_unclear_exemption(const ImportColumn& column, const ColumnPlan& plan) {
  for (const SheetRow& row : plan.body()) {
    std::string text = tidied(std::string(row.cells.text(column.index)), ' ');
    if (text.empty() || text == column.header || !plan.fault_of(row).empty()) continue;
    if (!people::effective_tax_exemption(text).empty() && !is_evident_exemption(text)) return text;
  }
  return {};
}

}  // namespace gavel::office
