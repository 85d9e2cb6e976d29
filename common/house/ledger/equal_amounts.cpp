#include "common/house/ledger/equal_amounts.hpp"

#include <algorithm>
#include <tuple>

#include "common/house/ledger/bank_records.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {

void EqualAmounts::add(const std::vector<Statement>& statements) {
  std::map<std::pair<std::string, std::string>, std::vector<const Statement*>> by_consignor;
  for (const Statement& one : statements) {
    if (!is_for_consignor(one.document.kind)) continue;
    const PartyKey key = recipient_of(one.document);
    // A typed name identifies no one beyond its sale.
    by_consignor[{key.text(), key.kind == PartyKind::name ? one.document.sale : ""}].push_back(&one);
  }
  for (const auto& [consignor, documents] : by_consignor) add_consignor(documents);
}

void EqualAmounts::add_consignor(const std::vector<const Statement*>& documents) {
  std::vector<const Statement*> own = documents;
  std::erase_if(own, [](const Statement* one) { return one->document.kind != DocumentKind::settlement; });
  std::vector<const Statement*> unpaid = own;
  std::erase_if(unpaid, [](const Statement* one) { return balance_of(*one) <= 0; });
  if (unpaid.empty()) return;
  const auto sold = [](const Statement* one) { return std::min(one->document.supplied, one->document.issued); };
  std::ranges::sort(
      own, {}, [&](const Statement* one) { return std::tuple(one->document.currency, sold(one), one->document.id); });

  std::vector<Change> changes;
  for (const Statement* one : own) {
    const Document& document = one->document;
    const std::size_t position = settlements_.size();
    settlements_.push_back({.currency = document.currency, .sold = sold(one)});
    for (const Statement* other : unpaid)
      if (other == one || (other->document.id > document.id && share_reissued_line(*one, *other)))
        settlements_.back().unpaid.push_back(other->document.number);
    const std::size_t issue = changes.size();
    changes.push_back({.time = document.issued, .settlement = position, .amount = total_of(document) - one->credited});
    for (const Statement* other : documents) {
      if (other->document.corrects != document.id) continue;
      changes.push_back({.time = other->document.issued, .settlement = position, .amount = total_of(other->document)});
      changes[issue].amount -= changes.back().amount;
    }
    for (const Payment& row : one->payments)
      if (row.state == PaymentState::made || row.is_write_off())
        changes.push_back({.time = std::max(row.time, document.issued),
                           .settlement = position,
                           .amount = -row.amount,
                           .payment = row.id});
  }

  // Staff can backdate a payout, so the IDs decide the order of payments.
  std::ranges::stable_sort(changes, {}, &Change::payment);
  WallTime latest;
  for (Change& one : changes)
    if (one.payment != 0) one.time = latest = std::max(latest, one.time);
  std::ranges::stable_sort(changes, {}, &Change::time);
  replay(changes);
  // This order gives the sums of the issued totals, and the balances before a payout that is dated before a correction.
  std::stable_partition(changes.begin(), changes.end(), [this](const Change& one) {
    return one.payment == 0 || settlements_[one.settlement].unpaid.empty();
  });
  replay(changes);
}

void EqualAmounts::replay(const std::vector<Change>& changes) {
  std::map<std::size_t, Amount> balances;
  for (const Change& change : changes) {
    if ((balances[change.settlement] += change.amount) == 0) balances.erase(change.settlement);
    Money total;
    std::size_t first = parts_.size();
    for (const auto& [position, balance] : balances) {
      if (balance < 0) continue;
      const std::size_t own = parts_.size();
      parts_.push_back(position);
      if (settlements_[position].currency != total.currency) {
        total = {0, settlements_[position].currency};
        first = own;
      }
      if (total.minor <= sale::kMaxAmount) total.minor += balance;  // No debit is larger.
      if (position == change.settlement)
        sums_.emplace(std::pair(balance, total.currency), Sum{.first = own, .end = own + 1});
      if (position >= change.settlement && first != own)
        sums_.emplace(std::pair(total.minor, total.currency), Sum{.first = first, .end = own + 1});
    }
  }
}

std::vector<std::string> EqualAmounts::find(const StatementLine& debit, std::optional<WallTime> sold_by,
                                            bool only_own) const {
  std::vector<std::string> numbers;
  for (auto [one, last] = sums_.equal_range({-debit.amount.minor, debit.amount.currency}); one != last; ++one) {
    const Sum& sum = one->second;
    if (sold_by && settlements_[parts_[sum.end - 1]].sold > *sold_by) continue;
    std::vector<std::string> unpaid;
    for (std::size_t i = sum.first; i < sum.end; ++i)
      std::ranges::copy(settlements_[parts_[i]].unpaid, std::back_inserter(unpaid));
    if (!only_own || std::ranges::find_first_of(unpaid, debit.documents) != unpaid.end())
      numbers.insert(numbers.end(), unpaid.begin(), unpaid.end());
  }
  std::sort(numbers.begin(), numbers.end());
  numbers.erase(std::unique(numbers.begin(), numbers.end()), numbers.end());
  return numbers;
}

std::vector<std::string> EqualAmounts::held_by(const StatementLine& debit) const {
  if (debit.is_advance || (debit.is_return && !debit.documents.empty())) return {};
  const WallTime end_of_day = debit.date + std::chrono::hours(12);
  std::vector<std::string> own = find(debit, end_of_day, true);
  return own.empty() ? find(debit, end_of_day, false) : own;
}

namespace {

std::string summary_of(const StatementLine& debit) {
  return std::to_string(debit.id) + " (" + format({-debit.amount.minor, debit.amount.currency}) + " on " + debit.day +
         ')';
}

std::string describe_unexplained(const std::vector<StatementLine>& debits) {
  constexpr std::size_t kMaxListed = 10;
  std::string text = debits.size() == 1 ? "1 open debit fits" : std::to_string(debits.size()) + " open debits fit";
  text += " nothing and may have paid a consignor already: ";
  // The latest ones come first, because they are the most likely to concern a due settlement.
  const std::size_t listed = std::min(debits.size(), kMaxListed);
  for (std::size_t i = 1; i <= listed; ++i)
    text += (i == 1 ? "bank line " : ", line ") + summary_of(debits[debits.size() - i]);
  if (listed < debits.size()) text += " and " + std::to_string(debits.size() - listed) + " more";
  return text +
         ". Book a payout with gavel ledger bank book ID SETTLEMENT, or mark an advance with gavel ledger bank advance "
         "ID PERSON. Dismiss wages and other costs with gavel ledger bank dismiss ID or --before DATE";
}

}  // namespace

std::string describe_unmatched(const std::vector<StatementLine>& open, const std::vector<StatementLine>& unexplained) {
  std::string by_amount;
  for (const StatementLine& line : open)
    if (is_unmatched_debit(line) && !std::ranges::binary_search(unexplained, line.id, {}, &StatementLine::id))
      by_amount += (by_amount.empty() ? "bank line " : ", line ") + summary_of(line);
  const std::string text = unexplained.empty() ? "" : describe_unexplained(unexplained);
  if (by_amount.empty()) return text;
  return text + (text.empty() ? "" : ". Also, ") +
         "a debit that fits only a settlement's amount may be an advance to another consignor: " + by_amount +
         ". Finish it with gavel ledger bank book ID SETTLEMENT, gavel ledger bank advance ID PERSON or gavel ledger "
         "bank dismiss ID";
}

}  // namespace gavel::ledger
