#include "client/remote/shop_items.hpp"

#include <algorithm>
#include <utility>

#include "client/remote/pages.hpp"

namespace gavel::cli {

ClusterResult<ItemHits> search_items(Cluster& cluster, products::Search search, std::size_t most) {
  ItemHits all;
  for (;;) {
    auto page = cluster.call(search);
    if (!page) return fail(page.error());
    for (std::size_t i = 0; i < page->items.size(); ++i) {
      if (all.hits.size() == most) {
        all.more = true;
        return all;
      }
      all.hits.push_back({std::move(page->items[i]), i < page->matches.size() ? page->matches[i] : 0});
    }
    all.more = page->next.has_value();
    if (!all.more || all.hits.size() == most) return all;
    search.after = page->next;
  }
}

ClusterResult<ItemHits> find_items(Cluster& cluster, products::FindItems find, std::size_t most) {
  ItemHits all;
  do {
    auto page = cluster.call(find);
    if (!page) return fail(page.error());
    for (products::ShopItem& item : page->items) all.hits.push_back({std::move(item)});
    find.before = page->next.value_or(0);
  } while (find.before != 0 && all.hits.size() < most);
  all.more = find.before != 0 || all.hits.size() > most;
  all.hits.resize(std::min(all.hits.size(), most));
  return all;
}

ClusterResult<std::vector<std::string>> all_categories(Cluster& cluster) {
  return read_pages(cluster, products::AskCategories{}, &products::AskCategories::after,
                    &products::Categories::categories);
}

ClusterResult<std::vector<products::ShopItem>> read_items(Cluster& cluster, std::vector<std::uint64_t> ids) {
  if (ids.empty()) return std::vector<products::ShopItem>();
  return cluster.call(products::AskItems{std::move(ids)}).map([](auto found) { return std::move(found.items); });
}

ClusterResult<std::vector<products::ShopItem>> items_of(Cluster& cluster, const std::string& seller) {
  return read_pages(cluster, products::AskItemsOf{seller, 0}, &products::AskItemsOf::from, &products::Items::items);
}

ClusterResult<std::vector<products::ShopItem>> managed_items(Cluster& cluster, const shop::Caller& by) {
  auto items =
      read_pages(cluster, products::AskManagedItems{by}, &products::AskManagedItems::from, &products::Items::items);
  // The public list also works with an expired login.
  if (items || items.error().kind != ErrorKind::not_allowed) return items;
  return items_of(cluster, by.account);
}

ClusterResult<products::Listing> listing_of(Cluster& cluster, std::uint64_t item) {
  return cluster.call(products::AskListings{{item}}).map([item](auto found) {
    return found.listings.empty() ? products::Listing{item} : std::move(found.listings.front());
  });
}

ClusterResult<Photos> photos_of(Cluster& cluster, std::uint64_t item) {
  return cluster.call(products::AskItemPhotos{{item}}).map([](auto found) {
    return found.items.empty() ? Photos() : std::move(found.items.front().photos);
  });
}

}  // namespace gavel::cli
