// Maps a struct to an SQL table. Each field becomes a column of the same name, so operators can read it with sqlite3.
// The first Row::kKeys fields are the primary key, and there are no row IDs. Each write updates the sum of all row
// hashes, so replicas can be compared in constant time. The sum is stored in the database, and therefore commits or
// rolls back with the rows.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/digest.hpp"
#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "node/services/sql/mistakes.hpp"
#include "node/services/sql/statement.hpp"

namespace gavel::shop {

/// The tables up to this feature level share one sum.
inline constexpr Level kSharedSumLevel = level_of(Feature::level_checksums) - 1;

/// The sum of all row hashes. It is kept in memory while a command is applied.
/// Each later level's part is stored separately, so that an older program can verify the tables that it knows.
class RowSum {
 public:
  explicit RowSum(SQLite::Database& database);

  /// Call load() before each command that may write, and store() after it.
  void load() {
    if (!deferred_) now_ = before_ = read_sums();
  }
  void store() {
    if (!deferred_) flush();
  }
  std::uint64_t stored() const;

  /// From now on, the sum stays in memory between commands, and only flush() writes it.
  void defer_writes() {
    load();
    deferred_ = true;
  }
  void flush();

  void add(std::uint64_t hash, Level level = kSharedSumLevel) { now_.at(level - kSharedSumLevel) += hash; }
  void subtract(std::uint64_t hash, Level level = kSharedSumLevel) { now_.at(level - kSharedSumLevel) -= hash; }

 private:
  using Sums = std::array<std::uint64_t, kLevel - kSharedSumLevel + 1>;

  Sums read_sums() const;

  Statement select_;
  Statement update_;
  Statement select_level_;
  Statement update_level_;
  Sums before_{};
  Sums now_{};
  bool deferred_ = false;
};

/// Zero stands for "no digest yet".
inline Digest digest_from(std::uint64_t sum) { return Digest{sum == 0 ? 1 : sum}; }

/// "a, b, c" or "a = ?, b = ?" of the columns [from, to) of a row.
std::string column_list(std::string_view names, std::size_t from, std::size_t to, std::string_view after,
                        std::string_view between);

template <wire::Fielded Row>
inline constexpr std::size_t kColumns = std::tuple_size_v<decltype(std::declval<Row&>().fields())>;

template <wire::Fielded Row>
std::uint64_t hash_of(const Row& row) {
  return digest_of(digest_of(Row::kTable), wire::encode(row)).value;
}

/// A prepared query for whole rows. `condition` follows "SELECT … FROM table". It needs an ORDER BY if the order is
/// observable, so that all replicas agree.
template <wire::Fielded Row>
class Selection {
 public:
  Selection(const SQLite::Database& database, const std::string& condition)
      : statement_(database, "SELECT " + column_list(Row::kFieldNames, 0, kColumns<Row>, "", ", ") + " FROM " +
                                 std::string(Row::kTable) + " " + condition) {}

  template <class Visit, class... Values>
  void each(Visit&& visit, const Values&... values) const {
    statement_.each(
        [&visit](const SQLite::Statement& from) {
          Row row;
          row.visit_fields([&from](auto&... field) {
            int index = 0;
            (read(from.getColumn(index++), field), ...);
          });
          visit(std::move(row));
        },
        values...);
  }
  template <class... Values>
  std::vector<Row> all(const Values&... values) const {
    std::vector<Row> rows;
    each([&rows](Row row) { rows.push_back(std::move(row)); }, values...);
    return rows;
  }
  template <class... Values>
  std::optional<Row> first(const Values&... values) const {
    std::optional<Row> found;
    each(
        [&found](Row row) {
          if (!found) found = std::move(row);
        },
        values...);
    return found;
  }

 private:
  Statement statement_;
};

/// The Row of a table that is newer than kSharedSumLevel must state its feature level as `kTableLevel`.
template <wire::Fielded Row>
class Table {
 public:
  /// Creates the table if it does not exist. `indexes` contains further SQL statements, which must be idempotent.
  Table(SQLite::Database& database, RowSum& sum, const std::string& indexes = {})
      : sum_(sum),
        find_(made(database, indexes), "WHERE " + key()),
        all_(database, "ORDER BY " + column_list(Row::kFieldNames, 0, Row::kKeys, "", ", ")),
        insert_(database, "INSERT INTO " + name() + " VALUES (" + places() + ")"),
        insert_new_(database, "INSERT INTO " + name() + " VALUES (" + places() + ") ON CONFLICT DO NOTHING"),
        update_(database, "UPDATE " + name() + " SET " +
                              column_list(Row::kFieldNames, Row::kFixed, kColumns<Row>, " = ?", ", ") + " WHERE " +
                              key()),
        remove_(database, "DELETE FROM " + name() + " WHERE " + key()) {}

  template <class... Key>
  std::optional<Row> find(const Key&... key) const {
    static_assert(sizeof...(Key) == Row::kKeys);
    return find_.first(key...);
  }
  /// The row's key must be new.
  void insert(const Row& row) {
    insert_unsummed(row);
    sum_.add(hash_of(row), level());
  }
  /// Does nothing if a row with its key exists.
  void insert_if_new(const Row& row) {
    row.visit_fields([this](const auto&... field) { insert_new_.run(field...); });
    if (insert_new_.changed_rows() > 0) sum_.add(hash_of(row), level());
  }
  /// `before` must be the stored row with the same key. The first Row::kFixed fields must not change.
  void update(const Row& before, const Row& now) {
    update_unsummed(now);
    if (broken(Mistake::forgets_the_sum)) return;
    sum_.subtract(hash_of(before), level());
    sum_.add(hash_of(now), level());
  }
  void remove(const Row& row) {
    remove_by_key(row.fields(), std::make_index_sequence<Row::kKeys>());
    sum_.subtract(hash_of(row), level());
  }
  /// These two are for deferred writes, whose caller has already updated the sum.
  void insert_unsummed(const Row& row) const {
    row.visit_fields([this](const auto&... field) { insert_.run(field...); });
  }
  void update_unsummed(const Row& row) const {
    update_by_key(row.fields(), std::make_index_sequence<kColumns<Row> - Row::kFixed>(),
                  std::make_index_sequence<Row::kKeys>());
  }
  /// Recomputes this table's part of the sum from its rows.
  std::uint64_t count() const {
    std::uint64_t sum = 0;
    all_.each([&sum](const Row& row) { sum += hash_of(row); });
    return sum;
  }

 private:
  static constexpr Level level() {
    if constexpr (requires { Row::kTableLevel; }) return Row::kTableLevel;
    return kSharedSumLevel;
  }
  static std::string name() { return std::string(Row::kTable); }
  static std::string key() { return column_list(Row::kFieldNames, 0, Row::kKeys, " = ?", " AND "); }
  static std::string places() {
    std::string text = "?";
    for (std::size_t i = 1; i < kColumns<Row>; ++i) text += ", ?";
    return text;
  }
  static const SQLite::Database& made(SQLite::Database& database, const std::string& indexes) {
    std::string text = "CREATE TABLE IF NOT EXISTS " + name() + " (";
    Row{}.visit_fields([&text]<class... T>(const T&... /*field*/) {
      std::size_t index = 0;
      ((text += column_list(Row::kFieldNames, index, index + 1, " ", "") + column_type<T>() + " NOT NULL, ", ++index),
       ...);
    });
    text += "PRIMARY KEY (" + column_list(Row::kFieldNames, 0, Row::kKeys, "", ", ") + ")) STRICT, WITHOUT ROWID; ";
    database.exec(text + indexes);
    return database;
  }
  template <class Fields, std::size_t... Changed, std::size_t... Key>
  void update_by_key(const Fields& fields, std::index_sequence<Changed...> /*changed*/,
                     std::index_sequence<Key...> /*keys*/) const {
    update_.run(std::get<Row::kFixed + Changed>(fields)..., std::get<Key>(fields)...);
  }
  template <class Fields, std::size_t... I>
  void remove_by_key(const Fields& fields, std::index_sequence<I...> /*keys*/) {
    remove_.run(std::get<I>(fields)...);
  }

  RowSum& sum_;
  Selection<Row> find_;
  Selection<Row> all_;
  Statement insert_;
  Statement insert_new_;
  Statement update_;
  Statement remove_;
};

}  // namespace gavel::shop
