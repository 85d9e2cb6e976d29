// What people and browsers write: catalogues as text and as workbooks, amounts, times, and the addresses and bodies of
// requests; and the small files of a data directory. The first byte says which.
#include <zip.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <sstream>

#include "client/house/office/import/catalogue.hpp"
#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/web/route.hpp"
#include "common/base/check.hpp"
#include "common/store/committed.hpp"
#include "common/store/node_id.hpp"

namespace gavel {
namespace {

void read_catalogue(const Bytes& bytes) {
  sale::Terms terms;
  terms.steps = {{0, 100}};
  const auto read = office::compare_catalogue({bytes}, terms, {});
  GAVEL_CHECK(read || !read.error().message.empty(), "a catalogue is read, or refused in words");
  if (!read) return;
  for (const auto& line : read->lines)
    GAVEL_CHECK(line.finding != office::Finding::bad || !line.words.empty(), "a bad line says why");
}

/// Of its parts, a line each: what is changed in a packed one would not get past the checksums.
Bytes workbook_of(const Bytes& lines) {
  constexpr std::array kParts{"xl/workbook.xml", "xl/_rels/workbook.xml.rels", "xl/styles.xml", "xl/sharedStrings.xml",
                              "xl/worksheets/sheet1.xml"};
  std::array<std::string, kParts.size()> texts;
  std::istringstream in(lines);
  zip_source_t* const memory = zip_source_buffer_create(nullptr, 0, 0, nullptr);
  zip_t* const zip = zip_open_from_source(memory, ZIP_TRUNCATE, nullptr);
  zip_source_keep(memory);
  for (std::size_t i = 0; i < kParts.size(); ++i) {
    std::getline(in, texts[i]);
    zip_file_add(zip, kParts[i], zip_source_buffer(zip, texts[i].data(), texts[i].size(), 0), 0);
    zip_set_file_compression(zip, i, ZIP_CM_STORE, 0);
  }
  GAVEL_CHECK(zip_close(zip) == 0 && zip_source_open(memory) == 0, "a workbook is packed");
  Bytes packed(lines.size() + 4096, '\0');
  packed.resize(static_cast<std::size_t>(zip_source_read(memory, packed.data(), packed.size())));
  zip_source_free(memory);
  return packed;
}

void read_words(const std::string& text) {
  if (const auto money = parse_money(text))
    GAVEL_CHECK(parse_money(format_amount(*money), money->currency) == *money || money->currency.scale() == 1000,
                "an amount is read back as it is printed");
  if (const auto length = cli::parse_duration(text)) GAVEL_CHECK(*length >= Duration{}, "no length is negative");
  static_cast<void>(cli::parse_time(text, "Europe/Berlin"));
  static_cast<void>(store::parse_node_id(text));
  static_cast<void>(store::parse_committed(text));
}

/// An address, and a body on the next line.
void read_request(BytesView text) {
  const std::size_t end = std::min(text.find('\n'), text.size());
  web::Request request;
  if (!request.read_target(text.substr(0, end))) return;
  auto json = web::Json::parse(text.substr(end), nullptr, false);
  if (!json.is_object()) json = web::Json::object();
  static const web::Routes kRoutes = web::request_routes(nullptr);
  for (const web::Route& route : kRoutes) {
    if (!route.match(request.path)) continue;
    for (const web::Shape& part : route.request.shape->parts)
      if (const auto given = request.query.find(part.field); given != request.query.end())
        json[given->first] = web::from_parameter(part, given->second);
    Bytes message;
    wire::Writer writer(message);
    const auto written = web::write_as(*route.request.shape, json, writer);
    GAVEL_CHECK(written || !written.error().message.empty(), "a request is taken, or refused in words");
  }
}

}  // namespace
}  // namespace gavel

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  if (size == 0) return 0;
  const gavel::Bytes rest(reinterpret_cast<const char*>(bytes) + 1, size - 1);
  switch (bytes[0]) {
    case 'C':
      gavel::read_catalogue(rest);
      break;
    case 'X':
      gavel::read_catalogue(gavel::workbook_of(rest));
      break;
    case 'R':
      gavel::read_request(rest);
      break;
    default:
      gavel::read_words(rest);
  }
  return 0;
}
