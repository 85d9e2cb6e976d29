// A lot as it appears in lists.
#pragma once

#include <string>

#include "common/wire/sale/records.hpp"

namespace gavel::web {

/// The lot's terms, and its first photograph as `photo`. Hashes do not compress, so `photo` has only the one that
/// addresses need.
std::string listed_lot_json(const sale::LotEntry& lot);
void append_listed_lot(std::string& json, const sale::LotEntry& lot);
std::string lot_view_json(const sale::LotView& view);

}  // namespace gavel::web
