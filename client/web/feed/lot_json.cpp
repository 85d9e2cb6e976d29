#include "client/web/feed/lot_json.hpp"

#include "client/web/api/shape.hpp"

namespace gavel::web {
namespace {

/// Adds a field to the object at the end of `json`.
void add_listed_photo(std::string& json, const Photo* photo) {
  json.back() = ',';
  if (photo == nullptr) {
    json += R"("photo":null})";
    return;
  }
  json += R"("photo":{"hash":")" + in_hex(photo->hash) + R"(","width":)" + std::to_string(photo->small.width) +
          R"(,"height":)" + std::to_string(photo->small.height) + "}}";
}

}  // namespace

void append_listed_lot(std::string& json, const sale::LotEntry& lot) {
  append_json(json, lot.terms);
  add_listed_photo(json, lot.photos.empty() ? nullptr : &lot.photos.front());
}

void append_listed_lot(std::string& json, BytesView terms, BytesView photo) {
  append_json(json, default_shape<sale::LotTerms>(), terms);
  if (photo.empty()) return add_listed_photo(json, nullptr);
  const auto decoded = wire::decode<Photo>(photo);
  add_listed_photo(json, decoded ? &*decoded : nullptr);
}

std::string listed_lot_json(const sale::LotEntry& lot) {
  std::string json;
  append_listed_lot(json, lot);
  return json;
}

std::string lot_view_json(const sale::LotView& view) { return json_of(view); }

}  // namespace gavel::web
