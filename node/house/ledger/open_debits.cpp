#include "node/house/ledger/open_debits.hpp"

#include <algorithm>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/customers.hpp"

namespace gavel::ledger {
namespace {

/// Adds the settlements of this document's recipient, unless `compared` has it.
void compare_consignor_of(const DocumentRow& row, const DocumentTable& documents, std::set<DocumentId>& compared,
                          EqualAmounts& amounts) {
  if (row.position != 0 || row.for_account || compared.contains(row.id)) return;
  std::vector<DocumentRow> rows = documents_of_customer(documents, customer_of(documents, row));
  // The documents of a typed name have no index, so this adds all typed names of the sale.
  const bool is_typed = rows.empty();
  if (is_typed) {
    rows = documents.rows_of(row.sale);
    std::erase_if(rows, [&documents](const DocumentRow& one) {
      return one.position != 0 || customer_of(documents, one).kind != PartyKind::name;
    });
  }
  if (std::ranges::count(rows, row.id, &DocumentRow::id) == 0) rows.push_back(row);
  std::vector<Statement> statements;
  for (const DocumentRow& one : rows)
    if (one.position == 0 && compared.insert(one.id).second) statements.push_back(documents.statement(one));
  if (is_typed) return amounts.add(statements);
  std::vector<const Statement*> own;
  own.reserve(statements.size());
  for (const Statement& one : statements) own.push_back(&one);
  amounts.add_consignor(own);
}

}  // namespace

std::vector<StatementLine> UnexplainedDebits::among(std::vector<StatementLine> open) {
  std::erase_if(open, [](const StatementLine& line) { return !is_unmatched_debit(line); });
  if (open.empty()) return open;
  if (!amounts_) {
    const DocumentTable& documents = store_.documents();
    EqualAmounts all;
    std::set<DocumentId> compared;
    for (auto rows = documents.select({}); !rows.empty(); rows = documents.select({.after = rows.back().id}))
      for (const DocumentRow& row : rows) compare_consignor_of(row, documents, compared, all);
    amounts_ = std::move(all);
  }
  std::erase_if(open, [this](const StatementLine& line) { return !amounts_->held_by(line).empty(); });
  return open;
}

OpenDebits::OpenDebits(const Store& store, const Transfers& transfers, const ProceedsBook& proceeds,
                       const PayoutBook& runs, Level level)
    : store_(store), transfers_(transfers), proceeds_(proceeds), level_(level) {
  for (const StatementLine& line : store.lines().fitting()) {
    if (line.amount.minor > 0) continue;
    add(line, line.documents);
    for (const std::uint64_t run : line.runs) add(line, runs.contents_of(run).settlements);
  }
  if (has(level, Feature::explained_debits)) debits_ = store.lines().open_debits();
  for (std::size_t i = 0; i < debits_.size(); ++i)
    for (const std::uint64_t person : debits_[i].people)
      by_person_.emplace(store.parties().resolve(PartyKey::of_person(person)).person, i);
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

const StatementLine* OpenDebits::debit_to_consignor(const DocumentRow& settlement) {
  const DocumentTable& documents = store_.documents();
  if (const auto found = by_person_.find(customer_of(documents, settlement).person); found != by_person_.end())
    return &debits_[found->second];
  if (compared_.empty())
    for (const StatementLine& line : debits_)
      for (const std::string& number : line.documents)
        compare_consignor_of(documents.row(number).value(), documents, compared_, amounts_);
  compare_consignor_of(settlement, documents, compared_, amounts_);
  for (const StatementLine& line : debits_)
    if (std::ranges::count(amounts_.held_by(line), settlement.number) > 0) return &line;
  return nullptr;
}

OpenDebits::Hold OpenDebits::hold_on(const std::string& settlement) {
  const auto row = by_document_.empty() && debits_.empty() ? std::nullopt : store_.documents().row(settlement);
  if (!row) return {};
  const auto describe = [this, &row](const Debit& debit) {
    return Hold{debit.line, "payout runs omit " + row->number + ": bank line " + std::to_string(debit.line) +
                                ", a debit of " + format(debit.amount) + " on " + debit.day +
                                (debit.is_payout ? ", may have paid it already" : ", may take back a buyer's payment") +
                                ". Book or dismiss that line" +
                                (has(level_, Feature::explained_debits) ? "" : ", or record a single payout")};
  };
  if (const Debit* debit = debit_behind(store_.documents().statement(*row).document)) return describe(*debit);
  const StatementLine* line = debits_.empty() ? nullptr : debit_to_consignor(*row);
  if (line == nullptr) return {};
  return describe(
      {.line = line->id, .day = line->day, .amount = {-line->amount.minor, line->amount.currency}, .is_payout = true});
}

std::vector<StatementLine> OpenDebits::dismissed_debits(const Document& settlement) {
  // The ledger does not know when a sale opened.
  constexpr std::chrono::days kLongestSale{60};
  std::vector<StatementLine> lines = store_.lines().dismissed_debits();
  if (lines.empty()) return lines;
  compare_consignor_of(store_.documents().row(settlement.id).value(), store_.documents(), compared_, amounts_);
  std::erase_if(lines, [&](const StatementLine& line) {
    const WallTime day_end = line.date + std::chrono::hours(12);
    const bool is_decided = day_end >= settlement.issued && line.dismissed_by_name >= settlement.issued;
    return is_decided || day_end + kLongestSale < std::min(settlement.supplied, settlement.issued) ||
           !std::ranges::contains(amounts_.equal_to(line), settlement.number);
  });
  return lines;
}

std::vector<std::string> OpenDebits::debited_lots(const std::string& sale) const {
  const auto found = invoiced_lots_.find(sale);
  if (found == invoiced_lots_.end()) return {};
  return {found->second.begin(), found->second.end()};
}

}  // namespace gavel::ledger
