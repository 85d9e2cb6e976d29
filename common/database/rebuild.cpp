#include "common/database/rebuild.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

namespace gavel::database {
namespace {

std::optional<int> vacuum(const std::string& path, const PageChecksums& checksums, std::atomic<bool>& cancelled) {
  constexpr int kBusyTimeoutMs = 100;
  constexpr int kStepsBetweenChecks = 1000;
  int frames = 0;
  SQLite::Database connection(path, SQLite::OPEN_READWRITE, kBusyTimeoutMs, checksums.vfs());
  connection.exec("PRAGMA synchronous=NORMAL; PRAGMA secure_delete=ON; PRAGMA temp_store=MEMORY");
  // This hook also turns automatic checkpoints off.
  sqlite3_wal_hook(
      connection.getHandle(),
      [](void* out, sqlite3* /*connection*/, const char* /*name*/, int count) {
        *static_cast<int*>(out) = count;
        return SQLITE_OK;
      },
      &frames);
  sqlite3_progress_handler(
      connection.getHandle(), kStepsBetweenChecks,
      [](void* flag) { return static_cast<std::atomic<bool>*>(flag)->load() ? 1 : 0; }, &cancelled);
  const int result = connection.tryExec("VACUUM");
  if (result == SQLITE_INTERRUPT) return {};
  connection.check(result);
  return frames;
}

}  // namespace

Rebuild::Rebuild(const std::string& path, const std::shared_ptr<PageChecksums>& checksums)
    : frames_(
          std::async(std::launch::async, [this, path, checksums] { return vacuum(path, *checksums, cancelled_); })) {}

}  // namespace gavel::database
