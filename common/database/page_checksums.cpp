#include "common/database/page_checksums.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <optional>
#include <utility>

#include "common/base/digest.hpp"

namespace gavel::database {
namespace {

// The layout of the WAL is described at sqlite.org/fileformat.html.
constexpr int kWalHeaderBytes = 32;
constexpr int kFrameHeaderBytes = 24;
constexpr int kDatabaseHeaderBytes = 100;

constexpr auto kSlowSync = std::chrono::milliseconds(50);
constexpr sqlite3_int64 kLargestWalToTruncate = 64 << 20;

// These two values take the place of a checksum.
constexpr std::uint64_t kNeverWritten = 0;
constexpr std::uint64_t kBeingWritten = 1;

std::uint64_t checksum_of(const void* page, int size) {
  const BytesView bytes(static_cast<const char*>(page), static_cast<std::size_t>(size));
  return std::max(digest_of(bytes).value, kBeingWritten + 1);
}

bool is_all_zeros(const void* page, int size) {
  const auto* const bytes = static_cast<const char*>(page);
  return std::all_of(bytes, bytes + size, [](char byte) { return byte == 0; });
}

std::uint32_t big_endian(const unsigned char* bytes) {
  std::uint32_t value = 0;
  for (int i = 0; i < 4; ++i) value = value << 8U | bytes[i];
  return value;
}

void require_ok(int result) {
  if (result != SQLITE_OK) throw SQLite::Exception(sqlite3_errstr(result), result);
}

}  // namespace

/// Passes every call to the default VFS, and intercepts the reads and writes of the database file and the WAL.
struct PageChecksums::Vfs {
  /// SQLite allocates this, followed by the default VFS's file.
  struct File {
    sqlite3_file base;
    PageChecksums* owner;
    bool is_wal;
  };

  static sqlite3_vfs* default_vfs() { return sqlite3_vfs_find(nullptr); }
  static File& outer(sqlite3_file* file) { return *reinterpret_cast<File*>(file); }
  static sqlite3_file* inner(sqlite3_file* file) { return reinterpret_cast<sqlite3_file*>(&outer(file) + 1); }

  /// The default VFS's file below a connection, or null if the file is not open.
  static sqlite3_file* file_of(sqlite3* connection, bool wal) {
    sqlite3_file* file = nullptr;
    sqlite3_file_control(connection, "main", wal ? SQLITE_FCNTL_JOURNAL_POINTER : SQLITE_FCNTL_FILE_POINTER,
                         static_cast<void*>(&file));
    return file != nullptr && file->pMethods == methods() ? inner(file) : nullptr;
  }

  /// The page in which a read or write begins. Empty for headers, and for the frames that WAL recovery reads, which
  /// SQLite checks itself.
  static std::optional<Position> position_of(const File& file, int size, sqlite3_int64 offset) {
    const int page_size = file.owner->page_size_;
    if (page_size == 0 || (!file.is_wal && offset + size <= kDatabaseHeaderBytes)) return std::nullopt;
    if (!file.is_wal) return Position{false, static_cast<std::uint64_t>(offset / page_size)};
    const Position frame{true,
                         static_cast<std::uint64_t>((offset - kWalHeaderBytes) / (kFrameHeaderBytes + page_size))};
    return offset >= file.owner->offset_of(frame) ? std::optional(frame) : std::nullopt;
  }

  /// SQLite 3.45 and later read parts of overflow pages. Each part is copied from a whole page that has been checked.
  static int read(sqlite3_file* file, void* bytes, int size, sqlite3_int64 offset) {
    auto* const real = inner(file);
    auto& owner = *outer(file).owner;
    const auto position = position_of(outer(file), size, offset);
    if (!position) return real->pMethods->xRead(real, bytes, size, offset);
    const int page_size = owner.page_size_;
    const auto skipped = static_cast<int>(offset - owner.offset_of(*position));
    if (skipped == 0 && size == page_size) return owner.read_checked(real, *position, bytes, Reader::sqlite);
    std::vector<char> page(static_cast<std::size_t>(page_size));
    const int result = owner.read_checked(real, *position, page.data(), Reader::sqlite);
    if (result != SQLITE_OK) return result;
    const int part = std::min(size, page_size - skipped);
    char* const rest = std::copy_n(page.data() + skipped, part, static_cast<char*>(bytes));
    return part == size ? SQLITE_OK : read(file, rest, size - part, offset + part);
  }

  static bool has_at_most(sqlite3_file* file, sqlite3_int64 bytes) {
    sqlite3_int64 size = 0;
    return inner(file)->pMethods->xFileSize(inner(file), &size) == SQLITE_OK && size <= bytes;
  }

  // The commit that starts or resets the WAL syncs its header. Otherwise a power cut could leave the old header with
  // only some of the old frames, and recovery would apply those. A WAL without old frames needs no such sync, so
  // write() truncates the file at a reset if the disk is slow. On a quick disk, reusing the file costs less.
  static int sync(sqlite3_file* file, int flags) {
    if (outer(file).is_wal && has_at_most(file, kWalHeaderBytes)) return SQLITE_OK;
    const auto begun = std::chrono::steady_clock::now();
    const int result = inner(file)->pMethods->xSync(inner(file), flags);
    outer(file).owner->last_sync_was_slow_ = std::chrono::steady_clock::now() - begun >= kSlowSync;
    return result;
  }

  static int write(sqlite3_file* file, const void* bytes, int size, sqlite3_int64 offset) {
    auto& owner = *outer(file).owner;
    const int page_size = owner.page_size_;
    if (outer(file).is_wal && page_size != 0) {
      if (offset == 0)
        owner.note_wal_reset();
      else if (size == kFrameHeaderBytes)
        owner.note_frame_header(static_cast<std::uint64_t>((offset - kWalHeaderBytes) / (size + page_size)),
                                static_cast<const unsigned char*>(bytes));
      if (offset == 0 && owner.last_sync_was_slow_ && has_at_most(file, kLargestWalToTruncate))
        if (const int result = inner(file)->pMethods->xTruncate(inner(file), 0); result != SQLITE_OK) return result;
    }
    const auto position = size == page_size ? position_of(outer(file), size, offset) : std::nullopt;
    if (position) owner.expect(*position, kBeingWritten);
    const int result = inner(file)->pMethods->xWrite(inner(file), bytes, size, offset);
    if (position && result == SQLITE_OK) owner.expect(*position, checksum_of(bytes, size));
    return result;
  }

  template <auto Method>
  static constexpr auto kPass = []<class... Arguments>(sqlite3_file* file, Arguments... arguments) {
    return (inner(file)->pMethods->*Method)(inner(file), arguments...);
  };

  /// Refuses memory-mapped reads, which would bypass the checks.
  static int fetch(sqlite3_file* /*file*/, sqlite3_int64 /*offset*/, int /*size*/, void** page) {
    *page = nullptr;
    return SQLITE_OK;
  }

  static const sqlite3_io_methods* methods() {
    using Methods = sqlite3_io_methods;
    static const Methods kMethods = {3,
                                     kPass<&Methods::xClose>,
                                     read,
                                     write,
                                     kPass<&Methods::xTruncate>,
                                     sync,
                                     kPass<&Methods::xFileSize>,
                                     kPass<&Methods::xLock>,
                                     kPass<&Methods::xUnlock>,
                                     kPass<&Methods::xCheckReservedLock>,
                                     kPass<&Methods::xFileControl>,
                                     kPass<&Methods::xSectorSize>,
                                     kPass<&Methods::xDeviceCharacteristics>,
                                     kPass<&Methods::xShmMap>,
                                     kPass<&Methods::xShmLock>,
                                     kPass<&Methods::xShmBarrier>,
                                     kPass<&Methods::xShmUnmap>,
                                     fetch,
                                     kPass<&Methods::xUnfetch>};
    return &kMethods;
  }

  static int open(sqlite3_vfs* vfs, const char* name, sqlite3_file* file, int flags, int* granted) {
    auto* const real = default_vfs();
    if ((flags & (SQLITE_OPEN_MAIN_DB | SQLITE_OPEN_WAL)) == 0) return real->xOpen(real, name, file, flags, granted);
    inner(file)->pMethods = nullptr;
    const int result = real->xOpen(real, name, inner(file), flags, granted);
    outer(file) = {{inner(file)->pMethods != nullptr ? methods() : nullptr},
                   static_cast<PageChecksums*>(vfs->pAppData),
                   (flags & SQLITE_OPEN_WAL) != 0};
    return result;
  }
};

// The other methods of the Unix VFS ignore their first argument, so this VFS can share them.
PageChecksums::PageChecksums() : vfs_(std::make_unique<sqlite3_vfs>(*Vfs::default_vfs())) {
  static std::atomic<std::uint64_t> instances = 0;
  name_ = "gavel-checksums-" + std::to_string(++instances);
  vfs_->szOsFile += static_cast<int>(sizeof(Vfs::File));
  vfs_->pNext = nullptr;
  vfs_->zName = name_.c_str();
  vfs_->pAppData = this;
  vfs_->xOpen = Vfs::open;
  sqlite3_vfs_register(vfs_.get(), 0);
}

PageChecksums::~PageChecksums() { sqlite3_vfs_unregister(vfs_.get()); }

// The files are read through SQLite's own descriptors. Closing a second descriptor would release SQLite's POSIX locks.
int PageChecksums::record(sqlite3* connection) {
  require_ok(sqlite3_exec(connection, "SELECT count(*) FROM sqlite_schema", nullptr, nullptr, nullptr));
  int frames = 0;
  require_ok(sqlite3_wal_checkpoint_v2(connection, "main", SQLITE_CHECKPOINT_PASSIVE, &frames, nullptr));
  frames = std::max(frames, 0);  // It is -1 without a WAL.
  int page_size = 0;
  const auto take = [](void* out, int /*columns*/, char** values, char** /*names*/) {
    *static_cast<int*>(out) = std::stoi(values[0]);
    return SQLITE_OK;
  };
  require_ok(sqlite3_exec(connection, "PRAGMA page_size", take, &page_size, nullptr));

  auto* const file = Vfs::file_of(connection, false);
  sqlite3_int64 size = 0;
  require_ok(file->pMethods->xFileSize(file, &size));
  std::vector<unsigned char> page(static_cast<std::size_t>(page_size));
  for (sqlite3_int64 index = 0; index < size / page_size; ++index) {
    require_ok(file->pMethods->xRead(file, page.data(), page_size, index * page_size));
    expect({false, static_cast<std::uint64_t>(index)}, checksum_of(page.data(), page_size));
  }
  committed_pages_ = pages_.size();
  auto* const wal = Vfs::file_of(connection, true);
  for (sqlite3_int64 index = 0; index < frames; ++index) {
    const auto offset = kWalHeaderBytes + index * (kFrameHeaderBytes + page_size);
    std::array<unsigned char, kFrameHeaderBytes> header{};
    require_ok(wal->pMethods->xRead(wal, header.data(), kFrameHeaderBytes, offset));
    require_ok(wal->pMethods->xRead(wal, page.data(), page_size, offset + kFrameHeaderBytes));
    note_frame_header(static_cast<std::uint64_t>(index), header.data());
    expect({true, static_cast<std::uint64_t>(index)}, checksum_of(page.data(), page_size));
  }
  page_size_ = page_size;
  return frames;
}

std::size_t PageChecksums::scrub(sqlite3* connection, std::uint64_t number) {
  // The file is longer than the table of checksums after another program has run a checkpoint.
  auto* const database = Vfs::file_of(connection, false);
  sqlite3_int64 size = 0;
  if (database == nullptr || database->pMethods->xFileSize(database, &size) != SQLITE_OK) return 0;
  Position position{false, number};
  {
    const std::lock_guard lock(mutex_);
    const auto pages = std::max<std::uint64_t>(pages_.size(), static_cast<std::uint64_t>(size / page_size_));
    if (number >= pages) position = {true, number - pages};
    if (position.in_wal && position.index >= committed_frames_) return 0;
  }
  auto* const file = Vfs::file_of(connection, position.in_wal);
  if (file == nullptr) return 0;
  std::vector<char> page(static_cast<std::size_t>(page_size_.load()));
  if (!position.in_wal) {
    const int result = read_checked(file, position, page.data(), Reader::scrubber);
    if (result != SQLITE_OK && result != SQLITE_IOERR_SHORT_READ)
      report("page " + std::to_string(position.index + 1) + " of the database file cannot be read");
    return page.size();
  }
  // Without a transaction, the WAL may be reset or truncated during the read. Its frames no longer matter then.
  const auto before = expected(position);
  const int result = file->pMethods->xRead(file, page.data(), page_size_, offset_of(position));
  if (result == SQLITE_IOERR_SHORT_READ) return 0;
  const bool intact = result == SQLITE_OK && checksum_of(page.data(), page_size_) == before;
  if (!intact && before > kBeingWritten && expected(position) == before)
    report("frame " + std::to_string(position.index + 1) + " of the write-ahead log has changed on disk");
  return page.size();
}

std::string PageChecksums::corruption() const {
  const std::lock_guard lock(mutex_);
  return corruption_;
}

void PageChecksums::report(std::string corruption) {
  const std::lock_guard lock(mutex_);
  if (corruption_.empty()) corruption_ = std::move(corruption);
  corrupt_ = true;
}

std::int64_t PageChecksums::offset_of(Position position) const {
  const auto index = static_cast<std::int64_t>(position.index);
  if (!position.in_wal) return index * page_size_;
  return kWalHeaderBytes + index * (kFrameHeaderBytes + page_size_) + kFrameHeaderBytes;
}

std::uint64_t PageChecksums::expected(Position position) const {
  const std::lock_guard lock(mutex_);
  if (position.in_wal) return position.index < frames_.size() ? frames_[position.index].checksum : kNeverWritten;
  return position.index < pages_.size() ? pages_[position.index] : kNeverWritten;
}

void PageChecksums::expect(Position position, std::uint64_t checksum) {
  const std::lock_guard lock(mutex_);
  if (position.in_wal) {
    if (position.index >= frames_.size()) frames_.resize(position.index + 1);
    frames_[position.index].checksum = checksum;
  } else {
    if (position.index >= pages_.size()) pages_.resize(position.index + 1);
    pages_[position.index] = checksum;
  }
}

// Another program may run a checkpoint. That is harmless, because it copies only pages that this process has written.
bool PageChecksums::was_checkpointed(std::uint64_t index, std::uint64_t checksum) {
  const std::lock_guard lock(mutex_);
  const auto end = frames_.begin() + static_cast<std::ptrdiff_t>(committed_frames_);
  return std::any_of(frames_.begin(), end,
                     [&](const Frame& frame) { return frame.page == index + 1 && frame.checksum == checksum; });
}

// After a commit has shrunk the database, any program's checkpoint may truncate the file. The removed pages stay
// missing until a later checkpoint, even if the database has grown again in the WAL.
bool PageChecksums::may_be_missing(std::uint64_t index) const {
  const std::lock_guard lock(mutex_);
  return index >= pages_.size() || pages_[index] == kNeverWritten || (shrunk_to_ && index >= *shrunk_to_);
}

// Only the scrubber reads a page while a checkpoint writes it. SQLite's locks prevent that for all other readers.
int PageChecksums::read_checked(sqlite3_file* file, Position position, void* page, Reader reader) {
  const int size = page_size_;
  for (int mismatches = 0; mismatches < 2;) {
    const auto before = expected(position);
    const int result = file->pMethods->xRead(file, page, size, offset_of(position));
    if (result != SQLITE_OK && result != SQLITE_IOERR_SHORT_READ) return result;
    const auto checksum = checksum_of(page, size);
    if (before == kBeingWritten) return result;
    if (result == SQLITE_OK) {
      if (checksum == before) return result;
      if (!position.in_wal && before == kNeverWritten && is_all_zeros(page, size)) return result;
      if (!position.in_wal && was_checkpointed(position.index, checksum)) return result;
    }
    // A read beyond the end of the file also yields zeros.
    if (reader == Reader::scrubber && is_all_zeros(page, size) && may_be_missing(position.index)) return result;
    if (expected(position) == before) ++mismatches;
  }
  const auto number = std::to_string(position.index + 1);
  report(
      (position.in_wal ? "frame " + number + " of the write-ahead log" : "page " + number + " of the database file") +
      " has changed on disk");
  return SQLITE_IOERR_DATA;
}

void PageChecksums::note_frame_header(std::uint64_t index, const unsigned char* header) {
  const std::lock_guard lock(mutex_);
  if (index >= frames_.size()) frames_.resize(index + 1);
  frames_[index].page = big_endian(header);
  const std::size_t pages = big_endian(header + 4);  // Only the last frame of a commit has the database's size.
  if (pages == 0) return;
  if (pages < committed_pages_) shrunk_to_ = std::min(pages, shrunk_to_.value_or(pages));
  committed_pages_ = pages;
  committed_frames_ = index + 1;
}

// SQLite resets the WAL only after a checkpoint has copied all of it, whichever program ran that checkpoint.
// The file then has the size of the last commit, so earlier frames can contain pages that no longer exist.
void PageChecksums::note_wal_reset() {
  const std::lock_guard lock(mutex_);
  if (committed_frames_ > 0) pages_.resize(committed_pages_);
  for (std::size_t i = 0; i < committed_frames_; ++i) {
    const auto [page, checksum] = frames_[i];
    if (page != 0 && page <= pages_.size()) pages_[page - 1] = checksum;
  }
  frames_.clear();
  committed_frames_ = 0;
  shrunk_to_.reset();
}

}  // namespace gavel::database
