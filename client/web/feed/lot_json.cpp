#include "client/web/feed/lot_json.hpp"

#include "client/web/api/shape.hpp"

namespace gavel::web {

void append_listed_lot(std::string& json, const sale::LotEntry& lot) {
  append_json(json, lot.terms);
  json.back() = ',';
  if (lot.photos.empty()) {
    json += R"("photo":null})";
    return;
  }
  const Photo& photo = lot.photos.front();
  json += R"("photo":{"hash":")" + in_hex(photo.hash) + R"(","width":)" + std::to_string(photo.small.width) +
          R"(,"height":)" + std::to_string(photo.small.height) + "}}";
}

std::string listed_lot_json(const sale::LotEntry& lot) {
  std::string json;
  append_listed_lot(json, lot);
  return json;
}

std::string lot_view_json(const sale::LotView& view) { return json_of(view); }

}  // namespace gavel::web
