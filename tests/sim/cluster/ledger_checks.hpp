// What must hold of the ledger once a sale is over, billed and settled.
#pragma once

#include "node/house/ledger/ledger_service.hpp"
#include "node/house/sale/sale_book.hpp"
#include "tests/sim/cluster/payment_house.hpp"

namespace gavel::sim {

/// The sale gets this letterhead after its last document, so no document may show it.
inline constexpr const char* kLaterLetterhead = "A new owner";

/// Throws a Violation. `cash` is the sum of the cash payments and refunds that clients saw accepted, if known.
void check_ledger(const ledger::LedgerService& service, const sale::SaleBook& book,
                  const PaymentHouse::Journal& journal, std::optional<sale::Amount> cash);

/// Throws a Violation if an invoice is being charged twice. This holds at every moment of a run.
void check_pending_charges(const SQLite::Database& ledger);

}  // namespace gavel::sim
