// The formats behind read_statement_file(). Each reader appends to the file's statements.
#pragma once

#include "client/office/bank/statement.hpp"

namespace gavel::bank {

/// Appends nothing for another kind of XML. Reduces `lines_left` by the lines that it reads.
Result<void> read_camt(BytesView bytes, StatementFile& file, std::size_t& lines_left);
Result<void> read_bank_csv(BytesView bytes, const ReadOptions& options, StatementFile& file);

tl::unexpected<Error> too_many_lines();

}  // namespace gavel::bank
