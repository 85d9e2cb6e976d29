// Turns a catalogue file into a table: picks the workbook's sheet, or the text's encoding and separator.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "client/house/office/import/columns.hpp"
#include "client/house/office/import/picture_match.hpp"

namespace gavel::office {

/// Replaces the text of one cell.
struct CellFix {
  std::uint32_t row = 0;     ///< As the spreadsheet counts.
  std::uint32_t column = 0;  ///< Counted from 0.
  std::string text = {};
  GAVEL_FIELDS(row, column, text);
};

/// A file, and what the user said about it. Every member but `bytes` may be empty.
struct CatalogueFile {
  Bytes bytes;
  /// Lists the picture files, given the paths that the rows may name. If this is set, CatalogueLine::photos lists the
  /// files of any number of columns. Otherwise a row can name no new file.
  std::function<std::vector<PictureFile>(const std::vector<std::string>& named)> list_pictures = {};
  std::string sheet = {};
  std::string encoding = {};
  char decimal_mark = 0;
  std::vector<ColumnChoice> choices = {};
  std::optional<std::uint32_t> number_from = {};   ///< Numbers the lots in the order of the file.
  std::optional<sale::Amount> default_start = {};  ///< For new lots that have neither a start price nor an estimate.
  std::vector<CellFix> fixes = {};
  std::vector<std::uint32_t> skipped = {};  ///< The numbers of rows to leave out.
  bool no_header = false;                   ///< The first row is data, and `choices` name the columns by position.
  bool skip_bad = false;                    ///< Bad rows are left out, and do not stop the import.
  bool join_rows = false;                   ///< Rows with the same lot number are one mixed lot.
  bool replace = false;                     ///< A row may turn a stored lot or person into another one.
  bool without_pictures = false;            ///< No file is imported, and none is missing.
  bool stores_picture_files = false;        ///< The cluster has Feature::kept_pictures.
  /// The names that mean a seller such as "person:17". A row with one of them leaves that seller as it is.
  std::multimap<std::string, std::string> seller_names = {};
  Audience audience = Audience::command_line;
};

/// Reads the file and matches its columns.
Result<ColumnPlan> columns_in(const CatalogueFile& file, const Vocabulary& vocabulary);

}  // namespace gavel::office
