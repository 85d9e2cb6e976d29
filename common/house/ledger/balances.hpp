// A customer's open documents, and the pairs of payment rows that move money between them.
#pragma once

#include <array>
#include <vector>

#include "common/wire/ledger/transfers.hpp"

namespace gavel::ledger {

OpenDocument as_open_document(const Statement& statement);

/// What can be set against `document` from the same customer's open documents, in their order. For a settlement that is
/// due, these are the debts to deduct from its payout.
std::vector<TransferPart> possible_offsets(const OpenDocument& document, const std::vector<OpenDocument>& open);
Amount sum_of(const std::vector<TransferPart>& parts);

/// A row of `amount` for `one`, and its counterpart for `other`. Between an invoice and a settlement, it is a netting.
std::array<Payment, 2> offset_rows(const Document& one, const Document& other, Amount amount, WallTime time);
/// The sums of a document's offset and netting rows for each other document, latest first. Sums of 0 are left out.
std::vector<TransferPart> offsets_by_counterpart(const Statement& statement);

}  // namespace gavel::ledger
