// Finds the lots in a sale's encoded responses. Writing their JSON from these bytes spares decoding and encoding each.
#pragma once

#include <vector>

#include "common/base/bytes.hpp"

namespace gavel::web {

/// Each view points into the response.
struct EncodedLotEntry {
  BytesView number = {};
  BytesView terms = {};  ///< A sale::LotTerms.
  BytesView photo = {};  ///< The first Photo, or empty.
};

/// The entries of a sale::Lots. Empty for any other response.
std::vector<EncodedLotEntry> encoded_lot_entries(BytesView response);
/// Each sale::MyLot of a sale::Mine. Empty for any other response.
std::vector<BytesView> encoded_own_lots(BytesView response);

}  // namespace gavel::web
