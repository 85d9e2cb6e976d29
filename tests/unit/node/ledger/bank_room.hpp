// A ledger that imports CSV statements through the real reader and matcher.
#pragma once

#include "client/house/office/bank/dismissed_debits.hpp"
#include "client/house/office/bank/kept_lines.hpp"
#include "client/house/office/bank/open_lines.hpp"
#include "client/house/office/bank/values.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale {

struct StatementRoom : PartyRoom {
  using Texts = std::vector<std::string>;

  StatementRoom() {
    pass(std::chrono::days(20'820));  // To January 2027, because the reader accepts no date of 1970.
  }

  std::uint64_t runs = 0;
  std::map<people::PersonId, std::string> holders;
  std::map<people::PersonId, ledger::Party> consignors;
  std::vector<bank::Proposal> imported;  ///< By the last import.

  /// Returns the code of the refusal, if any.
  template <class Family>
  std::string submit(wire::MessageRef<Family> command) {
    const Bytes reply = to_ledger(wire::encode_as(command));
    REQUIRE(ledger->digest() == ledger->count_digest());
    return wire::refusal_code_in(reply);
  }
  template <class Expected, class Answers = ledger::BankAnswer, class Questions = ledger::BankQuestion, class Ask>
  Expected fetch(const Ask& question) const {
    const wire::Decoded<Answers> reply(ledger->query(wire::encode_as<Questions>(question)));
    return std::get<Expected>(*reply);
  }
  bank::LedgerView books() const {
    bank::LedgerView all{
        .documents = statements(),
        .transfers =
            fetch<ledger::TransferredPayments, ledger::TransferAnswer, ledger::TransferQuestion>(ledger::AskTransfers{})
                .payments,
        .known = fetch<ledger::KnownBankLines>(ledger::AskBankLines{}).lines,
        .lines = fetch<ledger::StatementLines>(ledger::AskStatementLines{}).lines,
        .holders = holders,
        .explains_debits = has(level, Feature::explained_debits),
        .consignors = consignors};
    for (std::uint64_t run = 1; run <= runs; ++run)
      all.runs.push_back(fetch<payouts::PayoutRun, payouts::Reply, payouts::Question>(payouts::AskPayoutRun{run}));
    return all;
  }
  std::string today() const { return bank::print_day(static_cast<bank::Day>(now.micros / 86'400'000'000)); }

  /// Returns each line's status, and the state that the client predicts.
  Texts import_csv(const std::string& csv, const bank::Assignments& assignments = {}, const bank::Choices& choices = {},
                   const std::string& date_order = {}) {
    const bank::LedgerView before = books();
    const bank::StatementFile file = bank::read_statement_file(csv, {"EUR", {}, date_order});
    REQUIRE(file.problem == "");
    auto proposals = bank::match_lines(file.lines, before, assignments).value();
    bank::compare_with_kept_lines(proposals, before);
    const auto batches = bank::batches_for(proposals, choices);
    for (const bank::Batch& batch : batches.value()) {
      submit<ledger::BankCommand>(batch.command);
      for (const std::size_t i : batch.proposals) proposals[i].status = bank::Status::booked;
    }
    bank::compare_with_kept_lines(proposals, before);
    // The clients of older levels sent fewer lines.
    for (bank::Proposal& one : proposals)
      if (one.is_new &&
          !has(level, ledger::is_unmatched_debit(one.kept) ? Feature::kept_debits : Feature::open_bank_lines)) {
        one.is_new = false;
        if (one.state == ledger::BankLineState::open) one.state.reset();
      }
    for (ledger::KeepBankLines& command : bank::lines_to_keep(proposals)) {
      command.last = books().lines.size();
      REQUIRE(submit<ledger::BankCommand>(command) == "");
    }
    imported = proposals;
    bank::compare_with_kept_lines(imported, books());
    Texts results;
    for (const bank::Proposal& one : proposals)
      results.push_back(std::string(words_for(one.status)) + (one.state ? " " : "") + std::string(one.state_name()));
    return results;
  }
  /// Each row is "amount,name,text". The other format gives the lines other keys.
  std::string csv_of(const Texts& rows, bool is_other_format = false) const {
    std::string csv = is_other_format ? "Date,Amount,Name,Text,Memo\n" : "Date,Amount,Name,Text\n";
    for (const std::string& row : rows) csv += today() + ',' + row + (is_other_format ? ",SEPA transfer\n" : "\n");
    return csv;
  }
  Texts import_rows(const Texts& rows, bool is_other_format = false) {
    return import_csv(csv_of(rows, is_other_format));
  }

  /// The ID and suggestion of each open line, apart from the debits whose words fit nothing.
  Texts open_lines() const {
    Texts texts;
    for (const bank::LinePlan& plan : bank::suggest_for_open_lines(books()))
      if (!ledger::is_unmatched_debit(plan.line))
        texts.push_back(std::to_string(plan.line.id) + ':' + std::string(words_for(plan.action)));
    return texts;
  }
  std::vector<ledger::StatementLine> unexplained() const {
    return fetch<ledger::StatementLines>(ledger::AskStatementLines{.only_unexplained = true}).lines;
  }
  std::vector<payouts::DueSettlement> due() const {
    std::vector<payouts::DueSettlement> all;
    payouts::AskDueSettlements ask{.with_checks = true};
    do {
      const auto page = fetch<payouts::DueSettlements, payouts::Reply, payouts::Question>(ask);
      all.insert(all.end(), page.settlements.begin(), page.settlements.end());
      ask.after = page.next;
    } while (ask.after != 0);
    return all;
  }
  /// The dismissed debits that keep a run from selecting a settlement, by its number.
  std::multimap<std::string, std::uint64_t> doubted(WallTime opened = {}) const {
    const auto lines = fetch<ledger::StatementLines>(ledger::AskStatementLines{}).lines;
    std::multimap<std::string, std::uint64_t> found;
    for (const bank::EqualDebit& one : bank::equal_dismissed_debits(lines, statements()))
      if (bank::may_have_paid(*one.debit, ledger->store().find(one.settlement).value().document, opened))
        found.emplace(one.settlement, one.debit->id);
    return found;
  }
  /// The amounts of the open debits whose words fit nothing, in euros.
  std::vector<Amount> unmatched() const {
    std::vector<Amount> amounts;
    for (const ledger::StatementLine& line : books().lines)
      if (line.state == ledger::BankLineState::open && ledger::is_unmatched_debit(line))
        amounts.push_back(-line.amount.minor / 100);
    return amounts;
  }
  void dismiss(std::uint64_t line, bool by_name = false) {
    REQUIRE(submit<ledger::BankCommand>(ledger::DismissBankLines{{line}, by_name}) == "");
  }
  std::string mark_advance(std::uint64_t line, people::PersonId person) {
    return submit<ledger::BankCommand>(ledger::MarkAdvance{line, person});
  }
  std::string reopen(std::uint64_t line) { return submit<ledger::BankCommand>(ledger::ReopenBankLine{line}); }
  std::string book_line(const bank::LineChoice& choice) {
    const auto plan = bank::plan_open_line(books(), choice);
    if (!plan) return plan.error().refusal.name;
    if (plan->confirmation) return submit<payouts::Command>(*plan->confirmation);
    return plan->payment ? submit<ledger::BankCommand>(*plan->payment)
                         : submit<ledger::BankCommand>(plan->booking.value());
  }
  void type(const std::string& number, Amount euros = 0, bool refund = false) {
    REQUIRE(submit<ledger::Command>(ledger::RecordPayment{number, euros * 100, refund}) == "");
  }
  void reverse(const std::string& number) {
    REQUIRE(submit<ledger::TransferCommand>(ledger::ReverseTransfer{number}) == "");
  }
  Amount euros_open(const std::string& number) const {
    return ledger::balance_of(ledger->store().find(number).value()) / 100;
  }
  Texts held() const {
    Texts numbers;
    for (const payouts::DueSettlement& one : due())
      if (one.hold.find("bank line") != std::string::npos) numbers.push_back(one.number);
    return numbers;
  }
};

}  // namespace gavel::sale
