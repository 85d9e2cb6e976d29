// Detects pages of an SQLite database that change on disk while the node runs.
//
// An SQLite VFS records a checksum of each page that this process writes, and checks each page that it reads. A read
// of a page that differs fails, so SQLite never sees its contents. The checksums stay in memory (8 bytes per page).
// The files keep SQLite's ordinary format, so older releases and the sqlite3 program can read them. Corruption from
// before record() is not detected here: verify the database after recording it (verification.hpp).
//
// The VFS also spares a commit its only sync when the disk is slow (see Vfs::sync).
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <vector>

struct sqlite3;
struct sqlite3_file;
struct sqlite3_vfs;

namespace gavel::database {

/// The checksums of one database file and its write-ahead log (WAL). Thread-safe. Must outlive its connections.
class PageChecksums {
 public:
  PageChecksums();
  ~PageChecksums();
  PageChecksums(const PageChecksums&) = delete;
  PageChecksums& operator=(const PageChecksums&) = delete;

  /// The name of the VFS. Every connection of this process to the database must use it.
  const std::string& vfs() const { return name_; }
  /// Checkpoints the WAL, records every page, and starts checking. Call it once, before anything else uses the VFS.
  /// Returns the number of frames in the WAL. Throws SQLite::Exception.
  int record(sqlite3* connection);
  /// Checks the page with this number, counting from 0 through the database and then the WAL. Needs no transaction.
  /// Returns the number of bytes that it checked, which is 0 after the last page.
  std::size_t scrub(sqlite3* connection, std::uint64_t number);

  bool disk_is_slow() const { return last_sync_was_slow_; }
  bool corrupt() const { return corrupt_; }
  /// The first problem that was found, or an empty string.
  std::string corruption() const;
  void report(std::string corruption);

 private:
  struct Vfs;
  struct Frame {
    std::uint32_t page = 0;  ///< Counts from 1, as in SQLite.
    std::uint64_t checksum = 0;
  };
  /// A page of the database file, or a frame of the WAL. Both count from 0.
  struct Position {
    bool in_wal = false;
    std::uint64_t index = 0;
  };
  /// SQLite reads only pages that must be in the file. The scrubber also reads pages that may be missing from it.
  enum class Reader : std::uint8_t { sqlite, scrubber };

  std::int64_t offset_of(Position position) const;
  std::uint64_t expected(Position position) const;
  void expect(Position position, std::uint64_t checksum);
  bool was_checkpointed(std::uint64_t index, std::uint64_t checksum);
  bool may_be_missing(std::uint64_t index) const;
  int read_checked(sqlite3_file* file, Position position, void* page, Reader reader);
  void note_frame_header(std::uint64_t index, const unsigned char* header);
  void note_wal_reset();

  std::string name_;
  std::unique_ptr<sqlite3_vfs> vfs_;
  std::atomic<int> page_size_ = 0;  ///< 0 until record() has finished.
  std::atomic<bool> corrupt_ = false;
  std::atomic<bool> last_sync_was_slow_ = false;

  mutable std::mutex mutex_;  ///< Guards the members below. Never held during I/O.
  std::vector<std::uint64_t> pages_;
  std::vector<Frame> frames_;
  std::size_t committed_frames_ = 0;
  std::size_t committed_pages_ = 0;       ///< The size of the database after the last commit.
  std::optional<std::size_t> shrunk_to_;  ///< The smallest size to which a commit in the WAL has shrunk the database.
  std::string corruption_;
};

}  // namespace gavel::database
