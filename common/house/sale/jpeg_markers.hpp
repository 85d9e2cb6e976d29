// Finds the segments of a JPEG file as libjpeg does.
#pragma once

#include <istream>
#include <limits>

namespace gavel::sale {

inline constexpr int kJpegEndOfImage = 0xd9;
inline constexpr int kJpegStartOfScan = 0xda;

/// Returns the code of the next marker that has a length or ends the image, or -1 at the end of the file. Other bytes
/// before it are skipped.
inline int next_jpeg_marker(std::istream& file) {
  for (;;) {
    file.ignore(std::numeric_limits<std::streamsize>::max(), 0xff);
    int marker = file.get();
    while (marker == 0xff) marker = file.get();
    if (marker < 0 || marker >= kJpegEndOfImage || (marker > 1 && marker < 0xd0)) return marker;
  }
}

}  // namespace gavel::sale
