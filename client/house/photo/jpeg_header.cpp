#include "client/house/photo/jpeg_header.hpp"

#include <algorithm>
#include <limits>
#include <string>
#include <string_view>

namespace gavel::photo {
namespace {

constexpr int kStartOfScan = 0xda;
constexpr int kProfileMarker = 0xe2;

bool is_frame_marker(int marker) {
  return marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
}

/// The code of the next marker that has a length, or -1 at the end of the file. Other bytes before it are skipped.
int next_jpeg_segment(std::istream& file) {
  for (;;) {
    file.ignore(std::numeric_limits<std::streamsize>::max(), 0xff);
    int marker = file.get();
    while (marker == 0xff) marker = file.get();
    const bool has_length = marker > 1 && (marker < 0xd0 || marker > 0xd9);
    if (marker < 0 || has_length) return marker;
  }
}

std::uint32_t two_bytes_at(std::string_view bytes, std::size_t at) {
  return (static_cast<unsigned char>(bytes[at]) * 256U) + static_cast<unsigned char>(bytes[at + 1]);
}

}  // namespace

PictureHeader read_jpeg_header(std::istream& file) {
  PictureHeader header;
  bool has_frame = false;
  std::string segment;
  const auto read = [&](std::uint32_t size) {
    segment.resize(size);
    file.read(segment.data(), size);
  };
  for (int marker = next_jpeg_segment(file); marker != kStartOfScan; marker = next_jpeg_segment(file)) {
    read(2);
    read(std::max(two_bytes_at(segment, 0), 2U) - 2);  // The length includes itself.
    if (!file) return {};
    // A profile can span several segments, which count from 1.
    if (marker == kProfileMarker && segment.size() > 14 && segment.starts_with("ICC_PROFILE") && segment[12] == 1)
      header.has_profile = true;
    if (!is_frame_marker(marker)) continue;
    if (has_frame || segment.size() < 6) return {};
    has_frame = true;
    header.height = two_bytes_at(segment, 1);
    header.width = two_bytes_at(segment, 3);
    header.is_cmyk = segment[5] == 4;
  }
  return header;
}

}  // namespace gavel::photo
