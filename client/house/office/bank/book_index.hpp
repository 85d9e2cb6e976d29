// The ledger's documents, bank records and payout runs, indexed for the lines that are not a buyer's payment.
#pragma once

#include "client/house/office/bank/matcher.hpp"
#include "common/house/ledger/bank_records.hpp"
#include "common/house/ledger/equal_amounts.hpp"

namespace gavel::bank {

using DocumentNumbers = std::vector<std::string>;

class BookIndex {
 public:
  /// `books` must outlive this.
  explicit BookIndex(const LedgerView& books);

  /// Prefers an exact match, and otherwise ignores case. Null if there is no such document.
  const ledger::Statement* find(const std::string& number) const;
  /// Null if there is no such run.
  const payouts::PayoutRun* run(std::uint64_t id) const;
  /// The documents, followed by those that they replace or that replace them.
  DocumentNumbers with_reissues(const DocumentNumbers& numbers) const;
  std::vector<ledger::BankRecord> records_on(const DocumentNumbers& numbers) const;
  const DocumentNumbers& documents_of(ledger::TransferId record) const { return documents_of_.at(record); }
  const std::map<ledger::TransferId, ledger::BankRecord>& records() const { return records_; }
  /// The other invoices that this one's excess has paid, with the amounts. Its own reissues do not count.
  std::vector<ledger::TransferPart> moved_excess(const std::string& invoice) const;
  Share share_of(const std::string& number, ledger::Amount amount = 0) const;

  /// The settlements of the people whom the debit fits, in its currency.
  std::vector<const ledger::Statement*> settlements_to_people(const ledger::StatementLine& debit) const;
  std::vector<std::string> names_of_people(const ledger::StatementLine& debit) const;
  /// The settlements that an open debit holds because it has their amount.
  DocumentNumbers held_by_amount(const ledger::StatementLine& debit) const { return amounts_.held_by(debit); }
  /// Appends those, and the unpaid settlements of its people, unless `shares` has them.
  void add_held_shares(const ledger::StatementLine& debit, std::vector<Share>& shares) const;
  /// Explains a debit that is marked as an advance, or fits only a person or an amount.
  Reason reason_for_holds(const ledger::StatementLine& debit) const;

  ledger::LinkFacts facts_for(const ledger::StatementLine& line) const;
  bool is_linked(ledger::TransferId id) const { return linked_.contains(id); }
  void mark_linked(const std::vector<ledger::TransferId>& ids) { linked_.insert(ids.begin(), ids.end()); }

 private:
  const LedgerView& books_;
  std::map<std::string, const ledger::Statement*> by_number_;
  std::map<std::string, std::vector<const ledger::Statement*>> by_sale_;
  std::map<ledger::TransferId, ledger::BankRecord> records_;
  std::map<ledger::TransferId, DocumentNumbers> documents_of_;
  std::multimap<std::string, ledger::TransferId> records_by_document_;
  std::set<ledger::TransferId> linked_;
  std::multimap<people::PersonId, const ledger::Statement*> settlements_by_person_;
  ledger::EqualAmounts amounts_;
};

/// Appends the numbers that `to` lacks.
void add_numbers(DocumentNumbers& to, const DocumentNumbers& more);
DocumentNumbers settlements_of(const payouts::Payout& payout);
/// The line as far as the ledger has kept it.
Line line_from(const ledger::StatementLine& stored);

}  // namespace gavel::bank
