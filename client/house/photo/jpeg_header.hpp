// Reads the size and the colour model from the markers of a JPEG file, without decoding it.
#pragma once

#include <cstdint>
#include <istream>

namespace gavel::photo {

struct PictureHeader {
  std::uint32_t width = 0;  ///< 0 if the file has no valid header.
  std::uint32_t height = 0;
  bool is_cmyk = false;
  bool has_profile = false;  ///< Whether it embeds an ICC profile.
};

/// Finds the markers as libjpeg does, so a file cannot show a smaller size here than to the decoder. It takes constant
/// memory, and passes over the file at most once.
PictureHeader read_jpeg_header(std::istream& file);

}  // namespace gavel::photo
