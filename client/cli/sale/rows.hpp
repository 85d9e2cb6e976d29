// How a sale's records look as rows, and what is said of them in a sentence.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/print/rows.hpp"
#include "common/base/print.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::cli {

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

  Row row = Row::object();

 private:
  Currency currency_;
};
/// With a column for each of these keys, which have spaces between them.
Section sale_section(const char* name, const std::string& keys, const std::string& if_empty = {});
/// "KEY  value" for each of these keys that has one, a line each.
std::string as_lines(const Row& row, const std::string& keys);

SaleRow sale_row(const sale::SaleView& view);
/// When the sale was restored from a backup, and the series of invoices that began then.
Row restore_rows(const sale::SaleView& view);
/// "winter-0007", or "winter-R7K2-0001" after a restore; empty for 0.
std::string invoice_name(const sale::SaleView& view, std::uint32_t number);
SaleRow lot_row(const std::string& sale, const sale::LotView& lot, const std::string& title = {});
/// With what everybody may know of its terms.
SaleRow lot_row(const std::string& sale, const sale::LotEntry& lot, WallTime now);
SaleRow bid_row(const sale::Offer& bid, const sale::Bids& among, Currency currency);

/// A falling price as it is by now.
sale::LotView view_at(const sale::LotEntry& lot, WallTime now);
/// "winter/12A: 120.00 EUR, paddle 3 leads, reserve not met".
std::string describe_lot(const std::string& sale, const sale::LotView& lot);
std::string describe_note(const sale::Note& note);
/// "4m10s", "in 2h", "going once", "sold".
std::string time_left(const sale::LotView& lot, WallTime now);

/// "25%, 20% of what is above 1000.00".
std::string print_bands(const sale::Bands& bands, Currency currency);
/// As they are typed.
std::string print_steps(const sale::Steps& steps, Currency currency);
std::string print_rate(sale::Rate rate);
/// Stands for the key that signs a sale's receipts.
std::string signer_name(BytesView signer);
/// Cut or padded to that width.
std::string fitted(const std::string& text, std::size_t width);

}  // namespace gavel::cli
