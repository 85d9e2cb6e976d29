// Builds documents that are not numbered yet, for invoices.cpp, settlements.cpp and corrections.cpp.
#pragma once

#include <string>
#include <vector>

#include "common/house/ledger/books.hpp"
#include "common/house/ledger/standing_lines.hpp"

namespace gavel::ledger {

/// Compares the names in the sale. Unlike an ID, a name is the same before and after the party's details are loaded.
bool have_same_name(const Party& one, const Party& other);
/// Compares the keys. Below feature level 4 there are none, and the names decide.
bool is_same_consignor(const Party& one, const Party& other);
/// Whether the invoice belongs to the buyer who has this paddle. With keys, it may show another of their paddles.
bool is_billed_to(const Document& invoice, Paddle paddle, const Party& buyer);
/// Compares two holders of one paddle. They can differ, because a restored sale can give a paddle to another bidder.
bool is_same_buyer(const Party& one, const Party& other);
/// The results in the order of their lot numbers.
std::vector<const LotResult*> in_lot_order(const std::vector<LotResult>& results);
const std::string& language_of(const Party& party, const Settings& settings);

/// An invoice or a settlement without lines.
Document draft_for(const Books& books, DocumentKind kind, const Party& party, WallTime now);
/// Appends copies of `head` with at most kMaxLines of these lines each.
void append_drafts(std::vector<Document>& drafts, const Document& head, const std::vector<Line>& lines);

/// A credit note or a settlement correction without lines. It names the same parties as the original.
Document draft_correction(const Document& original, const std::string& reason, WallTime now);
/// The correction that cancels these lines of a document. It also reverses the allowances that were granted on them.
Document cancelling(const Books& books, const Statement& original, std::vector<const Line*> lines,
                    const std::string& reason, WallTime now);

}  // namespace gavel::ledger
