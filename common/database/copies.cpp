#include "common/database/copies.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <filesystem>
#include <utility>

#include "common/base/digest.hpp"

namespace gavel::database {
namespace {

constexpr std::size_t kBlock = std::size_t{1} << 20U;
constexpr int kPagesAtOnce = 4096;

/// Returns nothing if a read fails or a stop is requested.
std::optional<Digest> digest_of_file(const store::File& file, std::uint64_t size, const std::stop_token& stop) {
  Digest digest;
  for (std::uint64_t at = 0; at < size; at += kBlock) {
    const auto block = file.read(at, kBlock);
    if (!block || stop.stop_requested()) return std::nullopt;
    digest = digest_of(digest, *block);
  }
  return digest;
}

struct Close {
  void operator()(sqlite3* connection) const { sqlite3_close_v2(connection); }
};
using Connection = std::unique_ptr<sqlite3, Close>;

Connection open(const std::string& path, int flags, const char* vfs = nullptr) {
  sqlite3* connection = nullptr;
  const bool opened = sqlite3_open_v2(path.c_str(), &connection, flags, vfs) == SQLITE_OK;
  Connection owned(connection);
  return opened ? std::move(owned) : nullptr;
}

class Outgoing final : public order::StateCopy {
 public:
  Outgoing(std::shared_ptr<PageChecksums> checksums, Connection from, std::string to)
      : checksums_(std::move(checksums)), from_(std::move(from)), path_(std::move(to)) {}
  Outgoing(const Outgoing&) = delete;
  Outgoing& operator=(const Outgoing&) = delete;
  ~Outgoing() override {
    std::error_code ignored;
    std::filesystem::remove(path_, ignored);
  }

  bool failed() const override { return failed_; }
  std::optional<Extent> extent() const override { return ready_.load() ? std::optional(extent_) : std::nullopt; }
  Bytes read(std::uint64_t offset, std::size_t length) const override {
    auto bytes = file_.read(offset, length);
    return bytes ? *std::move(bytes) : Bytes();
  }

  // The read transaction on `from_` keeps the copy consistent while writes continue.
  void make(const RowCheck& rows_match, const std::stop_token& stop) {
    const bool made = fill(stop);
    from_.reset();
    if (made && measure(stop) && passes(rows_match, stop))
      ready_ = true;
    else
      failed_ = true;
  }

 private:
  // This runs after measure(), so the digest protects the copy from the moment of its verification.
  bool passes(const RowCheck& rows_match, const std::stop_token& stop) {
    const auto verified = verify_file(path_, rows_match, stop);
    if (!verified && verified.error().code == ErrorCode::corrupt)
      checksums_->report("its copy was rejected because " + verified.error().message);
    return verified.has_value();
  }
  bool measure(const std::stop_token& stop) {
    auto file = store::File::open_to_read(path_);
    if (!file) return false;
    const auto size = file->size();
    const auto digest = size ? digest_of_file(*file, *size, stop) : std::nullopt;
    if (!digest) return false;
    file_ = *std::move(file);
    extent_ = {*size, *digest};
    return true;
  }
  bool fill(const std::stop_token& stop) {
    const auto to = open(path_, SQLITE_OPEN_READWRITE);
    if (!to) return false;
    // The copy is discarded after a crash, so it need not be durable.
    sqlite3_exec(to.get(), "PRAGMA journal_mode=OFF; PRAGMA synchronous=OFF", nullptr, nullptr, nullptr);
    auto* const backup = sqlite3_backup_init(to.get(), "main", from_.get(), "main");
    if (backup == nullptr) return false;
    int result = SQLITE_OK;
    while (result == SQLITE_OK && !stop.stop_requested()) result = sqlite3_backup_step(backup, kPagesAtOnce);
    return sqlite3_backup_finish(backup) == SQLITE_OK && result == SQLITE_DONE;
  }

  std::shared_ptr<PageChecksums> checksums_;  ///< Of the source. Outlives its connection.
  Connection from_;
  std::string path_;
  store::File file_;
  Extent extent_;
  std::atomic<bool> ready_ = false;
  std::atomic<bool> failed_ = false;
};

}  // namespace

bool make_private(const std::string& path) {
  std::error_code ignored;
  std::filesystem::remove(path, ignored);
  return store::File::open(path, true, nullptr).has_value();
}

std::shared_ptr<const order::StateCopy> copy_out(const std::string& from, std::shared_ptr<PageChecksums> checksums,
                                                 RowCheck rows_match, std::string to, WorkerPool& worker) {
  auto connection = open(from, SQLITE_OPEN_READONLY, checksums->vfs().c_str());
  const auto* const begin = "BEGIN; SELECT count(*) FROM sqlite_schema";
  if (!connection || sqlite3_exec(connection.get(), begin, nullptr, nullptr, nullptr) != SQLITE_OK) return nullptr;
  if (!make_private(to)) return nullptr;
  auto copy = std::make_shared<Outgoing>(std::move(checksums), std::move(connection), std::move(to));
  worker.give(
      [copy, rows_match = std::move(rows_match)](const std::stop_token& stop) { copy->make(rows_match, stop); });
  return copy;
}

Result<Incoming> Incoming::create(std::string path) {
  std::error_code ignored;
  std::filesystem::remove(path, ignored);
  auto file = store::File::open(std::move(path), true, nullptr);
  if (!file) return tl::unexpected<Error>(file.error());
  Incoming incoming;
  incoming.shared_ = std::make_shared<Shared>();
  incoming.shared_->file = *std::move(file);
  return incoming;
}

bool Incoming::take(std::uint64_t offset, BytesView piece) {
  if (offset + piece.size() <= size_) return true;
  if (asked_ || offset != size_ || !shared_->file.write(offset, piece)) return false;
  size_ += piece.size();
  return true;
}

std::optional<Digest> Incoming::digest(WorkerPool& worker, const RowCheck& rows_match) {
  if (!std::exchange(asked_, true))
    worker.give([shared = shared_, size = size_, rows_match](const std::stop_token& stop) {
      // The digest is taken last, so it also shows that the recorded pages are the ones that were sent.
      auto checksums = std::make_shared<PageChecksums>();
      const bool verified = verify_file(shared->file.path(), rows_match, stop, checksums.get()).has_value();
      const auto digest = verified ? digest_of_file(shared->file, size, stop) : std::nullopt;
      if (digest) shared->checksums = std::move(checksums);
      // Closing this descriptor later would release the POSIX locks of the connection that opens the file.
      auto file = std::move(shared->file);
      const auto directory = std::filesystem::path(file.path()).parent_path().string();
      if (digest && file.sync() && store::sync_directory(directory)) shared->digest = digest->value;
      file = {};
      shared->done = true;
    });
  return shared_->done ? std::optional(Digest{shared_->digest}) : std::nullopt;
}

}  // namespace gavel::database
