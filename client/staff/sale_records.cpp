#include "client/staff/sale_records.hpp"

#include <utility>

namespace gavel::staff {

cli::ClusterResult<void> fetch_records(cli::SaleCalls& sale, unsigned needs, office::SaleRecords& records,
                                       const cli::SaleCalls::Progress& progress) {
  if ((needs & office::kNeedsLots) != 0) {
    auto lots = sale.catalogue();
    if (!lots) return cli::fail(lots.error());
    records.lots = *std::move(lots);
  }
  if ((needs & office::kNeedsBids) != 0) {
    const auto lots = sale.lots();
    if (!lots) return cli::fail(lots.error());
    for (const sale::LotEntry& lot : *lots) {
      auto bids = sale.bids(lot.terms.number, true);
      if (!bids) return cli::fail(bids.error());
      records.bids.push_back({lot.terms.number, *std::move(bids)});
      if (progress) progress(records.bids.size(), lots->size());
    }
  }
  return (needs & office::kNeedsBidders) != 0 ? sale.more_bidders(records.bidders) : cli::ClusterResult<void>();
}

cli::ClusterResult<void> fetch_pictures(cli::SaleCalls& sale, cli::FileClient* files, office::SaleRecords& records,
                                        const cli::SaleCalls::Progress& progress) {
  std::size_t done = 0;
  for (sale::LotEntry& lot : records.lots) {
    Bytes& hash = lot.terms.picture_hash;
    if (!hash.empty()) {
      const auto picture = sale.ask<sale::Picture>(sale::AskPicture{hash});
      if (!picture) return cli::fail(picture.error());
      records.pictures[hash] = picture->bytes;
    } else if (lot.terms.picture.empty() && !lot.photos.empty() && files != nullptr) {
      hash = lot.photos.front().small.hash;
      auto photo = files->get({sale.listed().group}, hash);
      if (!photo) return cli::fail(photo.error());
      records.pictures[hash] = *std::move(photo);
    }
    if (progress) progress(++done, records.lots.size());
  }
  return {};
}

}  // namespace gavel::staff
