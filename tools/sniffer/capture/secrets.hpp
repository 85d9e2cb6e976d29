// Secrets pass between nodes, and go no further: before a frame is shown or recorded, zeros take their place. It keeps
// its length and its form, so everything else in it reads as before.
#pragma once

#include <optional>

#include "common/base/bytes.hpp"

namespace gavel::sniffer {

/// Erases snapshots, and every text and number of a request or reply that is not listed as public (public_fields.hpp).
/// Returns nothing if the frame has none of these.
std::optional<Bytes> without_secrets(BytesView frame);

}  // namespace gavel::sniffer
