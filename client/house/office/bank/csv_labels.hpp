// A label is a short cell such as "Transfer" or "Held". It can mark a debit, or money that the bank has not booked, in
// any language. So a label casts doubt on a credit unless its header, its words, the books, a balance or staff explain
// it.
#pragma once

#include <span>

#include "client/house/office/bank/csv_amounts.hpp"

namespace gavel::bank {

/// Decides whether the column has labels, and whether they may be signs or statuses. `body` has all rows of the table.
void judge_labels(ColumnEvidence& column, const CsvColumn& given, std::span<const sheet::SheetRow> body,
                  const HouseFacts& house);

/// Whether the column's two labels look so much like signs that Gavel asks about them.
bool resembles_signs(const ColumnEvidence& column, std::size_t rows);

/// Gives each column the words that staff have explained in earlier files.
void add_stored_words(CsvLayout& layout, const std::vector<sheet::SheetRow>& rows, const ReadOptions& options);

/// Finds the labels of each credit that nothing explains.
LabelFindings check_labels(const TableEvidence& table, const CsvLayout& layout, const AmountReading& reading);

/// Reads one of ReadOptions::booked_words. Fails for a known mark of pending, refunded or outgoing money.
Result<ledger::BankWord> parse_booked_word(const CsvLayout& layout, const std::string& text);

/// True for a label such as "Account number".
bool is_account_label(std::string_view text);

}  // namespace gavel::bank
