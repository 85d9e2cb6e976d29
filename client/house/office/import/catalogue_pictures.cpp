#include "client/house/office/import/catalogue_pictures.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "client/house/office/import/lot_label.hpp"
#include "common/text/text.hpp"

namespace gavel::office {
namespace {

std::string tidied_path(const std::string& written) {
  std::string path = tidied(written, ' ');
  std::ranges::replace(path, '\\', '/');
  return path;
}

std::string name_in_path(const std::string& path) { return path.substr(path.rfind('/') + 1); }

/// A comma can be part of a name, so it separates names only if nothing else does.
std::vector<std::string> listed_paths(const std::string& text) {
  std::vector<std::string> paths;
  for (const std::string& path : split_at(text, text.find_first_of(";|\n") == std::string::npos ? "," : ";|\n"))
    paths.push_back(tidied_path(path));
  std::erase(paths, "");
  return paths;
}

std::vector<std::string> picture_cells(const ColumnPlan& plan) {
  std::vector<std::string> cells;
  for (const ImportColumn& column : plan.columns) {
    if (column.field == nullptr || column.field->type != FieldType::picture) continue;
    for (const std::span<const SheetRow> rows : {plan.body(), std::span(plan.skipped)})
      for (const SheetRow& row : rows)
        if (column.index < row.cells.size()) cells.push_back(tidied(row.cells.at(column.index).text, '\n'));
  }
  std::erase_if(cells, [](const std::string& text) { return text.empty() || text.find("://") != std::string::npos; });
  return cells;
}

std::vector<PictureFile> offered_pictures(const CatalogueFile& file, const std::vector<std::string>& cells) {
  if (!file.list_pictures || file.without_pictures) return {};
  std::set<std::string> paths;
  for (const std::string& text : cells) {
    paths.insert(tidied_path(text));
    for (std::string& path : listed_paths(text)) paths.insert(std::move(path));
  }
  return file.list_pictures({paths.begin(), paths.end()});
}

bool has_picture_named(const sale::LotEntry* lot, const std::string& name) {
  if (lot == nullptr) return false;
  if (lot->terms.picture == name) return true;
  std::vector<PictureFile> stored;
  stored.reserve(lot->photos.size());
  for (const Photo& photo : lot->photos) stored.push_back({.path = photo.name});
  return PictureFiles(std::move(stored)).has(name);
}

void refuse_line(CatalogueLine& line, const Phrase& why) {
  if (line.finding != Finding::bad) line.words = {};
  line.words.append(why);
  line.finding = Finding::bad;
}

bool fits_into_terms(const std::vector<std::string>& paths) {
  std::string text;
  for (const std::string& path : paths) text.append(path) += ';';
  return is_plain_text(text, 0, sale::kMaxPictureFileBytes);
}

}  // namespace

CataloguePictures::CataloguePictures(const CatalogueFile& file, const ColumnPlan& plan)
    : file_(file), cells_(picture_cells(plan)), files_(offered_pictures(file, cells_)) {}

std::vector<std::string> CataloguePictures::paths_in(const std::string& text) const {
  return files_.has(text) ? std::vector{tidied_path(text)} : listed_paths(text);
}

void CataloguePictures::read(const std::string& text, const ImportColumn& column, const sale::LotEntry* stored,
                             CatalogueLine& line) {
  for (const std::string& path : has_picture_named(stored, text) ? std::vector{tidied_path(text)} : paths_in(text)) {
    line.photos.push_back(path);
    named_[line.number].push_back(
        {.path = path, .column = &column, .is_stored = has_picture_named(stored, name_in_path(path))});
  }
}

/// The first claims are those of the lines, in their order.
std::vector<PictureClaim> CataloguePictures::claims_of(std::span<const sale::LotEntry> present,
                                                       const Comparison& plan) const {
  // Files that merely lie beside the spreadsheet go only to the rows that name them.
  const bool has_chosen_files = std::ranges::any_of(files_.all(), &PictureFile::by_name);
  std::map<std::string, const sale::LotEntry*> unlisted;
  for (const sale::LotEntry& lot : present) unlisted[lot.terms.number] = &lot;
  std::vector<PictureClaim> claims;
  for (const CatalogueLine& line : plan.lines) {
    const sale::LotEntry* stored =
        line.finding == Finding::bad ? nullptr : std::exchange(unlisted[line.lot.number], {});
    claims.push_back(stored != nullptr && line.photos.empty()
                         ? remembered_claim(*stored, has_chosen_files)
                         : PictureClaim{.lot = line.lot.number, .paths = line.photos, .row_of = stored});
  }
  for (const sale::LotEntry& lot : present)
    if (unlisted.at(lot.terms.number) != nullptr) claims.push_back(remembered_claim(lot, false));
  if (const ImportColumn* number = plan.column_for("lot"))
    for (const SheetRow& row : plan.skipped)
      if (number->index < row.cells.size())
        claims.push_back(
            {.lot = read_lot_label(tidied(row.cells.at(number->index).text, ' ')).number, .receives = false});
  for (const std::string& text : cells_) claims.push_back({.paths = paths_in(text), .receives = false});
  return claims;
}

/// Returns whether the lot lacks one of the files that its row names.
bool CataloguePictures::report_missing(const LotPictures& found, bool has_named_files, CatalogueLine& line,
                                       Comparison& plan) const {
  bool lacks_file = false;
  for (const NamedPicture& named : named_.at(line.number)) {
    if (std::ranges::count(found.missing, named.path) == 0) continue;
    line.sets_picture = line.sets_picture || name_in_path(named.path) == line.lot.picture;
    if (named.is_stored) {
      std::erase(line.photos, named.path);
      continue;
    }
    lacks_file = true;
    if (file_.without_pictures) continue;
    const Phrase missing = phrase("cannot find the picture {0}", named.path);
    const ImportColumn& column = *named.column;
    // Platforms export the names of pictures that they keep themselves, under headers such as "ImageFile.1".
    if (column.match == Match::words && !has_named_files)
      plan.note_line(line.number, phrase("{0}; the picture is skipped", missing));
    else
      refuse_line(line, phrase("{0}: {1}", column.bare_label(), missing));
    plan.lacks_pictures = plan.lacks_pictures || line.finding == Finding::bad;
  }
  return lacks_file;
}

void CataloguePictures::assign(std::span<const sale::LotEntry> present, Comparison& plan) const {
  const std::vector<PictureClaim> claims = claims_of(present, plan);
  const PictureMatch match = files_.match(claims);
  const bool has_named_files = std::ranges::any_of(match.lots, [](const LotPictures& lot) { return lot.named > 0; });
  plan.picture_files = files_.all();
  plan.unused_pictures = match.unused;
  for (std::size_t i = 0; i < plan.lines.size(); ++i) {
    CatalogueLine& line = plan.lines[i];
    const LotPictures& found = match.lots[i];
    const std::vector<std::string>& paths = claims[i].paths;
    const bool has_names = !line.photos.empty();
    const bool lacks_file = has_names && report_missing(found, has_named_files, line, plan);
    for (const Phrase& why : found.ambiguous) refuse_line(line, why);
    if (line.finding == Finding::bad) continue;
    line.files = found.files;
    // An exported catalogue only repeats the names of a lot's photographs, without their folders.
    if (!has_names || (!lacks_file && found.named == 0) || !file_.stores_picture_files) continue;
    line.stores_names = line.lot.picture_files != paths && fits_into_terms(paths);
    if (line.stores_names) line.lot.picture_files = paths;
  }
}

}  // namespace gavel::office
