#include "client/house/staff/sale_records.hpp"

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <utility>

#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/house/sale/picture_metadata.hpp"

namespace gavel::staff {

cli::ClusterResult<void> fetch_records(cli::RemoteSale& sale, unsigned needs, office::SaleRecords& records,
                                       const cli::RemoteSale::Progress& progress) {
  if ((needs & office::kNeedsLots) != 0) {
    auto lots = sale.catalogue();
    if (!lots) return cli::fail(lots.error());
    records.lots = *std::move(lots);
  }
  if ((needs & office::kNeedsBids) != 0) {
    const std::size_t all = std::reduce(records.view.lots.begin(), records.view.lots.end());
    auto read = sale.for_each_lot(sale::AskBookPage{}, [&](sale::LotOnPage lot) {
      records.bids.push_back({std::move(lot.number), std::move(lot.bids)});
      if (progress) progress(records.bids.size(), all);
    });
    if (!read) return read;
  }
  return (needs & office::kNeedsBidders) != 0 ? sale.more_bidders(records.bidders) : cli::ClusterResult<void>();
}

cli::ClusterResult<void> fetch_pictures(cli::RemoteSale& sale, cli::FileClient* files, office::SaleRecords& records,
                                        bool for_catalogue, const cli::RemoteSale::Progress& progress) {
  // All pictures are in memory at once, so a very large catalogue gets the small copies.
  constexpr std::size_t kMostBytes = std::size_t{64} << 20U;
  std::size_t bytes = 0;
  for (const sale::LotEntry& lot : records.lots) bytes += lot.photos.empty() ? 0 : lot.photos.front().medium.bytes;
  const bool is_large = for_catalogue && bytes <= kMostBytes;
  if (const std::optional<Photo>& cover = records.view.presentation.cover; cover && for_catalogue && files != nullptr) {
    auto photo = files->get({sale.listed().group}, cover->large.hash);
    if (!photo) return cli::fail(photo.error());
    records.pictures[cover->large.hash] = *std::move(photo);
  }
  std::set<files::Hash> photos;
  for (sale::LotEntry& lot : records.lots) {
    Bytes& hash = lot.terms.picture_hash;
    if (!hash.empty() && !records.pictures.contains(hash)) {
      const auto picture = sale.call(sale::AskPicture{hash});
      if (!picture) return cli::fail(picture.error());
      records.pictures[hash] = sale::without_metadata(picture->bytes);
    } else if (hash.empty() && lot.terms.picture.empty() && !lot.photos.empty() && files != nullptr) {
      hash = (is_large ? lot.photos.front().medium : lot.photos.front().small).hash;
      photos.insert(hash);
    }
  }
  if (photos.empty()) return {};
  if (auto ready = sale.require(Feature::paged_bids); !ready) return ready;
  std::size_t done = 0;
  return files->get_all({sale.listed().group}, {photos.begin(), photos.end()},
                        [&](const files::Hash& hash, Bytes photo) {
                          records.pictures[hash] = std::move(photo);
                          if (progress) progress(++done, photos.size());
                        });
}

void name_people(cli::Cluster& cluster, office::Book& book, bool for_print) {
  if (book.name == "catalogue" || book.name == "settlements" || !book.headers.empty()) return;
  std::map<std::string, std::vector<cli::Row*>> cells;
  for (office::FlatRow& row : book.rows)
    for (const char* key : {"bidder", "buyer", "seller", "real_name"})
      if (const std::string name = row.cell(key);
          people::id_in(name) != 0 || (for_print && name.starts_with("bidder-")))
        cells[name].push_back(&row[key]);
  std::vector<people::PersonRef> refs;
  refs.reserve(cells.size());
  for (const auto& [name, of_person] : cells)
    refs.push_back({people::id_in(name), people::id_in(name) != 0 ? "" : name});
  if (refs.empty()) return;
  const auto found = cli::find_people(cluster, refs);
  auto named = cells.begin();
  for (std::size_t i = 0; found && i < refs.size(); ++i, ++named) {
    const people::Details& details = found->at(i).details;
    if (details.name.empty() && details.company.empty()) continue;
    for (cli::Row* cell : named->second) *cell = details.name.empty() ? details.company : details.name;
  }
}

cli::ClusterResult<void> identify_bidders(cli::Cluster& cluster, std::vector<sale::BidderEntry>& bidders) {
  const auto buyers = with_records(cluster, bidders);
  if (!buyers && buyers.error().kind == cli::ErrorKind::not_allowed) return {};
  if (!buyers) return cli::fail(buyers.error());
  for (const Buyer& buyer : *buyers)
    std::ranges::lower_bound(bidders, buyer.entry.paddle, {}, &sale::BidderEntry::paddle)->person = buyer.person.id;
  return {};
}

void name_bidders(cli::Cluster& cluster, std::vector<sale::BidderEntry>& bidders, bool for_print) {
  if (for_print) {
    for (const Buyer& buyer : with_records(cluster, bidders).value_or(std::vector<Buyer>()))
      std::ranges::lower_bound(bidders, buyer.entry.paddle, {}, &sale::BidderEntry::paddle)->name = buyer.name();
    return;
  }
  office::Book names{"bidders", "bidder"};
  for (const sale::BidderEntry& bidder : bidders) names.rows.emplace_back()["bidder"] = bidder.name;
  name_people(cluster, names, false);
  for (std::size_t i = 0; i < bidders.size(); ++i) bidders[i].name = names.rows[i]["bidder"].get<std::string>();
}

BidderNames::BidderNames(cli::Cluster& cluster, const std::vector<sale::BidderEntry>& bidders) {
  if (bidders.empty()) return;
  for (const Buyer& buyer : with_records(cluster, bidders).value_or(std::vector<Buyer>())) {
    by_paddle_[std::to_string(buyer.entry.paddle)] = buyer.name();
    by_name_in_sale_[buyer.entry.name] = buyer.name();
  }
}

void BidderNames::add_column(office::Book& book) const {
  const bool lists_bidders = sheet::is_among(book.name, "bidders bids");
  // A document keeps the paddle that it was issued for, which may have another holder now.
  const bool lists_documents = sheet::is_among(book.name, "invoices payments");
  if (!lists_bidders && !lists_documents && book.name != "results") return;
  const std::string key = lists_bidders ? "bidder" : "buyer";
  const auto& names = lists_documents ? by_name_in_sale_ : by_paddle_;
  // An import would not know whether to read `bidder` or a column called `name` or `bidder_name`.
  book.columns += " real_name";
  for (office::FlatRow& row : book.rows) {
    const office::FlatRow::Value* name = row.find(key);
    if (name == nullptr) continue;
    const auto found = names.find(row.cell(lists_documents ? key : "paddle"));
    row.field("real_name") = found != names.end() ? office::FlatRow::Value(found->second) : *name;
  }
}

office::Parts<office::Book> BidderNames::with_column(const office::Parts<office::Book>& book) const {
  return {book.count, [book, *this](std::size_t index) {
            office::Book part = book.make(index);
            add_column(part);
            return part;
          }};
}

}  // namespace gavel::staff
