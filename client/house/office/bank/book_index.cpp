#include "client/house/office/bank/book_index.hpp"

#include <strings.h>

#include <algorithm>

#include "client/house/office/bank/values.hpp"
#include "client/print/output.hpp"
#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::bank {

BookIndex::BookIndex(const LedgerView& books) : books_(books) {
  std::map<std::uint64_t, ledger::TransferId> transfers;
  for (const ledger::TransferredPayment& one : books.transfers) transfers[one.payment] = one.transfer;
  const auto transfer_of = [&transfers](std::uint64_t row) { return transfers.contains(row) ? transfers[row] : row; };
  for (const ledger::Statement& statement : books.documents) {
    const std::string& number = statement.document.number;
    by_number_[number] = &statement;
    by_sale_[statement.document.sale].push_back(&statement);
    if (statement.document.kind == ledger::DocumentKind::settlement)
      settlements_by_person_.emplace(ledger::recipient_of(statement.document).person, &statement);
    for (const ledger::Payment& payment : statement.payments) {
      auto part = ledger::bank_record_of(statement, payment);
      if (!part) continue;
      part->id = transfer_of(part->id);
      part->reversed_by = transfer_of(part->reversed_by);
      if (const auto [whole, is_new] = records_.emplace(part->id, *part); !is_new)
        whole->second.amount.minor += part->amount.minor;
      documents_of_[part->id].push_back(number);
      records_by_document_.emplace(number, part->id);
    }
  }
  for (const ledger::StatementLine& line : books.lines) mark_linked(line.transfers);
  if (books.explains_debits) amounts_ = ledger::EqualAmounts(books.documents);
}

const ledger::Statement* BookIndex::find(const std::string& number) const {
  if (const auto exact = by_number_.find(number); exact != by_number_.end()) return exact->second;
  for (const auto& [name, statement] : by_number_)
    if (::strcasecmp(name.c_str(), number.c_str()) == 0) return statement;
  return nullptr;
}

const payouts::PayoutRun* BookIndex::run(std::uint64_t id) const {
  const auto found = std::ranges::find(books_.runs, id, &payouts::PayoutRun::run);
  return found == books_.runs.end() ? nullptr : &*found;
}

DocumentNumbers BookIndex::with_reissues(const DocumentNumbers& numbers) const {
  DocumentNumbers all;
  // A colleague's line can name a document that is newer than these books.
  std::ranges::copy_if(numbers, std::back_inserter(all), [this](const auto& one) { return by_number_.contains(one); });
  for (const std::string& number : DocumentNumbers(all)) {
    const ledger::Statement& own = *by_number_.at(number);
    for (const ledger::Statement* other : by_sale_.at(own.document.sale))
      if (ledger::share_reissued_line(own, *other)) add_numbers(all, {other->document.number});
  }
  return all;
}

std::vector<ledger::BankRecord> BookIndex::records_on(const DocumentNumbers& numbers) const {
  std::vector<ledger::BankRecord> found;
  std::set<ledger::TransferId> seen;
  for (const std::string& number : numbers)
    for (auto [one, last] = records_by_document_.equal_range(number); one != last; ++one)
      if (seen.insert(one->second).second) found.push_back(records_.at(one->second));
  return found;
}

std::vector<ledger::TransferPart> BookIndex::moved_excess(const std::string& invoice) const {
  const ledger::Statement* own = find(invoice);
  if (own == nullptr || own->document.kind != ledger::DocumentKind::invoice) return {};
  std::vector<ledger::TransferPart> parts;
  for (const ledger::TransferPart& moved : ledger::offsets_by_counterpart(*own))
    if (const ledger::Statement* other = moved.amount < 0 ? find(moved.document) : nullptr;
        other != nullptr && other->document.kind == own->document.kind && !ledger::share_reissued_line(*own, *other))
      parts.push_back({moved.document, -moved.amount});
  return parts;
}

Share BookIndex::share_of(const std::string& number, ledger::Amount amount) const {
  const ledger::Statement* one = find(number);
  if (one == nullptr) return {number};
  return {one->document.number, ledger::display_name(one->document.party), amount, ledger::balance_of(*one)};
}

std::vector<const ledger::Statement*> BookIndex::settlements_to_people(const ledger::StatementLine& debit) const {
  std::vector<const ledger::Statement*> found;
  for (const people::PersonId person : debit.people)
    for (auto [one, last] = settlements_by_person_.equal_range(person); one != last; ++one)
      if (one->second->document.currency == debit.amount.currency) found.push_back(one->second);
  return found;
}

std::vector<std::string> BookIndex::names_of_people(const ledger::StatementLine& debit) const {
  std::vector<std::string> names;
  for (const people::PersonId person : debit.people) {
    if (const auto record = books_.consignors.find(person); record != books_.consignors.end())
      names.push_back(ledger::display_name(record->second));
    else if (const auto settled = settlements_by_person_.find(person); settled != settlements_by_person_.end())
      names.push_back(ledger::display_name(settled->second->document.party));
    else
      names.push_back(PartyKey::of_person(person).text());
  }
  return names;
}

void BookIndex::add_held_shares(const ledger::StatementLine& debit, std::vector<Share>& shares) const {
  DocumentNumbers numbers;
  for (const ledger::Statement* one : settlements_to_people(debit))
    if (ledger::balance_of(*one) > 0) add_numbers(numbers, {one->document.number});
  add_numbers(numbers, held_by_amount(debit));
  for (const std::string& number : numbers)
    if (std::ranges::count(shares, number, &Share::invoice) == 0) shares.push_back(share_of(number));
}

Reason BookIndex::reason_for_holds(const ledger::StatementLine& debit) const {
  if (debit.is_advance) return Reason::advance;
  if (!debit.documents.empty() || !debit.runs.empty()) return Reason::none;
  if (!debit.people.empty()) return Reason::payout;
  return held_by_amount(debit).empty() ? Reason::none : Reason::payout_amount;
}

ledger::LinkFacts BookIndex::facts_for(const ledger::StatementLine& line) const {
  ledger::LinkFacts facts{.is_linked = [this](ledger::TransferId id) { return linked_.contains(id); }};
  DocumentNumbers numbers = with_reissues(line.documents);
  for (const payouts::PayoutRun& one : books_.runs) {
    if (std::ranges::count(line.runs, one.run) == 0) continue;
    facts.run_references.push_back(one.reference);
    for (const auto& [id, record] : records_)
      if (record.reference.starts_with(one.reference)) add_numbers(numbers, documents_of(id));
  }
  facts.records = records_on(numbers);
  return facts;
}

void add_numbers(DocumentNumbers& to, const DocumentNumbers& more) {
  for (const std::string& number : more)
    if (std::ranges::count(to, number) == 0) to.push_back(number);
}

DocumentNumbers settlements_of(const payouts::Payout& payout) {
  DocumentNumbers numbers;
  for (const payouts::PayoutPart& part : payout.parts) numbers.push_back(part.settlement);
  return numbers;
}

Line line_from(const ledger::StatementLine& stored) {
  return {.day = parse_day(stored.day, "ymd").value_or(0),
          .amount = stored.amount,
          .name = stored.name,
          .text = stored.text,
          .is_return = stored.is_return,
          .key = stored.key,
          .source = stored.source,
          .extra_text = cli::joined(stored.documents),
          .date_order = stored.date_order,
          .is_distinct_in_source = !stored.resembles_import};
}

}  // namespace gavel::bank
