// Detects the image formats that a sale may show. None of them can contain a script.
#pragma once

#include "common/base/bytes.hpp"

namespace gavel::sale {

/// The media type according to the file's first bytes, or empty for an unsupported format.
constexpr std::string_view picture_type(BytesView file) {
  if (file.starts_with("\xff\xd8\xff")) return "image/jpeg";
  if (file.starts_with("\x89PNG")) return "image/png";
  if (file.starts_with("GIF8")) return "image/gif";
  return file.starts_with("RIFF") && file.find("WEBP") == 8 ? "image/webp" : "";
}

}  // namespace gavel::sale
