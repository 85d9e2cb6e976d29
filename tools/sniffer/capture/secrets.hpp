// Secrets pass between nodes, and go no further: before a frame is shown or recorded, zeros take their place. It keeps
// its length and its form, so everything else in it reads as before.
#pragma once

#include <optional>

#include "common/base/bytes.hpp"

namespace gavel::sniffer {

/// Without passwords and their hashes, the keys of sessions, what tells people and private rooms apart, and the pieces
/// of snapshots, which hold all of these. Nothing: there is none of them in it.
std::optional<Bytes> without_secrets(BytesView frame);

}  // namespace gavel::sniffer
