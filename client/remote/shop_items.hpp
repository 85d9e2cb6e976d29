// Searches and lists the shop's items.
#pragma once

#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/requests/shop.hpp"

namespace gavel::cli {

struct ItemHit {
  products::ShopItem item;
  std::uint32_t matches = 0;
};
struct ItemHits {
  std::vector<ItemHit> hits;
  bool more = false;
};
/// Returns the best `most`.
ClusterResult<ItemHits> search_items(Cluster& cluster, products::Search search, std::size_t most);
/// Returns the newest `most`.
ClusterResult<ItemHits> find_items(Cluster& cluster, products::FindItems find, std::size_t most);
ClusterResult<std::vector<std::string>> all_categories(Cluster& cluster);

/// Leaves out the items that do not exist.
ClusterResult<std::vector<products::ShopItem>> read_items(Cluster& cluster, std::vector<std::uint64_t> ids);
ClusterResult<std::vector<products::ShopItem>> items_of(Cluster& cluster, const std::string& seller);
/// An admin manages all items.
ClusterResult<std::vector<products::ShopItem>> managed_items(Cluster& cluster, const shop::Caller& by);
ClusterResult<products::Listing> listing_of(Cluster& cluster, std::uint64_t item);
ClusterResult<Photos> photos_of(Cluster& cluster, std::uint64_t item);

}  // namespace gavel::cli
