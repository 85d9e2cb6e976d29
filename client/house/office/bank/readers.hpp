// The formats behind read_statement_file(). Each reader appends to the file's statements.
#pragma once

#include "client/house/office/bank/statement.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::bank {

/// Appends nothing for another kind of XML. Reduces `lines_left` by the lines that it reads.
Result<void> read_camt(std::string text, StatementFile& file, std::size_t& lines_left);
/// Empty if an XML file declares none, or declares Unicode, which needs no name.
std::string declared_encoding(BytesView xml);
Result<sheet::Sheet> table_in_csv(const std::string& text);
Result<sheet::Sheet> sheet_with_transfers(BytesView workbook);
Result<void> read_bank_table(const sheet::Sheet& table, ReadOptions options, const HouseFacts& house,
                             StatementFile& file);

/// Sets the source, and the key without its count. `layout` is empty for CAMT.
void identify_line(Line& line, const std::string& account, const std::string& layout = {});
/// Lists each line in `file.lines`, unless an earlier statement has it.
void merge_statements(StatementFile& file);

/// Whether the bank's wording says that it has returned a transfer. CSV has no other mark for that.
bool mentions_return(std::string_view text);

tl::unexpected<Error> too_many_lines();
/// The question for a file whose dates or balances do not fit its stored layout.
std::string contradiction_of(const std::string& what);

}  // namespace gavel::bank
