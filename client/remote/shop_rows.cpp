#include "client/remote/shop_rows.hpp"

#include <algorithm>
#include <limits>
#include <map>

namespace gavel::cli {
namespace {

/// Units times price. It saturates on overflow.
Money price_of(std::uint64_t units, Money price) {
  std::int64_t minor = 0;
  if (__builtin_mul_overflow(price.minor, units, &minor)) minor = std::numeric_limits<std::int64_t>::max();
  return {minor, price.currency};
}

/// Sums by currency.
class Sums {
 public:
  void add(Money amount) {
    auto& sum = sums_.try_emplace(std::string(amount.currency.code()), Money{0, amount.currency}).first->second;
    sum = checked_add(sum, amount).value_or(Money{std::numeric_limits<std::int64_t>::max(), amount.currency});
  }
  std::string in_words() const {
    std::vector<std::string> words;
    for (const auto& [code, sum] : sums_) words.push_back(format(sum));
    return joined(words);
  }

 private:
  std::map<std::string, Money> sums_;
};

bool is_paid(shop::PurchaseState state) {
  return state == shop::PurchaseState::paid || state == shop::PurchaseState::done;
}

std::string things_in(const shop::Purchase& purchase, const char* times = " ") {
  std::vector<std::string> things;
  for (const auto& line : purchase.lines) things.push_back(std::to_string(line.units) + times + harmless(line.name));
  return joined(things);
}

}  // namespace

Row row(const products::ShopItem& item) {
  return with_minor_units({{"item", item.id},
                           {"name", item.name},
                           {"category", item.category},
                           {"keywords", item.keywords},
                           {"condition", words_for(item.condition)},
                           {"price", format(item.price)},
                           {"units", item.units},
                           {"seller", item.seller},
                           {"thumbs_up", item.thumbs_up},
                           {"thumbs_down", item.thumbs_down}},
                          {{"price", item.price}});
}

Row row(const shop::Purchase& purchase) {
  Row lines = Row::array();
  for (const auto& line : purchase.lines)
    lines.push_back(with_minor_units({{"item", line.item == 0 ? Row() : Row(line.item)},
                                      {"name", line.name},
                                      {"seller", line.seller},
                                      {"units", line.units},
                                      {"price", format(line.price)}},
                                     {{"price", line.price}}));
  return with_minor_units({{"purchase", purchase.number},
                           {"time", iso(purchase.made)},
                           {"state", words_for(purchase.state)},
                           {"total", format(purchase.total)},
                           {"buyer", purchase.buyer},
                           {"what", things_in(purchase)},
                           {"lines", lines},
                           {"due", purchase.due == WallTime{} ? Row() : Row(iso(purchase.due))},
                           {"key", purchase.key}},
                          {{"total", purchase.total}});
}

Row row(const products::Delivery& delivery) {
  Row out{{"deliver_to", nullptr}, {"recipient", nullptr}, {"shipped", nullptr}, {"shipments", Row::array()}};
  if (const auto& to = delivery.recipient) {
    const people::Address& address = to->address;
    std::vector<std::string> parts{to->name,       address.street,  address.postcode, address.city,
                                   address.region, address.country, to->phone};
    std::erase(parts, "");
    std::string line = joined(parts);
    std::ranges::replace(line, '\n', ' ');
    out["deliver_to"] = line;
    out["recipient"] = {{"name", to->name},     {"street", address.street}, {"postcode", address.postcode},
                        {"city", address.city}, {"region", address.region}, {"country", address.country},
                        {"phone", to->phone}};
  }
  for (const products::Shipment& one : delivery.shipments) {
    out["shipped"] = iso(one.shipped);
    out["shipments"].push_back({{"seller", one.seller}, {"time", iso(one.shipped)}, {"tracking", one.tracking}});
  }
  return out;
}

Row row(const customers::Rating& rating) {
  return {{"seller", rating.seller}, {"thumbs_up", rating.thumbs_up}, {"thumbs_down", rating.thumbs_down}};
}

std::string describe(const products::ShopItem& item) {
  return "item " + std::to_string(item.id) + ": " + harmless(item.name) + " (" +
         std::string(words_for(item.condition)) + "), " + format(item.price) + ", " + std::to_string(item.units) +
         " left, sold by " + harmless(item.seller);
}

std::string describe(const shop::Purchase& purchase) {
  return "purchase " + std::to_string(purchase.number) + " is " + std::string(words_for(purchase.state)) + ": " +
         things_in(purchase, " × ") + " for " + format(purchase.total);
}

std::string describe(const customers::Rating& rating) {
  return harmless(rating.seller) + ": " + std::to_string(rating.thumbs_up) + " up, " +
         std::to_string(rating.thumbs_down) + " down";
}

Section shop_items_section(const std::string& if_empty) {
  return {"items",
          {{"item", "ITEM"},
           {"name", "NAME"},
           {"category", "CATEGORY"},
           {"condition", "CONDITION"},
           {"price", "PRICE"},
           {"units", "LEFT"},
           {"seller", "SELLER"},
           {"thumbs_up", "UP"},
           {"thumbs_down", "DOWN"}},
          {},
          if_empty};
}

Section purchases_section() {
  return {"purchases",
          {{"purchase", "PURCHASE"},
           {"time", "TIME", moment_in},
           {"what", "WHAT"},
           {"total", "TOTAL"},
           {"state", "STATE"},
           {"due", "TO BE PAID UNTIL", moment_in}},
          {},
          "no purchases yet; find items with: gavel shop search"};
}

std::vector<CartRow> rows_of_cart(const std::vector<customers::CartLine>& lines,
                                  const std::vector<products::ShopItem>& items) {
  std::vector<CartRow> cart;
  for (const auto& line : lines) {
    const auto at = std::find_if(items.begin(), items.end(), [&](const auto& item) { return item.id == line.item; });
    cart.push_back({line, at == items.end() ? std::nullopt : std::optional(*at)});
  }
  return cart;
}

Section cart_section(const std::vector<CartRow>& cart) {
  Section section{"cart",
                  {{"item", "ITEM"},
                   {"name", "NAME"},
                   {"units", "UNITS"},
                   {"price", "PRICE"},
                   {"seller", "SELLER"},
                   {"state", "STATE"}},
                  {},
                  "the cart is empty; add an item with: gavel shop cart add ITEM"};
  for (const auto& [line, item] : cart) {
    Row one{{"item", line.item}, {"name", Row()}, {"units", line.units}, {"price", Row()}, {"seller", Row()}};
    if (item) {
      one["name"] = item->name;
      one["price"] = format(item->price);
      one["seller"] = item->seller;
      one = with_minor_units(std::move(one), {{"price", item->price}});
    }
    const std::uint64_t left = item ? item->units : 0;
    one["left"] = left;
    one["available"] = left >= line.units;
    one["state"] = left >= line.units ? "available" : left == 0 ? "gone" : "only " + std::to_string(left) + " left";
    section.rows.push_back(std::move(one));
  }
  return section;
}

Section bare_cart_section(const std::vector<customers::CartLine>& lines) {
  Section section = cart_section(rows_of_cart(lines, {}));
  section.columns = {{"item", "ITEM"}, {"units", "UNITS"}};
  for (Row& row : section.rows)
    for (const char* unknown : {"left", "available", "state"}) row[unknown] = Row();
  return section;
}

std::string total_of(const std::vector<CartRow>& cart) {
  Sums sums;
  for (const auto& one : cart)
    if (one.available()) sums.add(price_of(one.line.units, one.item->price));
  return sums.in_words();
}

Section sales_section(const std::vector<shop::Purchase>& sales) {
  Section section{"sales",
                  {{"purchase", "PURCHASE"},
                   {"time", "TIME", moment_in},
                   {"item", "ITEM"},
                   {"name", "NAME"},
                   {"units", "UNITS"},
                   {"amount", "AMOUNT"},
                   {"buyer", "BUYER"},
                   {"state", "STATE"}},
                  {},
                  "nothing sold yet; list your items with: gavel shop list"};
  for (const auto& sale : sales)
    for (const auto& line : sale.lines) {
      const Money amount = price_of(line.units, line.price);
      section.rows.push_back(with_minor_units({{"purchase", sale.number},
                                               {"time", iso(sale.made)},
                                               {"item", line.item == 0 ? Row() : Row(line.item)},
                                               {"name", line.name},
                                               {"units", line.units},
                                               {"amount", format(amount)},
                                               {"buyer", sale.buyer},
                                               {"seller", line.seller},
                                               {"state", words_for(sale.state)},
                                               {"paid", is_paid(sale.state)}},
                                              {{"amount", amount}}));
    }
  return section;
}

std::string payout_of(const std::vector<shop::Purchase>& sales, const std::string& seller) {
  Sums sums;
  for (const auto& sale : sales)
    for (const auto& line : sale.lines)
      if (is_paid(sale.state) && line.seller == seller) sums.add(price_of(line.units, line.price));
  return sums.in_words();
}

Row limit_row(const Money& limit) {
  if (limit.minor == 0) return {{"limit", Row()}};
  return with_minor_units({{"limit", format(limit)}}, {{"limit", limit}});
}

Row profile_row(const shop::Profile& profile) {
  Row all{{"role", role_name(profile)}, {"alias", profile.alias.empty() ? Row() : Row(profile.alias)}};
  all.update(limit_row(profile.limit));
  return all;
}

std::string describe_profile(const shop::Profile& profile) {
  return "role " + std::string(role_name(profile)) +
         (profile.limit.minor == 0 ? ", no limit" : ", limit " + format(profile.limit)) +
         (profile.alias.empty() ? "" : ", alias " + harmless(profile.alias));
}

}  // namespace gavel::cli
