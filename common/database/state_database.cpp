#include "common/database/state_database.hpp"

#include <sqlite3.h>
#include <stdlib.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "common/wire/codec.hpp"

namespace gavel::database {
namespace {

namespace fs = std::filesystem;

constexpr int kPagesBeforeCheckpoint = 8192;  // of 4 KiB
constexpr int kMostPages = 262'144;           // 1 GiB: then it is better to wait for the disk than to fill it
constexpr auto kQuick = std::chrono::milliseconds(10);
constexpr auto kSoon = std::chrono::milliseconds(100);  // until the next transaction ends; little is written
constexpr int kCacheKib = 64 << 10;
constexpr int kWaitForOthers = 100;  // ms: for a program of the operator's that writes, which it should not
constexpr const char* kPart = ".part";
constexpr const char* kCopy = "-copy";
constexpr const char* kBackup = "-backup.db";

/// Or each allocation takes a lock, for statistics that nobody reads. It can be said only before SQLite is first used.
[[maybe_unused]] const int kWithoutStatistics = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);

constexpr const char* kTables = R"(
  CREATE TABLE gavel_place (id INTEGER PRIMARY KEY CHECK (id = 1), first_slot, first_digest, slot, digest);
  INSERT INTO gavel_place VALUES (1, 0, 0, 0, 0);
  CREATE TABLE gavel_answers (slot INTEGER, number INTEGER, digest INTEGER, reply BLOB, events BLOB,
                              PRIMARY KEY (slot, number)) WITHOUT ROWID;
)";

struct KeptEvent {
  Bytes body;
  Bytes topic;
  bool replaces = false;
  GAVEL_FIELDS(body, topic, replaces);
};
struct KeptEvents {
  std::vector<KeptEvent> events;
  GAVEL_FIELDS(events);
};

Bytes packed(const Events& events) {
  if (events.empty()) return {};
  KeptEvents kept;
  for (const auto& event : events) kept.events.push_back({event.body, event.topic, event.replaces});
  return wire::encode(kept);
}

Events unpacked(BytesView bytes) {
  Events events;
  if (bytes.empty()) return events;
  if (auto kept = wire::decode<KeptEvents>(bytes))
    for (auto& event : kept->events) events.push_back({std::move(event.body), std::move(event.topic), event.replaces});
  return events;
}

std::int64_t number_of(Digest digest) { return static_cast<std::int64_t>(digest.value); }
std::int64_t number_of(Slot slot) { return static_cast<std::int64_t>(slot.value); }
Place place_of(SQLite::Statement& row, int column) {
  return {Slot{static_cast<std::uint64_t>(row.getColumn(column).getInt64())},
          Digest{static_cast<std::uint64_t>(row.getColumn(column + 1).getInt64())}};
}

// Invariant: no commit resets the write-ahead log (WAL) while a checkpoint is running.
//
// SQLite before 3.51.3 does not notice such a reset (sqlite.org/wal.html, "The WAL-Reset Bug"). The checkpoint then
// marks frames of the new WAL as copied, and those pages are lost. Each checkpoint therefore runs in one of two ways:
//  - On the writer's own connection, between two of its transactions. No commit can overlap it.
//  - On another thread, while a third connection holds a read transaction (move_beside_writer). If that reader uses
//    the WAL, its lock prevents the reset. If it does not, the WAL was fully checkpointed, and the reader holds read
//    lock 0, without which a checkpoint cannot copy or mark any frame. The writer waits in neither case.
// Automatic checkpoints are off, copies only read, and SQLite checkpoints on close only under an exclusive file lock.

/// Checkpoints as much of the WAL as readers allow. The caller upholds the invariant above.
bool move_into_database(sqlite3* database) {
  const int result = sqlite3_wal_checkpoint_v2(database, nullptr, SQLITE_CHECKPOINT_PASSIVE, nullptr, nullptr);
  return result == SQLITE_OK || result == SQLITE_BUSY || result == SQLITE_LOCKED;
}

/// Checkpoints what was committed before this call, while the writer continues on another thread.
bool move_beside_writer(SQLite::Database& checkpointer, SQLite::Database& reader) {
  reader.exec("BEGIN; SELECT count(*) FROM sqlite_schema");
  const bool moved = move_into_database(checkpointer.getHandle());
  reader.exec("COMMIT");
  return moved;
}

/// Checkpoints twice: the second pass copies the little that was written during the first. Returns the duration of the
/// second pass, or nothing on failure.
std::optional<std::chrono::nanoseconds> move_into_database(const std::string& path) {
  try {
    SQLite::Database checkpointer(path, SQLite::OPEN_READWRITE, kWaitForOthers);
    SQLite::Database reader(path, SQLite::OPEN_READONLY, kWaitForOthers);
    // A connection that has read nothing yet knows of no write-ahead log, and would move nothing.
    checkpointer.exec("SELECT count(*) FROM sqlite_schema");
    if (!move_beside_writer(checkpointer, reader)) return std::nullopt;
    const auto begun = std::chrono::steady_clock::now();
    if (!move_beside_writer(checkpointer, reader)) return std::nullopt;
    return std::chrono::steady_clock::now() - begun;
  } catch (const SQLite::Exception&) {
    return std::nullopt;
  }
}

}  // namespace

std::optional<Place> place_in(const std::string& path) {
  try {
    const SQLite::Database database(path, SQLite::OPEN_READWRITE);  // or it could not be read while it has a log
    SQLite::Statement last(database, "SELECT slot, digest FROM gavel_place");
    if (last.executeStep()) return place_of(last, 0);
  } catch (const SQLite::Exception&) {
    return std::nullopt;
  }
  return std::nullopt;
}

StateDatabase::StateDatabase(std::string directory, std::string name)
    : temporary_(directory.empty()), directory_(std::move(directory)), name_(std::move(name)) {
  if (temporary_) {
    directory_ = (fs::temp_directory_path() / "gavel-XXXXXX").string();
    if (::mkdtemp(directory_.data()) == nullptr) fail();
  }
  remove_all(directory_, name_ + kCopy);
}

StateDatabase::~StateDatabase() {
  std::error_code ignored;
  if (temporary_) fs::remove_all(directory_, ignored);
}

void StateDatabase::remove_all(const std::string& directory, const std::string& name) {
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(directory, ignored))
    if (entry.path().filename().string().starts_with(name + ".")) fs::remove(entry.path(), ignored);
}

std::string StateDatabase::backup_path(const std::string& directory, const std::string& name) {
  return (fs::path(directory) / (name + kBackup)).string();
}

std::string StateDatabase::path(std::uint64_t number, const char* end) const {
  return (fs::path(directory_) / (name_ + "." + std::to_string(number) + end)).string();
}

void StateDatabase::remove(std::uint64_t number) {
  std::error_code ignored;
  for (const auto* end : {".db", ".db-wal", ".db-shm"}) fs::remove(path(number, end), ignored);
}

std::uint64_t StateDatabase::newest() const {
  std::uint64_t newest = 0;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(directory_, ignored)) {
    const auto file = entry.path().filename().string();
    if (!file.starts_with(name_ + ".") || !file.ends_with(".db")) continue;
    std::uint64_t number = 0;
    const auto* const begin = file.data() + name_.size() + 1;
    const auto* const end = file.data() + file.size() - 3;
    if (std::from_chars(begin, end, number).ptr == end) newest = std::max(newest, number);
  }
  return newest;
}

Result<void> StateDatabase::open(const Place& place) {
  close();
  failed_ = false;
  // What is under way for the file of before is of no account to this one.
  checkpoints_ = std::make_shared<Checkpoints>();
  asked_ = 0;
  std::error_code ignored;
  if (std::exchange(incoming_, std::nullopt))
    fs::rename(path(incoming_number_, kPart), path(incoming_number_), ignored);
  if (!find(place)) {
    // A log that begins with a copy was written after the copy; only its name may have been lost.
    const auto next = newest() + 1;
    fs::rename(path(next, kPart), path(next), ignored);
    if (ignored && place != Place{}) fs::rename(backup_path(directory_, name_), path(next), ignored);
    if (!ignored && !open(next, place)) close();
  }
  if (!database_ && place != Place{})
    return gavel::fail("database " + path(std::max<std::uint64_t>(newest(), 1)) +
                       " is missing, corrupt or does not contain the state at log index " +
                       std::to_string(place.slot.value));
  if (!database_) create(newest() + 1);
  fs::remove(backup_path(directory_, name_), ignored);
  for (auto number = newest(); number > number_; --number) remove(number);
  find_ = std::make_unique<SQLite::Statement>(
      *database_, "SELECT digest, reply, events FROM gavel_answers WHERE slot = ? AND number = ?");
  insert_ = std::make_unique<SQLite::Statement>(*database_, "INSERT INTO gavel_answers VALUES (?, ?, ?, ?, ?)");
  reach_ = std::make_unique<SQLite::Statement>(*database_, "UPDATE gavel_place SET slot = ?, digest = ? WHERE id = 1");
  place_ = place;
  opened_ = place.slot;
  in_slot_ = 0;
  return {};
}

bool StateDatabase::find(const Place& place) {
  for (auto number = newest(); number > 0; --number) {
    if (fs::exists(path(number)) && open(number, place)) return true;
    close();
  }
  return false;
}

void StateDatabase::create(std::uint64_t number) {
  make_private(path(number));
  SQLite::Database made(path(number), SQLite::OPEN_READWRITE);
  made.exec("PRAGMA journal_mode=WAL");
  made.exec("BEGIN");
  made.exec(kTables);
  made.exec("COMMIT");
  if (!open(number, {})) throw SQLite::Exception("cannot open " + path(number));
}

bool StateDatabase::open(std::uint64_t number, const Place& place) {
  try {
    database_ = std::make_unique<SQLite::Database>(path(number), SQLite::OPEN_READWRITE | SQLite::OPEN_NOMUTEX);
    database_->setBusyTimeout(kWaitForOthers);
    database_->exec("PRAGMA journal_mode=WAL");
    database_->exec("PRAGMA synchronous=NORMAL");
    database_->exec("PRAGMA wal_autocheckpoint=0");
    database_->exec("PRAGMA cache_size=-" + std::to_string(kCacheKib));
    number_ = number;
    if (!holds(place)) return false;
  } catch (const SQLite::Exception&) {
    return false;  // a copy that had not arrived as a whole
  }
  // The last connection would do it when it ends, while everybody waits.
  sqlite3_db_config(database_->getHandle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  sqlite3_wal_hook(
      database_->getHandle(),
      [](void* self, sqlite3* /*connection*/, const char* /*name*/, int pages) {
        static_cast<StateDatabase*>(self)->pages_ = pages;
        return SQLITE_OK;
      },
      this);
  return true;
}

bool StateDatabase::holds(const Place& place) {
  SQLite::Statement ends(*database_, "SELECT first_slot, first_digest, slot, digest FROM gavel_place");
  if (!ends.executeStep()) return false;
  const auto first = place_of(ends, 0);
  const auto last = place_of(ends, 2);
  held_ = last.slot;
  if (place == first || place == last) return true;
  SQLite::Statement between(*database_, "SELECT digest FROM gavel_answers WHERE slot = ? ORDER BY number DESC LIMIT 1");
  between.bind(1, number_of(place.slot));
  return between.executeStep() && between.getColumn(0).getInt64() == number_of(place.digest);
}

void StateDatabase::close() {
  find_.reset();
  insert_.reset();
  reach_.reset();
  database_.reset();
  writing_ = false;
  forget_.reset();
  pages_ = 0;
}

std::optional<Outcome> StateDatabase::repeat(Slot slot) {
  in_slot_ = slot == place_.slot ? in_slot_ + 1 : 1;
  place_.slot = slot;
  if (slot > held_) return std::nullopt;
  find_->reset();
  find_->bind(1, number_of(slot));
  find_->bind(2, static_cast<std::int64_t>(in_slot_));
  if (!find_->executeStep())
    throw SQLite::Exception(path(number_) + " has no stored response for log index " + std::to_string(slot.value));
  const auto bytes = [&](int column) {
    const auto value = find_->getColumn(column);
    return Bytes(static_cast<const char*>(value.getBlob()), static_cast<std::size_t>(value.getBytes()));
  };
  place_.digest = Digest{static_cast<std::uint64_t>(find_->getColumn(0).getInt64())};
  Outcome known{bytes(1), unpacked(bytes(2)), place_.digest};
  find_->reset();  // or it reads on, and keeps the write-ahead log from beginning anew
  return known;
}

void StateDatabase::begin() {
  if (!std::exchange(writing_, true)) database_->exec("BEGIN IMMEDIATE");
}

void StateDatabase::note(Slot slot, const Outcome& outcome) {
  GAVEL_CHECK(writing_ && slot == place_.slot, "a command's result is recorded in the transaction that applied it");
  place_.digest = outcome.digest;
  insert_->reset();
  insert_->bind(1, number_of(slot));
  insert_->bind(2, static_cast<std::int64_t>(in_slot_));
  insert_->bind(3, number_of(outcome.digest));
  insert_->bindNoCopy(4, outcome.reply.data(), static_cast<int>(outcome.reply.size()));
  const auto events = packed(outcome.events);
  insert_->bindNoCopy(5, events.data(), static_cast<int>(events.size()));
  insert_->exec();
}

void StateDatabase::settle() {
  if (checkpoints_->failed) fail();
  if (!writing_ || failed_) return;
  try {
    commit();
  } catch (const SQLite::Exception&) {
    fail();
  }
}

void StateDatabase::commit() {
  reach_->reset();
  reach_->bind(1, number_of(place_.slot));
  reach_->bind(2, number_of(place_.digest));
  reach_->exec();
  if (forget_) {
    SQLite::Statement first(*database_, R"(
      UPDATE gavel_place SET (first_slot, first_digest) =
        (SELECT slot, digest FROM gavel_answers WHERE slot <= ?1 ORDER BY slot DESC, number DESC LIMIT 1)
      WHERE EXISTS (SELECT 1 FROM gavel_answers WHERE slot <= ?1))");
    first.bind(1, number_of(*forget_));
    first.exec();
    SQLite::Statement rest(*database_, "DELETE FROM gavel_answers WHERE slot <= ?");
    rest.bind(1, number_of(*std::exchange(forget_, std::nullopt)));
    rest.exec();
  }
  database_->exec("COMMIT");
  writing_ = false;
  if (pages_ >= kPagesBeforeCheckpoint && kept()) cut_log();
}

// The write-ahead log begins anew only when all of it is in the database. While somebody writes all the time, another
// thread never gets that far: there is always something new by the time that the disk has the rest. So what is left is
// moved here, where nothing is written meanwhile, right after the other thread has seen the disk do as much at once.
void StateDatabase::cut_log() {
  const bool now = std::chrono::steady_clock::now() - checkpoints_->ended.load() < kSoon;
  if (pages_ < kMostPages && (!now || !checkpoints_->quick)) return checkpoint();
  if (!move_into_database(database_->getHandle())) fail();
  pages_ = 0;
}

// What was committed before lasts when the write-ahead log is synced. Readers may keep a checkpoint from moving it into
// the database; the next one does.
void StateDatabase::checkpoint() {
  keeper_.give([path = path(number_), checkpoints = checkpoints_, mark = ++asked_](const std::stop_token& /*stop*/) {
    auto log = store::File::open(path + "-wal", false, nullptr);
    const auto took = log && log->sync() ? move_into_database(path) : std::nullopt;
    if (!took) {
      checkpoints->failed = true;
      return;
    }
    checkpoints->quick = *took < kQuick;
    checkpoints->ended = std::chrono::steady_clock::now();
    checkpoints->done = mark;
  });
}

void StateDatabase::keep() {
  settle();
  checkpoint();
}

bool StateDatabase::kept() const { return !failed_ && checkpoints_->done >= asked_; }

void StateDatabase::forget(Slot slot) {
  if (slot < opened_) return;  // the log begins with an older file still
  for (auto number = number_ - 1; number > 0 && fs::exists(path(number)); --number) remove(number);
  forget_ = slot;
}

std::shared_ptr<const order::StateCopy> StateDatabase::copy() {
  settle();
  if (failed_ || place_.slot < held_) return nullptr;  // the file is ahead of the log
  return copy_out(path(number_), (fs::path(directory_) / (name_ + kCopy + "." + std::to_string(++copies_))).string(),
                  copier_);
}

void StateDatabase::receive(std::uint64_t offset, BytesView piece) {
  if (offset == 0) {
    incoming_.reset();
    incoming_number_ = newest() + 1;
    if (auto incoming = Incoming::create(path(incoming_number_, kPart))) incoming_ = *std::move(incoming);
  }
  if (incoming_ && !incoming_->take(offset, piece)) incoming_.reset();
}

std::optional<Digest> StateDatabase::received() {
  if (!incoming_) return Digest{};
  return incoming_->digest(copier_);
}

}  // namespace gavel::database
