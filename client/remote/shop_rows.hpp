// Formats the shop's records as table rows and one-line descriptions.
#pragma once

#include <string>
#include <vector>

#include "client/print/rows.hpp"
#include "common/wire/shop/customers.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::cli {

Row row(const products::ShopItem& item);
Row row(const shop::Purchase& purchase);
Row row(const products::Delivery& delivery);
Row row(const customers::Rating& rating);

/// "item 7: A lamp (used), 25.00 EUR, 3 left, sold by sue".
std::string describe(const products::ShopItem& item);
/// "purchase 4 is done: 2 × A lamp for 50.00 EUR".
std::string describe(const shop::Purchase& purchase);
/// "sue: 3 up, 1 down".
std::string describe(const customers::Rating& rating);

Section shop_items_section(const std::string& if_empty);
Section purchases_section();

/// A cart line with the item's current price and stock, if the item exists.
struct CartRow {
  customers::CartLine line;
  std::optional<products::ShopItem> item;

  bool available() const { return item && item->units >= line.units; }
};
std::vector<CartRow> rows_of_cart(const std::vector<customers::CartLine>& lines,
                                  const std::vector<products::ShopItem>& items);
Section cart_section(const std::vector<CartRow>& cart);
/// Shows only item IDs and units, for when the items could not be read.
Section bare_cart_section(const std::vector<customers::CartLine>& lines);
/// The cost of the available lines in each currency, such as "50.00 EUR, 20.00 USD". Empty if there are none.
std::string total_of(const std::vector<CartRow>& cart);

/// A seller's sales, with one row for each purchase line. payout_of() sums the paid lines.
Section sales_section(const std::vector<shop::Purchase>& sales);
std::string payout_of(const std::vector<shop::Purchase>& sales, const std::string& seller);

/// A row with the key "limit", which is null if there is no limit.
Row limit_row(const Money& limit);
/// Role, limit and alias.
Row profile_row(const shop::Profile& profile);
std::string describe_profile(const shop::Profile& profile);

}  // namespace gavel::cli
