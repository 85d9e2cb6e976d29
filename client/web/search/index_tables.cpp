#include "client/web/search/index_tables.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>
#include <zlib.h>

#include <algorithm>
#include <bit>
#include <set>

#include "client/web/http/exchange.hpp"
#include "client/web/storefront/pictures.hpp"
#include "client/web/storefront/search_index.hpp"
#include "common/base/utf8.hpp"

namespace gavel::web {
namespace {

// FTS5 returns matches in the order of their row IDs. Each sort order therefore has a table whose row IDs begin with
// the sort key and end with the lot's ID. A query stops after a page, however many lots contain its words.
// The tables hold every ending of each word, so a prefix query finds a part. FTS5's trigrams are slower.
// A prefix query reads all of its matches before it returns the first, unless its length has an index.
constexpr const char* kIndexTables = R"(
  CREATE TABLE sales (id INTEGER PRIMARY KEY, sale TEXT NOT NULL UNIQUE, version TEXT NOT NULL);
  CREATE TABLE lots (id INTEGER PRIMARY KEY, shown BLOB, checksum INTEGER, date_key INTEGER, price_key INTEGER,
                     tags TEXT, words TEXT);
  CREATE VIRTUAL TABLE by_date USING fts5(words, content='', detail=none, columnsize=0,
                                          prefix='3 4 5 6 7 8 9 10 11 12', tokenize="ascii tokenchars '_'");
  CREATE VIRTUAL TABLE by_price USING fts5(words, content='', detail=none, columnsize=0,
                                           prefix='3 4 5 6 7 8 9 10 11 12', tokenize="ascii tokenchars '_'");
)";
constexpr std::int64_t kIdsPerSale = 8'192;
static_assert(sale::kMaxLots <= kIdsPerSale);
constexpr std::int64_t kLotIds = std::int64_t{1} << 32;

/// In the order of LotQuery::Status. No text can contain these words, because search_words() drops underscores.
constexpr std::array<const char*, 4> kStatusTags{"_lot", "_available", "_sold", "_unsold"};

std::string status_tag(LotQuery::Status status) { return kStatusTags.at(static_cast<std::size_t>(status)); }

struct IndexRow {
  Bytes shown = {};            ///< An encoded FoundLot.
  std::int64_t date_key = 0;   ///< The row ID in by_date. 0 for a withdrawn lot, which cannot be found.
  std::int64_t price_key = 0;  ///< The row ID in by_price. 0 unless the lot is sold.
  std::string tags = {};
  std::string words = {};
  bool operator==(const IndexRow&) const = default;
};
using IndexRows = std::map<std::int64_t, IndexRow>;

std::int64_t index_checksum(const Bytes& bytes) {
  return static_cast<std::int64_t>(crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

FoundLot found_lot(const sale::SaleView& view, const sale::LotEntry& lot) {
  const sale::State state = lot.view.state;
  const bool falls = lot.terms.kind == sale::Kind::dutch && state == sale::State::open;
  const WallTime end = view.closed != WallTime{} ? view.closed : lot.view.end;
  return {.sale = view.terms.sale,
          .sale_title = view.terms.title.empty() ? view.terms.sale : view.terms.title,
          .lot = lot.terms.number,
          .title = lot.terms.title,
          .maker = lot.terms.maker,
          .state = state,
          .price = {falls || state == sale::State::passed ? 0 : lot.view.price.minor, lot.view.price.currency},
          .bids = lot.view.bids,
          .estimate_low = lot.terms.estimate_low,
          .estimate_high = lot.terms.estimate_high,
          .date = end != WallTime{} ? end : view.start,
          .thumbnail = picture_of(view.terms.sale, lot, "small")};
}

IndexRow index_row(const SaleToIndex& sale, const sale::LotEntry& lot, std::int64_t id) {
  using enum LotQuery::Status;
  const sale::State state = lot.view.state;
  if (state == sale::State::withdrawn) return {};
  const WallTime start = sale.view.start != WallTime{} ? sale.view.start : sale.added;
  const std::int64_t minute = std::clamp<std::int64_t>(start.micros / 60'000'000, 0, INT32_MAX);
  IndexRow row{wire::encode(found_lot(sale.view, lot)), minute * kLotIds + id};
  row.tags = status_tag(all) + ' ' +
             status_tag(state == sale::State::sold ? sold
                        : has_ended(state)         ? unsold
                                                   : available);
  if (state == sale::State::sold) {
    // The bits of a positive float have the order of its value, and fit any price into half a row ID.
    const float price = static_cast<float>(lot.view.price.minor) / static_cast<float>(lot.view.price.currency.scale());
    row.price_key = std::bit_cast<std::int32_t>(price) * kLotIds + id;
  }
  return row;
}

IndexRows stored_rows(SQLite::Database& database, std::int64_t sale) {
  SQLite::Statement select(database,
                           "SELECT id, shown, date_key, price_key, tags, words FROM lots WHERE id >= ? AND id < ?");
  select.bind(1, sale * kIdsPerSale);
  select.bind(2, (sale + 1) * kIdsPerSale);
  IndexRows rows;
  while (select.executeStep())
    rows[select.getColumn(0).getInt64()] = {select.getColumn(1).getString(), select.getColumn(2).getInt64(),
                                            select.getColumn(3).getInt64(), select.getColumn(4).getString(),
                                            select.getColumn(5).getString()};
  return rows;
}

/// Bounds the size of a very long word's endings.
std::string_view index_term(std::string_view word) { return utf8_prefix(word, 48); }

std::string indexed_text(const IndexRow& row) {
  std::string text = row.tags;
  for (const std::string_view word : split(row.words, ' ')) {
    for (std::size_t at = 0; at == 0 || (at < word.size() && is_word_part(index_term(word.substr(at)))); ++at)
      if (at == 0 || !is_continuation_byte(word[at])) text.append(" ").append(index_term(word.substr(at)));
  }
  return text;
}

/// Runs the statement for each row whose entry in a full-text table differs from that in `others`.
void write_entries(SQLite::Statement statement, std::int64_t IndexRow::*key, const IndexRows& rows,
                   const IndexRows& others) {
  // FTS5 starts a new segment whenever a row ID is lower than the previous one.
  std::map<std::int64_t, const IndexRow*> ascending;
  for (const auto& [id, row] : rows) {
    const auto other = others.find(id);
    const bool is_same = other != others.end() && other->second.*key == row.*key && other->second.tags == row.tags &&
                         other->second.words == row.words;
    if (!is_same && row.*key != 0) ascending[row.*key] = &row;
  }
  for (const auto& [row_id, row] : ascending) {
    statement.bind(1, row_id);
    statement.bind(2, indexed_text(*row));
    statement.exec();
    statement.reset();
  }
}

void replace_entries(SQLite::Database& database, const std::string& table, std::int64_t IndexRow::*key,
                     const IndexRows& before, const IndexRows& after) {
  write_entries({database, "INSERT INTO " + table + " (" + table + ", rowid, words) VALUES ('delete', ?, ?)"}, key,
                before, after);
  write_entries({database, "INSERT INTO " + table + " (rowid, words) VALUES (?, ?)"}, key, after, before);
}

void replace_rows(SQLite::Database& database, const IndexRows& before, const IndexRows& after) {
  SQLite::Statement erase(database, "DELETE FROM lots WHERE id = ?");
  for (const auto& [id, row] : before) {
    if (after.contains(id)) continue;
    erase.bind(1, id);
    erase.exec();
    erase.reset();
  }
  SQLite::Statement insert(database, "INSERT OR REPLACE INTO lots VALUES (?, ?, ?, ?, ?, ?, ?)");
  for (const auto& [id, row] : after) {
    if (const auto old = before.find(id); old != before.end() && old->second == row) continue;
    insert.bind(1, id);
    insert.bind(2, row.shown.data(), static_cast<int>(row.shown.size()));
    insert.bind(3, index_checksum(row.shown));
    insert.bind(4, row.date_key);
    insert.bind(5, row.price_key);
    insert.bind(6, row.tags);
    insert.bind(7, row.words);
    insert.exec();
    insert.reset();
  }
  replace_entries(database, "by_date", &IndexRow::date_key, before, after);
  replace_entries(database, "by_price", &IndexRow::price_key, before, after);
}

/// Returns the sale's number in the index.
std::int64_t set_sale_version(SQLite::Database& database, const std::string& sale, const std::string& version) {
  SQLite::Statement upsert(
      database,
      "INSERT INTO sales (sale, version) VALUES (?1, ?2) ON CONFLICT DO UPDATE SET version = ?2 RETURNING id");
  upsert.bind(1, sale);
  upsert.bind(2, version);
  upsert.executeStep();
  return upsert.getColumn(0).getInt64();
}

/// The words consist of letters and digits, so nothing that a visitor types can end a quoted string.
std::string match_expression(const LotQuery& query) {
  const std::string words = search_words(query.text);
  const auto typed = split(words, ' ');
  std::string expression = typed.empty() || query.status != LotQuery::Status::all ? status_tag(query.status) : "";
  for (const std::string_view word : std::set(typed.begin(), typed.end())) {
    expression.append(expression.empty() ? "(\"" : " AND (\"").append(index_term(word));
    expression += is_word_part(word) ? "\"*" : "\"";
    for (const std::string& form : singulars_and_plurals(word))
      expression.append(" OR \"").append(index_term(form)).append("\"");
    expression += ')';
  }
  return expression;
}

FoundLot stored_lot(SQLite::Statement& select, std::int64_t id) {
  select.reset();
  select.bind(1, id);
  if (select.executeStep()) {
    const Bytes shown = select.getColumn(0).getString();
    auto lot = wire::decode<FoundLot>(shown);
    if (lot && index_checksum(shown) == select.getColumn(1).getInt64()) return *std::move(lot);
  }
  throw SQLite::Exception("a lot is missing or has a wrong checksum", SQLITE_CORRUPT);
}

}  // namespace

void create_index_tables(SQLite::Database& database) { database.exec(kIndexTables); }

std::map<std::string, std::string> indexed_versions(SQLite::Database& database) {
  std::map<std::string, std::string> found;
  SQLite::Statement select(database, "SELECT sale, version FROM sales");
  while (select.executeStep()) found[select.getColumn(0).getString()] = select.getColumn(1).getString();
  return found;
}

void put_indexed_sale(SQLite::Database& database, const SaleToIndex& sale) {
  const std::int64_t number = set_sale_version(database, sale.view.terms.sale, sale.version);
  const IndexRows before = stored_rows(database, number);
  if (sale.keeps_texts && before.size() != sale.lots.size())
    throw SQLite::Exception("the catalogue changed while it was read", SQLITE_ABORT);
  IndexRows after;
  // The IDs descend, so that "newest first" lists each sale in catalogue order.
  std::int64_t id = (number + 1) * kIdsPerSale;
  for (const sale::LotEntry& lot : sale.lots) {
    --id;
    const sale::LotTerms& terms = lot.terms;
    const auto old = before.find(id);
    IndexRow& row = after[id] = index_row(sale, lot, id);
    row.words =
        sale.keeps_texts && old != before.end()
            ? old->second.words
            : unicode::findable_words(terms.title + ' ' + terms.maker + ' ' + terms.category + ' ' + terms.description);
  }
  replace_rows(database, before, after);
}

void remove_indexed_sale(SQLite::Database& database, const std::string& sale) {
  const std::int64_t number = set_sale_version(database, sale, {});
  replace_rows(database, stored_rows(database, number), {});
  database.exec("DELETE FROM sales WHERE id = " + std::to_string(number));
}

LotMatches find_indexed_lots(SQLite::Database& database, const LotQuery& query) {
  if (unicode::is_only_punctuation(query.text)) return {};
  using enum LotQuery::Order;
  const std::string table = query.order == newest || query.order == oldest ? "by_date" : "by_price";
  const bool descends = query.order == newest || query.order == highest;
  LotMatches matches;
  SQLite::Statement keys(database, "SELECT rowid FROM " + table + "(?) WHERE rowid " +
                                       (descends ? "< ? ORDER BY rowid DESC" : "> ? ORDER BY rowid"));
  keys.bind(1, match_expression(query));
  keys.bind(2, query.after.value_or(descends ? INT64_MAX : 0));
  SQLite::Statement select(database, "SELECT shown, checksum FROM lots WHERE id = ?");
  std::int64_t last = 0;
  while (matches.count < LotIndex::kMostCounted && keys.executeStep()) {
    if (++matches.count > query.limit) continue;
    last = keys.getColumn(0).getInt64();
    matches.lots.push_back(stored_lot(select, last % kLotIds));
  }
  if (matches.count > query.limit) matches.next = last;
  return matches;
}

}  // namespace gavel::web
