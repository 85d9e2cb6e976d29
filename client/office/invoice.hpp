// Names, dates and lays out invoices and credit notes. The CLI and the web server print the same document.
#pragma once

#include <string>

#include "client/office/document.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::office {

/// "winter-0007", or "winter-R7K2-0001" after a restore; empty for 0.
std::string invoice_name(const sale::SaleView& view, std::uint32_t number);
/// "2026-12-20", in the zone in which the invoice was issued. `cluster_zone` applies if the invoice records none.
std::string invoice_date(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone);
Document invoice_document(const sale::SaleView& view, const sale::Invoice& invoice, const std::string& cluster_zone,
                          Language language = Language::english);

/// "7.7%".
std::string print_rate(sale::Rate rate);

}  // namespace gavel::office
