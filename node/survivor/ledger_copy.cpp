#include "node/survivor/ledger_copy.hpp"

#include "node/core/database_check.hpp"
#include "node/house/ledger/ledger_service.hpp"

namespace gavel::survivor {

Result<void> verify_ledger_copy(const wire::ArchivedGroup& group, const std::string& path) {
  const auto snapshot = wire::snapshot_in(group);
  if (!snapshot) return tl::unexpected<Error>(snapshot.error());
  return host::check_database(*snapshot, path);
}

Result<Bytes> query_ledger_copy(const std::string& path, BytesView question) {
  try {
    SQLite::Database database(path, SQLite::OPEN_READWRITE);
    return ledger::LedgerService(database).query(question);
  } catch (const SQLite::Exception& error) {
    return fail(error.what());
  }
}

}  // namespace gavel::survivor
