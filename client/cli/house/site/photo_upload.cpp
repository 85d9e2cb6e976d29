// Uploads a single photograph, and checks that the cluster and this machine can handle photographs.
#include <algorithm>

#include "client/cli/house/site/photo_import.hpp"
#include "client/cli/house/site/site_commands.hpp"
#include "client/house/photo/storing.hpp"

namespace gavel::cli {

ClusterResult<sale::Done> save_lot_photos(RemoteSale& sale, const std::string& lot,
                                          const std::vector<PhotoChange>& changes, const std::string& reason,
                                          const std::string& lot_id) {
  ClusterResult<sale::Done> done;
  for (const PhotoChange& change : changes) {
    const bool has_reason = change.removes || &change == &changes.back();
    sale::SetPhotos set{lot, change.photos, change.append, has_reason ? reason : "", change.receipts, change.order};

    set.lot_id = lot_id;
    set.seen = change.seen;
    done = sale.call(set);
    if (!done) break;
  }
  return done;
}

void require_photos() {
  if (!photo::can_scale()) fail_with(Exit::rejected, "cannot add photographs: " + std::string(photo::kNeedsVips));
}

Result<Photo> try_upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                               bool keep_transparency) {
  require_photos();
  const auto scaled = photo::scale(file, file, {.keep_transparency = keep_transparency});
  if (!scaled) return tl::unexpected(scaled.error());
  FileClient files(context.cluster().settings());
  return need(photo::store(files, *scaled, file, receipts));
}

Photo upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                   bool keep_transparency) {
  auto photo = try_upload_photo(context, file, receipts, keep_transparency);
  if (!photo)
    fail_with(photo.error().code == ErrorCode::not_found ? Exit::not_found : Exit::rejected,
              harmless(photo.error().message));
  return *std::move(photo);
}

}  // namespace gavel::cli
