// Plans an import: compares a spreadsheet with a sale's catalogue and reports what would be added or changed, and what
// is wrong. Everything that is left out or guessed appears in a remark or a question.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "client/house/office/import/catalogue_file.hpp"
#include "client/house/office/import/planned_line.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

struct CatalogueLine : PlannedLine {
  sale::LotTerms lot = {};
  std::vector<std::string> photos = {};  ///< The picture files that the row names, in order.
  bool sets_picture = false;             ///< The row decides the picture in the terms, so `photos` do not replace it.
  std::vector<std::size_t> files = {};   ///< The lot's pictures, as positions in Comparison::picture_files.
  bool stores_names = false;             ///< LotTerms::picture_files changes, which alone does not make a changed lot.

  /// The picture in the terms that the row's files replace once they have arrived. It is empty if there is none.
  std::string replaced_picture() const { return photos.empty() || sets_picture ? "" : lot.picture; }
};

struct Comparison : ColumnPlan {
  std::vector<CatalogueLine> lines;
  std::uint64_t next_free_number = 1;  ///< One above the highest lot number that the sale has.
  bool skips_bad = false;
  std::vector<PictureFile> picture_files = {};
  std::vector<std::size_t> unused_pictures = {};  ///< Positions in `picture_files`.
  bool lacks_pictures = false;                    ///< A line is bad because its picture file is missing.

  std::size_t count(Finding finding) const;
  /// The new and the changed lots, and those that store the names of their files.
  std::vector<sale::LotTerms> lots_to_send() const;
  /// False if a bad line is not skipped, or a question must be answered first.
  bool can_be_imported() const;
};

/// An empty cell leaves what a lot has. Error: the file as a whole cannot be read.
Result<Comparison> compare_catalogue(const CatalogueFile& file, const sale::Terms& sale,
                                     const std::vector<sale::LotEntry>& present);

}  // namespace gavel::office
