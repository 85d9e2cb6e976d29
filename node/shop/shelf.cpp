#include "node/shop/shelf.hpp"

#include <algorithm>
#include <iterator>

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

/// Each word costs a write, so their number is bounded. No description in a real language has this many.
constexpr std::size_t kMostWordsOfItem = 1'000;

std::string searchable_text(const ShopItem& item, const ListingRow& listing) {
  return item.name + ' ' + item.category + ' ' + joined(item.keywords) + ' ' + listing.description;
}

/// The further words that a text has without its apostrophes.
std::vector<std::string> joined_words_in(const std::string& text) {
  const std::string plain = without_apostrophes(text);
  std::vector<std::string> further;
  if (plain != text)
    std::ranges::set_difference(words_in(plain, kMostWordsOfItem), words_in(text, kMostWordsOfItem),
                                std::back_inserter(further));
  return further;
}

std::vector<std::string> searchable_words(const ShopItem& item, const ListingRow& listing, bool is_joined) {
  const std::string text = searchable_text(item, listing);
  std::vector<std::string> words = words_in(text, kMostWordsOfItem);
  if (is_joined) std::ranges::copy(joined_words_in(text), std::back_inserter(words));
  return words;
}

}  // namespace

Shelf::Shelf(SQLite::Database& database, RowSum& sum, Counters& counters)
    : sum_(sum),
      counters_(counters),
      items_(database, sum, "CREATE INDEX IF NOT EXISTS items_by_seller ON items (seller, id);"),
      feedback_(database, sum),
      listings_(database, sum, "CREATE INDEX IF NOT EXISTS listings_by_lot ON item_listings (lot) WHERE lot != ''"),
      by_lot_(database, "WHERE lot != '' AND lot = ?"),
      words_(database, sum),
      by_seller_(database, "WHERE seller = ? AND id >= ? ORDER BY id LIMIT ?"),
      last_(database, "SELECT max(id) FROM items") {}

void Shelf::flush() const {
  for (const auto& [id, row] : unwritten_) items_.update_unsummed(row);
  unwritten_.clear();
}

std::optional<ShopItem> Shelf::find(std::uint64_t id) const {
  if (const auto changed = unwritten_.find(id); changed != unwritten_.end()) return item_of(changed->second);
  const auto row = items_.find(id);
  if (!row) return {};
  return item_of(*row);
}

void Shelf::add(ShopItem& item, ListingRow listing) {
  listing.item = item.id = last_.value_or(std::uint64_t{0}) + 1;
  items_.insert(item_row(item));
  save(listing);
  if (item.units > 0) set_in_stock(item, true);
}

void Shelf::save(const ListingRow& listing) {
  if (const auto before = listings_.find(listing.item)) listings_.remove(*before);
  if (listing.delisted || !listing.description.empty() || !listing.lot.empty()) listings_.insert(listing);
}

void Shelf::set_in_stock(const ShopItem& item, bool in_stock) {
  if (in_stock)
    words_.add(folded(item.category), folded_words(item.keywords), item.id);
  else
    words_.remove(folded(item.category), folded_words(item.keywords), item.id);
  if (item.id <= indexed()) words_.set_text({""}, item.id, in_stock);
}

std::optional<ShopItem> Shelf::find_lot(const std::string& lot) const {
  const auto listing = by_lot_.first(lot);
  return listing ? find(listing->item) : std::nullopt;
}

void Shelf::update(const ShopItem& before, const ShopItem& now) {
  const bool restocked = before.units == 0 && now.units > 0;
  if (auto listing = restocked ? listing_of(now.id) : ListingRow{}; listing.delisted) {
    listing.withheld += now.units;
    return save(listing);
  }
  if (deferred_) {
    sum_.subtract(hash_of(item_row(before)));
    sum_.add(hash_of(unwritten_[now.id] = item_row(now)));
  } else {
    items_.update(item_row(before), item_row(now));
  }
  if (restocked)
    set_in_stock(now, true);
  else if (before.units > 0 && now.units == 0 && !broken(Mistake::finds_sold_out))
    set_in_stock(now, false);
}

ShopItem Shelf::edit(const ShopItem& before, const products::EditItem& edit) {
  ListingRow listing = listing_of(before.id);
  const bool is_joined = before.id <= last_joined();
  const auto former_words = searchable_words(before, listing, is_joined);
  ShopItem now = before;
  now.name = edit.name.value_or(now.name);
  now.category = edit.category.value_or(now.category);
  now.keywords = edit.keywords.value_or(now.keywords);
  listing.description = edit.description.value_or(listing.description);
  if (edit.listed == listing.delisted) {
    listing.delisted = !listing.delisted;
    std::swap(now.units, listing.withheld);
  }
  if (before.units > 0) set_in_stock(before, false);
  // An update of the row leaves the texts as they are, which keeps purchases quick.
  items_.remove(item_row(before));
  items_.insert(item_row(now));
  unwritten_.erase(now.id);
  save(listing);
  if (now.units > 0) set_in_stock(now, true);
  if (const auto words = searchable_words(now, listing, is_joined); now.id <= indexed() && words != former_words) {
    words_.set_text(former_words, now.id, false);
    words_.set_text(words, now.id, true);
  }
  return now;
}

std::optional<std::uint64_t> Shelf::first_unindexed() const {
  const std::uint64_t next = indexed() + 1;
  return next <= last_.value_or(std::uint64_t{0}) ? std::optional(next) : std::nullopt;
}

bool Shelf::index_more(std::size_t most) {
  const auto first = first_unindexed();
  if (!first) return false;
  std::uint64_t id = *first;
  for (; id < *first + most; ++id) {
    const auto item = find(id);
    if (!item) break;
    words_.set_text(searchable_words(*item, listing_of(id), false), id, true);
    if (item->units > 0) words_.set_text({""}, id, true);
  }
  counters_.set("indexed_items", id - 1);
  return true;
}

std::optional<ShopItem> Shelf::first_unjoined() const {
  return last_joined() < indexed() ? find(last_joined() + 1) : std::nullopt;
}

bool Shelf::join_more(std::size_t most) {
  const std::uint64_t first = last_joined() + 1;
  const std::uint64_t last = std::min<std::uint64_t>(indexed(), first + most - 1);
  if (last < first) return false;
  for (std::uint64_t id = first; id <= last; ++id)
    if (const auto item = find(id)) words_.set_text(joined_words_in(searchable_text(*item, listing_of(id))), id, true);
  counters_.set("joined_items", last);
  return true;
}

products::Items Shelf::find_text(const products::FindItems& find, const std::vector<std::string>& words) const {
  const std::uint64_t last = find.before == 0 ? indexed() : std::min(indexed(), find.before - 1);
  products::Items page;
  for (const auto id : words_.find(folded(find.category), words, last, products::kPage + 1, find.cases)) {
    if (page.items.size() == products::kPage)
      page.next = page.items.back().id;
    else if (auto item = this->find(id))
      page.items.push_back(*std::move(item));
  }
  return page;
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
  flush();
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
