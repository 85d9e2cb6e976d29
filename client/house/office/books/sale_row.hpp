// Builds the rows of a sale's tables and JSON output.
#pragma once

#include <string>
#include <string_view>

#include "client/house/office/books/flat_row.hpp"
#include "client/house/office/lot_fields.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::office {

/// Builds a row in which 0 and nothing are null wherever they mean "none".
class SaleRow {
 public:
  explicit SaleRow(Currency currency = {}) : currency_(currency) {}
  SaleRow& text(const char* key, std::string_view value);
  SaleRow& count(const char* key, std::uint64_t value);
  /// A paddle, a bid or an invoice.
  SaleRow& number(const char* key, std::uint64_t value);
  SaleRow& flag(const char* key, bool value);
  SaleRow& time(const char* key, WallTime value);
  SaleRow& span(const char* key, Duration value);
  /// With KEY_minor and the currency beside it.
  SaleRow& money(const char* key, sale::Amount value);
  SaleRow& money_if_any(const char* key, sale::Amount value);
  SaleRow& charges(const sale::Charges& charges);
  /// Adds every field of the lot that has this use, such as kExported.
  SaleRow& fields(const sale::LotTerms& lot, unsigned use);

  FlatRow row;

 private:
  Currency currency_;
};

SaleRow bid_row(const sale::Offer& bid, const sale::Bids& among, Currency currency);

/// "25%, 20% of what is above 1000.00".
std::string print_bands(const sale::Bands& bands, Currency currency);
/// "5.00 100.00:10.00", which parse_steps() reads.
std::string print_steps(const sale::Steps& steps, Currency currency);

}  // namespace gavel::office
