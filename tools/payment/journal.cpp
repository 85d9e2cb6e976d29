#include "tools/payment/journal.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <cstring>
#include <iostream>
#include <mutex>
#include <string_view>
#include <utility>

#include "client/print/times.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "tools/payment/entry_json.hpp"

namespace gavel::payment {
namespace {

/// A program refuses a file that a later one wrote. Format 2 adds pending charges and the table `details`. A journal
/// keeps format 1 until it needs them.
constexpr int kFormat = 2;
/// How long to wait for another program's lock on the file.
constexpr int kPatienceMs = 5'000;

constexpr const char* kTable =
    "CREATE TABLE IF NOT EXISTS charges ("
    "key TEXT PRIMARY KEY, state TEXT NOT NULL, payer TEXT, minor INTEGER, currency TEXT, charged TEXT, undone TEXT"
    ") WITHOUT ROWID;"
    "CREATE TABLE IF NOT EXISTS details (key TEXT PRIMARY KEY, json TEXT NOT NULL, session TEXT NOT NULL,"
    " intent TEXT NOT NULL, due INTEGER NOT NULL, position INTEGER NOT NULL DEFAULT 0);"
    "CREATE INDEX IF NOT EXISTS details_by_session ON details (session);"
    "CREATE INDEX IF NOT EXISTS details_by_intent ON details (intent);"
    "CREATE INDEX IF NOT EXISTS details_by_due ON details (due);"
    "CREATE INDEX IF NOT EXISTS details_by_position ON details (position);"
    "CREATE TABLE IF NOT EXISTS receipts (position INTEGER PRIMARY KEY, key TEXT NOT NULL UNIQUE);"
    "CREATE TABLE IF NOT EXISTS settings (name TEXT PRIMARY KEY, value TEXT NOT NULL) WITHOUT ROWID";

/// Version 1.1.0 wrote no receipts.
constexpr const char* kAddMissingReceipts =
    "INSERT INTO receipts (key) SELECT key FROM charges JOIN details USING (key) WHERE state = 'approved'"
    " AND key NOT IN (SELECT key FROM receipts) AND json_extract(json, '$.description') != '' ORDER BY charged";
constexpr Duration kReceiptDelay = std::chrono::seconds(10);

std::vector<std::pair<std::string, std::uint64_t>> keys_and_positions(SQLite::Statement& rows) {
  std::vector<std::pair<std::string, std::uint64_t>> found;
  while (rows.executeStep())
    found.emplace_back(rows.getColumn(0).getString(), static_cast<std::uint64_t>(rows.getColumn(1).getInt64()));
  return found;
}

constexpr std::array<std::string_view, 4> kStates{"approved", "declined", "undone", "pending"};

std::string name_of(State state) { return std::string(kStates[static_cast<std::size_t>(state)]); }

State state_of(const std::string& name) {
  for (std::size_t i = 0; i < kStates.size(); ++i)
    if (kStates[i] == name) return static_cast<State>(i);
  throw SQLite::Exception("invalid charge state '" + name + "'");
}

Money money_of(std::int64_t minor, const std::string& code) {
  const auto currency = Currency::parse(code);
  if (!currency) throw SQLite::Exception(currency.error().message);
  return {minor, *currency};
}

}  // namespace

/// Makes this connection the journal's only writer. Its automatic checkpoints then run between its own commits, which
/// rules out SQLite's WAL-reset bug (common/database/state_database.cpp).
class WriterLock {
 public:
  explicit WriterLock(const std::string& path) : fd_(::open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600)) {
    if (fd_ >= 0 && ::flock(fd_, LOCK_EX | LOCK_NB) == 0) return;
    const int error = errno;
    if (fd_ >= 0) ::close(fd_);
    throw SQLite::Exception(error == EWOULDBLOCK ? "another gavel-payment is using it; stop it or change --data-dir"
                                                 : "cannot lock " + path + ": " + std::strerror(error));
  }
  ~WriterLock() { ::close(fd_); }
  WriterLock(const WriterLock&) = delete;
  WriterLock& operator=(const WriterLock&) = delete;

 private:
  int fd_;
};

struct Journal::Open {
  explicit Open(const std::string& path)
      : file(path), lock(path + ".lock"), database(path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE, kPatienceMs) {
    format = database.execAndGet("PRAGMA user_version").getInt();
    if (format > kFormat)
      throw SQLite::Exception("a newer version of gavel-payment wrote this file; upgrade gavel-payment");
    database.exec("PRAGMA journal_mode = WAL");
    database.exec("PRAGMA synchronous = FULL");  // Syncs every commit.
    database.exec(kTable);
    database.exec(kAddMissingReceipts);
    if (format == 0) database.exec("PRAGMA user_version = 1");
    find.emplace(database,
                 "SELECT state, payer, minor, currency, json FROM charges LEFT JOIN details USING (key) WHERE key = ?");
    add.emplace(
        database,
        "INSERT INTO charges (key, state, payer, minor, currency, charged, undone) VALUES (?, ?, ?, ?, ?, ?, ?)");
    put_details.emplace(database,
                        "INSERT INTO details (key, json, session, intent, due) VALUES (?1, ?2, ?3, ?4, ?5) "
                        "ON CONFLICT (key) DO UPDATE SET json = ?2, session = ?3, intent = ?4, due = ?5");
    add_receipt.emplace(database,
                        "INSERT OR IGNORE INTO receipts SELECT max(?, ifnull(max(position), 0) + 1), ? FROM receipts");
  }

  std::string file;
  WriterLock lock;
  SQLite::Database database;
  std::optional<SQLite::Statement> find, add, put_details, add_receipt;
  int format = 0;
  std::string id;
  std::mutex mutex;
};

Journal::Journal(std::unique_ptr<Open> open) : open_(std::move(open)) {}
Journal::~Journal() = default;

Result<std::unique_ptr<Journal>> Journal::open(const std::string& file, const std::string& provider) {
  try {
    std::unique_ptr<Journal> journal(new Journal(std::make_unique<Open>(file)));
    journal->claim_for(provider);
    return journal;
  } catch (const SQLite::Exception& error) {
    return fail(file + ": cannot open the journal: " + error.what());
  }
}

void Journal::claim_for(const std::string& provider) {
  SQLite::Transaction transaction(open_->database);
  std::string owner = setting("provider");
  if (owner.empty()) owner = "the simulator";
  if (owner != provider && open_->database.execAndGet("SELECT EXISTS (SELECT 1 FROM charges)").getInt() != 0)
    throw SQLite::Exception("it has payments of " + owner + ". Use another --data-dir for " + provider);
  if (owner != provider) set_setting("provider", provider);
  if (setting("id").empty()) set_setting("id", hex(bus::random_seed()));
  open_->id = setting("id");
  transaction.commit();
}

const std::string& Journal::id() const { return open_->id; }

void Journal::together_or_exit(const std::function<void()>& work) {
  const auto done = together(work);
  if (done) return;
  std::cerr << "gavel-payment: " + done.error().message + "\n";
  ::_exit(1);
}

Result<void> Journal::together(const std::function<void()>& work) {
  const std::lock_guard lock(open_->mutex);
  try {
    SQLite::Transaction transaction(open_->database, SQLite::TransactionBehavior::IMMEDIATE);
    work();
    transaction.commit();
    return {};
  } catch (const SQLite::Exception& error) {
    return fail("cannot read or write " + open_->file + ": " + error.what());
  }
}

std::optional<Entry> Journal::find(const std::string& key) {
  auto& row = *open_->find;
  row.reset();
  row.bind(1, key);
  if (!row.executeStep()) return {};
  Entry entry{key, state_of(row.getColumn(0).getString()), {}, {}};
  if (!row.isColumnNull(2)) {
    entry.payer = row.getColumn(1).getString();
    entry.amount = money_of(row.getColumn(2).getInt64(), row.getColumn(3).getString());
  }
  if (!row.isColumnNull(4)) {
    auto details = details_from_json(row.getColumn(4).getString());
    if (!details) throw SQLite::Exception("invalid details of payment " + key);
    entry.details = *std::move(details);
  }
  row.reset();
  return entry;
}

std::optional<Entry> Journal::find_remote(const std::string& name) {
  SQLite::Statement row(open_->database, "SELECT key FROM details WHERE session = ?1 OR intent = ?1");
  row.bind(1, name);
  return !name.empty() && row.executeStep() ? find(row.getColumn(0).getString()) : std::nullopt;
}

void Journal::add(const Entry& entry, WallTime now) {
  auto& row = *open_->add;
  row.reset();
  row.clearBindings();  // Unbound parameters must be NULL.
  row.bind(1, entry.key);
  row.bind(2, name_of(entry.state));
  if (entry.amount) {
    row.bind(3, entry.payer);
    row.bind(4, entry.amount->minor);
    row.bind(5, std::string(entry.amount->currency.code()));
  }
  row.bind(entry.state == State::undone ? 7 : 6, cli::iso(now));
  row.exec();
  row.reset();
  if (entry.details != Details{}) write_details(entry);
  add_receipt(entry, now);
}

void Journal::add_receipt(const Entry& entry, WallTime now) {
  if (entry.state != State::approved || entry.details.description.empty()) return;
  auto& row = *open_->add_receipt;
  row.reset();
  row.bind(1, now.micros);
  row.bind(2, entry.key);
  row.exec();
}

void Journal::update(const Entry& before, const Entry& entry, WallTime now) {
  if (entry.state != before.state) {
    SQLite::Statement row(open_->database, "UPDATE charges SET state = ?, undone = ? WHERE key = ?");
    row.bind(1, name_of(entry.state));
    if (entry.state == State::undone) row.bind(2, cli::iso(now));
    row.bind(3, entry.key);
    row.exec();
    add_receipt(entry, now);
  }
  if (entry.amount && (entry.amount != before.amount || entry.payer != before.payer)) {
    SQLite::Statement row(open_->database, "UPDATE charges SET payer = ?, minor = ?, currency = ? WHERE key = ?");
    row.bind(1, entry.payer);
    row.bind(2, entry.amount->minor);
    row.bind(3, std::string(entry.amount->currency.code()));
    row.bind(4, entry.key);
    row.exec();
  }
  if (entry.details != before.details) write_details(entry);
  if (status_of(entry) == status_of(before)) return;
  // Positions follow the clock, so that they keep rising even if the journal is restored from a copy.
  SQLite::Statement row(open_->database, "UPDATE details SET position = ? WHERE key = ?");
  row.bind(1, std::max(static_cast<std::int64_t>(last_update()) + 1, now.micros));
  row.bind(2, entry.key);
  row.exec();
}

void Journal::write_details(const Entry& entry) {
  if (std::exchange(open_->format, kFormat) != kFormat)
    open_->database.exec("PRAGMA user_version = " + std::to_string(kFormat));
  auto& row = *open_->put_details;
  row.reset();
  row.bind(1, entry.key);
  row.bind(2, details_to_json(entry.details));
  row.bind(3, entry.details.session);
  row.bind(4, entry.details.intent);
  row.bind(5, entry.details.due.micros);
  row.exec();
}

std::uint64_t Journal::last_update() {
  return static_cast<std::uint64_t>(open_->database.execAndGet("SELECT max(position) FROM details").getInt64());
}

std::vector<std::pair<std::string, std::uint64_t>> Journal::updates(std::uint64_t after, std::size_t limit) {
  SQLite::Statement rows(open_->database,
                         "SELECT key, position FROM details WHERE position > ? ORDER BY position LIMIT ?");
  rows.bind(1, static_cast<std::int64_t>(std::min(after, last_update())));
  rows.bind(2, static_cast<std::int64_t>(limit));
  return keys_and_positions(rows);
}

std::uint64_t Journal::last_receipt(WallTime now) {
  SQLite::Statement row(open_->database, "SELECT max(position) FROM receipts WHERE position <= ?");
  row.bind(1, now.micros - kReceiptDelay.count());
  return row.executeStep() ? static_cast<std::uint64_t>(row.getColumn(0).getInt64()) : 0;
}

std::vector<std::pair<std::string, std::uint64_t>> Journal::receipts(std::uint64_t after, std::size_t limit,
                                                                     WallTime now) {
  const std::uint64_t last = last_receipt(now);
  SQLite::Statement rows(
      open_->database,
      "SELECT key, position FROM receipts WHERE position > ? AND position <= ? ORDER BY position LIMIT ?");
  rows.bind(1, static_cast<std::int64_t>(std::min(after, last)));
  rows.bind(2, static_cast<std::int64_t>(last));
  rows.bind(3, static_cast<std::int64_t>(limit));
  return keys_and_positions(rows);
}

std::vector<std::pair<std::string, WallTime>> Journal::next_due(std::size_t limit) {
  SQLite::Statement rows(open_->database, "SELECT key, due FROM details WHERE due > 0 ORDER BY due LIMIT ?");
  rows.bind(1, static_cast<std::int64_t>(limit));
  std::vector<std::pair<std::string, WallTime>> found;
  while (rows.executeStep()) found.emplace_back(rows.getColumn(0).getString(), WallTime{rows.getColumn(1).getInt64()});
  return found;
}

std::vector<std::string> Journal::paid_remotely() {
  SQLite::Statement rows(open_->database, "SELECT key FROM details WHERE intent != ''");
  std::vector<std::string> keys;
  while (rows.executeStep()) keys.push_back(rows.getColumn(0).getString());
  return keys;
}

std::string Journal::setting(const std::string& name) {
  SQLite::Statement row(open_->database, "SELECT value FROM settings WHERE name = ?");
  row.bind(1, name);
  return row.executeStep() ? row.getColumn(0).getString() : std::string();
}

void Journal::set_setting(const std::string& name, const std::string& value) {
  SQLite::Statement row(open_->database, "INSERT OR REPLACE INTO settings VALUES (?, ?)");
  row.bind(1, name);
  row.bind(2, value);
  row.exec();
}

}  // namespace gavel::payment
