// The node's main thread serves every group, so a database must not make it wait for a slow disk or for a rebuild.
#include <sqlite3.h>

#include <atomic>
#include <catch2/catch.hpp>
#include <filesystem>
#include <functional>
#include <thread>

#include "common/database/state_database.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::database::slow_disk_test {
namespace {

/// Wraps SQLite's default VFS while it exists. It delays every sync, and counts what the test's own thread does.
class SlowDisk {
 public:
  SlowDisk() {
    active = this;
    vfs_.zName = "slow-disk";
    vfs_.xOpen = open;
    sqlite3_vfs_register(&vfs_, 1);
  }
  ~SlowDisk() {
    sqlite3_vfs_unregister(&vfs_);
    sqlite3_vfs_register(real_vfs_, 1);
    active = nullptr;
  }
  SlowDisk(const SlowDisk&) = delete;
  SlowDisk& operator=(const SlowDisk&) = delete;

  int own_syncs = 0;
  int own_bytes_written = 0;
  std::atomic<bool> syncs_fail = false;
  std::atomic<bool> delays_other_readers = false;

 private:
  static int open(sqlite3_vfs* /*vfs*/, const char* name, sqlite3_file* file, int flags, int* out_flags) {
    const int result = active->real_vfs_->xOpen(active->real_vfs_, name, file, flags, out_flags);
    if (result != SQLITE_OK) return result;
    // The two tables differ only in how they lock.
    auto& methods = (flags & SQLITE_OPEN_MAIN_DB) != 0 ? active->database_methods_ : active->journal_methods_;
    if (methods.xSync == nullptr) {
      active->real_ = file->pMethods;
      methods = *file->pMethods;
      methods.xSync = sync;
      methods.xWrite = write;
      methods.xRead = read;
    }
    file->pMethods = &methods;
    return result;
  }
  static bool is_own_thread() { return std::this_thread::get_id() == active->thread_; }
  static int sync(sqlite3_file* /*file*/, int /*flags*/) {
    if (is_own_thread()) ++active->own_syncs;
    std::this_thread::sleep_for(60ms);
    return active->syncs_fail ? SQLITE_IOERR_FSYNC : SQLITE_OK;
  }
  static int write(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 offset) {
    if (is_own_thread()) active->own_bytes_written += size;
    return active->real_->xWrite(file, bytes, size, offset);
  }
  static int read(sqlite3_file* file, void* bytes, int size, sqlite3_int64 offset) {
    if (active->delays_other_readers && !is_own_thread()) std::this_thread::sleep_for(2ms);
    return active->real_->xRead(file, bytes, size, offset);
  }

  static inline SlowDisk* active = nullptr;
  std::thread::id thread_ = std::this_thread::get_id();
  sqlite3_vfs* real_vfs_ = sqlite3_vfs_find(nullptr);
  sqlite3_vfs vfs_ = *real_vfs_;
  const sqlite3_io_methods* real_ = nullptr;
  sqlite3_io_methods database_methods_{};
  sqlite3_io_methods journal_methods_{};
};

void eventually(const std::function<bool()>& done) {
  const auto end = std::chrono::steady_clock::now() + 60s;
  while (!done()) {
    REQUIRE(std::chrono::steady_clock::now() < end);
    std::this_thread::sleep_for(2ms);
  }
}

struct Names {
  explicit Names(DatabaseOptions options = {.secure_delete = true})
      : state(directory.path(), "names", std::move(options)) {
    REQUIRE(state.open({}));
    state.connection()->exec("CREATE TABLE names (name TEXT)");
  }
  void apply(const std::string& sql) {
    slot = slot.next();
    state.repeat(slot);
    state.begin();
    state.connection()->exec(sql);
    state.note(slot, {});
    state.settle();
  }
  void checkpoint() {
    state.keep();
    eventually([this] { return state.kept(); });
  }
  /// Leaves 10,000 rows of 100 bytes, and returns the log index of the deletion.
  Slot add_many_and_delete_one() {
    apply("INSERT INTO names VALUES ('Deleted Person')");
    apply(
        "INSERT INTO names WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 10000) "
        "SELECT printf('%100d', i) FROM n");
    apply("DELETE FROM names WHERE name = 'Deleted Person'");
    checkpoint();
    state.forget(slot);
    return slot;
  }
  /// Closing a file releases SQLite's locks, so call this last.
  bool files_contain(const std::string& text) const {
    const std::string path = state.condition().path;
    return (store::read_file(path) + store::read_file(path + "-wal")).find(text) != std::string::npos;
  }
  int rows_after_reopening() {
    REQUIRE_FALSE(state.failed());
    REQUIRE(state.open(state.place()));
    return state.connection()->execAndGet("SELECT count(*) FROM names").getInt();
  }

  store::Directory directory;
  StateDatabase state;
  Slot slot;
};

}  // namespace

TEST_CASE("creating a database and writing after its checkpoints never waits for a slow sync") {
  SlowDisk disk;
  Names names;
  for (int i = 0; i < 3; ++i) {
    names.checkpoint();
    names.apply("INSERT INTO names VALUES ('Ann')");
  }
  CHECK(disk.own_syncs == 0);
  CHECK(names.state.condition().wal_bytes == std::filesystem::file_size(names.state.condition().path + "-wal"));
  CHECK(names.rows_after_reopening() == 3);
}

TEST_CASE("a new database whose first sync fails never counts as durable") {
  SlowDisk disk;
  disk.syncs_fail = true;
  Names names;
  eventually([&] { return names.state.settle(), names.state.failed(); });
  CHECK_FALSE(names.state.kept());
}

TEST_CASE("an erasure rebuilds and syncs the database on other threads, and keeps the writes that interrupt it") {
  const int writes = GENERATE(0, 5);
  SlowDisk disk;
  Names names;
  const Slot deleted = names.add_many_and_delete_one();
  disk.own_syncs = disk.own_bytes_written = 0;
  disk.delays_other_readers = true;
  for (int i = 0; i < writes; ++i) {
    names.state.erase_before(deleted);
    names.apply("INSERT INTO names VALUES ('Ann')");
  }
  disk.delays_other_readers = false;
  eventually([&] { return names.state.erase_before(deleted); });
  CHECK(disk.own_syncs == 0);
  CHECK(disk.own_bytes_written < 200'000);
  CHECK_FALSE(names.files_contain("Deleted Person"));
  CHECK(names.rows_after_reopening() == 10'000 + writes);
}

TEST_CASE("an overdue erasure ends although commands never pause") {
  SlowDisk disk;
  Names names({.secure_delete = true, .erasure_patience = {}});
  const Slot deleted = names.add_many_and_delete_one();
  disk.delays_other_readers = true;
  eventually([&] {
    names.apply("UPDATE names SET name = hex(random()) WHERE rowid = 5");
    return names.state.erase_before(deleted);
  });
  CHECK_FALSE(names.files_contain("Deleted Person"));
  CHECK(names.rows_after_reopening() == 10'000);
}

}  // namespace gavel::database::slow_disk_test
