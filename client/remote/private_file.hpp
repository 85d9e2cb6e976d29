// Small files that nobody but the user reads: what the program keeps of secrets from one run to the next.
#pragma once

#include <functional>
#include <optional>
#include <string>

#include "client/print/cluster_error.hpp"
#include "common/base/bytes.hpp"

namespace gavel::cli {

/// Nothing if there is no such file. That others can read it is said on stderr, with `danger`: what they could do.
ClusterResult<std::optional<Bytes>> read_private(const std::string& file, const std::string& danger);
/// In the place of what it held before, whole or not at all; durable on return.
ClusterResult<void> write_private(const std::string& file, BytesView bytes);
/// The same for a long file. Each piece must stay valid until the next one is requested.
ClusterResult<void> write_private(const std::string& file, std::size_t pieces,
                                  const std::function<BytesView(std::size_t)>& piece);

}  // namespace gavel::cli
