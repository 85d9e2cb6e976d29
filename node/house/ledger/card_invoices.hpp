// Follows a card payment's money from its invoice to others. A reissue or an excess moves that money with offsets,
// while refunds and chargebacks are booked on the invoice that the buyer paid.
#pragma once

#include <array>
#include <optional>
#include <string>
#include <vector>

#include "node/house/ledger/card_payments.hpp"
#include "node/house/ledger/document_table.hpp"
#include "node/house/ledger/results.hpp"

namespace gavel::ledger {

/// The invoice, followed by every invoice that offsets connect it with. Empty if the document is not an invoice.
std::vector<cards::InvoiceFunds> linked_invoices(const DocumentTable& documents, const std::string& number);

/// The offsets that carry a refund, a chargeback or its reversal to the linked invoices that have the money now.
std::vector<Payment> offsets_after_card_change(const DocumentTable& documents, const std::string& number, WallTime now);

/// If more was paid back than the linked invoices have, returns the two rows that take back one offset to another sale.
/// The second row is on that sale's document.
std::optional<std::array<Payment, 2>> offset_back_from_other_sale(const DocumentTable& documents,
                                                                  const std::string& number, WallTime now);

/// See cards::Invoices::invoice_for.
std::string invoice_of_lost_payment(const DocumentTable& documents, const Results& results,
                                    const payment::Status& payment);

}  // namespace gavel::ledger
