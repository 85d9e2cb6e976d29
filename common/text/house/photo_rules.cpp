#include "common/text/house/photo_rules.hpp"

#include <algorithm>
#include <array>
#include <string>

#include "common/text/text.hpp"

namespace gavel {
namespace {

bool is_photo_file(const PhotoFile* file) {
  constexpr std::uint32_t kMaxEdge = 10'000;
  return file->hash.size() == files::kHashBytes && file->bytes > 0 && file->width > 0 && file->width <= kMaxEdge &&
         file->height > 0 && file->height <= kMaxEdge;
}

bool is_colour(std::string_view text) {
  return text.size() == 7 && text.front() == '#' &&
         text.find_first_not_of("0123456789abcdefABCDEF", 1) == std::string_view::npos;
}

bool is_email_address(std::string_view text) {
  const auto at = text.find('@');
  return at != 0 && at < text.size() - 1 && at == text.rfind('@') &&
         text.find_first_of(" <>\",;?&") == std::string_view::npos;
}

bool lists_photo(const Photos& photos, const Bytes& hash) {
  return std::ranges::find(photos, hash, &Photo::hash) != photos.end();
}

/// Returns false if no photograph has the same original. Outdated copies never replace current ones.
bool renew_photo(Photos& photos, const Photo& photo) {
  const auto earlier =
      std::ranges::find_if(photos, [&](const Photo& one) { return is_same_original(one.hash, photo.hash); });
  if (earlier == photos.end()) return false;
  if (photo.hash == photo_id(photo.hash)) *earlier = photo;
  return true;
}

/// If a known file arrives under another path, the stored paths are no longer reliable. This clears the folders of that
/// photograph, and of any other with the new path. A later file then replaces them only if staff agree.
void forget_outdated_folders(Photos& photos, const Photo& known, const Photo& file) {
  // Staff may have selected a parent folder or a subfolder, so only the ends of the paths must agree.
  const auto [in_known, in_file] =
      std::mismatch(known.folders.rbegin(), known.folders.rend(), file.folders.rbegin(), file.folders.rend());
  const bool folders_agree =
      in_file == file.folders.rend() || (in_known == known.folders.rend() && !known.folders.empty());
  if (known.name == file.name && folders_agree) return;
  for (Photo& one : photos) {
    const bool may_be_there = one.folders.empty() || file.folders.empty() || one.folders.back() == file.folders.back();
    if (&one == &known || (one.name == file.name && may_be_there)) one.folders.clear();
  }
}

tl::unexpected<Error> no_room_for(const Photo& photo, std::size_t limit) {
  return fail("too_many_photos"_code, "cannot add " + quoted(photo.name) + ": the limit is " + std::to_string(limit) +
                                          " photographs; remove one first");
}

Result<Photos> photos_in_order(const Photos& photos, const std::vector<PhotoRef>& order) {
  Photos ordered;
  for (const PhotoRef& ref : order) {
    const auto photo = std::ranges::find(photos, ref.hash, &Photo::hash);
    if (photo == photos.end())
      return fail("unknown_photo"_code,
                  "the order names a photograph that is not there; list the photographs and try again");
    if (lists_photo(ordered, ref.hash)) continue;
    if (ordered.size() == kMaxPhotos) return no_room_for(*photo, kMaxPhotos);
    ordered.push_back(*photo);
  }
  return ordered;
}

std::vector<files::Receipt> receipts_among(const std::vector<files::Receipt>& receipts, const Photos& photos) {
  std::vector<files::Receipt> found;
  for (const Photo& photo : photos)
    for (const PhotoFile* file : photo.sizes()) {
      const auto receipt = std::ranges::find(receipts, file->hash, &files::Receipt::hash);
      if (receipt != receipts.end() && (found.empty() || found.back() != *receipt)) found.push_back(*receipt);
    }
  return found;
}

bool loses_photo(const Photos& before, const Photos& after) {
  return std::ranges::any_of(before, [&](const Photo& photo) { return !lists_photo(after, photo.hash); });
}

}  // namespace

Result<void> check_photo(const Photo& photo) {
  if (!is_plain_text(photo.name, 0, kMaxPhotoName))
    return fail("text_invalid"_code,
                "a photograph's name must be plain text of at most " + std::to_string(kMaxPhotoName) + " bytes");
  if (photo.type != "image/jpeg" && photo.type != "image/png")
    return fail("photo_type_invalid"_code,
                "photograph " + quoted(photo.name) + " must have the type image/jpeg or image/png");
  if (photo.hash.size() != files::kHashBytes || photo.folders.size() > kMaxPhotoFolders ||
      !std::ranges::all_of(photo.sizes(), is_photo_file))
    return fail("upload_invalid"_code,
                "photograph " + quoted(photo.name) + " has an invalid hash or size; upload it again");
  return {};
}

Result<void> check_stored(const Photos& photos, const std::vector<files::Receipt>& receipts, WallTime now,
                          const std::function<bool(const files::Hash&)>& in_use) {
  const auto is_stored = [&](const PhotoFile* file) {
    const auto covers = [&](const files::Receipt& one) { return one.hash == file->hash && one.expires >= now; };
    return std::ranges::any_of(receipts, covers) || in_use(file->hash);
  };
  for (const Photo& photo : photos)
    if (!std::ranges::all_of(photo.sizes(), is_stored))
      return fail("upload_expired"_code,
                  "photograph " + quoted(photo.name) + " was not uploaded, or its upload has expired; upload it again");
  return {};
}

Result<Photos> changed_photos(const Photos& present, const Photos& given, bool append, Level level,
                              const std::vector<PhotoRef>& order) {
  Photos photos = append ? present : Photos();
  for (const Photo& photo : given) {
    if (auto valid = check_photo(photo); !valid) return tl::unexpected(valid.error());
    if (const auto known = std::ranges::find(photos, photo.hash, &Photo::hash); known != photos.end()) {
      forget_outdated_folders(photos, *known, photo);
      continue;
    }
    if (append && has(level, Feature::large_catalogues) && renew_photo(photos, photo)) continue;
    if (order.empty() && photos.size() >= max_photos(level)) return no_room_for(photo, max_photos(level));
    photos.push_back(photo);
  }
  if (!order.empty()) return photos_in_order(photos, order);
  return photos;
}

std::vector<PhotoChange> photo_changes(Photos present, const Photos& wanted,
                                       const std::vector<files::Receipt>& receipts) {
  if (present == wanted) return {};
  const auto references_to = [](const Photos& photos) {
    std::vector<PhotoRef> references;
    for (const Photo& photo : photos) references.push_back({photo.hash});
    return references;
  };
  // Appending keeps what another user has uploaded since `present` was read.
  const bool only_appends =
      wanted.size() > present.size() && std::equal(present.begin(), present.end(), wanted.begin());
  if (!only_appends && wanted.size() <= kMaxPhotosInCommand)
    return {
        {wanted, false, receipts_among(receipts, wanted), {}, loses_photo(present, wanted), references_to(present)}};

  std::vector<PhotoChange> changes(1);
  for (const Photo& photo : wanted) {
    if (lists_photo(present, photo.hash)) continue;
    if (changes.back().photos.size() == kMaxPhotosInCommand) changes.emplace_back();
    changes.back().photos.push_back(photo);
  }
  for (PhotoChange& change : changes) {
    change.receipts = receipts_among(receipts, change.photos);
    if (only_appends) continue;
    Photos appended = present;
    for (const Photo& photo : change.photos)
      if (!renew_photo(appended, photo)) appended.push_back(photo);
    Photos after = &change == &changes.back() ? wanted : appended;
    for (auto at = after.begin(); at != after.end() && after.size() > kMaxPhotos;)
      at = lists_photo(wanted, at->hash) ? at + 1 : after.erase(at);
    if (after != appended) change.order = references_to(after);
    change.seen = references_to(present);
    change.removes = loses_photo(present, after);
    present = std::move(after);
  }
  return changes;
}

Result<directory::HouseProfile> changed_profile(directory::HouseProfile profile, const directory::SetHouseProfile& set,
                                                WallTime now) {
  using namespace directory;
  struct Field {
    const char* name;
    const std::optional<std::string>& given;
    std::string& value;
    std::size_t most;
  };
  const std::array<Field, 8> fields{{{"name", set.name, profile.name, kMaxProfileLine},
                                     {"tagline", set.tagline, profile.tagline, kMaxProfileLine},
                                     {"colour", set.colour, profile.colour, kMaxProfileLine},
                                     {"email address", set.email, profile.email, kMaxProfileLine},
                                     {"phone number", set.phone, profile.phone, kMaxProfileLine},
                                     {"address", set.address, profile.address, kMaxProfileLines},
                                     {"legal notice", set.legal, profile.legal, kMaxProfilePage},
                                     {"privacy policy", set.privacy, profile.privacy, kMaxProfilePage}}};
  for (const Field& field : fields) {
    if (!field.given) continue;
    const bool one_line = field.most == kMaxProfileLine;
    if (one_line ? !is_plain_text(*field.given, 0, field.most) : !is_plain_lines(*field.given, field.most))
      return fail("text_invalid"_code, std::string("the ") + field.name + " must be " +
                                           (one_line ? "one line of " : "") + "plain text of at most " +
                                           std::to_string(field.most) + " bytes");
    field.value = *field.given;
  }
  if (!profile.colour.empty() && !is_colour(profile.colour))
    return fail("colour_invalid"_code,
                "invalid colour " + quoted(profile.colour) + ": expected six hexadecimal digits, such as #1f4d3a");
  if (!profile.email.empty() && !is_email_address(profile.email))
    return fail("email_invalid"_code,
                "invalid email address " + quoted(profile.email) + ": expected one such as office@example.com");
  if (set.remove_logo) profile.logo.reset();
  if (set.logo) {
    if (auto valid = check_photo(*set.logo); !valid) return tl::unexpected(valid.error());
    const auto in_use = [&](const files::Hash& hash) { return profile.logo && profile.logo->has_file(hash); };
    if (auto stored = check_stored({*set.logo}, set.receipts, now, in_use); !stored)
      return tl::unexpected(stored.error());
    profile.logo = set.logo;
  }
  return profile;
}

}  // namespace gavel
