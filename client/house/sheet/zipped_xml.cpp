#include "client/house/sheet/zipped_xml.hpp"

#include <expat.h>
#include <zip.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <cstdlib>
#include <cstring>

#include "client/house/sheet/cancellation.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::sheet {
namespace {

/// Bounds the time for one workbook. Formatting whole columns can leave a million empty rows in it.
constexpr std::size_t kMostUnpackedBytes = std::size_t{2} << 30U;
/// Expat reuses its buffers, so only huge tags, deep nesting or endless new names reach this.
constexpr std::size_t kMostParserBytes = std::size_t{16} << 20U;
/// Expat passes no context to its allocator.
thread_local std::size_t parser_bytes = 0;

void* reallocate_for_parser(void* block, std::size_t size) {
  parser_bytes += size;
  return parser_bytes > kMostParserBytes ? nullptr : std::realloc(block, size);
}

std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> bounded_xml_parser(const char* encoding) {
  parser_bytes = 0;
  const XML_Memory_Handling_Suite memory{[](std::size_t size) { return reallocate_for_parser(nullptr, size); },
                                         reallocate_for_parser, std::free};
  return {XML_ParserCreate_MM(encoding, &memory, nullptr), XML_ParserFree};
}

const char* without_xml_prefix(const char* name) {
  const char* colon = std::strchr(name, ':');
  return colon == nullptr ? name : colon + 1;
}

struct XmlProgress {
  XmlHandler& handler;
  XML_Parser parser;
  std::size_t depth = 0;
};

void forward_xml_events(XmlProgress& progress) {
  XML_SetUserData(progress.parser, &progress);
  XML_SetStartElementHandler(progress.parser, [](void* data, const char* name, const char** attributes) {
    auto& self = *static_cast<XmlProgress*>(data);
    self.handler.open({without_xml_prefix(name), ++self.depth, attributes});
  });
  XML_SetEndElementHandler(progress.parser, [](void* data, const char* name) {
    auto& self = *static_cast<XmlProgress*>(data);
    self.handler.close(without_xml_prefix(name), self.depth--);
  });
  XML_SetCharacterDataHandler(progress.parser, [](void* data, const char* text, int size) {
    static_cast<XmlProgress*>(data)->handler.text({text, static_cast<std::size_t>(size)});
  });
  // No workbook defines entities, and they would multiply its size.
  XML_SetStartDoctypeDeclHandler(progress.parser,
                                 [](void* data, const char*, const char*, const char*, int has_definitions) {
                                   if (has_definitions != 0)
                                     XML_StopParser(static_cast<XmlProgress*>(data)->parser, XML_FALSE);
                                 });
}

}  // namespace

std::string_view XmlElement::attribute(std::string_view wanted) const {
  for (const char** pair = attributes; *pair != nullptr; pair += 2)
    if (wanted == pair[0] || wanted == without_xml_prefix(pair[0])) return pair[1];
  return {};
}

std::size_t XmlElement::number(std::string_view wanted, std::size_t otherwise) const {
  const std::string_view digits = attribute(wanted);
  std::uint32_t value = 0;
  return std::from_chars(digits.begin(), digits.end(), value).ec == std::errc() ? value : otherwise;
}

bool XmlElement::flag(std::string_view wanted, bool otherwise) const {
  const std::string_view value = attribute(wanted);
  return value.empty() ? otherwise : value == "1" || value == "true";
}

ZippedXml::ZippedXml(BytesView file) : archive_(nullptr, zip_discard) {
  zip_source_t* source = zip_source_buffer_create(file.data(), file.size(), 0, nullptr);
  archive_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
  if (!archive_) zip_source_free(source);
}

bool ZippedXml::contains(const char* path) const { return archive_ && zip_name_locate(archive_.get(), path, 0) >= 0; }

Result<void> ZippedXml::read(const std::string& path, XmlHandler& handler) {
  const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> in(
      archive_ ? zip_fopen(archive_.get(), path.c_str(), ZIP_FL_NOCASE) : nullptr, zip_fclose);
  if (!in) return workbook_corrupt();
  // The declared size allows a quick refusal. It may be wrong, so the loop counts too.
  if (zip_stat_t declared{}; zip_stat(archive_.get(), path.c_str(), ZIP_FL_NOCASE, &declared) == 0 &&
                             declared.size > kMostUnpackedBytes - std::min(unpacked_, kMostUnpackedBytes))
    return workbook_too_large();
  const auto parser = bounded_xml_parser(nullptr);
  XmlProgress progress{handler, parser.get()};
  forward_xml_events(progress);
  std::array<char, 65'536> piece{};
  for (zip_int64_t count = 1; count > 0 && !handler.is_done();) {
    stop_if_cancelled();
    count = zip_fread(in.get(), piece.data(), piece.size());
    if (count < 0) return workbook_corrupt();
    unpacked_ += static_cast<std::size_t>(count);
    const XML_Status status = XML_Parse(parser.get(), piece.data(), static_cast<int>(count), count == 0 ? 1 : 0);
    if (unpacked_ > kMostUnpackedBytes || parser_bytes > kMostParserBytes) return workbook_too_large();
    if (status != XML_STATUS_OK) return workbook_corrupt();
  }
  return {};
}

Result<std::map<std::string, Bytes>> ZippedXml::unpack(std::size_t most) {
  const auto corrupt =
      fail(ErrorCode::corrupt, phrase("the ZIP file is corrupt or has a password; download it again, or unpack it"));
  if (!archive_) return corrupt;
  std::map<std::string, Bytes> files;
  std::array<char, 65'536> piece{};
  for (zip_uint64_t index = 0; const char* path = zip_get_name(archive_.get(), index, 0); ++index) {
    stop_if_cancelled();
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> in(zip_fopen_index(archive_.get(), index, 0), zip_fclose);
    if (!in) return corrupt;
    Bytes& content = files[path];
    while (const zip_int64_t count = zip_fread(in.get(), piece.data(), piece.size())) {
      if (count < 0) return corrupt;
      unpacked_ += static_cast<std::size_t>(count);
      if (unpacked_ > most)
        return fail(
            ErrorCode::too_large,
            phrase("the ZIP file is too large: the limit is {0} MiB after unpacking. Import its files one at a time",
                   most >> 20U));
      content.append(piece.data(), static_cast<std::size_t>(count));
    }
  }
  return files;
}

Result<void> read_xml(std::string_view text, XmlHandler& handler) {
  const auto parser = bounded_xml_parser("UTF-8");
  XmlProgress progress{handler, parser.get()};
  forward_xml_events(progress);
  do {
    stop_if_cancelled();
    const std::string_view piece = text.substr(0, 65'536);
    text.remove_prefix(piece.size());
    if (XML_Parse(parser.get(), piece.data(), static_cast<int>(piece.size()), text.empty() ? 1 : 0) != XML_STATUS_OK)
      return fail(ErrorCode::corrupt, phrase("invalid XML in line {0}: {1}", XML_GetCurrentLineNumber(parser.get()),
                                             XML_ErrorString(XML_GetErrorCode(parser.get()))));
  } while (!text.empty() && !handler.is_done());
  return {};
}

tl::unexpected<Error> workbook_corrupt() {
  return fail(ErrorCode::corrupt,
              phrase("the file is corrupt or is not an xlsx or ods workbook; save it again as xlsx or CSV"));
}

tl::unexpected<Error> workbook_too_large() {
  return fail(ErrorCode::too_large, phrase("the workbook is too large: the limit is {0} MiB of cells in {1} GiB of "
                                           "XML; copy the rows to a new workbook, or save them as CSV",
                                           kMostSheetBytes >> 20U, kMostUnpackedBytes >> 30U));
}

}  // namespace gavel::sheet
