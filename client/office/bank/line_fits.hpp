// Finds the documents and payout runs that a line fits. The ledger stores no debit that fits nothing.
#pragma once

#include "client/office/bank/book_index.hpp"
#include "client/office/bank/clues.hpp"

namespace gavel::bank {

struct LineFit {
  DocumentNumbers documents = {};
  std::vector<std::uint64_t> runs = {};
};

class LineFits {
 public:
  /// The arguments must outlive this.
  LineFits(const LedgerView& books, const Receivables& receivables, const BookIndex& index);

  LineFit fit_of(const Line& line) const;

 private:
  /// A transfer that the house has made or may make to a consignor.
  struct Expected {
    DocumentNumbers documents = {};
    std::optional<Day> recorded = {};
    bool is_due = false;
    std::string holder = {};  ///< Of the bank account, if a run has it.
  };

  void index_documents();
  void index_records();
  void add_reference(const std::string& reference, const DocumentNumbers& documents);
  DocumentNumbers by_number(const Line& line, const Clues& clues, const std::string& text) const;
  DocumentNumbers by_amount_and_consignor(const Line& line, const Words& words) const;
  DocumentNumbers by_typed_reference(const Line& line, const std::vector<std::string>& words) const;
  DocumentNumbers by_returned_amount(const Line& line, const Clues& clues) const;
  std::vector<std::uint64_t> by_total(const Line& line) const;
  bool is_sum_with(std::uint64_t id, const DocumentNumbers& settlements) const;

  const LedgerView& books_;
  const Receivables& receivables_;
  const BookIndex& index_;
  InvoiceNumbers credit_notes_;
  std::map<std::string, DocumentNumbers> references_;
  std::multimap<std::pair<ledger::Amount, Currency>, Expected> payouts_;
};

}  // namespace gavel::bank
