// Formats a sale's records as table rows and one-line descriptions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "client/house/office/books/sale_row.hpp"
#include "client/house/office/invoice.hpp"
#include "client/print/rows.hpp"
#include "common/base/print.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::cli {

using office::bid_row, office::invoice_name, office::print_bands, office::print_rate, office::print_steps;
using office::SaleRow;

/// A table with one column for each of the space-separated keys.
Section sale_section(const char* name, const std::string& keys, const std::string& if_empty = {});
/// Whether the key names a lot field that can have several lines.
bool is_paragraphs(const std::string& key);
/// One line "KEY  value" for each of these keys that has a value. Omits lot fields of several lines.
std::string as_lines(const Row& row, const std::string& keys);

SaleRow sale_row(const sale::SaleView& view, bool draft = false);
/// When the sale was restored from a backup, and the series of invoices that began then.
Row restore_rows(const sale::SaleView& view);
SaleRow lot_row(const std::string& sale, const sale::LotView& lot, const std::string& title = {});
/// Also includes the lot's public terms.
SaleRow lot_row(const std::string& sale, const sale::LotEntry& lot, WallTime now);
/// The name or URL of the picture that the lot shows first; empty if it has none.
std::string first_picture(const sale::LotEntry& lot);

/// The lot's view, with a Dutch auction's price updated to `now`.
sale::LotView view_at(const sale::LotEntry& lot, WallTime now);
/// "winter/12A: open, high bid 120.00 EUR from paddle 3, reserve not met".
std::string describe_lot(const std::string& sale, const sale::LotView& lot);
std::string describe_note(const sale::Note& note);
/// "4m10s", "in 2h", "going once", "sold".
std::string time_left(const sale::LotView& lot, WallTime now);

/// A short identifier for the key that signs a sale's receipts.
std::string signer_name(BytesView signer);
/// Cut or padded to that width.
std::string fitted(const std::string& text, std::size_t width);

}  // namespace gavel::cli
