#include "node/house/sale/galleries.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/digest.hpp"
#include "common/text/house/photo_rules.hpp"

namespace gavel::sale {
namespace {

struct GalleryRecord {
  LotIndex lot = 0;
  Photos photos = {};
  GAVEL_FIELDS(lot, photos);
};

std::set<std::uint64_t> index_keys(const Photos& photos) {
  std::set<std::uint64_t> keys;
  for (const Photo& photo : photos) {
    keys.insert(digest_of(photo.hash).value);
    for (const PhotoFile* file : photo.sizes()) keys.insert(digest_of(file->hash).value);
  }
  return keys;
}

}  // namespace

const Photos& Galleries::of(LotIndex lot) const {
  static const Photos kNone;
  const auto found = galleries_.find(lot);
  return found == galleries_.end() ? kNone : found->second.photos;
}

void Galleries::set(LotIndex lot, Photos photos) {
  for (const std::uint64_t key : index_keys(of(lot))) by_hash_.erase({key, lot});
  photos_ = photos_ - of(lot).size() + photos.size();
  galleries_.erase(lot);
  if (photos.empty()) return;
  for (const std::uint64_t key : index_keys(photos)) by_hash_.emplace(key, lot);
  Bytes record;
  append_record(record, wire::encode(GalleryRecord{lot, photos}));
  galleries_[lot] = {std::move(photos), share(std::move(record))};
}

const Photo* Galleries::find(const Bytes& hash, bool only_files) const {
  const std::uint64_t key = digest_of(hash).value;
  for (auto at = by_hash_.lower_bound({key, 0}); at != by_hash_.end() && at->first == key; ++at)
    for (const Photo& photo : of(at->second))
      if (photo.has_file(hash) || (!only_files && photo.hash == hash)) return &photo;
  return nullptr;
}

void Galleries::for_each_file(const files::HashVisitor& visit) const {
  for (const auto& [lot, gallery] : galleries_)
    for (const Photo& photo : gallery.photos) photo.for_each_file(visit);
}

void Galleries::append_to(RopeBuilder& snapshot) const {
  for (const auto& [lot, gallery] : galleries_) snapshot.add(gallery.record);
}

Result<void> Galleries::read_from(RecordReader& reader, std::uint64_t records, std::size_t lots_of_sale) {
  for (std::uint64_t i = 0; i < records; ++i) {
    auto record = reader.next_as<GalleryRecord>();
    if (!record) return tl::unexpected(record.error());
    const auto valid = changed_photos({}, record->photos, false);
    if (record->lot >= lots_of_sale || galleries_.contains(record->lot) || !valid || valid->empty() ||
        *valid != record->photos)
      return fail("the snapshot contains invalid photographs");
    set(record->lot, std::move(record->photos));
  }
  return {};
}

}  // namespace gavel::sale
