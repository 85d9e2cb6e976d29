// Lays out the ledger's documents. The CLI, the web server and the mail adapter all print these layouts.
#pragma once

#include <map>
#include <string>

#include "client/house/office/document.hpp"
#include "client/house/office/language.hpp"
#include "common/wire/ledger/records.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::office {

struct PrintOptions {
  Brand brand = {};                              ///< Without a name, the issuer's name is printed.
  std::map<std::string, Bytes> thumbnails = {};  ///< By lot number.
  std::string language = {};                     ///< Empty: the recipient's.
  bool as_issued = false;                        ///< Leaves out later payments and corrections.
};

/// Lays out an invoice, a credit note, a settlement or its correction.
Document ledger_document(const ledger::Statement& statement, const PrintOptions& options = {});
Document reminder_document(const ledger::Statement& invoice, WallTime now, const PrintOptions& options = {});
/// Removes the lines that the invoice's credit notes cancel, and adds their other lines. What was written off or is
/// still open becomes an allowance, so that a receipt states only money that arrived.
ledger::Statement after_corrections(ledger::Statement invoice, const std::vector<ledger::Statement>& all);
/// A charity's acknowledgment of a paid invoice.
Document receipt_document(const ledger::Statement& invoice, const PrintOptions& options = {});
/// Confirms the payments on one buyer's invoices in one sale. There must be at least one. A charity's receipt also
/// states the deductible part, but only if `corrections` contains all credit notes of these invoices.
Document payment_receipt(std::span<const ledger::Statement> invoices, WallTime now, const PrintOptions& options = {},
                         const std::vector<ledger::Statement>& corrections = {});
/// `caption` is a key of the language files.
AddressBlock address_block(const Language& words, std::string_view caption, const ledger::Party& party,
                           bool with_contacts);
Language language_of(const ledger::Document& document);

// For invoices in the form of the released sale messages.

/// "winter-0007", or "winter-R7K2-0001" after a restore; empty for 0.
std::string invoice_name(const sale::SaleView& view, std::uint32_t number);
/// These prefer the number that the ledger gave to the invoice, or to the one that it corrects.
std::string invoice_name(const sale::SaleView& view, const sale::Invoice& invoice);
std::string corrected_name(const sale::SaleView& view, const sale::Invoice& invoice);
/// "2026-12-20", in the zone in which the invoice was issued. `cluster_zone` applies if the invoice records none.
std::string invoice_date(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone);
ledger::Statement statement_of(const sale::SaleView& view, const sale::Invoice& invoice,
                               const std::string& cluster_zone);

}  // namespace gavel::office
