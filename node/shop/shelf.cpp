#include "node/shop/shelf.hpp"

#include "node/shop/purchase_book.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {
namespace {

using products::ShopItem;

std::string joined(const std::vector<std::string>& words) {
  std::string text;
  for (const auto& word : words) text += (text.empty() ? "" : " ") + word;
  return text;
}

std::vector<std::string> parted(std::string_view text) {
  std::vector<std::string> words;
  while (!text.empty()) {
    const auto end = std::min(text.find(' '), text.size());
    words.emplace_back(text.substr(0, end));
    text.remove_prefix(std::min(end + 1, text.size()));
  }
  return words;
}

ItemRow item_row(const ShopItem& item) {
  return {item.id,
          item.seller,
          item.name,
          item.category,
          joined(item.keywords),
          item.condition,
          item.price.minor,
          std::string(item.price.currency.code()),
          item.units,
          item.thumbs_up,
          item.thumbs_down};
}

ShopItem item_of(const ItemRow& row) {
  return {row.id,
          row.seller,
          row.name,
          row.category,
          parted(row.keywords),
          row.condition,
          money(row.price, row.currency),
          row.units,
          row.thumbs_up,
          row.thumbs_down};
}

}  // namespace

Shelf::Shelf(SQLite::Database& database, RowSum& sum)
    : items_(database, sum, "CREATE INDEX IF NOT EXISTS items_by_seller ON items (seller, id);"),
      feedback_(database, sum),
      words_(database, sum),
      by_seller_(database, "WHERE seller = ? AND id >= ? ORDER BY id LIMIT ?"),
      last_(database, "SELECT max(id) FROM items") {}

std::optional<ShopItem> Shelf::find(std::uint64_t id) const {
  const auto row = items_.find(id);
  if (!row) return {};
  return item_of(*row);
}

void Shelf::add(ShopItem& item) {
  item.id = last_.value_or(std::uint64_t{0}) + 1;
  items_.insert(item_row(item));
  if (item.units > 0) words_.add(folded(item.category), folded_words(item.keywords), item.id);
}

void Shelf::update(const ShopItem& before, const ShopItem& now) {
  items_.update(item_row(before), item_row(now));
  if (before.units == 0 && now.units > 0)
    words_.add(folded(now.category), folded_words(now.keywords), now.id);
  else if (before.units > 0 && now.units == 0 && !broken(Mistake::finds_sold_out))
    words_.remove(folded(now.category), folded_words(now.keywords), now.id);
}

bool Shelf::count_feedback(const ShopItem& item, const std::string& buyer, bool up) {
  if (feedback_.find(item.id, buyer)) return false;
  feedback_.insert({item.id, buyer, up});
  ShopItem now = item;
  ++(up ? now.thumbs_up : now.thumbs_down);
  update(item, now);
  return true;
}

std::vector<ShopItem> Shelf::of_seller(const std::string& seller, std::uint64_t from, std::size_t limit) const {
  std::vector<ShopItem> items;
  by_seller_.each([&items](const ItemRow& row) { items.push_back(item_of(row)); }, seller, from, limit);
  return items;
}

products::Found Shelf::search(const products::Search& search) const {
  const auto ranks = words_.search(folded(search.category), folded_words(search.keywords), search.after,
                                   products::kPage + 1, search.cases);
  products::Found found;
  for (const auto& rank : ranks) {
    if (found.items.size() == products::kPage) {
      found.next = products::Rank{found.matches.back(), found.items.back().id};
      break;
    }
    if (auto item = find(rank.item)) {
      found.items.push_back(*std::move(item));
      found.matches.push_back(rank.matches);
    }
  }
  return found;
}

products::Categories Shelf::categories(const std::string& after) const {
  products::Categories page;
  auto next = words_.category_after(folded(after));
  for (; next && page.categories.size() < products::kPage; next = words_.category_after(*next))
    page.categories.push_back(*next);
  if (next) page.next = page.categories.back();
  return page;
}

}  // namespace gavel::shop
