#include "node/survivor/ledger_copy.hpp"

#include "node/house/ledger/ledger_service.hpp"

namespace gavel::survivor {

Result<Bytes> query_ledger_copy(const std::string& path, BytesView question) {
  try {
    SQLite::Database database(path, SQLite::OPEN_READWRITE);
    return ledger::LedgerService(database).query(question);
  } catch (const SQLite::Exception& error) {
    return fail(error.what());
  }
}

}  // namespace gavel::survivor
