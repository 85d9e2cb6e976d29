#include "common/database/state_database.hpp"

#include <sqlite3.h>
#include <stdlib.h>

#include <algorithm>
#include <charconv>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>
#include <vector>

#include "common/base/check.hpp"
#include "common/store/pacer.hpp"

namespace gavel::database {
namespace {

namespace fs = std::filesystem;

constexpr int kPagesBeforeCheckpoint = 8192;  // A page has 4 KiB.
constexpr int kMostPages = 262'144;           // At 1 GiB, the writer waits for the disk instead of filling it.
constexpr auto kQuick = std::chrono::milliseconds(10);
constexpr auto kSoon = std::chrono::milliseconds(100);  // Little is written this soon after a checkpoint.
constexpr auto kIdle = std::chrono::seconds(1);
constexpr auto kWaitForRebuild = std::chrono::milliseconds(20);
constexpr auto kRebuildRetry = std::chrono::seconds(2);
constexpr std::uint64_t kBusyCommands = 64;
constexpr auto kBusyTransaction = std::chrono::seconds(1);
constexpr std::size_t kAnswersInRow = 32;
constexpr std::uint64_t kLogHeader = 32;
constexpr std::uint64_t kFrameHeader = 24;
constexpr std::uint64_t kUsualLogBytes = std::uint64_t{40} << 20U;
constexpr std::uint64_t kShrinkStep = std::uint64_t{16} << 20U;
constexpr int kCacheKib = 64 << 10;
constexpr int kWaitForOthers = 100;  // The busy timeout in ms, in case another program locks the file.
constexpr const char* kPart = ".part";
constexpr const char* kCopy = "-copy";
constexpr const char* kBackup = "-backup.db";

/// Memory statistics are unused, and cost a lock for each allocation. They can be turned off only before SQLite starts.
[[maybe_unused]] const int kWithoutStatistics = sqlite3_config(SQLITE_CONFIG_MEMSTATUS, 0);

constexpr const char* kTables = R"(
  CREATE TABLE gavel_place (id INTEGER PRIMARY KEY CHECK (id = 1), first_slot, first_digest, slot, digest);
  INSERT INTO gavel_place VALUES (1, 0, 0, 0, 0);
  CREATE TABLE gavel_answers (slot INTEGER, number INTEGER, digest INTEGER, reply BLOB, events BLOB,
                              PRIMARY KEY (slot, number)) WITHOUT ROWID;
)";

std::int64_t number_of(Digest digest) { return static_cast<std::int64_t>(digest.value); }
std::int64_t number_of(Slot slot) { return static_cast<std::int64_t>(slot.value); }

/// The extended code tells, for example, a failed write from a failed sync (sqlite.org/rescode.html).
std::string sqlite_error_text(const SQLite::Exception& error) {
  const int code = std::max(error.getExtendedErrorCode(), error.getErrorCode());
  return error.what() + (code > 0 ? " (SQLite error " + std::to_string(code) + ")" : std::string());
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

/// The frames in the WAL, and how many of them are in the database.
struct Moved {
  int frames = 0;
  int moved = 0;
};

/// Checkpoints as much of the WAL as readers allow. The caller upholds the invariant above. Throws on failure.
Moved move_into_database(sqlite3* database) {
  Moved done;
  const int result = sqlite3_wal_checkpoint_v2(database, nullptr, SQLITE_CHECKPOINT_PASSIVE, &done.frames, &done.moved);
  if (result == SQLITE_OK || result == SQLITE_BUSY || result == SQLITE_LOCKED) return done;
  throw SQLite::Exception(database, result);
}

/// Checkpoints what was committed before this call, while the writer continues on another thread.
Moved move_beside_writer(SQLite::Database& checkpointer, SQLite::Database& reader) {
  reader.exec("BEGIN; SELECT count(*) FROM sqlite_schema");
  const auto moved = move_into_database(checkpointer.getHandle());
  reader.exec("COMMIT");
  return moved;
}

struct Checkpointed {
  std::chrono::nanoseconds second_pass;
  int moved = 0;
  bool blocked = false;
};

/// Checkpoints twice: the second pass copies the little that was written during the first.
Result<Checkpointed> move_into_database(const std::string& path, const PageChecksums& checksums) {
  auto log = store::File::open(path + "-wal", false, nullptr);
  if (!log) return tl::unexpected<Error>(log.error());
  if (const auto synced = log->sync(); !synced) return tl::unexpected<Error>(synced.error());
  try {
    SQLite::Database checkpointer(path, SQLite::OPEN_READWRITE, kWaitForOthers, checksums.vfs());
    SQLite::Database reader(path, SQLite::OPEN_READONLY, kWaitForOthers, checksums.vfs());
    // A connection opens the write-ahead log on its first read. Before that, a checkpoint does nothing.
    checkpointer.exec("SELECT count(*) FROM sqlite_schema");
    const auto first = move_beside_writer(checkpointer, reader);
    const auto begun = std::chrono::steady_clock::now();
    const auto second = move_beside_writer(checkpointer, reader);
    return Checkpointed{std::chrono::steady_clock::now() - begun, second.moved, second.moved < first.frames};
  } catch (const SQLite::Exception& error) {
    return fail(sqlite_error_text(error));
  }
}

/// Uses SQLite's descriptor, because closing another one would release SQLite's POSIX locks.
Result<void> sync_database_file(const std::string& path, const PageChecksums& checksums) {
  try {
    const SQLite::Database connection(path, SQLite::OPEN_READWRITE, kWaitForOthers, checksums.vfs());
    sqlite3_file* file = nullptr;
    sqlite3_file_control(connection.getHandle(), "main", SQLITE_FCNTL_FILE_POINTER, static_cast<void*>(&file));
    if (file->pMethods->xSync(file, SQLITE_SYNC_NORMAL) != SQLITE_OK) return fail(path + ": cannot be synced");
  } catch (const SQLite::Exception& error) {
    return fail(sqlite_error_text(error));
  }
  return store::sync_directory(fs::path(path).parent_path().string());
}

/// Null if the write-ahead log is not open.
sqlite3_file* log_file_of(const SQLite::Database& database) {
  sqlite3_file* log = nullptr;
  sqlite3_file_control(database.getHandle(), "main", SQLITE_FCNTL_JOURNAL_POINTER, static_cast<void*>(&log));
  return log != nullptr && log->pMethods != nullptr ? log : nullptr;
}

/// One pass over the database file and the WAL. It holds no transaction, so it does not block checkpoints.
void scrub(const std::string& path, PageChecksums& checksums, store::Pacer& pacer, std::atomic<std::uint64_t>& total) {
  try {
    SQLite::Database connection(path, SQLite::OPEN_READONLY, kWaitForOthers, checksums.vfs());
    connection.tryExec("SELECT count(*) FROM sqlite_schema");  // This opens the WAL.
    for (std::uint64_t number = 0; !checksums.corrupt(); ++number) {
      const auto bytes = checksums.scrub(connection.getHandle(), number);
      total += bytes;
      if (bytes == 0 || !pacer.spend(bytes)) return;
    }
  } catch (const SQLite::Exception&) {
    return;  // The process may be out of descriptors. The next pass tries again.
  }
}

}  // namespace

std::optional<Place> place_in(const std::string& path) {
  try {
    // Reading a database with a write-ahead log can require write access.
    const SQLite::Database database(path, SQLite::OPEN_READWRITE);
    SQLite::Statement last(database, "SELECT slot, digest FROM gavel_place");
    if (last.executeStep()) return place_of(last, 0);
  } catch (const SQLite::Exception&) {
    return std::nullopt;
  }
  return std::nullopt;
}

StateDatabase::StateDatabase(std::string directory, std::string name, DatabaseOptions options)
    : temporary_(directory.empty()),
      directory_(std::move(directory)),
      name_(std::move(name)),
      options_(std::move(options)) {
  if (temporary_) {
    directory_ = (fs::temp_directory_path() / "gavel-XXXXXX").string();
    if (::mkdtemp(directory_.data()) == nullptr) fail("cannot create the directory " + directory_);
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
  failure_.clear();
  // Checkpoints that are still running for the previous file must not affect this one.
  checkpoints_ = std::make_shared<Checkpoints>();
  asked_ = 0;
  std::error_code ignored;
  rejected_.clear();
  if (const auto incoming = std::exchange(incoming_, std::nullopt)) {
    fs::rename(path(incoming_number_, kPart), path(incoming_number_), ignored);
    if (ignored || !open(incoming_number_, place, incoming->checksums())) close();
  }
  if (!database_ && !find(place)) {
    // A received copy is synced before the log refers to it, but a crash can undo its renaming.
    const auto next = newest() + 1;
    fs::rename(path(next, kPart), path(next), ignored);
    if (ignored && place != Place{}) fs::rename(backup_path(directory_, name_), path(next), ignored);
    if (!ignored && !open(next, place)) close();
  }
  if (!database_ && place != Place{} && !rejected_.empty()) return gavel::fail(ErrorCode::corrupt, rejected_);
  if (!database_ && place != Place{} && !failure_.empty())
    return gavel::fail(ErrorCode::io, std::exchange(failure_, {}));
  if (!database_ && place != Place{})
    return gavel::fail("database " + path(std::max<std::uint64_t>(newest(), 1)) +
                       " is missing, corrupt or does not contain the state at log index " +
                       std::to_string(place.slot.value));
  if (!database_) create(newest() + 1);
  fs::remove(backup_path(directory_, name_), ignored);
  for (auto number = newest(); number > number_; --number) remove(number);
  find_ = std::make_unique<SQLite::Statement>(*database_,
                                              "SELECT slot, digest, number, reply, events FROM gavel_answers "
                                              "WHERE slot = ? AND number >= ? ORDER BY number LIMIT 1");
  insert_ = std::make_unique<SQLite::Statement>(*database_, "INSERT INTO gavel_answers VALUES (?, ?, ?, ?, ?)");
  reach_ = std::make_unique<SQLite::Statement>(*database_, "UPDATE gavel_place SET slot = ?, digest = ? WHERE id = 1");
  place_ = place;
  opened_ = place.slot;
  in_slot_ = 0;
  discarded_ = false;
  failure_.clear();
  sync_new_files();
  start_scrubbing();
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
  SQLite::Database(path(number), SQLite::OPEN_READWRITE)
      .exec(std::string("PRAGMA synchronous=OFF; PRAGMA journal_mode=WAL; BEGIN;") + kTables + "COMMIT");
  if (!open(number, {})) throw SQLite::Exception("cannot open " + path(number));
}

bool StateDatabase::open(std::uint64_t number, const Place& place, std::shared_ptr<PageChecksums> verified) {
  const auto reject = [&](const Error& error) {
    if (error.code == ErrorCode::corrupt && rejected_.empty())
      rejected_ = "database " + path(number) + " is corrupt: " + error.message;
    if (error.code != ErrorCode::corrupt && failure_.empty())
      failure_ = "database " + path(number) + ": " + error.message;
    return false;
  };
  const bool needs_verification = verified == nullptr;
  checksums_ = needs_verification ? std::make_shared<PageChecksums>() : std::move(verified);
  try {
    database_ = std::make_unique<SQLite::Database>(path(number), SQLite::OPEN_READWRITE | SQLite::OPEN_NOMUTEX,
                                                   kWaitForOthers, checksums_->vfs());
    database_->exec("PRAGMA journal_mode=WAL");
    database_->exec("PRAGMA synchronous=NORMAL");
    database_->exec("PRAGMA wal_autocheckpoint=0");
    database_->exec("PRAGMA cache_size=-" + std::to_string(kCacheKib));
    if (options_.secure_delete) database_->exec("PRAGMA secure_delete=ON; PRAGMA temp_store=MEMORY");
    number_ = number;
    frame_bytes_ = kFrameHeader + static_cast<std::uint64_t>(database_->execAndGet("PRAGMA page_size").getInt64());
    if (needs_verification) {
      note_frames(checksums_->record(database_->getHandle()));
      if (const auto reached = verify(*database_, options_.rows_match); !reached) return reject(reached.error());
    }
    if (!holds(place)) return false;
  } catch (const SQLite::Exception& error) {
    return reject(error_of(error));
  }
  // A checkpoint on close would block the caller.
  sqlite3_db_config(database_->getHandle(), SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);
  sqlite3_wal_hook(
      database_->getHandle(),
      [](void* self, sqlite3* /*connection*/, const char* /*name*/, int pages) {
        static_cast<StateDatabase*>(self)->pages_ = pages;
        static_cast<StateDatabase*>(self)->note_frames(pages);
        return SQLITE_OK;
      },
      this);
  return true;
}

// The database and its write-ahead log may have just been created without a sync. The group's log can rebuild them
// until kept() allows it to be cut, and every checkpoint runs after this task.
void StateDatabase::sync_new_files() {
  keeper_.give(
      [path = path(number_), checksums = checksums_, checkpoints = checkpoints_](const std::stop_token& /*stop*/) {
        if (const auto synced = sync_database_file(path, *checksums); !synced)
          checkpoints->fail(synced.error().message);
      });
}

void StateDatabase::start_scrubbing() {
  if (options_.scrub_interval <= Duration{}) return;
  scrubber_ = std::jthread([this, file = path(number_), checksums = checksums_](const std::stop_token& stop) {
    store::Pacer pacer(stop);
    while (pacer.sleep(options_.scrub_interval)) scrub(file, *checksums, pacer, scrubbed_bytes_);
  });
}

void StateDatabase::fail(std::string error) {
  if (!std::exchange(failed_, true)) failure_ = std::move(error);
}

void StateDatabase::fail(const SQLite::Exception& error) { fail(sqlite_error_text(error)); }

std::string StateDatabase::corruption() const {
  return checksums_ && checksums_->corrupt() ? path(number_) + ": " + checksums_->corruption() : std::string();
}

DatabaseStatus StateDatabase::condition() const {
  const bool blocked = blocked_since_ && std::chrono::steady_clock::now() - *blocked_since_ >= options_.reader_patience;
  return {path(number_),
          log_bytes_,
          blocked && !failed(),
          scrubbed_bytes_,
          database_ ? rejected_ : std::string(),
          failure_,
          !temporary_ && !discarded_,
          copy_progress_};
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
  scrubber_ = {};
  rebuild_.reset();
  find_.reset();
  insert_.reset();
  reach_.reset();
  database_.reset();
  checksums_.reset();
  writing_ = false;
  unwritten_ = {};
  repeated_ = {};
  forget_.reset();
  forgotten_.reset();
  erasing_.reset();
  pages_ = frames_ = 0;
  log_bytes_ = 0;
  blocked_since_.reset();
}

std::optional<Outcome> StateDatabase::repeat(Slot slot) {
  in_slot_ = slot == place_.slot ? in_slot_ + 1 : 1;
  place_.slot = slot;
  if (slot > held_) return std::nullopt;
  if (repeated_.slot != slot || repeated_.last < in_slot_) {
    repeated_ = {};
    find_->reset();
    find_->bind(1, number_of(slot));
    find_->bind(2, static_cast<std::int64_t>(in_slot_));
    if (find_->executeStep()) repeated_ = {slot, find_->getColumn(2).getUInt(), outcomes_of(*find_)};
    find_->reset();  // An open read would keep the write-ahead log from being reset.
  }
  const std::size_t later = repeated_.last - in_slot_;
  if (later >= repeated_.outcomes.size())
    throw SQLite::Exception(path(number_) + " has no stored response for log index " + std::to_string(slot.value));
  const Outcome& known = repeated_.outcomes[repeated_.outcomes.size() - 1 - later];
  place_.digest = known.digest;
  return known;
}

void StateDatabase::begin() {
  if (rebuild_) finish_rebuild();
  if (std::exchange(writing_, true)) return;
  database_->exec("BEGIN IMMEDIATE");
  begun_ = std::chrono::steady_clock::now();
  commands_ = 0;
}

void StateDatabase::note(Slot slot, Outcome outcome, Level level) {
  GAVEL_CHECK(writing_ && slot == place_.slot, "a command's result is recorded in the transaction that applied it");
  place_.digest = outcome.digest;
  ++commands_;
  if (unwritten_.slot != slot) write_answers();
  unwritten_.slot = slot;
  unwritten_.last = in_slot_;
  unwritten_.level = level;
  unwritten_.outcomes.push_back(std::move(outcome));
  // Older nodes expect one row for each command.
  if (level < 3 || unwritten_.outcomes.size() == kAnswersInRow) write_answers();
}

void StateDatabase::write_answers() {
  auto& [slot, number, outcomes, level] = unwritten_;
  if (outcomes.empty()) return;
  const Outcome& last = outcomes.back();
  insert_->reset();
  insert_->bind(1, number_of(slot));
  insert_->bind(2, static_cast<std::int64_t>(number));
  insert_->bind(3, number_of(last.digest));
  insert_->bindNoCopy(4, last.reply.data(), static_cast<int>(last.reply.size()));
  const auto events = events_column(slot, number, last, std::span(outcomes).first(outcomes.size() - 1), level);
  insert_->bindNoCopy(5, events.data(), static_cast<int>(events.size()));
  insert_->exec();
  outcomes.clear();
}

void StateDatabase::settle_if_due() {
  // A long write-ahead log needs frequent commits, because cut_log() must run soon after a checkpoint.
  const bool busy = writing_ && commands_ >= kBusyCommands && pages_ < kPagesBeforeCheckpoint;
  if (!busy || std::chrono::steady_clock::now() - begun_ >= kBusyTransaction) settle();
}

void StateDatabase::settle() {
  if (checkpoints_->failed) fail(checkpoints_->error);
  if (!database_ || failed()) return;
  try {
    if (writing_) commit();
    if (!rebuild_) shrink_log();
  } catch (const SQLite::Exception& error) {
    fail(error);
  }
}

void StateDatabase::commit() {
  if (options_.before_commit) options_.before_commit();
  write_answers();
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

// SQLite resets the write-ahead log only when all of it is checkpointed. Under constant writes, a background checkpoint
// never catches up. The writer therefore checkpoints the rest itself, right after a fast background checkpoint has
// shown that it will not wait long.
void StateDatabase::cut_log() {
  const bool now = std::chrono::steady_clock::now() - checkpoints_->ended.load() < kSoon;
  if (pages_ < kMostPages && (!now || !checkpoints_->quick)) return checkpoint();
  move_into_database(database_->getHandle());
  pages_ = 0;
}

// Syncing the write-ahead log makes all earlier commits durable, even if a reader blocks the checkpoint. A later
// checkpoint then moves them into the database.
void StateDatabase::checkpoint() {
  keeper_.give([path = path(number_), checksums = checksums_, checkpoints = checkpoints_,
                mark = ++asked_](const std::stop_token& /*stop*/) {
    if (checkpoints->failed) return;  // A sync that succeeds after a failed one proves nothing.
    const auto result = move_into_database(path, *checksums);
    if (!result) return checkpoints->fail("a checkpoint failed: " + result.error().message);
    checkpoints->quick = result->second_pass < kQuick;
    checkpoints->moved = result->moved;
    checkpoints->blocked = result->blocked;
    checkpoints->ended = std::chrono::steady_clock::now();
    checkpoints->done = mark;
  });
}

void StateDatabase::note_frames(int frames) {
  if (frames < frames_) checkpoints_->moved = 0;
  frames_ = frames;
  sqlite3_int64 size = 0;
  if (auto* const log = log_file_of(*database_); log != nullptr && log->pMethods->xFileSize(log, &size) == SQLITE_OK)
    log_bytes_ = static_cast<std::uint64_t>(size);
}

// A reader can make the write-ahead log grow without limit. This returns it to its usual size afterwards, even if no
// more commands arrive. It runs between transactions.
void StateDatabase::shrink_log() {
  const auto now = std::chrono::steady_clock::now();
  if (frames_ >= kPagesBeforeCheckpoint) {
    log_large_at_ = now;
    const auto copy = last_copy_.lock();
    const bool own_reader = copy && !copy->extent() && !copy->failed();
    if (!checkpoints_->blocked || own_reader)
      blocked_since_.reset();
    else if (!blocked_since_)
      blocked_since_ = now;
    if (!kept() || now - checkpoints_->ended.load() < kIdle) return;
    if (checkpoints_->moved != frames_) return checkpoint();
    database_->exec("PRAGMA user_version=0");  // The first commit after a complete checkpoint resets the log.
    return;
  }
  blocked_since_.reset();
  if (log_bytes_ <= kUsualLogBytes || now - log_large_at_ < kIdle) return;
  // SQLite ignores the file beyond its last frame. Freeing gigabytes takes long, so each call frees only a part.
  const auto used = kLogHeader + static_cast<std::uint64_t>(frames_) * frame_bytes_;
  log_bytes_ = std::max({used, kUsualLogBytes, log_bytes_ - kShrinkStep});
  auto* const log = log_file_of(*database_);
  sqlite3_int64 size = 0;
  if (log == nullptr || log->pMethods->xFileSize(log, &size) != SQLITE_OK) return;
  log_bytes_ = std::min(log_bytes_, static_cast<std::uint64_t>(size));
  log->pMethods->xTruncate(log, static_cast<sqlite3_int64>(log_bytes_));
}

void StateDatabase::keep() {
  settle();
  checkpoint();
}

bool StateDatabase::kept() const { return !failed() && checkpoints_->done >= asked_; }

void StateDatabase::forget(Slot slot) {
  if (slot < opened_) return;  // The log still starts from an older file.
  for (auto number = number_ - 1; number > 0 && fs::exists(path(number)); --number) remove(number);
  forget_ = forgotten_ = slot;
}

// secure_delete alone is not enough: when SQLite balances a tree, it leaves copies of moved rows in the unused parts of
// pages. VACUUM builds every page again from the live rows.
bool StateDatabase::erase_before(Slot slot) {
  if (!database_ || failed() || !forgotten_ || *forgotten_ < slot) return false;
  const auto now = std::chrono::steady_clock::now();
  try {
    if (rebuild_ && !rebuild_->ends_within({})) return false;
    if (rebuild_) finish_rebuild();
    if (!erasing_ || erasing_->slot != slot) erasing_ = Erasing{slot, now + options_.erasure_patience};
    if (erasing_->rebuilt) return truncate_log();
    if (now >= erasing_->next_attempt) start_rebuild();
  } catch (const SQLite::Exception& error) {
    fail(error);
  }
  return false;
}

void StateDatabase::start_rebuild() {
  begin();
  commit();  // This deletes the stored responses.
  try {
    rebuild_ = std::make_unique<Rebuild>(path(number_), checksums_);
  } catch (const std::system_error&) {
    erasing_->next_attempt = std::chrono::steady_clock::now() + kRebuildRetry;
  }
}

void StateDatabase::finish_rebuild() {
  const auto now = std::chrono::steady_clock::now();
  const auto rebuild = std::exchange(rebuild_, nullptr);
  if (now < erasing_->overdue_at && !rebuild->ends_within(kWaitForRebuild)) rebuild->cancel();
  erasing_->next_attempt = now + kRebuildRetry;
  const auto frames = rebuild->finish();
  if (!frames) return;
  erasing_->rebuilt = true;
  pages_ = *frames;
  note_frames(*frames);
  checkpoint();
}

// This runs on the writer's connection, and never waits for a reader. It syncs only if commits have followed the last
// checkpoint. On a slow disk, the other thread moves those first.
bool StateDatabase::truncate_log() {
  settle();
  if (!kept()) return false;
  if (checkpoints_->moved != frames_ && checksums_->disk_is_slow() &&
      std::chrono::steady_clock::now() < erasing_->overdue_at) {
    checkpoint();
    return false;
  }
  database_->setBusyTimeout(0);
  const int result =
      sqlite3_wal_checkpoint_v2(database_->getHandle(), nullptr, SQLITE_CHECKPOINT_TRUNCATE, nullptr, nullptr);
  if (result != SQLITE_BUSY && result != SQLITE_LOCKED) database_->check(result);
  database_->setBusyTimeout(kWaitForOthers);
  if (result != SQLITE_OK) return false;
  pages_ = 0;
  note_frames(0);
  return true;
}

std::shared_ptr<const order::StateCopy> StateDatabase::copy() { return place_.slot < held_ ? nullptr : copy_ahead(); }

std::shared_ptr<const order::StateCopy> StateDatabase::copy_ahead() {
  settle();
  if (!database_ || failed()) return nullptr;
  const auto to = fs::path(directory_) / (name_ + kCopy + "." + std::to_string(++copies_));
  auto copy = copy_out(path(number_), checksums_, options_.rows_match, to.string(), copier_);
  last_copy_ = copy;
  return copy;
}

void StateDatabase::receive(std::uint64_t offset, BytesView piece) {
  if (offset == 0) {
    incoming_.reset();
    incoming_number_ = newest() + 1;
    if (auto incoming = Incoming::create(path(incoming_number_, kPart))) incoming_ = *std::move(incoming);
  }
  if (incoming_ && !incoming_->take(offset, piece)) incoming_.reset();
  if (incoming_) ++copy_progress_;
}

std::optional<Digest> StateDatabase::received() {
  if (!incoming_) return Digest{};
  ++copy_progress_;
  return incoming_->digest(copier_, options_.rows_match);
}

}  // namespace gavel::database
