#include "client/house/photo/jpeg_header.hpp"

#include <algorithm>
#include <string>
#include <string_view>

#include "common/house/sale/jpeg_markers.hpp"

namespace gavel::photo {
namespace {

constexpr int kProfileMarker = 0xe2;

bool is_frame_marker(int marker) {
  return marker >= 0xc0 && marker <= 0xcf && marker != 0xc4 && marker != 0xc8 && marker != 0xcc;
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
  for (int marker = sale::next_jpeg_marker(file); marker != sale::kJpegStartOfScan;
       marker = sale::next_jpeg_marker(file)) {
    if (marker == sale::kJpegEndOfImage) continue;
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
