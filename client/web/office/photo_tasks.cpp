// The steps before and after the upload of many photographs: finding their lots, and replacing earlier versions.
#include <algorithm>

#include "client/house/office/import/photo_names.hpp"
#include "client/house/staff/imported_lots.hpp"
#include "client/web/api/phrase_json.hpp"
#include "client/web/office/chosen_pictures.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct PhotoNames {
  std::vector<std::string> names = {};
  GAVEL_FIELDS(names);
};
struct MatchedPhotos {
  std::vector<LotPhotoNames> lots = {};
  std::vector<std::string> unmatched = {};
  std::vector<std::string> ambiguous = {};  ///< One message for each file whose lot is unclear.
  std::vector<PhraseJson> ambiguous_phrases = {};
  GAVEL_FIELDS(lots, unmatched, ambiguous, ambiguous_phrases);
};

MatchedPhotos match_photos(TaskCall& call, const PhotoNames& request) {
  const std::vector<sale::LotEntry> lots = must(call.open_sale().catalogue());
  const office::PictureMatch match = office::PictureFiles(chosen_pictures(request.names)).match(lots);
  MatchedPhotos reply;
  for (const office::LotPictures& lot : match.lots) {
    if (!lot.files.empty()) reply.lots.push_back(photo_names_of(lot.lot, lot.files, request.names));
    for (const Phrase& why : lot.ambiguous) {
      reply.ambiguous.push_back(why.text());
      reply.ambiguous_phrases.push_back(phrase_json(why));
    }
  }
  for (const std::size_t file : match.unused) reply.unmatched.push_back(request.names[file]);
  return reply;
}

struct ImportedPhotos {
  std::vector<PhotoRef> photos = {};
  std::string reason = {};
  std::string lot_id = {};
  std::string replaced_picture = {};
  std::vector<office::PhotoReplacement> replace = {};
  GAVEL_FIELDS(photos, reason, lot_id, replaced_picture, replace);
  static constexpr FieldNote kNotes[]{{"photos", "The photographs that were just uploaded to the lot, in order"},
                                      {"replaced_picture", "Remove the lot's `picture` if it still has this value"},
                                      {"replace", "Those of an earlier response's `unclear` that the user has chosen"}};
};
struct PhotosAfterImport {
  sale::Verdict verdict = sale::Verdict::accepted;
  std::string message = {};
  std::optional<sale::LotView> lot = {};
  std::uint32_t replaced = 0;
  std::vector<office::PhotoReplacement> unclear = {};
  GAVEL_FIELDS(verdict, message, lot, replaced, unclear);
  static constexpr FieldNote kNotes[]{{"unclear", "Photographs with the same name, which both stay"}};
};

PhotosAfterImport replace_earlier_photos(TaskCall& call, const ImportedPhotos& request) {
  cli::RemoteSale sale = call.open_sale();
  const std::string& lot = call.named.at("lot");
  const sale::LotEntry entry = must(sale.call(sale::AskCatalogue{lot, true})).lots.at(0);
  const Photos& present = entry.photos;
  Photos named;
  for (const PhotoRef& uploaded : request.photos) {
    const auto photo = std::ranges::find(present, uploaded.hash, &Photo::hash);
    if (photo == present.end())
      throw TaskFailure(cli::ErrorKind::rejected, "lot " + lot + " no longer has this photograph; upload it again",
                        ("unknown_photo"_code).name);
    named.push_back(*photo);
  }
  const auto [merged, replaced, unclear] = office::merged_photos(entry, named, request.replace);
  const std::string reason = request.reason.empty() ? "a photograph was replaced" : request.reason;
  if (!request.replaced_picture.empty()) must(staff::remove_picture(sale, lot, request.replaced_picture, reason));
  if (merged == present) return {.unclear = unclear};
  sale::SetPhotos set{.lot = lot, .append = true, .lot_id = request.lot_id, .seen = std::vector<PhotoRef>()};
  if (merged.size() < present.size()) set.reason = reason;
  for (const Photo& photo : merged) {
    set.order.push_back({photo.hash});
    // The sale forgets the folders of a known photograph that arrives under another name.
    if (!std::ranges::contains(present, photo)) set.photos.emplace_back(photo).name.clear();
  }
  for (const Photo& photo : present) set.seen->push_back({photo.hash});
  return {.lot = must(sale.call(set)).lot, .replaced = replaced, .unclear = unclear};
}

}  // namespace

void add_photo_tasks(Routes& routes) {
  routes.push_back(task<match_photos>("POST", "/api/sales/{sale}/photo-names", Access::admin,
                                      "Match the names of picture files to lots"));
  routes.push_back(task<replace_earlier_photos>("POST", "/api/sales/{sale}/lots/{lot}/imported-photos", Access::admin,
                                                "Let uploaded photographs replace the lot's others of the same path"));
}

}  // namespace gavel::web
