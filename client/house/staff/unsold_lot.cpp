#include "client/house/staff/unsold_lot.hpp"

#include "client/house/staff/lot_moves.hpp"
#include "client/remote/shop_items.hpp"
#include "common/requests/accounts.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<files::Receipt>> receipts_for(cli::FileClient& files, GroupId owner,
                                                             const Photos& photos) {
  std::vector<files::Receipt> receipts;
  for (const Photo& photo : photos)
    for (const files::Hash& hash : {photo.small.hash, photo.medium.hash, photo.large.hash}) {
      const auto file = files.get({owner}, hash);
      if (!file) return cli::fail(file.error());
      const auto receipt = files.put(*file);
      if (!receipt) return cli::fail(receipt.error());
      receipts.push_back(*receipt);
    }
  return receipts;
}

cli::ClusterResult<products::ShopItem> list_in_shop(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                    cli::FileClient& files, const shop::Caller& seller,
                                                    const std::string& lot, sale::Amount price,
                                                    const std::string& lot_id) {
  LotMover mover(cluster, sale);
  mover.expect({lot}, {lot_id});
  const auto found = mover.read_lot(lot);
  if (!found) return cli::fail(found.error());
  const sale::LotEntry& entry = *found;
  const sale::LotTerms& terms = entry.terms;
  if (entry.view.state != sale::State::passed || entry.view.offered_to != 0)
    return cli::fail(cli::ErrorKind::rejected, "cannot list lot " + terms.number +
                                                   " in the shop: only a lot that has ended unsold, and is not on "
                                                   "offer to a bidder, can be listed");
  // The reserve is private, and the start price is below it, so neither can be the default.
  if (price == 0 && terms.reserve != 0)
    return cli::fail(cli::ErrorKind::misused, "cannot list lot " + terms.number +
                                                  " without a price, because it has a reserve. Specify the price");
  const Money amount{price != 0 ? price : terms.start_price.minor, terms.start_price.currency};
  if (amount.minor <= 0)
    return cli::fail(cli::ErrorKind::misused, "cannot list lot " + terms.number + ": specify a price above 0");
  const auto login = cluster.call(customers::Stay{seller}, {cli::Remedy::see_cart});
  if (!login) return cli::fail(login.error());
  const auto moved = mover.move({entry},
                                {.price = amount.minor,
                                 .lister = seller.account,
                                 .lister_manages = login->profile.role != shop::AccountRole::house},
                                files);
  if (!moved) return cli::fail(moved.error());
  return cluster.call(products::AskItem{moved->front().item}).map([](auto reply) { return std::move(reply.item); });
}

}  // namespace gavel::staff
