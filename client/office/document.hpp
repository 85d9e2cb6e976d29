// A printable document, and its rendering as HTML.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>

#include "client/sheet/table.hpp"

namespace gavel::office {

enum class Language : std::uint8_t { english, german };

/// All members are plain text. The renderer escapes them.
struct Document {
  std::string letterhead;
  std::string heading;
  std::string above;   ///< The lines between the heading and the table.
  sheet::Table table;  ///< The first line is the header. A column named "picture" contains the URLs of images.
  bool ends_with_sums = false;
  std::string below = {};
};

/// Returns one self-contained page without scripts. Each document starts a new sheet of paper.
std::string html_page(std::string_view title, std::span<const Document> documents,
                      Language language = Language::english);
/// The contents of the page's only style element. A Content-Security-Policy allows it by its hash.
std::string_view html_page_style();

}  // namespace gavel::office
