#include "client/house/office/import/photo_names.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <set>
#include <tuple>

#include "client/house/office/import/picture_match.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/base/digest.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::office {
namespace {

struct NamedPlace {
  std::string lot;
  std::uint32_t position = 0;  ///< 0 for a name without a number, which comes first.
};

std::optional<NamedPlace> place_named(std::string stem, const std::map<std::string, std::string>& lots) {
  const auto lot_of = [&lots](const std::string& text) {
    return sale::is_lot_number(text) ? lots.find(sale::lot_key(text)) : lots.end();
  };
  if (const auto whole = lot_of(stem); whole != lots.end()) return NamedPlace{whole->second};
  if (stem.ends_with(')')) stem.pop_back();
  const std::size_t digits = stem.find_last_not_of("0123456789") + 1;
  const std::size_t separator = stem.substr(0, digits).find_last_not_of("-_ (.") + 1;
  std::uint32_t position = 0;
  const auto parsed = std::from_chars(stem.data() + digits, stem.data() + stem.size(), position);
  const auto lot = lot_of(stem.substr(0, separator));
  if (separator == digits || parsed.ec != std::errc() || lot == lots.end()) return std::nullopt;
  return NamedPlace{lot->second, position};
}

/// Also accepts the prefix "Lot", and a word after the number, as in "Lot 4_front". Views other than the front come
/// last.
std::optional<NamedPlace> place_in_name(std::string stem, const std::map<std::string, std::string>& lots) {
  if (auto exact = place_named(stem, lots)) return exact;
  if (const std::string prefix = sheet::bare_word(stem.substr(0, 3)); prefix == "lot" || prefix == "los") {
    stem.erase(0, stem.find_first_not_of("-_ #", 3));
    if (auto exact = place_named(stem, lots)) return exact;
  }
  const std::size_t separator = stem.find_last_of("-_ ");
  if (separator == std::string::npos) return std::nullopt;
  // One or two letters may be the suffix of a lot that is missing, as in "4_b".
  const std::string view = sheet::bare_word(stem.substr(separator));
  if (view.size() < 3 || view.find_first_of("0123456789") != std::string::npos) return std::nullopt;
  auto place = place_named(stem.substr(0, separator), lots);
  if (place && place->position == 0 && view != "front") place->position = UINT32_MAX;
  return place;
}

using PhotoFolders = std::vector<std::uint32_t>;

/// The folders of the one path in the lot's row that fits the photograph's, or nothing. A row's path may begin above
/// or below the folder that staff chose.
PhotoFolders folders_in_row(const sale::LotTerms& lot, const Photo& photo) {
  std::set<PhotoFolders> fitting;
  for (const std::string& path : lot.picture_files.value_or(std::vector<std::string>())) {
    const PhotoFolders row = folders_of(path);
    const auto [in_row, in_photo] =
        std::mismatch(row.rbegin(), row.rend(), photo.folders.rbegin(), photo.folders.rend());
    if (in_row != row.rbegin() && (in_row == row.rend() || in_photo == photo.folders.rend())) fitting.insert(row);
  }
  return fitting.size() == 1 ? *fitting.begin() : PhotoFolders();
}

enum class PhotoOrigin : std::uint8_t { same, different, unclear };

/// Unless the lot's row names both, another folder may have another view, or a retouched copy.
PhotoOrigin compare_origins(const sale::LotTerms& lot, const Photo& one, const Photo& other) {
  if (one.name.empty() || one.name != other.name) return PhotoOrigin::different;
  if (!one.folders.empty() && one.folders == other.folders) return PhotoOrigin::same;
  const PhotoFolders of_one = folders_in_row(lot, one);
  const PhotoFolders of_other = folders_in_row(lot, other);
  if (of_one.empty() || of_other.empty()) return PhotoOrigin::unclear;
  if (of_one != of_other) return PhotoOrigin::different;
  // Only the folder that staff chose, which is the first, may differ.
  const auto [in_one, in_other] =
      std::mismatch(one.folders.rbegin(), one.folders.rend() - 1, other.folders.rbegin(), other.folders.rend() - 1);
  return in_one == one.folders.rend() - 1 || in_other == other.folders.rend() - 1 ? PhotoOrigin::same
                                                                                  : PhotoOrigin::unclear;
}

/// If the lot has a namesake of `earlier`, staff may have swapped their folders, and `later` may be the namesake's new
/// version. Replacing `earlier` is safe only if the import also has a file for each namesake.
bool may_be_swapped(const sale::LotEntry& lot, const Photos& named, const Photo& earlier, const Photo& later) {
  return std::ranges::any_of(lot.photos, [&](const Photo& other) {
    const auto stands_for_other = [&](const Photo& file) {
      return is_same_original(file.hash, other.hash) ||
             (file.hash != later.hash && compare_origins(lot.terms, other, file) == PhotoOrigin::same);
    };
    return other.hash != earlier.hash && other.name == earlier.name && std::ranges::none_of(named, stands_for_other);
  });
}

}  // namespace

bool has_picture_extension(const std::string& name) {
  const auto dot = name.rfind('.');
  return dot != std::string::npos &&
         sheet::is_among(sheet::bare_word(name.substr(dot)), "jpg jpeg jpe jfif png gif webp tif tiff heic heif avif");
}

MatchedFiles match_files(const std::vector<std::string>& names, const std::vector<std::string>& lots) {
  std::map<std::string, std::string> by_key;
  for (const std::string& lot : lots) by_key[sale::lot_key(lot)] = lot;
  MatchedFiles matched;
  std::vector<std::tuple<std::uint32_t, std::string, std::string>> placed;
  for (const std::string& name : names) {
    const auto dot = name.rfind('.');
    if (name.starts_with('.') || dot == std::string::npos) continue;
    const auto place = place_in_name(name.substr(0, dot), by_key);
    const bool is_picture = has_picture_extension(name);
    if (place && is_picture)
      placed.emplace_back(place->position, name, place->lot);
    else if (place || is_picture)
      matched.unmatched.push_back(name);
  }
  std::ranges::sort(placed);
  std::ranges::sort(matched.unmatched);
  for (const auto& [position, name, lot] : placed) matched.by_lot[lot].push_back(name);
  return matched;
}

std::vector<std::uint32_t> folders_of(const std::string& path) {
  const std::vector<std::string> parts = folded_path(path);
  PhotoFolders folders;
  for (std::size_t at = parts.size() - std::min(parts.size(), kMaxPhotoFolders + 1); at + 1 < parts.size(); ++at)
    folders.push_back(static_cast<std::uint32_t>(digest_of(parts[at]).value));
  return folders;
}

PhotoMerge merged_photos(const sale::LotEntry& lot, const Photos& named, const std::vector<PhotoReplacement>& chosen) {
  const auto has = [](const Photos& photos, const Photo& photo) {
    return std::ranges::contains(photos, photo.hash, &Photo::hash);
  };
  PhotoMerge merge;
  const auto add = [&](const Photo& photo) {
    if (!has(merge.photos, photo)) merge.photos.push_back(photo);
  };
  std::set<Bytes> replacing;
  std::vector<PhotoReplacement> of_same_path;
  for (const Photo& photo : lot.photos) {
    const auto renewed = std::ranges::find(named, photo_id(photo.hash), &Photo::hash);
    if (renewed != named.end() || has(named, photo)) {
      add(renewed != named.end() ? *renewed : photo);
      continue;
    }
    Photo earlier = photo;
    const Photo* kept = &earlier;
    for (const Photo& later : named) {
      const PhotoReplacement pair{.earlier = {photo.hash}, .later = {later.hash}};
      PhotoOrigin origin = compare_origins(lot.terms, photo, later);
      if (origin == PhotoOrigin::same && may_be_swapped(lot, named, photo, later)) {
        origin = PhotoOrigin::unclear;
        of_same_path.push_back(pair);
        earlier.folders.clear();  // The path now belongs to `later`, so the next import must not replace both.
      }
      if (origin == PhotoOrigin::same || (origin == PhotoOrigin::unclear && std::ranges::contains(chosen, pair)))
        kept = &later;
      else if (origin == PhotoOrigin::unclear)
        merge.unclear.push_back(pair);
    }
    if (kept != &earlier) {
      ++merge.replaced;
      replacing.insert({photo.hash, kept->hash});
    }
    add(*kept);
  }
  std::erase_if(merge.unclear, [&](const PhotoReplacement& pair) {
    const bool has_likelier_pair = std::ranges::contains(of_same_path, pair.later, &PhotoReplacement::later) &&
                                   !std::ranges::contains(of_same_path, pair);
    return has_likelier_pair || replacing.contains(pair.earlier.hash) || replacing.contains(pair.later.hash);
  });
  if (std::ranges::all_of(merge.photos, [&](const Photo& photo) { return has(named, photo); })) merge.photos.clear();
  std::ranges::for_each(named, add);
  return merge;
}

}  // namespace gavel::office
