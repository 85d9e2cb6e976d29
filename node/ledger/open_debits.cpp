#include "node/ledger/open_debits.hpp"

#include <algorithm>

#include "common/ledger/balances.hpp"
#include "common/ledger/reversals.hpp"
#include "common/sale/mistakes.hpp"

namespace gavel::ledger {

OpenDebits::OpenDebits(const Store& store, const Transfers& transfers, const ProceedsBook& proceeds,
                       const PayoutBook& runs)
    : store_(store), transfers_(transfers), proceeds_(proceeds) {
  for (const StatementLine& line : store.lines().fitting()) {
    if (line.amount.minor > 0) continue;
    add(line, line.documents);
    for (const std::uint64_t run : line.runs) add(line, runs.contents_of(run).settlements);
  }
}

void OpenDebits::add(const StatementLine& line, std::vector<std::string> numbers) {
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    const auto statement = store_.find(numbers[i]);
    if (!statement) continue;
    const Document& document = statement->document;
    const Debit debit{line.id, line.day, {-line.amount.minor, line.amount.currency}, is_for_consignor(document.kind)};
    by_document_.emplace(document.id, debit);
    for (const Line& one : document.lines) {
      if (one.kind != LineKind::lot) continue;
      by_lot_.emplace(std::pair(document.sale, item_of(one)), debit);
      if (!debit.is_payout) invoiced_lots_[document.sale].insert(one.lot);
    }
    if (debit.is_payout) continue;
    for (const std::string& other : paid_with_money_of(*statement, debit.amount.minor))
      if (std::ranges::count(numbers, other) == 0) numbers.push_back(other);
  }
}

/// A bounce names one invoice, but the same cheque or its excess can have paid others.
std::vector<std::string> OpenDebits::paid_with_money_of(const Statement& invoice, Amount debited) const {
  std::vector<std::string> numbers;
  for (const TransferPart& moved : offsets_by_counterpart(invoice))
    if (moved.amount < 0) numbers.push_back(moved.document);
  for (const Payment& payment : invoice.payments) {
    if (payment.amount <= 0 || payment.amount >= debited || !is_reversible(invoice, payment)) continue;
    for (const Payment& row : transfers_.rows_of(transfers_.transfer_of(payment.id)))
      numbers.push_back(store_.documents().row(row.document).value().number);
  }
  return numbers;
}

const OpenDebits::Debit* OpenDebits::debit_behind(const Document& settlement) const {
  // The shop's invoices do not name lots.
  std::vector<DocumentId> documents = proceeds_.invoices_behind(settlement.id);
  documents.push_back(settlement.id);
  for (const DocumentId id : documents)
    if (const auto found = by_document_.find(id); found != by_document_.end()) return &found->second;
  if (sale::broken(sale::Mistake::debit_holds_no_lots)) return nullptr;
  for (const Line& line : settlement.lines)
    if (const auto found = by_lot_.find({settlement.sale, item_of(line)}); found != by_lot_.end())
      return &found->second;
  return nullptr;
}

std::string OpenDebits::hold_on(const std::string& settlement) const {
  const auto statement = by_document_.empty() ? std::nullopt : store_.find(settlement);
  const Debit* debit = statement ? debit_behind(statement->document) : nullptr;
  if (debit == nullptr) return {};
  return "payout runs omit " + statement->document.number + ": bank line " + std::to_string(debit->line) +
         ", a debit of " + format(debit->amount) + " on " + debit->day +
         (debit->is_payout ? ", may have paid it already" : ", may take back a buyer's payment") +
         ". Book or dismiss that line, or record a single payout";
}

std::vector<std::string> OpenDebits::debited_lots(const std::string& sale) const {
  const auto found = invoiced_lots_.find(sale);
  if (found == invoiced_lots_.end()) return {};
  return {found->second.begin(), found->second.end()};
}

}  // namespace gavel::ledger
