// Reads the ledger's database from a backup.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::survivor {

/// The encoded response to an encoded ledger::Question. `path` is a private copy of the database.
Result<Bytes> query_ledger_copy(const std::string& path, BytesView question);

}  // namespace gavel::survivor
