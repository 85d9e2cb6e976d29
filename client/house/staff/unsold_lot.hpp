// Lists an unsold lot in the shop.
#pragma once

#include <string>

#include "client/house/files/file_client.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/wire/shop/products.hpp"

namespace gavel::staff {

/// Hands the lot over, and shows `seller` as its seller. A `price` of 0 means the start price, unless the lot has a
/// reserve. Calling this again returns the same item. If `lot_id` is set, it fails unless the lot has that ID.
cli::ClusterResult<products::ShopItem> list_in_shop(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                    cli::FileClient& files, const shop::Caller& seller,
                                                    const std::string& lot, sale::Amount price,
                                                    const std::string& lot_id = {});

/// Another owner accepts a photograph only with receipts of the file store, so this stores its files again.
cli::ClusterResult<std::vector<files::Receipt>> receipts_for(cli::FileClient& files, GroupId owner,
                                                             const Photos& photos);

}  // namespace gavel::staff
