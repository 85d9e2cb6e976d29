#include "common/database/verification.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include <algorithm>

#include "common/database/page_checksums.hpp"

namespace gavel::database {
namespace {

tl::unexpected<Error> corrupt(std::string message) { return fail(ErrorCode::corrupt, std::move(message)); }

/// SQLite's messages can quote a corrupt schema, and span several lines.
std::string printable(std::string text) {
  constexpr std::size_t kLongest = 200;
  text.resize(std::min(text.size(), kLongest));
  const auto unprintable = [](char letter) { return letter < ' ' || letter > '~'; };
  std::replace_if(text.begin(), text.end(), unprintable, ' ');
  return text;
}

Result<Place> verify_answers(SQLite::Database& database) {
  SQLite::Statement ends(database, "SELECT first_slot, first_digest, slot, digest FROM gavel_place WHERE id = 1");
  if (!ends.executeStep()) return corrupt("it does not record its log position");
  Place reached = place_of(ends, 0);
  SQLite::Statement answers(database,
                            "SELECT slot, digest, number, reply, events FROM gavel_answers ORDER BY slot, number");
  while (answers.executeStep()) {
    reached = place_of(answers, 0);
    if (outcomes_of(answers).empty())
      return corrupt("its stored response for log index " + std::to_string(reached.slot.value) + " fails its checksum");
  }
  if (reached != place_of(ends, 2)) return corrupt("its log position does not match its stored responses");
  return reached;
}

/// Decodes every entry of every index, and throws if one is malformed. SQLite's integrity check only searches for the
/// entries, and its comparisons overlook some corrupt record headers.
void decode_indexes(SQLite::Database& database) {
  SQLite::Statement scans(database, R"(
    SELECT printf('SELECT %s FROM "%w" INDEXED BY "%w" %s',
                  (SELECT group_concat(printf('max(typeof("%w"))', part.name))
                   FROM pragma_index_xinfo(schema.name) AS part WHERE part.name IS NOT NULL),
                  tbl_name, name, iif(instr(sql, ' WHERE '), substr(sql, instr(sql, ' WHERE ')), ''))
    FROM sqlite_schema AS schema WHERE type = 'index' AND sql IS NOT NULL)");
  while (scans.executeStep()) {
    const int result = database.tryExec(scans.getColumn(0).getString());
    // SQLITE_ERROR means that no query can scan this index, which only an index from another program causes.
    if (result != SQLITE_ERROR) database.check(result);
  }
}

Result<Place> verify_contents(SQLite::Database& database, const RowCheck& rows_match) {
  // Without this, SQLite reads the quoted name of a missing column as a string.
  sqlite3_db_config(database.getHandle(), SQLITE_DBCONFIG_DQS_DML, 0, nullptr);
  database.exec("PRAGMA cell_size_check=ON");
  const auto structure = database.execAndGet("PRAGMA integrity_check(1)").getString();
  if (structure != "ok") return corrupt("it fails SQLite's integrity check: " + printable(structure));
  decode_indexes(database);
  database.exec("PRAGMA cell_size_check=OFF");
  if (rows_match && !rows_match(database)) return corrupt("its rows do not match their digest");
  return verify_answers(database);
}

ErrorCode error_code_of(int sqlite_result) {
  if (sqlite_result == SQLITE_IOERR_DATA || sqlite_result == SQLITE_IOERR_SHORT_READ) return ErrorCode::corrupt;
  switch (sqlite_result & 0xff) {
    case SQLITE_BUSY:
    case SQLITE_CANTOPEN:
    case SQLITE_FULL:
    case SQLITE_INTERRUPT:
    case SQLITE_IOERR:
    case SQLITE_LOCKED:
    case SQLITE_NOMEM:
    case SQLITE_PERM:
    case SQLITE_READONLY:
      return ErrorCode::io;
    default:
      return ErrorCode::corrupt;
  }
}

}  // namespace

Error error_of(const SQLite::Exception& error) {
  const int result = error.getExtendedErrorCode() > 0 ? error.getExtendedErrorCode() : error.getErrorCode();
  return {"SQLite cannot read it: " + printable(error.what()), error_code_of(result)};
}

Result<Place> verify(SQLite::Database& database, const RowCheck& rows_match) {
  try {
    // This transaction is never committed, so tables that the service adds to an older database disappear again.
    const SQLite::Transaction transaction(database);
    return verify_contents(database, rows_match);
  } catch (const SQLite::Exception& error) {
    return tl::unexpected<Error>(error_of(error));
  }
}

Result<Place> verify_file(const std::string& path, const RowCheck& rows_match, const std::stop_token& stop,
                          PageChecksums* checksums) {
  constexpr int kStepsBetweenPolls = 10'000;
  try {
    SQLite::Database database(path, SQLite::OPEN_READWRITE | SQLite::OPEN_NOMUTEX, 0,
                              checksums != nullptr ? checksums->vfs() : std::string());
    std::stop_token polled = stop;
    sqlite3_progress_handler(
        database.getHandle(), kStepsBetweenPolls,
        [](void* token) { return static_cast<std::stop_token*>(token)->stop_requested() ? 1 : 0; }, &polled);
    database.exec("PRAGMA cache_size=-65536");
    if (checksums != nullptr) checksums->record(database.getHandle());
    return verify(database, rows_match);
  } catch (const SQLite::Exception& error) {
    return tl::unexpected<Error>(error_of(error));
  }
}

}  // namespace gavel::database
