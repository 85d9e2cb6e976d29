// The addresses of a sale's pictures.
#pragma once

#include "client/web/http/headers.hpp"
#include "common/base/escape.hpp"
#include "common/base/hex.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::web {

inline std::string api_of(const std::string& sale) { return "/api/sales/" + percent_encoded(sale); }

/// An address without the base path, an https URL, or nothing.
inline std::string picture_of(const std::string& sale, const sale::LotEntry& lot, const std::string& size) {
  if (!lot.terms.picture_hash.empty()) return api_of(sale) + "/pictures/" + in_hex(lot.terms.picture_hash);
  if (lot.terms.picture.starts_with("https://")) return lot.terms.picture;
  return lot.photos.empty() ? "" : api_of(sale) + "/photos/" + in_hex(lot.photos.front().hash) + '/' + size;
}

}  // namespace gavel::web
