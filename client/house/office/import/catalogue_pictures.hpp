// The part of an import's plan that reads the picture columns, and gives the files to the rows.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include "client/house/office/import/catalogue.hpp"

namespace gavel::office {

class CataloguePictures {
 public:
  /// `plan` must outlive this object.
  CataloguePictures(const CatalogueFile& file, const ColumnPlan& plan);

  /// Reads a cell of file names. `stored` is the lot as the sale has it, or null.
  void read(const std::string& text, const ImportColumn& column, const sale::LotEntry* stored, CatalogueLine& line);
  /// Gives each line its files. A line becomes bad if one of them is ambiguous or missing.
  void assign(std::span<const sale::LotEntry> present, Comparison& plan) const;

 private:
  struct NamedPicture {
    std::string path;
    const ImportColumn* column = nullptr;
    bool is_stored = false;  ///< The lot has a picture of this name, so the file may be missing.
  };

  std::vector<std::string> paths_in(const std::string& text) const;
  std::vector<PictureClaim> claims_of(std::span<const sale::LotEntry> present, const Comparison& plan) const;
  bool report_missing(const LotPictures& found, bool has_named_files, CatalogueLine& line, Comparison& plan) const;

  const CatalogueFile& file_;
  std::vector<std::string> cells_;  ///< Of all rows, including those that are bad or skipped.
  PictureFiles files_;
  std::map<std::size_t, std::vector<NamedPicture>> named_;  ///< By the line's number.
};

}  // namespace gavel::office
