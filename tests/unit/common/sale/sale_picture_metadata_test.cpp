// Removing the metadata from pictures that older releases stored as they were.
#include <catch2/catch.hpp>

#include "common/house/sale/picture_metadata.hpp"

namespace gavel::sale::picture_metadata {
namespace {

using std::string_literals::operator""s;

Bytes segment(char marker, const Bytes& body) {
  return Bytes{'\xff', marker, 0, static_cast<char>(body.size() + 2)} + body;
}
Bytes png_chunk(const char* type, const Bytes& body) {
  return Bytes{0, 0, 0, static_cast<char>(body.size())} + type + body + "sum!";
}
Bytes riff_chunk(const char* type, const Bytes& body) {
  return type + Bytes{static_cast<char>(body.size()), 0, 0, 0} + body + Bytes(body.size() % 2, '\0');
}

struct Sample {
  Bytes stored;
  Bytes served;
};

Sample jpeg() {
  const Bytes start = "\xff\xd8" + segment('\xe0', "JFIF");
  const Bytes colours = segment('\xe2', "ICC_PROFILE") + segment('\xdb', "tables");
  const Bytes scan = segment('\xda', "scan") + "pix\xff\0\xff\xd3more"s;
  const Bytes exif = segment('\xe1', "Exif PLACE");
  return {start + "\xff" + exif + segment('\xe2', "MPF PLACE") + colours + scan + segment('\xfe', "PLACE") + scan +
              "\xff\xd9\xff\xd8" + exif + scan,
          start + colours + scan + scan + "\xff\xd9"};
}

Sample png() {
  const Bytes start = "\x89PNG\r\n\x1a\n" + png_chunk("IHDR", "size");
  const Bytes pixels = png_chunk("IDAT", "pixels");
  const Bytes end = png_chunk("IEND", "");
  return {start + png_chunk("eXIf", "PLACE") + pixels + png_chunk("zTXt", "PLACE") + end + png_chunk("IDAT", "PLACE"),
          start + pixels + end};
}

Sample webp() {
  const Bytes pixels = riff_chunk("VP8 ", "odd");
  return {riff_chunk("RIFF", "WEBP" + riff_chunk("VP8X", "\x1c...") + riff_chunk("XMP ", "PLACE") + pixels +
                                 riff_chunk("EXIF", "PLACE")),
          riff_chunk("RIFF", "WEBP" + riff_chunk("VP8X", "\x10...") + pixels)};
}

TEST_CASE("a picture keeps its pixels and colours, and loses its metadata wherever the file has it") {
  for (const Sample& sample : {jpeg(), png(), webp()}) {
    CHECK(without_metadata(sample.stored) == sample.served);
    CHECK(without_metadata(sample.served) == sample.served);
  }
}

TEST_CASE("a JPEG keeps its pixels if it has padding between its segments or before a restart") {
  const Bytes start = "\xff\xd8" + segment('\xe0', "JFIF");
  const Bytes tables = segment('\xdb', "tables");
  const Bytes end = segment('\xda', "scan") + "pix\xff\xff\xd3more\xff\xd9";
  const Bytes expected = start + tables + end;
  for (const Bytes& padding : {"\0\0"s, "PLACE"s, "\xff\0"s, "\xff\xd0"s, "\xff\xe1\0\0"s})
    CHECK(without_metadata(Bytes(start).append(padding).append(tables).append(padding).append(end)) == expected);
}

TEST_CASE("a picture that is cut off at any byte loses its metadata too") {
  for (const Sample& sample : {jpeg(), png(), webp()})
    for (std::size_t size = 0; size < sample.stored.size(); ++size)
      CHECK(without_metadata(sample.stored.substr(0, size)).find("PLA") == Bytes::npos);
}

}  // namespace
}  // namespace gavel::sale::picture_metadata
