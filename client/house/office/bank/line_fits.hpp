// Finds the documents, payout runs and consignors that a line's words fit. That decides what an open debit holds, and
// not whether the ledger stores it.
#pragma once

#include "client/house/office/bank/book_index.hpp"
#include "client/house/office/bank/clues.hpp"

namespace gavel::bank {

struct LineFit {
  DocumentNumbers documents = {};
  std::vector<std::uint64_t> runs = {};
  bool is_by_settlement_number = false;
  bool is_by_name_alone = false;
  std::vector<people::PersonId> people = {};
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
  /// A buyer's payment that the file or an open line shows, and the books lack.
  struct UnbookedCredit {
    Money amount = {};
    DocumentNumbers invoices = {};  ///< Empty if it names no invoice or buyer.
    Day day = 0;
  };

  enum class Closeness : std::uint8_t { none, other_amount, same_amount };

  /// Everyone who has one name.
  struct Payee {
    DocumentNumbers settlements = {};
    std::set<people::PersonId> people = {};
  };

  void add_payee(const ledger::Party& party, people::PersonId person, const DocumentNumbers& settlements);
  void find_debited_runs(const std::vector<Proposal>& proposals);
  void add_credit(const Line& line, const std::vector<Share>& shares);
  void add_reference(const std::string& reference, const DocumentNumbers& documents);
  DocumentNumbers invoices_of_payers(const Line& line, const Clues& clues) const;
  Payee payee_of(const Line& line) const;

  LineFit by_number(const Line& line, const Clues& clues, const std::string& text) const;
  DocumentNumbers by_typed_reference(const Line& line, const std::vector<std::string>& words) const;
  bool has_due_amount(const Line& debit) const;
  std::vector<std::uint64_t> by_total(const Line& line) const;
  LineFit by_consignor(const Line& line, const DocumentNumbers& settlements) const;
  DocumentNumbers by_buyer(const Line& line, const Clues& clues) const;
  DocumentNumbers by_overpayment(const Line& line, const std::map<DocumentNumbers, ledger::Amount>& unbooked) const;
  DocumentNumbers by_amount_alone(const Line& line) const;
  DocumentNumbers without_old_links(const Line& line, DocumentNumbers numbers, Day days) const;
  Closeness closeness_of(const Line& debit) const;
  bool is_sum_with(std::uint64_t id, const LineFit& fit) const;

  const LedgerView& books_;
  const Receivables& receivables_;
  const BookIndex& index_;
  InvoiceNumbers credit_notes_;
  std::map<std::string, DocumentNumbers> references_;
  std::map<Words, Payee> payees_;
  std::map<std::string, std::set<Words>> payees_by_word_;
  std::vector<UnbookedCredit> credits_;
  std::multimap<std::string, std::size_t> credits_by_invoice_;
  std::multimap<Words, std::size_t> credits_by_name_;
  std::map<std::uint64_t, std::string> debited_runs_;  ///< For a confirmed run, the key of the line with its sum.
};

}  // namespace gavel::bank
