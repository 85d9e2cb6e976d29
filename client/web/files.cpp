#include "client/web/files.hpp"

#include <algorithm>
#include <array>

#include "client/print/output.hpp"
#include "client/web/api/operations.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"

namespace gavel::web {
namespace {

struct Served {
  Content content;
  std::string tag;
};

const std::map<std::string, Served>& served_files() {
  static const auto kServed = [] {
    constexpr std::pair<std::string_view, std::string_view> kTypes[]{{".html", "text/html; charset=utf-8"},
                                                                     {".css", "text/css; charset=utf-8"},
                                                                     {".js", "text/javascript; charset=utf-8"},
                                                                     {".svg", "image/svg+xml"}};
    std::map<std::string, Served> served;
    for (const auto& [name, content] : embedded_files())
      for (const auto& [extension, type] : kTypes)
        if (name.ends_with(extension))
          served[std::string(name)] = {compressed(type, share(Bytes(content))),
                                       "W/\"" + hex(digest_of(content).value) + '"'};
    return served;
  }();
  return kServed;
}

std::string file_at(const std::vector<std::string>& path) {
  constexpr std::array<std::pair<const char*, const char*>, 7> kPages{{{"/", "home"},
                                                                       {"/sales/{sale}", "sale"},
                                                                       {"/sales/{sale}/results", "results"},
                                                                       {"/sales/{sale}/desk", "desk"},
                                                                       {"/sales/{sale}/hall", "hall"},
                                                                       {"/shop", "shop"},
                                                                       {"/house", "house"}}};
  for (const auto& [pattern, page] : kPages)
    if (match(pattern, path)) return std::string("pages/") + page + "/page.html";
  return cli::joined(path, "/");
}

}  // namespace

std::string_view embedded_file(std::string_view name) {
  const auto files = embedded_files();
  const auto file = std::ranges::find(files, name, &EmbeddedFile::name);
  return file == files.end() ? std::string_view() : file->content;
}

std::optional<Response> page_for(const Request& request) {
  const auto file = served_files().find(file_at(request.path));
  if (file == served_files().end() || request.method != "GET") return {};
  const Fields headers{{"ETag", file->second.tag}, {"Cache-Control", "no-cache"}};
  if (request.header("if-none-match") == file->second.tag) return Response{304, {}, headers};
  return Response{200, file->second.content, headers};
}

}  // namespace gavel::web
