// The ledger's invoices and bank payments, indexed for the matcher.
#pragma once

#include <map>
#include <set>

#include "client/house/office/bank/duplicates.hpp"
#include "client/house/office/bank/invoice_numbers.hpp"
#include "client/house/office/bank/matcher.hpp"

namespace gavel::bank {

using Words = std::set<std::string>;
/// Positions in Receivables::invoices.
using InvoiceList = std::vector<std::size_t>;

struct Receivable {
  const ledger::Document* document = nullptr;
  ledger::Amount balance = 0;
  ledger::Amount left = 0;  ///< The balance, less what the matcher has given to lines.
  bool is_cancelled = false;
  std::size_t buyer = 0;
  std::vector<ledger::TransferId> transfers = {};
};

struct Buyer {
  std::set<Words> names = {};
  InvoiceList invoices = {};

  bool is_named_in(const Words& text) const;
  /// Whether the text has part of a name, such as the surname.
  bool is_hinted_at(const Words& text) const;
};

/// Money that came in by bank transfer or by cheque.
struct ReceivedTransfer {
  ledger::TransferId id = 0;
  Day day = 0;  ///< The bank's booking date, if a statement has shown it.
  Money amount = {};
  std::string reference = {};
  InvoiceList invoices = {};
  SeenSources sources = {};  ///< Of its bank lines. Empty if staff have only typed it.
  bool is_reversed = false;
  bool is_exact_match = false;
  bool is_taken = false;  ///< The matcher has found its line.
};

struct Receivables {
  /// `books` must outlive this.
  explicit Receivables(const LedgerView& books);

  std::set<std::size_t> buyers_named_in(const Words& text) const;
  /// Finds names such as "J SMITH".
  std::set<std::size_t> buyers_abbreviated_in(std::string_view text) const;
  /// The settlements that were paid out with a reference that these words contain.
  InvoiceList payouts_named_in(const std::vector<std::string>& words) const;

  std::vector<Receivable> invoices;
  std::vector<Buyer> buyers;
  std::map<ledger::TransferId, ReceivedTransfer> transfers;
  InvoiceNumbers numbers;
  std::vector<const ledger::Document*> settlements;
  InvoiceNumbers settlement_numbers;
  Day first_open_day = 0;  ///< 0 if no period is closed.

 private:
  void add_payments(const ledger::Statement& statement, const std::map<std::uint64_t, ledger::TransferId>& transfer_of);
  void add_settlement(const ledger::Statement& statement);
  void index_buyers();

  std::multimap<std::string, std::size_t> buyers_by_rarest_word_;
  std::multimap<std::pair<std::string, char>, std::size_t> buyers_by_word_and_initial_;
  std::map<std::string, InvoiceList> settlements_by_reference_;
};

Words word_set(std::string_view text);
/// The words of a text in their order, without titles and legal forms.
std::vector<std::string> words_without_titles(std::string_view text);
Words name_words(const std::string& name);
/// Whether the stored name or text has the number of one of the line's settlements.
bool has_settlement_number(const ledger::StatementLine& line);

/// A payment's reference as a key for find_reference(). Empty if it could appear in any text.
std::string searchable_reference(std::string_view reference);

/// The value of the first reference that consecutive words spell, or an empty one.
template <class Value>
Value find_reference(const std::map<std::string, Value>& references, const std::vector<std::string>& words) {
  for (auto first = words.begin(); first != words.end(); ++first) {
    std::string reference;
    for (auto word = first; word != words.end(); ++word) {
      reference += *word;
      const auto found = references.lower_bound(reference);
      if (found == references.end() || !found->first.starts_with(reference)) break;
      if (found->first == reference) return found->second;
    }
  }
  return {};
}

}  // namespace gavel::bank
