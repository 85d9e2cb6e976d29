// The books that come from the ledger: the journal, the pickup list, charity receipts and overdue invoices.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "client/house/office/books/books.hpp"
#include "client/house/office/document.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/pickup.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::office {

using Statements = std::vector<ledger::Statement>;

/// Both dates have the form "2027-01-31" and are included. An empty one sets no limit.
struct Period {
  std::string from = {};
  std::string to = {};
};
Result<void> check_period(const Period& period);
std::string day_of(WallTime time, const std::string& zone);

std::vector<ledger::JournalRow> journal_in(const Statements& statements, const Period& period);
/// Such as "output-19". Empty for a row without tax.
std::string tax_code_of(const ledger::JournalRow& row);

/// Collects the journal from documents that arrive in pages. All rows must be known before they can be sorted by time,
/// so it keeps them encoded, in little more memory than their text needs. The rows may be in different currencies.
class JournalBook {
 public:
  explicit JournalBook(Period period = {}, std::vector<ledger::AccountNumber> numbers = {})
      : period_(std::move(period)), numbers_(std::move(numbers)) {}

  JournalBook& add(const Statements& statements);
  /// Moves the rows into the result, which has at least one part.
  Parts<Book> take_parts();

 private:
  struct EncodedRow {
    WallTime time;
    Bytes cells;
  };

  Period period_;
  std::vector<ledger::AccountNumber> numbers_;
  std::vector<EncodedRow> rows_;
};
Document printed_journal(const Parts<Book>& journal, WallTime now);

Book pickup_book(const std::vector<ledger::PickupRow>& rows, Currency currency);
Document printed_pickup_list(const std::vector<ledger::PickupRow>& rows, const SaleRecords& records,
                             const ledger::Issuer& issuer, WallTime now);

/// Whether the invoice has a balance and no card payment in progress, and its due date is before today.
bool is_overdue(const ledger::Statement& statement, WallTime now);
/// Whether a charity has issued the invoice, and the buyer has paid it.
bool has_receipt(const ledger::Statement& statement, const ledger::Disputes& disputes = {});
/// One row for each invoice that is overdue, or that has a receipt.
Book reminders_book(const Statements& statements, WallTime now);
Book receipts_book(const Statements& statements, const ledger::Disputes& disputes);

}  // namespace gavel::office
