#include "client/staff/unsold_lot.hpp"

#include "client/remote/shop_calls.hpp"

namespace gavel::staff {
namespace {

/// A sale allows longer categories than the shop.
std::string shop_category(std::string category) {
  std::size_t characters = 0;
  for (std::size_t i = 0; i < category.size(); ++i)
    if ((static_cast<unsigned char>(category[i]) & 0xc0U) != 0x80U && ++characters > products::kMaxCategory)
      category.resize(i);
  category.erase(category.find_last_not_of(' ') + 1);
  return category.empty() ? "Other" : category;
}

}  // namespace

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

cli::ClusterResult<products::ShopItem> list_in_shop(cli::Cluster& cluster, cli::SaleCalls& sale, cli::FileClient& files,
                                                    const shop::Caller& seller, const std::string& lot,
                                                    sale::Amount price) {
  const auto found = sale.ask<sale::Catalogue>(sale::AskCatalogue{lot, true});
  if (!found) return cli::fail(found.error());
  if (found->lots.empty()) return cli::fail(cli::ErrorKind::not_found, "there is no such lot in sale " + sale.id());
  const sale::LotEntry& entry = found->lots.front();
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
  cli::ShopCalls shop(cluster);
  auto item = shop.list_lot(
      {seller, sale.id(), terms.number, terms.title, terms.description, shop_category(terms.category), amount});
  if (!item || entry.photos.empty() || item->seller != seller.account) return item;
  const auto shown = shop.photos_of(item->id);
  if (!shown) return cli::fail(shown.error());
  if (!shown->empty()) return item;
  const auto receipts = receipts_for(files, sale.listed().group, entry.photos);
  if (!receipts) return cli::fail(receipts.error());
  const auto copied = shop.set_photos({seller, item->id, entry.photos, false, *receipts});
  if (!copied) return cli::fail(copied.error());
  return item;
}

}  // namespace gavel::staff
