#include "client/house/office/import/picture_match.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "client/house/office/import/photo_names.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/unicode/names.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

using FoldedPath = std::vector<std::string>;

std::string picture_stem(const std::string& name) {
  return has_picture_extension(name) ? name.substr(0, name.rfind('.')) : name;
}

bool is_in_subfolder(const FoldedPath& inner, const FoldedPath& outer) {
  return inner.size() > outer.size() && std::equal(outer.begin(), outer.end() - 1, inner.begin());
}

bool has_same_folders(const FoldedPath& one, const FoldedPath& other) {
  return std::equal(one.begin(), one.end() - 1, other.begin(), other.end() - 1);
}

Phrase several_files_fit(const std::string& path) {
  return phrase("several files fit the picture {0}; keep only one of them, or name its folder", path);
}

std::string picture_key(const std::string& path) {
  return unicode::folded_name(picture_stem(folded_path(path).back()));
}

/// The remembered paths and the names of the lot's other photographs, each with its photograph's hash, if there is one.
/// For a row, it has only the paths that name one of the lot's photographs.
std::map<std::string, Bytes> pictures_in_use(const PictureClaim& claim) {
  const bool is_remembered = claim.remembered_by != nullptr;
  std::multimap<std::string, std::string> by_key;
  std::map<std::string, Bytes> pictures;
  for (const std::string& path : claim.paths) {
    by_key.emplace(picture_key(path), path);
    if (is_remembered) pictures[path] = {};
  }
  for (const Photo& photo : (is_remembered ? claim.remembered_by : claim.row_of)->photos) {
    auto [at, end] = by_key.equal_range(picture_key(photo.name));
    if (at == end && is_remembered) pictures[photo.name] = photo.hash;
    for (; at != end; ++at) pictures[at->second] = photo.hash;
  }
  return pictures;
}

}  // namespace

PictureClaim remembered_claim(const sale::LotEntry& lot, bool receives) {
  return {.lot = lot.terms.number,
          .paths = lot.terms.picture_files.value_or(std::vector<std::string>()),
          .receives = receives,
          .remembered_by = &lot};
}

std::vector<std::string> folded_path(const std::string& path) {
  FoldedPath parts;
  for (const std::string& part : sheet::split_at(path, "/\\"))
    if (part != ".") parts.push_back(unicode::folded(part));
  if (parts.empty()) parts.emplace_back();
  return parts;
}

PictureFiles::PictureFiles(std::vector<PictureFile> files) : files_(std::move(files)) {
  for (std::size_t file = 0; file < files_.size(); ++file) {
    const std::string& name = folded_.emplace_back(folded_path(files_[file].path)).back();
    for (const std::string& spelling : std::set{name, picture_stem(name)})
      by_folded_name_.emplace(unicode::folded_name(spelling), file);
  }
}

std::vector<PictureFiles::Fit> PictureFiles::best_fits(const std::string& path) const {
  const FoldedPath wanted = folded_path(path);
  // A list of paths must not be mistaken for its last one.
  const bool is_list = path.find_first_of(",;|\n") < path.find_last_of("/\\") + 1;
  std::vector<Fit> fits;
  for (auto [at, end] = by_folded_name_.equal_range(unicode::folded_name(wanted.back())); at != end; ++at) {
    const FoldedPath& file = folded_[at->second];
    const auto [in_path, in_file] = std::mismatch(wanted.rbegin() + 1, wanted.rend(), file.rbegin() + 1, file.rend());
    if (in_path != wanted.rend() && (is_list || in_file != file.rend())) continue;
    const Fit fit{.file = at->second,
                  .is_literal = files_[at->second].path == path,
                  .folders = static_cast<std::size_t>(in_path - wanted.rbegin()) - 1,
                  .has_accents = wanted.back() == file.back() || wanted.back() == picture_stem(file.back())};
    if (!fits.empty() && fit.rank() > fits.front().rank()) fits.clear();
    if (fits.empty() || fit.rank() == fits.front().rank()) fits.push_back(fit);
  }
  // A subfolder often has earlier versions or thumbnails of the same files.
  std::erase_if(fits, [this, all = fits](const Fit& fit) {
    return std::ranges::any_of(
        all, [&](const Fit& other) { return is_in_subfolder(folded_[fit.file], folded_[other.file]); });
  });
  return fits;
}

PictureFiles::TextByFile PictureFiles::contested_files(const std::vector<PictureClaim>& claims, bool remembered) const {
  struct Use {
    const PictureClaim* claim = nullptr;
    std::size_t folders = 0;
    Bytes photo = {};
  };
  std::map<std::size_t, std::vector<Use>> uses;
  for (const PictureClaim& claim : claims)
    if ((remembered ? claim.remembered_by : claim.row_of) != nullptr)
      for (const auto& [path, photo] : pictures_in_use(claim))
        for (const Fit& fit : best_fits(path)) uses[fit.file].push_back({&claim, fit.folders, photo});
  TextByFile errors;
  for (const auto& [file, all] : uses) {
    const Use& best = *std::ranges::max_element(all, {}, &Use::folders);
    const auto rival = std::ranges::find_if(all, [&best](const Use& use) {
      return use.claim != best.claim && use.folders == best.folders && (use.photo.empty() || use.photo != best.photo);
    });
    if (rival != all.end())
      errors[file] = phrase(
          "the picture {0} could belong to lot {1} or lot {2}; leave it out, or import its spreadsheet again together "
          "with its pictures",
          files_[file].path, best.claim->lot, rival->claim->lot);
  }
  return errors;
}

void PictureFiles::add_named(const std::string& path, const FitsByPath& fits,
                             const std::multimap<std::size_t, std::string>& claimants, LotPictures& lot) const {
  const std::vector<Fit>& own = fits.at(path);
  if (own.empty()) return lot.missing.push_back(path);
  const Fit& fit = own.front();
  const FoldedPath wanted = folded_path(path);
  std::string rival;
  for (auto [at, end] = claimants.equal_range(fit.file); at != end; ++at) {
    const Fit& other = fits.at(at->second).front();
    if (other.has_accents == fit.has_accents && has_same_folders(wanted, folded_path(at->second))) continue;
    if (own.size() == 1 && other.rank() > fit.rank()) return lot.missing.push_back(path);
    if (other.rank() == fit.rank()) rival = at->second;
  }
  if (!rival.empty())
    return lot.ambiguous.push_back(
        phrase("cannot tell {0} from {1}; choose the folder that contains both of their folders", path, rival));
  if (own.size() > 1) return lot.ambiguous.push_back(several_files_fit(path));
  if (std::ranges::count(lot.files, fit.file) == 0) lot.files.push_back(fit.file);
}

void PictureFiles::add_by_name(const std::vector<PictureClaim>& claims, const FitsByPath& fits,
                               PictureMatch& match) const {
  std::set<std::size_t> claimed;
  for (const auto& [path, its_fits] : fits)
    for (const Fit& fit : its_fits) claimed.insert(fit.file);
  std::map<std::string, std::vector<std::size_t>> free;
  for (std::size_t file = 0; file < files_.size(); ++file)
    if (const std::string& path = files_[file].path; files_[file].by_name && !claimed.contains(file))
      free[path.substr(path.find_last_of("/\\") + 1)].push_back(file);
  std::vector<std::string> names;
  names.reserve(free.size());
  for (const auto& [name, files] : free) names.push_back(name);
  std::vector<std::string> lots;
  for (const PictureClaim& claim : claims)
    if (!claim.lot.empty()) lots.push_back(claim.lot);
  // The first claim of a number decides its spelling, and match_files takes the last.
  std::ranges::reverse(lots);
  MatchedFiles matched = match_files(names, lots);
  for (std::size_t i = 0; i < claims.size(); ++i) {
    const auto found = matched.by_lot.extract(claims[i].lot);
    if (!found || !claims[i].receives) continue;
    for (const std::string& name : found.mapped()) {
      if (free[name].size() > 1)
        match.lots[i].ambiguous.push_back(phrase("several files are named {0}; keep only one of them", name));
      else
        match.lots[i].files.push_back(free[name].front());
    }
  }
  for (const std::string& name : matched.unmatched)
    if (!has_picture_extension(name)) match.unused.push_back(free[name].front());
}

PictureMatch PictureFiles::match(const std::vector<PictureClaim>& claims) const {
  FitsByPath fits;
  const auto claimants_among = [&](bool remembered) {
    std::set<std::string> paths;
    for (const PictureClaim& claim : claims)
      if ((claim.remembered_by != nullptr) == remembered) paths.insert(claim.paths.begin(), claim.paths.end());
    std::multimap<std::size_t, std::string> claimants;
    for (const std::string& path : paths)
      for (const Fit& fit : fits[path] = best_fits(path)) claimants.emplace(fit.file, path);
    return claimants;
  };
  const auto in_sheet = claimants_among(false);
  const auto remembered = claimants_among(true);
  const TextByFile contested_by_rows = contested_files(claims, false);
  const TextByFile contested_by_remembered = remembered.empty() ? TextByFile() : contested_files(claims, true);
  const auto is_in_sheet = [&](const Fit& fit) { return in_sheet.contains(fit.file); };

  PictureMatch match;
  for (const PictureClaim& claim : claims) {
    LotPictures& lot = match.lots.emplace_back(LotPictures{.lot = claim.lot});
    if (!claim.receives) continue;
    if (claim.remembered_by == nullptr) {
      for (const std::string& path : claim.paths) add_named(path, fits, in_sheet, lot);
    } else {
      for (const std::string& path : claim.paths)
        if (std::ranges::none_of(fits.at(path), is_in_sheet)) add_named(path, fits, remembered, lot);
    }
    const TextByFile& contested = claim.remembered_by == nullptr ? contested_by_rows : contested_by_remembered;
    for (const std::size_t file : lot.files)
      if (contested.contains(file)) lot.ambiguous.push_back(contested.at(file));
    std::erase_if(lot.files, [&](std::size_t file) { return contested.contains(file); });
    lot.named = lot.files.size();
  }
  add_by_name(claims, fits, match);

  std::set<std::size_t> used;
  for (const LotPictures& lot : match.lots) used.insert(lot.files.begin(), lot.files.end());
  for (std::size_t file = 0; file < files_.size(); ++file)
    if (const std::string& name = folded_[file].back();
        !used.contains(file) && has_picture_extension(name) && !name.starts_with('.'))
      match.unused.push_back(file);
  std::ranges::sort(match.unused, {}, [this](std::size_t file) -> const std::string& { return files_[file].path; });
  return match;
}

PictureMatch PictureFiles::match(std::span<const sale::LotEntry> lots) const {
  std::vector<PictureClaim> claims;
  claims.reserve(lots.size());
  for (const sale::LotEntry& lot : lots) claims.push_back(remembered_claim(lot, true));
  return match(claims);
}

}  // namespace gavel::office
