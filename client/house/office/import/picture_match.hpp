// The rule that gives picture files to lots, for the command line and the back office.
#pragma once

#include <cstddef>
#include <map>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/phrase.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

struct PictureFile {
  std::string path = {};  ///< With as many of its folders as the caller knows.
  bool by_name = true;    ///< If no row names the file, it goes to the lot that it is named after.
};

/// The paths that a spreadsheet names for one lot.
struct PictureClaim {
  std::string lot = {};
  std::vector<std::string> paths = {};
  bool receives = true;  ///< If false, the claim only keeps its files from other lots.
  /// Set if the paths are from an earlier import, so that the files may belong to another spreadsheet.
  const sale::LotEntry* remembered_by = nullptr;
  /// Set if the paths are from a spreadsheet's row for a lot that exists.
  const sale::LotEntry* row_of = nullptr;
};

/// The paths that the lot's row named in an earlier import. `lot` must outlive the claim.
PictureClaim remembered_claim(const sale::LotEntry& lot, bool receives);

struct LotPictures {
  std::string lot = {};
  std::vector<std::size_t> files = {};  ///< Positions among the files, in order. Those that the claim names come first.
  std::size_t named = 0;                ///< How many of `files` the claim names.
  std::vector<std::string> missing = {};
  std::vector<Phrase> ambiguous = {};  ///< One error message for each path or file that is unclear.
};

struct PictureMatch {
  std::vector<LotPictures> lots = {};    ///< One for each claim.
  std::vector<std::size_t> unused = {};  ///< Pictures that no lot gets, and other files that are named after a lot.
};

/// The folders of a path and then its name, without regard to letter case, Unicode forms and the kind of slash.
std::vector<std::string> folded_path(const std::string& path);

/// A path fits a file if their names agree, and so do the folders that both state. A path may lack the extension.
/// Accents count only if they tell two files apart. A file never serves rows that name it in different folders.
/// Remembered claims yield to those of a spreadsheet, and share a file only if their lots already share its photograph.
/// Nor do rows share a file if their lots have different photographs of its name, as the rows of an export may.
class PictureFiles {
 public:
  explicit PictureFiles(std::vector<PictureFile> files);

  const std::vector<PictureFile>& all() const { return files_; }
  bool has(const std::string& path) const { return !best_fits(path).empty(); }
  PictureMatch match(const std::vector<PictureClaim>& claims) const;
  /// For files that come without a spreadsheet. Each lot claims the files that its row named in an earlier import.
  PictureMatch match(std::span<const sale::LotEntry> lots) const;

 private:
  struct Fit {
    std::size_t file = 0;
    bool is_literal = false;  ///< The path is the file's, byte for byte.
    std::size_t folders = 0;  ///< How many folders agree.
    bool has_accents = false;
    auto rank() const { return std::tuple(is_literal, folders, has_accents); }
  };
  using FitsByPath = std::map<std::string, std::vector<Fit>>;
  using TextByFile = std::map<std::size_t, Phrase>;

  std::vector<Fit> best_fits(const std::string& path) const;
  /// An error for each file that could belong to several lots, either by their remembered claims or by their rows.
  TextByFile contested_files(const std::vector<PictureClaim>& claims, bool remembered) const;
  void add_named(const std::string& path, const FitsByPath& fits,
                 const std::multimap<std::size_t, std::string>& claimants, LotPictures& lot) const;
  void add_by_name(const std::vector<PictureClaim>& claims, const FitsByPath& fits, PictureMatch& match) const;

  std::vector<PictureFile> files_;
  std::vector<std::vector<std::string>> folded_;
  std::multimap<std::string, std::size_t> by_folded_name_;  ///< Also by the name without its extension.
};

}  // namespace gavel::office
