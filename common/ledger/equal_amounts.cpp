#include "common/ledger/equal_amounts.hpp"

#include <algorithm>
#include <span>

#include "common/ledger/parties.hpp"
#include "common/ledger/totals.hpp"

namespace gavel::ledger {

void add_if_unpaid(std::vector<UnpaidSettlement>& to, const Statement& statement) {
  const Document& document = statement.document;
  if (document.kind != DocumentKind::settlement) return;
  if (const Amount balance = balance_of(statement); balance > 0)
    to.push_back({.number = document.number,
                  .balance = {balance, document.currency},
                  .sold = std::min(document.supplied, document.issued)});
}

EqualAmounts::EqualAmounts(const std::vector<Statement>& statements) {
  std::map<std::string, std::vector<UnpaidSettlement>> by_consignor;
  for (const Statement& one : statements) {
    if (one.document.kind != DocumentKind::settlement) continue;
    const PartyKey key = recipient_of(one.document);
    // No run pays a typed name, and it identifies no one beyond its sale.
    add_if_unpaid(by_consignor[key.kind == PartyKind::name ? one.document.number : key.text()], one);
  }
  for (auto& [consignor, settlements] : by_consignor) add_consignor(std::move(settlements));
}

void EqualAmounts::add_consignor(std::vector<UnpaidSettlement> settlements) {
  std::stable_sort(settlements.begin(), settlements.end(), [](const auto& one, const auto& other) {
    return std::pair(one.balance.currency, one.sold) < std::pair(other.balance.currency, other.sold);
  });
  Money total;
  std::size_t first = numbers_.size();
  for (const UnpaidSettlement& one : settlements) {
    const std::size_t own = numbers_.size();
    numbers_.push_back(one.number);
    if (one.balance.currency != total.currency) {
      total = {0, one.balance.currency};
      first = own;
    }
    if (total.minor <= sale::kMaxAmount) total.minor += one.balance.minor;  // No debit is larger.
    sums_.emplace(std::pair(one.balance.minor, total.currency), Sum{.first = own, .end = own + 1, .sold = one.sold});
    sums_.emplace(std::pair(total.minor, total.currency), Sum{.first = first, .end = own + 1, .sold = one.sold});
  }
}

std::vector<std::string> EqualAmounts::equal_to(const StatementLine& debit, bool only_own) const {
  const WallTime end_of_day = debit.date + std::chrono::hours(12);
  std::vector<std::string> numbers;
  for (auto [one, last] = sums_.equal_range({-debit.amount.minor, debit.amount.currency}); one != last; ++one) {
    const Sum& sum = one->second;
    const auto parts = std::span(numbers_).subspan(sum.first, sum.end - sum.first);
    if (sum.sold <= end_of_day && (!only_own || std::ranges::find_first_of(parts, debit.documents) != parts.end()))
      numbers.insert(numbers.end(), parts.begin(), parts.end());
  }
  std::sort(numbers.begin(), numbers.end());
  numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
  return numbers;
}

std::vector<std::string> EqualAmounts::held_by(const StatementLine& debit) const {
  if (debit.is_advance || (debit.is_return && !debit.documents.empty())) return {};
  std::vector<std::string> own = equal_to(debit, true);
  return own.empty() ? equal_to(debit) : own;
}

std::string describe_unexplained(const std::vector<StatementLine>& debits) {
  constexpr std::size_t kMaxListed = 10;
  std::string text = debits.size() == 1 ? "1 open debit fits" : std::to_string(debits.size()) + " open debits fit";
  text += " nothing and may have paid a consignor already: ";
  // The latest ones come first, because they are the most likely to concern a due settlement.
  const std::size_t listed = std::min(debits.size(), kMaxListed);
  for (std::size_t i = 1; i <= listed; ++i) {
    const StatementLine& line = debits[debits.size() - i];
    text += (i == 1 ? "bank line " : ", line ") + std::to_string(line.id) + " (" +
            format({-line.amount.minor, line.amount.currency}) + " on " + line.day + ')';
  }
  if (listed < debits.size()) text += " and " + std::to_string(debits.size() - listed) + " more";
  return text +
         ". Book a payout with gavel ledger bank book ID SETTLEMENT, or mark an advance with gavel ledger bank advance "
         "ID PERSON. Dismiss wages and other costs with gavel ledger bank dismiss ID or --before DATE";
}

}  // namespace gavel::ledger
