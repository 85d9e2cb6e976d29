// Adds picture files to the lots of a sale. It uses all cores, and saves each lot as soon as its files are stored. A
// file that a lot already has is recognized by its hash, so running an import again resumes it.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "client/cli/house/sale/command.hpp"
#include "client/house/office/import/picture_match.hpp"
#include "common/text/house/photo_rules.hpp"

namespace gavel::cli {

struct LotFiles {
  std::string lot;
  std::vector<std::filesystem::path> files = {};
  /// The files replace the picture in the lot's terms, unless they include it.
  bool replace_picture = false;
  /// The files go after the lot's photographs, and replace none of them.
  bool append = false;
  /// The folder that the user chose. Without one, a later import never takes a file for a new version of these.
  std::optional<std::filesystem::path> folder = {};
};

struct PhotoCounts {
  std::size_t added = 0;
  std::size_t renewed = 0;  ///< Those of `added` that replaced copies made by release 1.1.0.
  std::size_t replaced = 0;
  std::size_t unchanged = 0;
  std::size_t failed = 0;

  /// "photographs: 3 added, 1 unchanged"
  std::string summary() const;
  /// Throws Failure{rejected} if a file was not imported.
  void require_success() const;
};

/// Throws Failure{rejected} if this machine lacks vips.
void require_photos();

/// Sends the changes in order, and stops at the first that fails. The reason goes with each that removes a photograph,
/// and with the last. A change fails if it would undo another user's, or if `lot` no longer has the ID `lot_id`.
ClusterResult<sale::Done> save_lot_photos(RemoteSale& sale, const std::string& lot,
                                          const std::vector<PhotoChange>& changes, const std::string& reason,
                                          const std::string& lot_id = {});

/// The files in `folder`, in those of its subfolders that occur in the `named` paths, and at those paths themselves.
/// No path leads out of `folder`.
std::vector<office::PictureFile> list_picture_folder(const std::filesystem::path& folder,
                                                     const std::vector<std::string>& named, bool by_name);
/// `unused` has positions in `files`. Throws Failure{not_found} if the folder cannot be read.
void warn_of_unused_pictures(const std::filesystem::path& folder, const std::vector<office::PictureFile>& files,
                             const std::vector<std::size_t>& unused, const std::vector<std::string>& lots);

/// Reports each file that fails on stderr, and continues. Throws Failure if the cluster fails, or at Ctrl-C.
/// If a file has only the name of a photograph, it asks whether to replace that one, unless `replaces` is set.
PhotoCounts import_photos(Context& context, OpenedSale& opened, const std::vector<LotFiles>& wanted,
                          const std::string& reason, bool replaces = false);

/// Scales and stores one file, and appends its receipts. An error concerns the file. Throws Failure if the cluster
/// fails.
Result<Photo> try_upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                               bool keep_transparency = false);
/// The same, but it throws Failure for the file too.
Photo upload_photo(Context& context, const std::string& file, std::vector<files::Receipt>& receipts,
                   bool keep_transparency = false);

}  // namespace gavel::cli
