// Overwrites the secrets in a frame with zeros before it is shown or recorded. The frame keeps its length and
// structure, so that the rest still decodes.
#pragma once

#include <optional>

#include "common/base/bytes.hpp"

namespace gavel::sniffer {

/// Erases snapshots, and every text and number of a request or reply that is not listed as public (public_fields.hpp).
/// Returns nothing if the frame has none of these.
std::optional<Bytes> without_secrets(BytesView frame);

}  // namespace gavel::sniffer
