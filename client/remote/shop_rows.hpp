// How the marketplace's records look as rows, and what is said of them in a sentence.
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
/// "purchase 4: 2 A lamp for 50.00 EUR: done".
std::string describe(const shop::Purchase& purchase);
/// "sue: 3 up, 1 down".
std::string describe(const customers::Rating& rating);

Section shop_items_section(const std::string& if_empty);
Section purchases_section();

/// A line of a cart beside what is for sale: how many of the wanted units can be had, and for how much.
struct CartRow {
  customers::CartLine line;
  std::optional<products::ShopItem> item;

  bool available() const { return item && item->units >= line.units; }
};
std::vector<CartRow> rows_of_cart(const std::vector<customers::CartLine>& lines,
                                  const std::vector<products::ShopItem>& items);
Section cart_section(const std::vector<CartRow>& cart);
/// Of a cart whose items nobody could ask for.
Section bare_cart_section(const std::vector<customers::CartLine>& lines);
/// What the available lines cost, an amount for each currency: "50.00 EUR, 20.00 USD"; empty for none.
std::string total_of(const std::vector<CartRow>& cart);

/// What a seller sold, a row for each of their lines; and what of it was paid.
Section sales_section(const std::vector<shop::Purchase>& sales);
std::string payout_of(const std::vector<shop::Purchase>& sales, const std::string& seller);

/// "limit", null if there is none.
Row limit_row(const Money& limit);
/// Role, limit and alias.
Row profile_row(const shop::Profile& profile);
std::string describe_profile(const shop::Profile& profile);

}  // namespace gavel::cli
