// The state of a replica in an SQLite file, beside the log (common/order/state_file.hpp). All that is committed is
// applied in one transaction, with the slot that it reached; the file may be ahead of the log after a crash, so it
// keeps what came of each command since the log's beginning, and answers a repeated one from there. Nothing waits for
// the disk here: what takes long has a thread.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <atomic>
#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "common/base/time.hpp"
#include "common/database/answers.hpp"
#include "common/database/copies.hpp"
#include "common/database/rebuild.hpp"
#include "common/order/state_file.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::database {

/// Of the database in a file that nobody writes. Nothing: there is none in it.
std::optional<Place> place_in(const std::string& path);

struct DatabaseOptions {
  RowCheck rows_match = {};
  Duration scrub_interval{};       ///< The pause before each pass of the scrubber. 0 turns scrubbing off.
  Duration reader_patience = 10s;  ///< A reader that blocks checkpoints for longer is reported.
  bool secure_delete = false;      ///< Overwrites deleted rows, as erase_before() requires.
  /// Runs at the end of each transaction, so that the service can write the rows that it has deferred.
  std::function<void()> before_commit = {};
  /// For this long, an erasure gives way to commands. Then they wait for it, so that it ends under any load.
  Duration erasure_patience = 300s;
};

/// What the health findings and metrics report about a database.
struct DatabaseStatus {
  std::string path;
  std::uint64_t wal_bytes = 0;
  bool wal_blocked = false;  ///< Another program's read transaction makes the write-ahead log grow.
  std::uint64_t scrubbed_bytes = 0;
  std::string rebuilt_because;  ///< The corruption that open() found and worked around, or an empty string.
  std::string failure;          ///< The error that made the database fail, or an empty string.
  /// False if the file is temporary, or if its state differs from the other replicas', which verification cannot
  /// detect.
  bool may_reopen = false;
  std::uint64_t copy_progress = 0;  ///< Grows while a copy from another replica is being received or verified.
};

/// What throws (SQLite::Exception) where it is read or written has failed; whoever catches that says so with fail().
class StateDatabase final : public order::StateFile {
 public:
  /// Its files are `<directory>/<name>.<number>.db`: one, and another for each copy that came from another replica,
  /// until the log begins with it for good.
  /// With an empty directory they stand in a temporary one, and go when this does.
  StateDatabase(std::string directory, std::string name, DatabaseOptions options = {});
  ~StateDatabase() override;
  /// Whatever there is of that name.
  static void remove_all(const std::string& directory, const std::string& name);
  /// Where a database from a backup waits for open() to go to its state.
  static std::string backup_path(const std::string& directory, const std::string& name);

  /// Goes to that state, in the copy that was received or in a file that is there. Error: none holds it.
  /// Verifies the whole file first, unless that was done when it was received.
  Result<void> open(const Place& place);
  /// Null until it is open.
  SQLite::Database* connection() { return database_.get(); }
  Place place() const { return place_; }
  /// For further connections to the open file. Null until it is open.
  const std::shared_ptr<PageChecksums>& checksums() const { return checksums_; }
  DatabaseStatus condition() const;

  /// The next command, in slot `slot`, is applied: what came of it before, if the file holds that.
  std::optional<Outcome> repeat(Slot slot);
  /// ... and otherwise this is what came of it.
  void note(Slot slot, Outcome outcome, Level level = kLevel);
  /// Whoever writes does so between this and settle().
  void begin();
  /// Commits what was written. From here on nothing throws: the file has failed then.
  void settle();
  /// Like settle(), but lets a busy transaction grow for a while, so that it writes each row and page less often.
  void settle_if_due();
  /// Marks the file as failed, and keeps the first error for the log.
  void fail(std::string error);
  void fail(const SQLite::Exception& error);
  /// Whether the file contains commands that the log has not repeated yet.
  bool is_ahead() const { return place_.slot < held_; }
  /// Removes every trace of the rows and replies that were deleted up to `slot` from the files. Call it repeatedly
  /// until it returns true. It waits for forget(slot), for a checkpoint and for other readers.
  bool erase_before(Slot slot);

  bool failed() const override { return failed_ || (checksums_ && checksums_->corrupt()); }
  std::string corruption() const override;
  void discard() override { failed_ = discarded_ = true; }
  void keep() override;
  bool kept() const override;
  void forget(Slot slot) override;
  std::shared_ptr<const order::StateCopy> copy() override;
  std::shared_ptr<const order::StateCopy> copy_ahead() override;
  void receive(std::uint64_t offset, BytesView piece) override;
  std::optional<Digest> received() override;

 private:
  std::string path(std::uint64_t number, const char* end = ".db") const;
  /// The number of the newest file, 0 if there is none.
  std::uint64_t newest() const;
  /// The newest file that holds that state. False: there is none.
  bool find(const Place& place);
  /// `verified` holds the checksums of a file that has passed verification already, and may be null.
  bool open(std::uint64_t number, const Place& place, std::shared_ptr<PageChecksums> verified = nullptr);
  void start_scrubbing();
  void create(std::uint64_t number);
  void close();
  bool holds(const Place& place);
  void remove(std::uint64_t number);
  void write_answers();
  void commit();
  void checkpoint();
  void cut_log();
  void shrink_log();
  void sync_new_files();
  void start_rebuild();
  void finish_rebuild();
  bool truncate_log();
  void note_frames(int frames);

  bool temporary_;
  std::string directory_;
  std::string name_;
  const DatabaseOptions options_;
  std::uint64_t number_ = 0;                  ///< of the file that is open
  std::shared_ptr<PageChecksums> checksums_;  ///< Outlives the connection.
  std::string rejected_;                      ///< Why the last open() rejected a corrupt file, or an empty string.
  std::unique_ptr<SQLite::Database> database_;
  std::unique_ptr<SQLite::Statement> find_;
  std::unique_ptr<SQLite::Statement> insert_;
  std::unique_ptr<SQLite::Statement> reach_;
  Place place_;                ///< of the state that was applied up to
  Slot opened_;                ///< its slot when the file was opened
  Slot held_;                  ///< up to here the file held everything then
  std::uint32_t in_slot_ = 0;  ///< commands of the slot that were applied
  /// Consecutive commands of one log entry, which share a row of gavel_answers.
  struct AnswerRow {
    Slot slot;
    std::uint32_t last = 0;  ///< The number of the last command within the entry.
    std::vector<Outcome> outcomes;
    Level level = kLevel;
  };
  AnswerRow unwritten_;
  AnswerRow repeated_;  ///< The row that repeat() read last.
  bool writing_ = false;
  std::chrono::steady_clock::time_point begun_;  ///< When the transaction began.
  std::uint64_t commands_ = 0;                   ///< The commands in the transaction.
  bool failed_ = false;
  bool discarded_ = false;
  std::string failure_;
  std::optional<Slot> forget_;     ///< with the next transaction
  std::optional<Slot> forgotten_;  ///< The last argument of forget().
  struct Erasing {
    Slot slot;  ///< The argument of erase_before().
    std::chrono::steady_clock::time_point overdue_at = {};
    std::chrono::steady_clock::time_point next_attempt = {};
    bool rebuilt = false;
  };
  std::optional<Erasing> erasing_;
  std::unique_ptr<Rebuild> rebuild_;  ///< While it exists, this thread must not write or change the write-ahead log.
  std::optional<Incoming> incoming_;
  std::uint64_t incoming_number_ = 0;
  std::uint64_t copy_progress_ = 0;
  std::uint64_t copies_ = 0;
  struct Checkpoints {
    void fail(std::string why) {
      if (!failed) error = std::move(why);
      failed = true;
    }
    std::atomic<std::uint64_t> done = 0;
    std::atomic<bool> failed = false;
    std::string error;  ///< Written once, before `failed` is set.
    // How the last one went.
    std::atomic<bool> quick = false;
    std::atomic<std::chrono::steady_clock::time_point> ended{};
    std::atomic<int> moved = 0;         ///< The frames of the write-ahead log that are in the database.
    std::atomic<bool> blocked = false;  ///< A reader kept it from moving the rest.
  };
  std::uint64_t asked_ = 0;  ///< checkpoints
  std::shared_ptr<Checkpoints> checkpoints_ = std::make_shared<Checkpoints>();
  int pages_ = 0;   ///< that wait in the write-ahead log
  int frames_ = 0;  ///< The length of the write-ahead log after the last commit.
  std::uint64_t frame_bytes_ = 0;
  std::uint64_t log_bytes_ = 0;  ///< The size of its file, which can exceed the frames in use.
  std::chrono::steady_clock::time_point log_large_at_;
  std::optional<std::chrono::steady_clock::time_point> blocked_since_;
  std::weak_ptr<const order::StateCopy> last_copy_;
  std::atomic<std::uint64_t> scrubbed_bytes_ = 0;
  std::jthread scrubber_;
  WorkerPool copier_;  ///< apart, for a copy may take minutes, and the log waits for checkpoints
  WorkerPool keeper_;
};

}  // namespace gavel::database
