#include "client/house/documents/artwork.hpp"

#include <set>
#include <tuple>
#include <utility>

#include "client/remote/house/remote_sale.hpp"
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

std::map<std::string, files::Hash> Artwork::photographs_of(const ledger::Document& document) {
  std::map<std::string, files::Hash> shown;
  if (document.sale.empty() || document.lines.size() > kMaxLinesWithPhotographs) return shown;
  list_photographs(document.sale);
  for (const ledger::Line& line : document.lines)
    if (const auto found = photographs_.find(line.lot); found != photographs_.end()) shown.insert(*found);
  return shown;
}

void Artwork::read_ahead(const std::vector<ledger::Statement>& statements) {
  read_ahead_.clear();
  std::map<GroupId, std::set<files::Hash>> by_sale;
  for (const ledger::Statement& one : statements)
    for (const auto& [lot, hash] : photographs_of(one.document)) by_sale[sale_group_].insert(hash);
  if (by_sale.empty() || !cluster_.require_level(level_of(Feature::paged_bids))) return;
  const auto keep = [this](const files::Hash& hash, Bytes contents) { read_ahead_[hash] = std::move(contents); };
  // After a failure, options_for() asks for each remaining photograph, and leaves out those that it cannot read.
  for (const auto& [group, hashes] : by_sale)
    std::ignore = files_.get_all({group}, {hashes.begin(), hashes.end()}, keep);
}

cli::ClusterResult<office::PrintOptions> Artwork::options_for(const ledger::Document& document) {
  const auto house = brand();
  if (!house) return fail(house.error());
  office::PrintOptions options{*house};
  for (const auto& [lot, hash] : photographs_of(document)) {
    const auto known = read_ahead_.find(hash);
    const auto file = known != read_ahead_.end() ? known->second : files_.get({sale_group_}, hash);
    if (!file && file.error().kind != cli::ErrorKind::not_found) break;
    if (file) options.thumbnails[lot] = *file;
  }
  return options;
}

}  // namespace gavel::documents
