// Prepared statements with typed values. User input is always bound, and never part of the SQL text. An SQLite error is
// treated as a disk failure, so SQLite::Exception propagates to the host.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <concepts>
#include <cstdint>
#include <string>
#include <type_traits>
#include <utility>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::shop {

/// Binary data, which is stored as BLOB instead of TEXT.
struct Blob {
  Bytes bytes;
  GAVEL_FIELDS(bytes);
};
template <class T>
concept BlobLike = std::same_as<decltype(T::bytes), Bytes>;
template <class T>
concept Whole = std::integral<T> || std::is_enum_v<T>;

// Unsigned 64-bit values are stored as the signed ones of the same bits.
template <Whole T>
void bind(SQLite::Statement& statement, int index, T value) {
  statement.bind(index, static_cast<std::int64_t>(value));
}
inline void bind(SQLite::Statement& statement, int index, WallTime value) { statement.bind(index, value.micros); }
inline void bind(SQLite::Statement& statement, int index, const std::string& value) {
  statement.bindNoCopy(index, value);
}
template <BlobLike T>
void bind(SQLite::Statement& statement, int index, const T& value) {
  statement.bindNoCopy(index, static_cast<const void*>(value.bytes.data()), static_cast<int>(value.bytes.size()));
}

template <Whole T>
void read(const SQLite::Column& column, T& out) {
  out = static_cast<T>(column.getInt64());
}
inline void read(const SQLite::Column& column, WallTime& out) { out.micros = column.getInt64(); }
inline void read(const SQLite::Column& column, std::string& out) {
  const auto* const bytes = static_cast<const char*>(column.getBlob());
  out = bytes ? std::string(bytes, static_cast<std::size_t>(column.getBytes())) : std::string();
}
template <BlobLike T>
void read(const SQLite::Column& column, T& out) {
  read(column, out.bytes);
}

/// The column type for T in a STRICT table.
template <class T>
constexpr const char* column_type() {
  if constexpr (std::same_as<T, std::string>)
    return "TEXT";
  else if constexpr (BlobLike<T>)
    return "BLOB";
  else
    return "INTEGER";
}

/// A statement that is prepared once. It is reset after each use, which releases its locks.
class Statement {
 public:
  Statement(const SQLite::Database& database, const std::string& text) : prepared_(database, text) {}

  /// Runs the statement, and calls visit(row) for each result. Read the values with row.getColumn().
  template <class Visit, class... Values>
  void each(Visit&& visit, const Values&... values) const {
    const Use use{prepared_};
    [[maybe_unused]] int index = 0;
    (bind(prepared_, ++index, values), ...);
    while (prepared_.executeStep()) visit(std::as_const(prepared_));
  }
  template <class... Values>
  void run(const Values&... values) const {
    each([](const SQLite::Statement& /*row*/) {}, values...);
  }
  /// Call it directly after run().
  int changed_rows() const { return prepared_.getChanges(); }
  /// Returns the first column of the only row, or `otherwise` if there is no row or the value is NULL.
  template <class T, class... Values>
  T value_or(T otherwise, const Values&... values) const {
    each(
        [&otherwise](const SQLite::Statement& row) {
          if (!row.isColumnNull(0)) read(row.getColumn(0), otherwise);
        },
        values...);
    return otherwise;
  }

 private:
  struct Use {
    SQLite::Statement& prepared;
    ~Use() { prepared.tryReset(); }
  };

  /// Mutable because running it moves its cursor, which callers cannot observe.
  mutable SQLite::Statement prepared_;
};

}  // namespace gavel::shop
