#include "client/web/files.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "client/print/output.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"

namespace gavel::web {
namespace {

constexpr std::string_view kPagesFolder = "pages/";

std::string_view type_of_asset(std::string_view name) {
  constexpr std::pair<std::string_view, std::string_view> kTypes[]{{".css", "text/css; charset=utf-8"},
                                                                   {".js", "text/javascript; charset=utf-8"},
                                                                   {".json", kJson},
                                                                   {".csv", "text/csv; charset=utf-8"},
                                                                   {".jpg", "image/jpeg"},
                                                                   {".svg", "image/svg+xml"}};
  for (const auto& [extension, type] : kTypes)
    if (name.ends_with(extension)) return type;
  return {};
}

/// Scripts import the client by its path in the source tree, which would lead out of a base path.
std::string with_served_imports(std::string script) {
  constexpr std::string_view kInSourceTree = "../../../../client/js/";
  for (auto at = script.find(kInSourceTree); at != std::string::npos; at = script.find(kInSourceTree, at))
    script.replace(at, kInSourceTree.size(), "../../client/js/");
  return script;
}

/// Removes the JSDoc comments that begin a line, so that a phone loads less. Line numbers stay the same.
std::string without_jsdoc(std::string script) {
  for (auto at = script.find("/**"); at != std::string::npos; at = script.find("/**", at + 1)) {
    const auto end = script.find("*/", at);
    const bool begins_line = script.find_first_not_of(' ', script.rfind('\n', at) + 1) == at;
    if (!begins_line || end == std::string::npos) continue;
    const auto comment = std::string_view(script).substr(at, end + 2 - at);
    script.replace(at, comment.size(), static_cast<std::size_t>(std::ranges::count(comment, '\n')), '\n');
  }
  return script;
}

/// Also removes indentation and the lines that are a `//` comment, so no template literal may contain either.
std::string compacted_script(const std::string& script) {
  std::istringstream lines(without_jsdoc(script));
  std::string compact;
  for (std::string line; std::getline(lines, line); compact += '\n') {
    line.erase(0, line.find_first_not_of(' '));
    if (!line.starts_with("//")) compact += line;
  }
  return compact;
}

bool is_file_name(const std::string& segment) {
  return !segment.starts_with('.') && segment.find_first_of(std::string_view("/\0", 2)) == std::string::npos;
}

}  // namespace

std::string_view embedded_file(std::string_view name) {
  const auto files = embedded_files();
  const auto file = std::ranges::find(files, name, &EmbeddedFile::name);
  return file == files.end() ? std::string_view() : file->content;
}

Response revalidated(std::string_view type, std::string text) {
  const std::string tag = "W/\"" + hex(digest_of(text).value) + '"';
  return {200, compressed(type, share(std::move(text))), {{"ETag", tag}, {"Cache-Control", "no-cache"}}};
}

std::optional<std::string> PageFiles::from_directory(std::string_view name) const {
  if (directory_.empty() || !name.starts_with(kPagesFolder)) return {};
  const auto path = std::filesystem::path(directory_) / name.substr(kPagesFolder.size());
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return {};
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

std::optional<Response> PageFiles::asset(const std::vector<std::string>& path) {
  if (path.empty() || path.front() == "api" || !std::ranges::all_of(path, is_file_name)) return {};
  const std::string name = cli::joined(path, "/");
  const std::string_view type = type_of_asset(name);
  if (type.empty()) return {};
  if (auto own = from_directory(name)) return revalidated(type, with_served_imports(*std::move(own)));
  if (const auto known = built_in_.find(name); known != built_in_.end()) return known->second;
  const std::string_view content = embedded_file(name);
  if (content.data() == nullptr) return {};
  std::string text = with_served_imports(std::string(content));
  // Preact's comments are its license.
  if (name.ends_with(".js") && !name.ends_with("/preact.js")) text = compacted_script(text);
  return built_in_[name] = revalidated(type, std::move(text));
}

std::string PageFiles::html(std::string_view name) const {
  const std::string file = std::string(kPagesFolder).append(name).append(".html");
  return from_directory(file).value_or(std::string(embedded_file(file)));
}

std::vector<std::string> PageFiles::languages() const {
  std::set<std::string> names;
  for (const EmbeddedFile& file : embedded_files())
    if (file.name.starts_with("pages/languages/")) names.insert(std::filesystem::path(file.name).stem());
  std::error_code error;
  if (!directory_.empty())
    for (std::filesystem::directory_iterator file(directory_ + "/languages", error), end; !error && file != end;
         file.increment(error))
      if (!type_of_asset(file->path().native()).empty()) names.insert(file->path().stem());
  return {names.begin(), names.end()};
}

}  // namespace gavel::web
