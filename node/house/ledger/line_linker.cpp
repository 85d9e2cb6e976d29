#include "node/house/ledger/line_linker.hpp"

#include <algorithm>

#include "common/house/sale/mistakes.hpp"

namespace gavel::ledger {

const Statement& LineLinker::statement_of(const DocumentRow& row) {
  const auto [found, is_new] = statements_.try_emplace(row.id);
  if (is_new) found->second = store_.documents().statement(row);
  return found->second;
}

std::optional<BankRecord> LineLinker::record_of(TransferId transfer) {
  std::optional<BankRecord> whole;
  for (const Payment& row : transfers_.rows_of(transfer)) {
    const auto part = bank_record_of(statement_of(store_.documents().row(row.document).value()), row);
    if (part && whole) whole->amount.minor += part->amount.minor;
    if (!whole) whole = part;
  }
  if (whole) whole->reversed_by = transfers_.transfer_of(whole->reversed_by);
  return whole;
}

std::vector<std::string> LineLinker::with_reissues(const std::vector<std::string>& numbers) {
  const DocumentTable& documents = store_.documents();
  std::vector<std::string> all = numbers;
  for (const std::string& number : numbers) {
    const DocumentRow own = documents.row(number).value();
    if (own.sale.empty() && !is_for_consignor(statement_of(own).document.kind)) continue;
    const auto [rows, is_new] = rows_by_sale_.try_emplace(own.sale);
    if (is_new) rows->second = own.sale.empty() ? documents.shop_settlements() : documents.rows_of(own.sale);
    for (const DocumentRow& other : rows->second)
      if ((other.id < own.id ? other : own).credited != 0 && (other.position == 0) == (own.position == 0) &&
          share_reissued_line(statement_of(own), statement_of(other)))
        all.push_back(other.number);
  }
  return all;
}

LinkFacts LineLinker::facts_for(const StatementLine& line) {
  LinkFacts facts;
  facts.is_linked = [this](TransferId id) {
    return store_.lines().is_linked(id) && !sale::broken(sale::Mistake::links_record_twice);
  };
  std::vector<std::string> numbers = with_reissues(line.documents);
  for (const std::uint64_t id : line.runs) {
    const RunContents run = runs_.contents_of(id);
    facts.run_references.push_back(run.reference);
    numbers.insert(numbers.end(), run.settlements.begin(), run.settlements.end());
  }
  std::set<TransferId> seen;
  for (const std::string& number : numbers)
    for (const Payment& row : statement_of(store_.documents().row(number).value()).payments)
      if (const TransferId id = transfers_.transfer_of(row.id); seen.insert(id).second)
        if (auto record = record_of(id)) facts.records.push_back(*std::move(record));
  return facts;
}

void LineLinker::link(std::vector<StatementLine> lines, std::uint64_t last_payment) {
  std::ranges::stable_sort(lines, {}, link_rank);
  std::vector<LinkFacts> facts;
  for (const StatementLine& line : lines) facts.push_back(facts_for(line));
  // An equal amount has the first claim to a record.
  for (const bool allows_fee : {false, true})
    for (std::size_t i = 0; i < lines.size(); ++i) {
      StatementLine& line = lines[i];
      if (line.state != BankLineState::open) continue;
      if (allows_fee) facts[i].fees_after = may_include_fee(line) ? 0 : last_payment;
      line.transfers = explaining_records(line, facts[i]);
      if (line.transfers.empty()) continue;
      line.state = BankLineState::reconciled;
      store_.lines().put(line);
    }
}

bool LineLinker::closes_line(const Statement& statement, Payment payment) {
  payment.id = store_.documents().last_payment() + 1;
  const auto record = bank_record_of(statement, payment);
  if (!record || record->amount.minor > 0) return false;
  return std::ranges::any_of(store_.lines().fitting(), [&](const StatementLine& line) {
    if (!std::ranges::contains(with_reissues(line.documents), statement.document.number)) return false;
    LinkFacts facts = facts_for(line);
    facts.records.push_back(*record);
    return std::ranges::contains(explaining_records(line, facts), payment.id);
  });
}

void LineLinker::link_lines_of(const std::vector<std::string>& numbers, std::uint64_t last_payment) {
  if (numbers.empty()) return;
  std::vector<StatementLine> lines = store_.lines().fitting();
  if (lines.empty()) return;
  const std::vector<std::string> related = with_reissues(numbers);
  const std::set<std::string> changed(related.begin(), related.end());
  const auto has_changed = [&changed](const std::string& number) { return changed.contains(number); };
  std::erase_if(lines, [&](const StatementLine& line) {
    return std::ranges::none_of(line.documents, has_changed) && std::ranges::none_of(line.runs, [&](std::uint64_t id) {
             return std::ranges::any_of(runs_.contents_of(id).settlements, has_changed);
           });
  });
  link(std::move(lines), last_payment);
}

void LineLinker::link_new_payments(std::uint64_t last_payment) {
  const DocumentTable& documents = store_.documents();
  std::vector<std::string> numbers;
  for (std::uint64_t id = documents.last_payment(); id > last_payment; --id) {
    const auto payment = documents.payment(id);
    if (!payment || (payment->method != Method::bank && payment->method != Method::cheque)) continue;
    // The payment of a sale's invoice is by far the most frequent, and links nothing.
    if (const DocumentRow row = documents.row(payment->document).value(); row.position == 0 || payment->amount < 0)
      numbers.push_back(row.number);
  }
  link_lines_of(numbers, last_payment);
}

}  // namespace gavel::ledger
