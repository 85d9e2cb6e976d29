#include "client/house/pdf/pictures.hpp"

#include <cstddef>

namespace gavel::pdf {
namespace {

constexpr int kMaxEdge = 4096;

/// Reads two bytes, with the high one first. Returns 0 beyond the end.
int number_at(BytesView file, std::size_t at) {
  if (at + 2 > file.size()) return 0;
  return static_cast<unsigned char>(file[at]) * 256 + static_cast<unsigned char>(file[at + 1]);
}

bool is_edge(int pixels) { return pixels > 0 && pixels <= kMaxEdge; }

/// Cairo copies a JPEG file into the PDF without decoding it, and needs only a blank surface of the same size.
cairo_surface_t* load_jpeg(BytesView file) {
  constexpr int kBaselineFrame = 0xffc0;
  constexpr int kProgressiveFrame = 0xffc2;
  for (std::size_t at = 2; number_at(file, at) >= kBaselineFrame;
       at += 2 + static_cast<std::size_t>(number_at(file, at + 2))) {
    if (number_at(file, at) > kProgressiveFrame) continue;
    const int height = number_at(file, at + 5);
    const int width = number_at(file, at + 7);
    if (!is_edge(width) || !is_edge(height)) return nullptr;
    cairo_surface_t* surface = cairo_image_surface_create(CAIRO_FORMAT_RGB24, width, height);
    cairo_surface_set_mime_data(surface, CAIRO_MIME_TYPE_JPEG, reinterpret_cast<const unsigned char*>(file.data()),
                                file.size(), nullptr, nullptr);
    return surface;
  }
  return nullptr;
}

cairo_surface_t* load_png(BytesView file) {
  for (const std::size_t edge_at : {16U, 20U})
    if (number_at(file, edge_at) != 0 || !is_edge(number_at(file, edge_at + 2))) return nullptr;
  const auto read = [](void* source, unsigned char* to, unsigned size) {
    auto& rest = *static_cast<BytesView*>(source);
    if (rest.size() < size) return CAIRO_STATUS_READ_ERROR;
    rest.remove_prefix(rest.copy(reinterpret_cast<char*>(to), size));
    return CAIRO_STATUS_SUCCESS;
  };
  return cairo_image_surface_create_from_png_stream(read, &file);
}

}  // namespace

std::shared_ptr<cairo_surface_t> load_picture(BytesView file) {
  cairo_surface_t* loaded = nullptr;
  if (file.starts_with("\xff\xd8")) loaded = load_jpeg(file);
  if (file.starts_with("\x89PNG")) loaded = load_png(file);
  if (!loaded) return nullptr;
  std::shared_ptr<cairo_surface_t> surface(loaded, cairo_surface_destroy);
  return cairo_surface_status(loaded) == CAIRO_STATUS_SUCCESS ? surface : nullptr;
}

}  // namespace gavel::pdf
