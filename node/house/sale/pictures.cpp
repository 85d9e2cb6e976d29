#include "node/house/sale/pictures.hpp"

#include <string>
#include <utility>
#include <vector>

#include "common/house/sale/proof.hpp"
#include "common/text/wording.hpp"
#include "node/house/sale/legacy/released_words.hpp"

namespace gavel::sale {
namespace {

struct PicturesRecord {
  std::vector<Bytes> hashes;
  PutPicture coming;
  GAVEL_FIELDS(hashes, coming);
};

}  // namespace

Result<void> Pictures::put(const PutPicture& put) {
  if (records_.contains(put.hash)) return {};
  if (put.offset == 0) {
    std::size_t all = put.size;
    for (const auto& [hash, record] : records_) all += record->size();
    if (put.size == 0 || put.size > kMaxPicture || all > kMaxPictures || records_.size() >= 2 * kMaxLots)
      return fail("picture_too_large"_code,
                  worded(released::kPicturesTooLarge,
                         "cannot store the picture: a sale allows {0} MiB per picture and {1} MiB in total; use "
                         "smaller files or link to URLs",
                         {kMaxPicture >> 20U, kMaxPictures >> 20U}));
    coming_ = put;
  } else if (put.hash == coming_.hash && put.offset == coming_.piece.size()) {
    coming_.piece += put.piece;
  } else {
    return fail("upload_in_progress"_code,
                worded(released::kPictureInterrupted, "another user is uploading a picture; try again"));
  }
  if (coming_.piece.size() < coming_.size) return {};
  const PutPicture whole = std::exchange(coming_, {});
  if (whole.piece.size() != whole.size || hash_of(whole.piece) != whole.hash)
    return fail(
        "upload_invalid"_code,
        worded(released::kPictureCorrupt, "the uploaded picture does not match its size or checksum; upload it again"));
  keep(whole.hash, whole.piece);
  return {};
}

void Pictures::keep(const Bytes& hash, BytesView picture) {
  Bytes record;
  append_record(record, picture);
  records_[hash] = share(std::move(record));
}

BytesView Pictures::find(const Bytes& hash) const {
  const auto found = records_.find(hash);
  return found == records_.end() ? BytesView() : *RecordReader(*found->second).next();
}

void Pictures::keep_only(const std::set<Bytes>& hashes) {
  std::erase_if(records_, [&](const auto& entry) { return !hashes.contains(entry.first); });
}

void Pictures::append_to(RopeBuilder& snapshot) const {
  PicturesRecord head{{}, coming_};
  for (const auto& [hash, record] : records_) head.hashes.push_back(hash);
  append_record(snapshot.text(), wire::encode(head));
  for (const auto& [hash, record] : records_) snapshot.add(record);
}

Result<void> Pictures::read_from(RecordReader& reader) {
  auto head = reader.next_as<PicturesRecord>();
  if (!head) return fail(head.error().message);
  coming_ = std::move(head->coming);
  for (const Bytes& hash : head->hashes) {
    const auto picture = reader.next();
    if (!picture || picture->size() > kMaxPicture) return fail("the snapshot contains an invalid picture");
    keep(hash, *picture);
  }
  return {};
}

}  // namespace gavel::sale
