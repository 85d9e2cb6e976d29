#include "client/documents/artwork.hpp"

#include "client/remote/remote_sale.hpp"
#include "common/bus/clock.hpp"

namespace gavel::documents {
namespace {

constexpr Duration kKeepArtwork = 10s;
/// A longer document has no photographs, so that it stays small enough for e-mail.
constexpr std::size_t kMaxLinesWithPhotographs = 60;

}  // namespace

cli::ClusterResult<office::Brand> Artwork::brand() {
  if (bus::steady_now() < brand_expires_) return brand_;
  const auto outcome =
      cluster_.connection().query(kDirectoryGroup, wire::encode_as<directory::Question>(directory::AskHouseProfile{}));
  const auto now = cli::expect<directory::HouseProfileNow, directory::Answer>(outcome);
  const auto is_temporary = [](const cli::ClusterError& error) {
    return error.kind == cli::ErrorKind::unavailable || error.kind == cli::ErrorKind::interrupted;
  };
  if (!now && is_temporary(now.error())) return fail(now.error());
  brand_ = now ? office::Brand{now->profile.name, now->profile.tagline} : office::Brand();
  if (const auto logo = now ? now->profile.logo : std::nullopt) {
    const auto file = files_.get({kDirectoryGroup}, logo->small.hash);
    if (!file && is_temporary(file.error())) return fail(file.error());
    brand_.logo = file.value_or({});
  }
  brand_expires_ = bus::steady_now() + kKeepArtwork;
  return brand_;
}

void Artwork::list_photographs(const std::string& sale) {
  if (sale == sale_ && bus::steady_now() < photographs_expire_) return;
  sale_ = sale;
  photographs_.clear();
  if (auto remote = cli::RemoteSale::open(cluster_, sale); remote && !remote->listed().archived) {
    sale_group_ = remote->listed().group;
    for (const sale::LotEntry& lot : remote->lots().value_or({}))
      if (!lot.photos.empty()) photographs_[lot.terms.number] = lot.photos.front().small.hash;
  }
  photographs_expire_ = bus::steady_now() + kKeepArtwork;
}

cli::ClusterResult<office::PrintOptions> Artwork::options_for(const ledger::Document& document) {
  const auto house = brand();
  if (!house) return fail(house.error());
  office::PrintOptions options{*house};
  if (document.sale.empty() || document.lines.size() > kMaxLinesWithPhotographs) return options;
  list_photographs(document.sale);
  for (const ledger::Line& line : document.lines) {
    const auto found = photographs_.find(line.lot);
    if (found == photographs_.end() || options.thumbnails.contains(line.lot)) continue;
    const auto file = files_.get({sale_group_}, found->second);
    if (!file && file.error().kind != cli::ErrorKind::not_found) break;
    if (file) options.thumbnails[line.lot] = *file;
  }
  return options;
}

}  // namespace gavel::documents
