// Finds the receipts of the file store in a command, so that the gateway can check their seals.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::access {

/// Empty for a command that cannot refer to files, and for one that cannot be decoded, which its service refuses.
std::vector<files::Receipt> receipts_in(std::uint64_t kind, BytesView body);

}  // namespace gavel::access
