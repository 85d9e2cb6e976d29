// Commits at each point where a background checkpoint can be preempted (sqlite.org/wal.html, "The WAL-Reset Bug").
#include <sqlite3.h>

#include <catch2/catch.hpp>
#include <chrono>
#include <functional>
#include <thread>
#include <utility>

#include "common/database/state_database.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::database {
namespace {

/// Wraps SQLite's default VFS while it exists, and calls a function on the checkpointing thread at two points: before
/// a checkpoint reads the WAL header, and just after it has read a changed one. The second is the bug's window.
class CheckpointPauses {
 public:
  explicit CheckpointPauses(std::function<void()> pause) : pause_(std::move(pause)) {
    active = this;
    vfs_.zName = "checkpoint-pauses";
    vfs_.xOpen = open;
    sqlite3_vfs_register(&vfs_, 1);
  }
  ~CheckpointPauses() {
    sqlite3_vfs_unregister(&vfs_);
    sqlite3_vfs_register(real_vfs_, 1);
    active = nullptr;
  }
  CheckpointPauses(const CheckpointPauses&) = delete;
  CheckpointPauses& operator=(const CheckpointPauses&) = delete;

 private:
  static int open(sqlite3_vfs* /*vfs*/, const char* name, sqlite3_file* file, int flags, int* out_flags) {
    const int result = active->real_vfs_->xOpen(active->real_vfs_, name, file, flags, out_flags);
    if (result != SQLITE_OK || (flags & SQLITE_OPEN_MAIN_DB) == 0) return result;
    if (active->real_ == nullptr) {
      active->real_ = file->pMethods;
      active->methods_ = *file->pMethods;
      active->methods_.xShmLock = lock;
      active->methods_.xUnfetch = unfetch;
    }
    file->pMethods = &active->methods_;
    return result;
  }
  static int lock(sqlite3_file* file, int offset, int count, int flags) {
    constexpr int kCheckpointLock = 1;
    const int result = active->real_->xShmLock(file, offset, count, flags);
    if (result != SQLITE_OK || offset != kCheckpointLock || count != 1) return result;
    checkpointing = (flags & SQLITE_SHM_LOCK) != 0 ? file : nullptr;
    if (checkpointing != nullptr) active->pause_();
    return result;
  }
  static int unfetch(sqlite3_file* file, sqlite3_int64 offset, void* page) {
    if (file == checkpointing) active->pause_();
    return active->real_->xUnfetch(file, offset, page);
  }

  static inline CheckpointPauses* active = nullptr;
  static inline thread_local sqlite3_file* checkpointing = nullptr;
  std::function<void()> pause_;
  sqlite3_vfs* real_vfs_ = sqlite3_vfs_find(nullptr);
  sqlite3_vfs vfs_ = *real_vfs_;
  const sqlite3_io_methods* real_ = nullptr;
  sqlite3_io_methods methods_{};
};

/// A table whose rows fill a page each, so that a lost WAL frame is a lost row.
struct Rows {
  explicit Rows(const std::string& directory) : state(directory, "rows") {
    REQUIRE(state.open({}));
    state.connection()->exec("CREATE TABLE rows (bytes BLOB)");
  }
  void commit(int count = 1) {
    for (int i = 0; i < count; ++i) {
      const Slot slot{++committed};
      state.repeat(slot);
      state.begin();
      state.connection()->exec("INSERT INTO rows VALUES (zeroblob(4000))");
      state.note(slot, {"", {}, Digest{committed}});
      state.settle();
    }
  }
  void checkpoint() {
    state.keep();
    const auto end = std::chrono::steady_clock::now() + std::chrono::seconds(20);
    while (!state.kept()) {
      REQUIRE(std::chrono::steady_clock::now() < end);
      std::this_thread::sleep_for(std::chrono::milliseconds(1));
    }
  }

  StateDatabase state;
  std::uint64_t committed = 0;
};

}  // namespace

TEST_CASE("no committed row is lost, at whichever points of a checkpoint other commits land") {
  // Bit N of the schedule commits a row at the Nth pause. A checkpoint has two passes with two pauses each.
  const unsigned schedule = GENERATE(range(0U, 16U));
  const bool already_checkpointed = GENERATE(false, true);
  CAPTURE(schedule, already_checkpointed);
  const store::Directory directory;
  std::function<void()> at_pause = [] {};
  const CheckpointPauses pauses([&at_pause] { at_pause(); });
  Rows rows(directory.path());
  rows.commit(20);
  if (already_checkpointed) rows.checkpoint();

  unsigned paused = 0;
  at_pause = [&] {
    if (((schedule >> paused++) & 1U) != 0) rows.commit();
  };
  rows.checkpoint();
  at_pause = [] {};
  // A commit at the first pause changes the header, so the hook in the bug's window must have run.
  CHECK(paused >= ((schedule & 1U) != 0 ? 3 : 2));

  rows.commit(40);
  rows.checkpoint();
  REQUIRE_FALSE(rows.state.failed());
  SQLite::Database file(rows.state.connection()->getFilename());
  CHECK(file.execAndGet("PRAGMA integrity_check").getString() == "ok");
  CHECK(file.execAndGet("SELECT count(*) FROM rows").getInt64() == static_cast<std::int64_t>(rows.committed));
}

}  // namespace gavel::database
