// Stores a replica's state in an SQLite file next to the log (common/order/state_file.hpp). Each transaction stores the
// effects of committed commands together with the log index that they reached. After a crash, the file can be ahead of
// the log. It therefore keeps the result of every command since the log's start, and returns that result when the
// command is replayed. Copies and most checkpoints run on other threads, so the caller rarely waits for the disk.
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

/// The log index and digest of a database file that has no writer. Returns nothing if they cannot be read.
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

/// Reads and writes can throw SQLite::Exception. The caller must catch it and call fail().
class StateDatabase final : public order::StateFile {
 public:
  /// The files are named `<directory>/<name>.<number>.db`. Each copy from another replica gets the next number, and
  /// older files remain until the log durably starts from that copy. If `directory` is empty, the files go into a
  /// temporary directory that the destructor removes.
  StateDatabase(std::string directory, std::string name, DatabaseOptions options = {});
  ~StateDatabase() override;
  /// Deletes all files of the database with this name.
  static void remove_all(const std::string& directory, const std::string& name);
  /// Where a restore must put a database so that open() finds it.
  static std::string backup_path(const std::string& directory, const std::string& name);

  /// Opens the received copy or an existing file that contains the state at `place`, and fails if none does. Verifies
  /// the whole file first, unless that was done when it was received.
  Result<void> open(const Place& place);
  /// Null until it is open.
  SQLite::Database* connection() { return database_.get(); }
  Place place() const { return place_; }
  /// For further connections to the open file. Null until it is open.
  const std::shared_ptr<PageChecksums>& checksums() const { return checksums_; }
  DatabaseStatus condition() const;

  /// Advances to the next command, which is in entry `slot`. Returns its stored result if the file already has it.
  std::optional<Outcome> repeat(Slot slot);
  /// Stores the result of a command for which repeat() returned nothing.
  void note(Slot slot, Outcome outcome, Level level = kLevel);
  /// Starts a transaction unless one is open. All writes must come between this call and settle().
  void begin();
  /// Commits the transaction. This and the public functions below mark the file as failed instead of throwing.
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
  /// Opens the newest file that contains this state. Returns false if there is none.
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
  std::uint64_t number_ = 0;                  ///< The number of the open file.
  std::shared_ptr<PageChecksums> checksums_;  ///< Outlives the connection.
  std::string rejected_;                      ///< Why the last open() rejected a corrupt file, or an empty string.
  std::unique_ptr<SQLite::Database> database_;
  std::unique_ptr<SQLite::Statement> find_;
  std::unique_ptr<SQLite::Statement> insert_;
  std::unique_ptr<SQLite::Statement> reach_;
  Place place_;                ///< The position of the last applied command.
  Slot opened_;                ///< The log index at which the file was opened.
  Slot held_;                  ///< The last log index that the file contained when it was opened.
  std::uint32_t in_slot_ = 0;  ///< The number of commands applied from the current entry.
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
  std::optional<Slot> forget_;     ///< The next commit deletes the stored results up to this index.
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
    // The result of the last checkpoint.
    std::atomic<bool> quick = false;
    std::atomic<std::chrono::steady_clock::time_point> ended{};
    std::atomic<int> moved = 0;         ///< The frames of the write-ahead log that are in the database.
    std::atomic<bool> blocked = false;  ///< A reader kept it from moving the rest.
  };
  std::uint64_t asked_ = 0;  ///< The number of requested checkpoints.
  std::shared_ptr<Checkpoints> checkpoints_ = std::make_shared<Checkpoints>();
  int pages_ = 0;   ///< The pages in the write-ahead log that are waiting for cut_log().
  int frames_ = 0;  ///< The length of the write-ahead log after the last commit.
  std::uint64_t frame_bytes_ = 0;
  std::uint64_t log_bytes_ = 0;  ///< The size of its file, which can exceed the frames in use.
  std::chrono::steady_clock::time_point log_large_at_;
  std::optional<std::chrono::steady_clock::time_point> blocked_since_;
  std::weak_ptr<const order::StateCopy> last_copy_;
  std::atomic<std::uint64_t> scrubbed_bytes_ = 0;
  std::jthread scrubber_;
  WorkerPool copier_;  ///< Separate from keeper_, so that a copy that takes minutes does not delay checkpoints.
  WorkerPool keeper_;
};

}  // namespace gavel::database
