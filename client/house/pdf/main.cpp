// gavel-pdf renders documents for the other programs. It is a process of its own so that they need not load Pango.
#include <cairo-pdf.h>

#include <algorithm>
#include <array>
#include <cstdio>
#include <ctime>
#include <iostream>
#include <iterator>

#include "client/house/pdf/pages.hpp"
#include "client/house/pdf/protocol.hpp"
#include "common/base/version.hpp"
#include "common/wire/codec.hpp"

namespace gavel::pdf {
namespace {

constexpr const char* kHelp =
    "Render invoices and other documents as PDF\n"
    "Usage: gavel-pdf [OPTIONS]\n\n"
    "Options:\n"
    "  -h,--help                   Print this help and exit\n"
    "  --version                   Print the version and exit\n\n"
    "gavel, gavel-web and gavel-mail start this program when they need it.\n"
    "To write a PDF, run: gavel sale export winter invoices invoices.pdf\n";
constexpr const char* kUnreadable = "gavel-pdf cannot read the request. Install the same version of all Gavel programs";

std::string font_package_for(gunichar character) {
  constexpr gunichar kFirstEmoji = 0x1f000;
  switch (g_unichar_get_script(character)) {
    case G_UNICODE_SCRIPT_HAN:
    case G_UNICODE_SCRIPT_HANGUL:
    case G_UNICODE_SCRIPT_HIRAGANA:
    case G_UNICODE_SCRIPT_KATAKANA:
    case G_UNICODE_SCRIPT_BOPOMOFO:
      return "fonts-noto-cjk";
    case G_UNICODE_SCRIPT_COMMON:
      return character >= kFirstEmoji ? "fonts-symbola" : "fonts-dejavu-core fonts-symbola";
    default:
      return "fonts-noto-core";
  }
}

std::string missing_font_warning(const std::string& first_document, const std::set<gunichar>& characters) {
  std::array<char, 16> code{};
  std::snprintf(code.data(), code.size(), "U+%04X", *characters.begin());
  std::string text = std::string("no installed font has the character ") + code.data();
  if (characters.size() > 1) text += " (and " + std::to_string(characters.size() - 1) + " more)";
  text += " of \"" + first_document + "\". Install a font, for example with: sudo apt install";
  std::set<std::string> packages;
  for (const gunichar character : characters) packages.insert(font_package_for(character));
  for (const std::string& package : packages) text.append(" ").append(package);
  return text;
}

/// With a fixed date, the same documents and fonts give the same bytes.
void set_metadata(cairo_surface_t* surface, const Request& request, WallTime created) {
  const std::time_t seconds = created.micros / 1'000'000;
  std::tm parts{};
  ::gmtime_r(&seconds, &parts);
  std::array<char, 32> date{};
  std::strftime(date.data(), date.size(), "%Y-%m-%dT%H:%M:%SZ", &parts);
  cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_CREATE_DATE, date.data());
  cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_CREATOR, "Gavel");
  if (g_utf8_validate(request.title.data(), std::ssize(request.title), nullptr))
    cairo_pdf_surface_set_metadata(surface, CAIRO_PDF_METADATA_TITLE, request.title.c_str());
}

/// Reads a document with all its rows, even if one message is unreadable. Returns nothing if the parent has gone.
std::optional<Result<office::Document>> receive_document() {
  auto message = receive_message(STDIN_FILENO);
  auto document = wire::decode<office::Document>(message.value_or(Bytes()));
  while ((message = receive_message(STDIN_FILENO))) {
    if (message->empty()) return document;
    auto more = wire::decode<MoreRows>(*message);
    if (!more) document = fail(more.error().message);
    if (more && document) std::ranges::move(more->rows, std::back_inserter(document->table.rows));
  }
  return {};
}

Response render(const Request& request) {
  if (request.documents == 0) return {{}, "cannot write a PDF file without pages"};
  Response response;
  const auto write = [](void* file, const unsigned char* data, unsigned size) {
    static_cast<Bytes*>(file)->append(reinterpret_cast<const char*>(data), size);
    return CAIRO_STATUS_SUCCESS;
  };
  Typesetter typesetter;
  std::optional<std::string> first_incomplete;
  cairo_surface_t* surface = cairo_pdf_surface_create_for_stream(write, &response.file, 1, 1);
  cairo_status_t status = CAIRO_STATUS_SUCCESS;
  for (std::uint64_t index = 0; index < request.documents; ++index) {
    const auto received = receive_document();
    if (!received || !*received) response.error = kUnreadable;
    if (!received) break;
    if (!response.error.empty()) continue;  // The parent reads the response only after it has sent everything.
    const Result<office::Document>& document = *received;
    if (index == 0) set_metadata(surface, request, document->created);
    const Pages pages = set_pages(typesetter, *document);
    if (!first_incomplete && !typesetter.missing_characters().empty()) first_incomplete = document->title();
    cairo_pdf_surface_set_size(surface, pages.width, pages.height);
    cairo_t* cairo = cairo_create(surface);
    for (const Block& page : pages.contents) {
      page.draw(cairo);
      cairo_show_page(cairo);
    }
    if (status == CAIRO_STATUS_SUCCESS) status = cairo_status(cairo);
    cairo_destroy(cairo);
  }
  if (first_incomplete) response.warning = missing_font_warning(*first_incomplete, typesetter.missing_characters());
  // Without any font, even a download would be unreadable.
  if (typesetter.missing_characters().contains('e'))
    response.error =
        "cannot write the PDF file: no font is installed. Run: sudo apt install fonts-liberation fonts-dejavu-core";
  cairo_surface_finish(surface);
  if (status == CAIRO_STATUS_SUCCESS) status = cairo_surface_status(surface);
  cairo_surface_destroy(surface);
  if (response.error.empty() && status != CAIRO_STATUS_SUCCESS)
    response.error = std::string("cannot write the PDF file: Cairo reports: ") + cairo_status_to_string(status);
  if (!response.error.empty()) response.file.clear();
  return response;
}

void serve() {
  while (const auto message = receive_message(STDIN_FILENO)) {
    const auto request = wire::decode<Request>(*message);
    const Response response = request ? render(*request) : Response{{}, kUnreadable};
    if (!send_message(STDOUT_FILENO, wire::encode(response))) return;
  }
}

}  // namespace
}  // namespace gavel::pdf

int main(int argc, char** argv) {
  const std::string_view argument = argc == 2 ? argv[1] : "";
  if (argument == gavel::pdf::kServeFlag) {
    gavel::pdf::serve();
  } else if (argument == "--version") {
    std::cout << "gavel-pdf " << gavel::kVersion << '\n';
  } else if (argument == "--help" || argument == "-h") {
    std::cout << gavel::pdf::kHelp;
  } else {
    std::cerr << gavel::pdf::kHelp;
    return 2;
  }
  return 0;
}
