#include "client/house/office/import/photo_names.hpp"

#include <algorithm>
#include <charconv>
#include <optional>
#include <tuple>

#include "client/house/sheet/text_file.hpp"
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

Photos merged_photos(const Photos& present, const Photos& named) {
  const auto has = [](const Photos& photos, const Photo& photo) {
    return std::ranges::count(photos, photo.hash, &Photo::hash) > 0;
  };
  Photos merged;
  const auto add = [&](const Photo& photo) {
    if (!has(merged, photo)) merged.push_back(photo);
  };
  for (const Photo& photo : present) {
    if (const auto renewed = std::ranges::find(named, photo_id(photo.hash), &Photo::hash); renewed != named.end()) {
      add(*renewed);
      continue;
    }
    const auto newer = std::ranges::find(named, photo.name, &Photo::name);
    add(has(named, photo) || photo.name.empty() || newer == named.end() ? photo : *newer);
  }
  if (std::ranges::all_of(merged, [&](const Photo& photo) { return has(named, photo); })) merged.clear();
  std::ranges::for_each(named, add);
  return merged;
}

}  // namespace gavel::office
