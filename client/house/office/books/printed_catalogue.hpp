// Lays out the catalogue that is handed out to bidders.
#pragma once

#include "client/house/office/books/books.hpp"
#include "client/house/office/document.hpp"
#include "client/house/office/language.hpp"

namespace gavel::office {

/// The cover shows the sale's cover picture if `records.pictures` has its large copy, and otherwise the lot with the
/// highest estimate.
Document printed_catalogue(const SaleRecords& records, WallTime now);

/// "€200–€300", or one amount. Empty if the lot has no estimate.
std::string estimate_of(const sale::LotTerms& lot, Currency currency, const Language& words);
/// Empty if the lot has no picture in `records.pictures`.
Bytes picture_of(const SaleRecords& records, const sale::LotTerms& lot);

}  // namespace gavel::office
