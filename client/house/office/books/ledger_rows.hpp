// The ledger's records as rows of tables and JSON output.
#pragma once

#include <string>

#include "client/house/office/books/sale_row.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/pickup.hpp"

namespace gavel::office {

/// An invoice or a credit note, with the keys of `gavel sale invoices`. Amounts are as the document prints them.
cli::Row invoice_row(const ledger::Statement& statement);
/// A settlement or its correction. Amounts that the consignor pays are negative.
cli::Row settlement_row(const ledger::Statement& statement);
/// A document of any kind.
cli::Row document_row(const ledger::Statement& statement);
cli::Row line_row(const ledger::Line& line, Currency currency);
cli::Row payment_row(const ledger::Payment& payment, Currency currency);

cli::Row extra_row(const ledger::Extra& extra, Currency currency);
cli::Row agreement_row(const ledger::Agreement& agreement, Currency currency);
FlatRow pickup_row(const ledger::PickupRow& row, Currency currency);
cli::Row summary_row(const ledger::Summary& summary);

cli::Row issuer_row(const ledger::Issuer& issuer);
cli::Row treatment_row(const ledger::Treatment& treatment);
/// Everything but the treatments and the rules.
cli::Row tax_table_row(const ledger::TaxTable& table);

}  // namespace gavel::office
