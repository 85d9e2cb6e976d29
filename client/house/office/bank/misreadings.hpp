// Recognizes the lines that an earlier import has read in the wrong code page. A line's key includes its name and its
// text, so the same transfer would otherwise get a second key.
#pragma once

#include "client/house/office/bank/statement.hpp"

namespace gavel::bank {

/// Versions up to 1.8.0 assumed this for every file that was not Unicode.
inline constexpr const char* kFormerDefaultEncoding = "windows-1252";

/// Turns a file, or a member of a ZIP file, into text. `encoding` is the one that is named for it, if any.
using Decoder = std::function<Result<std::string>(BytesView bytes, const std::string& encoding)>;

/// Gives each new line the key that the ledger has for it, if a wrong decoder yields that key. `read_again` returns the
/// file's lines as that decoder makes them. Their text is never used.
void keep_imported_keys(StatementFile& file, const HouseFacts& house,
                        const std::function<std::vector<Line>(const Decoder&)>& read_again);

}  // namespace gavel::bank
