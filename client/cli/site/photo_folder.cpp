// Finds the pictures of a folder that are named after lots, and explains why it skips the others.
#include <algorithm>
#include <set>

#include "client/cli/site/photo_import.hpp"
#include "client/office/import/photo_names.hpp"
#include "client/sheet/text_file.hpp"
#include "common/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

namespace fs = std::filesystem;

/// Returns the name of a skipped file, with the reason if the name shows one.
std::string with_skip_reason(const std::string& name, const std::vector<std::string>& lots) {
  const std::string stem = name.substr(0, name.rfind('.'));
  const std::string format = name.substr(name.rfind('.') + 1);
  if (!sheet::is_among(sheet::bare_word(format), "jpg jpeg jpe jfif png gif webp tif tiff heic heif avif"))
    return name + " (the format " + format + " is not supported)";
  const std::string number = stem.substr(0, stem.find_first_of("-_ ("));
  if (number.find_first_of("0123456789") != 0 || !sale::is_lot_number(number)) return name;
  const auto is_named = [&](const std::string& lot) { return sale::lot_key(lot) == sale::lot_key(number); };
  return std::ranges::any_of(lots, is_named) ? name : name + " (there is no lot " + number + ")";
}

/// Warns about a subdirectory, unless it is hidden or the catalogue names a file in it.
void warn_of_subdirectory(const fs::path& directory, const std::set<fs::path>& taken) {
  const std::string prefix = (directory.lexically_normal() / "").string();
  const auto is_inside = [&](const fs::path& file) { return file.string().starts_with(prefix); };
  if (directory.filename().string().starts_with('.') || std::ranges::any_of(taken, is_inside)) return;
  std::cerr << "gavel: skipped the subdirectory " << harmless(directory.string())
            << ". To import its pictures, pass it to gavel sale photos\n";
}

}  // namespace

void add_files_by_name(const fs::path& folder, const std::vector<std::string>& lots, std::vector<LotFiles>& wanted) {
  std::set<fs::path> taken;
  for (const LotFiles& lot : wanted)
    for (const fs::path& file : lot.files) taken.insert(file.lexically_normal());
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator at(folder, error); !error && at != fs::directory_iterator(); at.increment(error)) {
    if (std::error_code unknown; at->is_directory(unknown))
      warn_of_subdirectory(at->path(), taken);
    else if (!taken.contains(at->path().lexically_normal()))
      names.push_back(at->path().filename().string());
  }
  if (error)
    fail_with(Exit::not_found, harmless("cannot read the directory " + folder.string() + ": " + error.message()));

  office::MatchedFiles matched = office::match_files(names, lots);
  for (const std::string& lot : lots) {
    const auto found = matched.by_lot.extract(lot);
    if (!found) continue;
    auto listed = std::ranges::find(wanted, lot, &LotFiles::lot);
    if (listed == wanted.end()) listed = wanted.insert(listed, {lot});
    for (const std::string& name : found.mapped()) listed->files.push_back(folder / name);
  }
  constexpr std::size_t kMostListed = 20;
  const std::size_t skipped = matched.unmatched.size();
  if (skipped == 0) return;
  matched.unmatched.resize(std::min(skipped, kMostListed));
  for (std::string& name : matched.unmatched) name = with_skip_reason(name, lots);
  std::cerr << "gavel: skipped " << plural(skipped, "file") << ": " << harmless(joined(matched.unmatched))
            << (skipped > kMostListed ? " and others" : "")
            << ". Name each picture after its lot, such as 12A.jpg or 12A-2.jpg\n";
}

}  // namespace gavel::cli
