// Reads the ledger's database from a backup.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/wire/archive.hpp"

namespace gavel::survivor {

/// `path` is a private copy of the group's database.
Result<void> verify_ledger_copy(const wire::ArchivedGroup& group, const std::string& path);
/// The encoded response to an encoded ledger::Question.
Result<Bytes> query_ledger_copy(const std::string& path, BytesView question);

}  // namespace gavel::survivor
