// Dates the entries that the ledger books by itself because of a payment.
#pragma once

#include <map>
#include <vector>

#include "node/house/ledger/document_table.hpp"

namespace gavel::ledger {

/// The time of a command's latest payment on each document. None is in the closed period.
using PaymentTimes = std::map<DocumentId, WallTime>;

/// The earliest time for such an entry: just after the document and all its corrections. A row with
/// the same time as its document would appear on the original PDF.
WallTime after_issue_of(const DocumentTable& documents, DocumentId id);

/// `rows` are pairs with the present time. A pair that concerns a document of `causes` gets that payment's time, but
/// precedes neither its documents nor the money that it moves.
std::vector<Payment> dated_by_cause(std::vector<Payment> rows, const PaymentTimes& causes,
                                    const DocumentTable& documents);

}  // namespace gavel::ledger
