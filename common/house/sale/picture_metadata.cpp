#include "common/house/sale/picture_metadata.hpp"

#include <algorithm>
#include <array>
#include <spanstream>
#include <string_view>

#include "common/house/sale/jpeg_markers.hpp"
#include "common/house/sale/picture_type.hpp"

namespace gavel::sale {
namespace {

std::size_t big_endian_number(BytesView bytes) {
  std::size_t number = 0;
  for (const char byte : bytes) number = number << 8U | static_cast<unsigned char>(byte);
  return number;
}

/// Whether decoding needs the segment. Of the application segments, that is only true of those that define colours.
bool is_needed_jpeg_segment(BytesView segment) {
  const auto marker = static_cast<unsigned char>(segment[1]);
  const BytesView body = segment.substr(4);
  return marker < 0xe0 || (marker == 0xe0 && body.starts_with("JFIF")) ||
         (marker == 0xe2 && body.starts_with("ICC_PROFILE")) || (marker == 0xee && body.starts_with("Adobe"));
}

/// The compressed pixels end at the first marker that is neither an escaped byte, padding nor a restart.
std::size_t jpeg_scan_length(BytesView rest) {
  for (std::size_t at = 0; at + 1 < rest.size(); ++at) {
    const auto next = static_cast<unsigned char>(rest[at + 1]);
    if (rest[at] == '\xff' && next != 0 && next != 0xff && (next < 0xd0 || next > 0xd7)) return at;
  }
  return rest.size();
}

Bytes bare_jpeg(BytesView rest) {
  Bytes bare(rest.substr(0, 2));
  rest.remove_prefix(2);
  for (;;) {
    std::ispanstream file(rest);
    const int marker = next_jpeg_marker(file);
    if (marker < 0 || marker == kJpegEndOfImage) break;
    rest.remove_prefix(static_cast<std::size_t>(file.tellg()) - 2);
    std::size_t length = 2 + std::max(big_endian_number(rest.substr(2, 2)), 2UZ);
    if (length > rest.size()) break;
    if (marker == kJpegStartOfScan) length += jpeg_scan_length(rest.substr(length));
    if (is_needed_jpeg_segment(rest.substr(0, length))) bare += rest.substr(0, length);
    rest.remove_prefix(length);
  }
  return bare + "\xff\xd9";
}

Bytes bare_png(BytesView rest) {
  constexpr std::size_t kSignature = 8;
  constexpr std::size_t kFrame = 12;  // A chunk's length, type and checksum.
  constexpr std::array<BytesView, 15> kNeeded{"IHDR", "PLTE", "IDAT", "IEND", "tRNS", "gAMA", "cHRM", "sRGB",
                                              "iCCP", "cICP", "sBIT", "pHYs", "acTL", "fcTL", "fdAT"};
  Bytes bare(rest.substr(0, kSignature));
  rest.remove_prefix(bare.size());
  while (rest.size() >= kFrame) {
    const std::size_t length = kFrame + big_endian_number(rest.substr(0, 4));
    const BytesView type = rest.substr(4, 4);
    if (length > rest.size()) break;
    if (std::ranges::count(kNeeded, type) > 0) bare += rest.substr(0, length);
    if (type == "IEND") break;
    rest.remove_prefix(length);
  }
  return bare;
}

Bytes bare_webp(BytesView rest) {
  constexpr std::size_t kHeader = 8;  // A chunk's type and length.
  constexpr unsigned kMetadataFlags = 0x0c;
  constexpr std::array<BytesView, 7> kNeeded{"VP8 ", "VP8L", "VP8X", "ALPH", "ICCP", "ANIM", "ANMF"};
  Bytes body = "WEBP";
  rest.remove_prefix(kHeader + body.size());
  while (rest.size() > kHeader) {
    const std::size_t size = big_endian_number(Bytes{rest[7], rest[6], rest[5], rest[4]});
    if (size > rest.size() - kHeader) break;
    Bytes chunk(rest.substr(0, kHeader + size + size % 2));
    rest.remove_prefix(chunk.size());
    if (chunk.starts_with("VP8X") && size > 0)
      chunk[kHeader] = static_cast<char>(static_cast<unsigned char>(chunk[kHeader]) & ~kMetadataFlags);
    if (std::ranges::count(kNeeded, BytesView(chunk).substr(0, 4)) > 0) body += chunk;
  }
  Bytes bare = "RIFF";
  for (unsigned shift = 0; shift < 32; shift += 8) bare += static_cast<char>(body.size() >> shift);
  return bare + body;
}

}  // namespace

Bytes without_metadata(BytesView picture) {
  const std::string_view type = picture_type(picture);
  if (type == "image/jpeg") return bare_jpeg(picture);
  if (type == "image/png") return bare_png(picture);
  if (type == "image/webp") return bare_webp(picture);
  return Bytes(picture);
}

}  // namespace gavel::sale
