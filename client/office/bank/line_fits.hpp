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
  /// The first three arguments must outlive this. `proposals` are those of the whole file.
  LineFits(const LedgerView& books, const Receivables& receivables, const BookIndex& index,
           const std::vector<Proposal>& proposals);

  LineFit fit_of(const Line& line) const;
  /// Separates a debit's possible fee if the rest fits the books better than the whole.
  void separate_included_fee(Line& line) const;

 private:
  /// A transfer that the house has made or may make to a consignor.
  struct Expected {
    DocumentNumbers documents = {};
    std::optional<Day> recorded = {};
    bool is_due = false;
    std::string holder = {};  ///< Of the bank account, if a run has it.
  };

  /// A buyer's payment that the file or an open line shows, and the books lack.
  struct UnbookedCredit {
    Money amount = {};
    DocumentNumbers invoices = {};  ///< Empty if it names no invoice or buyer.
    Day day = 0;
  };

  enum class Closeness : std::uint8_t { none, other_amount, same_amount };

  void index_documents();
  void index_credits(const std::vector<Proposal>& proposals);
  void add_credit(const Line& line, const std::vector<Share>& shares);
  std::vector<UnbookedCredit> credits_of_payee(const Line& debit, const Clues& clues) const;
  InvoiceList invoices_of_payers(const Line& line, const Clues& clues) const;
  void index_records();
  void add_reference(const std::string& reference, const DocumentNumbers& documents);
  DocumentNumbers by_number(const Line& line, const Clues& clues, const std::string& text) const;
  DocumentNumbers by_amount_and_consignor(const Line& line, const Words& words) const;
  DocumentNumbers by_typed_reference(const Line& line, const std::vector<std::string>& words) const;
  DocumentNumbers by_returned_amount(const Line& line, const Clues& clues) const;
  DocumentNumbers by_amount_alone(const Line& line) const;
  DocumentNumbers by_overpayment(const Line& line, const Clues& clues) const;
  DocumentNumbers by_moved_excess(const Line& line, const Clues& clues) const;
  DocumentNumbers by_recent_payment(const Line& line, const Clues& clues) const;
  DocumentNumbers by_refund(const Line& line, const Clues& clues) const;
  std::vector<std::uint64_t> by_total(const Line& line) const;
  Closeness closeness_of(const Line& debit) const;
  bool is_sum_with(std::uint64_t id, const DocumentNumbers& settlements) const;

  const LedgerView& books_;
  const Receivables& receivables_;
  const BookIndex& index_;
  InvoiceNumbers credit_notes_;
  std::map<std::string, DocumentNumbers> references_;
  std::multimap<std::pair<ledger::Amount, Currency>, Expected> payouts_;
  std::vector<UnbookedCredit> credits_;
  std::multimap<std::string, std::size_t> credits_by_invoice_;
  std::multimap<Words, std::size_t> credits_by_name_;
};

}  // namespace gavel::bank
