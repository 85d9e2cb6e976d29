#include "client/web/feed/lot_json.hpp"

#include "client/web/api/shape.hpp"

namespace gavel::web {

std::string listed_lot_json(const sale::LotEntry& lot) {
  std::string json = json_of(lot.terms);
  json.back() = ',';
  if (lot.photos.empty()) return json + R"("photo":null})";
  const Photo& photo = lot.photos.front();
  return json + R"("photo":{"hash":")" + in_hex(photo.hash) + R"(","width":)" + std::to_string(photo.small.width) +
         R"(,"height":)" + std::to_string(photo.small.height) + "}}";
}

std::string lot_view_json(const sale::LotView& view) { return json_of(view); }

}  // namespace gavel::web
