// Lists the picture files of a folder, and explains why an import skips some of them.
#include <algorithm>
#include <set>

#include "client/cli/house/site/photo_import.hpp"
#include "client/house/office/import/photo_names.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

namespace fs = std::filesystem;

/// Another person may have written the path, and the picture becomes public.
bool can_leave_folder(const fs::path& path) {
  return path.is_absolute() || std::find(path.begin(), path.end(), "..") != path.end();
}

/// Returns the name of a skipped file, with the reason if the name shows one.
std::string with_skip_reason(const std::string& name, const std::vector<std::string>& lots) {
  if (!office::has_picture_extension(name))
    return name + " (the format " + name.substr(name.rfind('.') + 1) + " is not supported)";
  const std::string stem = name.substr(0, name.rfind('.'));
  const std::string number = stem.substr(0, stem.find_first_of("-_ ("));
  if (number.find_first_of("0123456789") != 0 || !sale::is_lot_number(number)) return name;
  const auto is_named = [&](const std::string& lot) { return sale::lot_key(lot) == sale::lot_key(number); };
  return std::ranges::any_of(lots, is_named) ? name : name + " (there is no lot " + number + ")";
}

/// Warns about each subdirectory, unless it is hidden or the catalogue names a file in it.
void warn_of_subdirectories(const fs::path& folder, const std::vector<office::PictureFile>& files) {
  std::error_code error;
  for (fs::directory_iterator at(folder, error); !error && at != fs::directory_iterator(); at.increment(error)) {
    const std::string prefix = at->path().filename().string() + '/';
    const auto is_inside = [&](const office::PictureFile& file) { return file.path.starts_with(prefix); };
    if (std::error_code unknown;
        at->is_directory(unknown) && !prefix.starts_with('.') && std::ranges::none_of(files, is_inside))
      std::cerr << "gavel: skipped the subdirectory " << harmless(at->path().string())
                << ". To import its pictures, pass it to gavel sale photos\n";
  }
  if (error)
    fail_with(Exit::not_found, harmless("cannot read the directory " + folder.string() + ": " + error.message()));
}

}  // namespace

std::vector<office::PictureFile> list_picture_folder(const fs::path& folder, const std::vector<std::string>& named,
                                                     bool by_name) {
  const fs::path root = folder.empty() ? "." : folder;
  std::error_code unknown;
  const auto identity = [&](const fs::path& path) { return fs::absolute(path, unknown).lexically_normal(); };
  std::vector<office::PictureFile> files;
  std::set<fs::path> listed;
  std::set<std::string> named_folders;
  for (const std::string& path : std::set(named.begin(), named.end())) {
    const std::vector<std::string> parts = office::folded_path(path);
    named_folders.insert(parts.begin(), parts.end() - 1);
    if (can_leave_folder(path) || !fs::is_regular_file(root / path, unknown)) continue;
    files.push_back({.path = path, .by_name = false});
    listed.insert(identity(root / path));
  }
  std::error_code error;
  for (fs::recursive_directory_iterator at(root, fs::directory_options::skip_permission_denied, error);
       !error && at != fs::recursive_directory_iterator(); at.increment(error)) {
    if (!at->is_directory(unknown)) {
      if (!listed.contains(identity(at->path())))
        files.push_back({.path = at->path().lexically_relative(root).string(), .by_name = by_name && at.depth() == 0});
    } else if (!named_folders.contains(office::folded_path(at->path().filename().string()).back())) {
      at.disable_recursion_pending();
    }
  }
  return files;
}

void warn_of_unused_pictures(const fs::path& folder, const std::vector<office::PictureFile>& files,
                             const std::vector<std::size_t>& unused, const std::vector<std::string>& lots) {
  constexpr std::size_t kMostListed = 20;
  warn_of_subdirectories(folder, files);
  if (unused.empty()) return;
  std::vector<std::string> names;
  for (std::size_t i = 0; i < std::min(unused.size(), kMostListed); ++i)
    names.push_back(with_skip_reason(files[unused[i]].path, lots));
  std::cerr << "gavel: skipped " << plural(unused.size(), "file") << ": " << harmless(joined(names))
            << (unused.size() > kMostListed ? " and others" : "")
            << ". Name each picture after its lot, such as 12A.jpg or 12A-2.jpg\n";
}

}  // namespace gavel::cli
