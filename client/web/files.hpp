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

/// The page or the file at that address.
std::optional<Response> page_for(const Request& request);

}  // namespace gavel::web
