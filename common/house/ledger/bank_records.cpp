#include "common/house/ledger/bank_records.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>

#include "common/house/ledger/books.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/standing_lines.hpp"

namespace gavel::ledger {
namespace {

/// The date that staff have typed can be this much earlier than the bank's.
constexpr std::chrono::days kBankDelay{4};
/// A debit that is later than this may be a second transfer. The record's own line can be missing, as after an upgrade.
constexpr std::chrono::days kLongestTransfer{14};
/// A usual fee is at most 50 units of the currency, or 2% if that is more.
constexpr Amount kUsualFeeUnits = 50;
constexpr Amount kUsualFeeDivisor = 50;

/// Whether the buyer had paid again, and the line may be the bounce of that later payment.
bool is_earlier_bounce(const BankRecord& reversal, const StatementLine& line, const LinkFacts& facts) {
  return reversal.time + kBankDelay < line.date && std::ranges::any_of(facts.records, [&](const BankRecord& one) {
           return one.id > reversal.id && one.is_reversible() && one.amount.minor == -reversal.amount.minor &&
                  one.time <= line.date;
         });
}

bool can_explain(const BankRecord& record, const StatementLine& line, const LinkFacts& facts) {
  const bool is_credit = line.amount.minor > 0;
  if (record.amount.currency != line.amount.currency || (record.amount.minor > 0) != is_credit ||
      (is_credit && record.is_buyers) || facts.is_linked(record.id))
    return false;
  if (record.is_reversal) return !is_earlier_bounce(record, line, facts);
  if (!facts.allows_old_records && !record.is_cheque && record.time + kLongestTransfer < line.date) return false;
  if (record.reversed_by == 0) return true;
  // Staff also reverse typing errors, and pay a returned payout again. So a reversed record needs evidence that the
  // line is its own: the return on a statement, or its reference.
  if (line.date > record.reversed + kBankDelay) return false;
  return facts.is_linked(record.reversed_by) ||
         (!record.reference.empty() && line.text.find(record.reference) != std::string::npos);
}

std::vector<TransferId> records_of_whole_run(const StatementLine& line, const LinkFacts& facts) {
  for (const std::string& reference : facts.run_references) {
    std::vector<TransferId> ids;
    Amount sum = 0;
    for (const BankRecord& one : facts.records) {
      if (one.is_reversal || !one.reference.starts_with(reference + '-') || facts.is_linked(one.id) ||
          one.amount.currency != line.amount.currency)
        continue;
      ids.push_back(one.id);
      sum += one.amount.minor;
    }
    if (sum == line.amount.minor) return ids;
  }
  return {};
}

}  // namespace

std::optional<BankRecord> bank_record_of(const Statement& statement, const Payment& payment) {
  if (payment.method != Method::bank && payment.method != Method::cheque) return {};
  const bool is_buyers = !is_for_consignor(statement.document.kind);
  BankRecord record{.id = payment.id,
                    .time = payment.time,
                    .amount = {is_buyers ? payment.amount : -payment.amount, statement.document.currency},
                    .reference = payment.reference,
                    .is_reversal = is_reversal(payment),
                    .is_buyers = is_buyers,
                    .is_cheque = payment.method == Method::cheque};
  for (const Payment& other : statement.payments) {
    if (other.amount != -payment.amount) continue;
    if (const PaymentFacts facts = classify(other); facts.reverses != payment.id && facts.refunds != payment.id)
      continue;
    record.reversed_by = other.id;
    record.reversed = other.time;
  }
  return record;
}

bool share_reissued_line(const Statement& one, const Statement& other) {
  const Document& first = one.document;
  const Document& second = other.document;
  if (first.id == second.id || (first.id < second.id ? one : other).credited == 0 || first.kind != second.kind ||
      first.sale != second.sale || !is_same_party(first.party, second.party))
    return false;
  std::set<Item> items;
  for (const Line& line : first.lines)
    if (line.kind == LineKind::lot || line.extra != 0) items.insert(item_of(line));
  return std::ranges::any_of(second.lines, [&items](const Line& line) { return items.contains(item_of(line)); });
}

bool covers_with_fee(Money line, Money reversal) {
  return line.currency == reversal.currency && (line.minor > 0) == (reversal.minor > 0) && line.minor <= reversal.minor;
}

bool covers_with_usual_fee(Money line, Money reversal) {
  const Amount fee = reversal.minor - line.minor;
  const Amount whole = std::abs(reversal.minor);
  return covers_with_fee(line, reversal) && fee < whole &&
         fee <= std::max<Amount>(kUsualFeeUnits * line.currency.scale(), whole / kUsualFeeDivisor);
}

std::vector<TransferId> explaining_records(const StatementLine& line, const LinkFacts& facts) {
  if (auto ids = records_of_whole_run(line, facts); !ids.empty()) return ids;
  std::vector<const BankRecord*> unlinked;
  for (const BankRecord& one : facts.records)
    if (can_explain(one, line, facts)) unlinked.push_back(&one);
  // Reversed records come first, because they cannot explain a later line.
  for (const bool is_reversed : {true, false})
    for (const BankRecord* one : unlinked)
      if (one->amount == line.amount && (one->reversed_by != 0) == is_reversed) return {one->id};

  // Staff may have typed one transfer as a record for each document. Those are the latest ones.
  std::ranges::sort(unlinked, std::greater(), &BankRecord::id);
  std::vector<TransferId> ids;
  Money sum{0, line.amount.currency};
  bool allows_fee = !unlinked.empty() && unlinked.front()->id > facts.fees_after;
  for (const BankRecord* one : unlinked) {
    ids.push_back(one->id);
    sum.minor += one->amount.minor;
    allows_fee = allows_fee && one->is_reversal;
    if (sum == line.amount || (allows_fee && covers_with_usual_fee(line.amount, sum))) return ids;
    if (one->is_reversal && one->id > facts.fees_after && covers_with_usual_fee(line.amount, one->amount))
      return {one->id};
  }
  return {};
}

}  // namespace gavel::ledger
