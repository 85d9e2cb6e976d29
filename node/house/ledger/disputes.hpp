// Finds the card disputes that affect an invoice. Offsets can have moved the disputed money there from other invoices.
#pragma once

#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

/// The sum of the disputes in this state. It covers all invoices that offsets link within a sale. From feature level
/// 6, it also covers the invoices of other sales from which money came.
Amount disputed_amount(const Store& store, DocumentId invoice, payment::DisputeState state, Level level);
Disputes open_disputes(const Store& store, const std::vector<Statement>& statements, Level level);

}  // namespace gavel::ledger
