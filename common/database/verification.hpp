// Verifies everything in a replica's database: the structure and the indexes, the rows, and the stored responses.
#pragma once

#include <functional>
#include <stop_token>
#include <string>

#include "common/base/result.hpp"
#include "common/database/answers.hpp"

namespace SQLite {
class Database;
class Exception;
}  // namespace SQLite

namespace gavel::database {

class PageChecksums;

/// Returns whether a service's rows add up to the digest that it has stored. May create missing tables, and may throw
/// SQLite::Exception. Runs on any thread.
using RowCheck = std::function<bool(SQLite::Database&)>;

/// Verifies a database and returns the state that it has reached. Changes nothing. `rows_match` may be empty.
/// Fails with ErrorCode::corrupt if the contents are at fault, and with ErrorCode::io otherwise. The message is a
/// clause that does not name the file.
Result<Place> verify(SQLite::Database& database, const RowCheck& rows_match);

/// Does the same for a writable file that nothing else uses. Records its pages in `checksums` first, if that is given.
Result<Place> verify_file(const std::string& path, const RowCheck& rows_match, const std::stop_token& stop = {},
                          PageChecksums* checksums = nullptr);

/// Converts an exception into an error like those of verify().
Error error_of(const SQLite::Exception& error);

}  // namespace gavel::database
