// Files that only their owner can read, for secrets that must persist between runs.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "client/print/cluster_error.hpp"
#include "common/base/bytes.hpp"

namespace gavel::cli {

/// Returns nothing if the file does not exist. If other users can read it, it warns on stderr, and `danger` describes
/// what they could do.
ClusterResult<std::optional<Bytes>> read_private(const std::string& file, const std::string& danger);
/// Replaces the file atomically. The contents are durable when it returns.
ClusterResult<void> write_private(const std::string& file, BytesView bytes);
/// The same for a long file. Each piece must stay valid until the next one is requested.
ClusterResult<void> write_private(const std::string& file, std::size_t pieces,
                                  const std::function<BytesView(std::size_t)>& piece);

}  // namespace gavel::cli
