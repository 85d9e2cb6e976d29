// The pages, and what else is built into the program file.
#pragma once

#include <optional>
#include <span>

#include "client/web/http/exchange.hpp"

namespace gavel::web {

struct EmbeddedFile {
  std::string_view name;  ///< "pages/sale.html"
  std::string_view content;
};
/// Written by embed.cmake.
std::span<const EmbeddedFile> embedded_files();
/// Empty if there is none.
std::string_view embedded_file(std::string_view name);

/// A response that browsers keep, and revalidate by its entity tag before each use.
Response revalidated(std::string_view type, std::string text);

/// The files of the web UI.
class PageFiles {
 public:
  /// Unless `directory` is empty, a file in it replaces the built-in file of the same name below pages/.
  explicit PageFiles(std::string directory) : directory_(std::move(directory)) {}

  /// The script, style sheet or picture at this path.
  std::optional<Response> asset(const std::vector<std::string>& path);
  /// The HTML of a page or a shared part, such as "home/page" or "all/mast", with its placeholders.
  std::string html(std::string_view name) const;
  /// The names of the files in pages/languages, without their extensions.
  std::vector<std::string> languages() const;
  /// Whether the files come from a directory, where they may change while the server runs.
  bool may_change() const { return !directory_.empty(); }

 private:
  std::optional<std::string> from_directory(std::string_view name) const;

  std::string directory_;
  std::map<std::string, Response> built_in_;  ///< Each is compressed on its first request.
};

}  // namespace gavel::web
