#include "common/group/restored_directory.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <array>
#include <filesystem>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/hosting/records.hpp"
#include "common/store/durable_store.hpp"
#include "common/store/identity.hpp"
#include "common/store/node_id.hpp"

namespace gavel::group {
namespace {

constexpr const char* kStagingFolder = "restoring";
constexpr const char* kLogFolder = "log";

/// Keeps a second restore from taking a running one for interrupted.
class RestoreLock {
 public:
  explicit RestoreLock(const std::string& directory) : fd_(::open(directory.c_str(), O_RDONLY | O_CLOEXEC)) {}
  ~RestoreLock() { ::close(fd_); }
  RestoreLock(const RestoreLock&) = delete;
  RestoreLock& operator=(const RestoreLock&) = delete;

  /// Some network file systems cannot lock a directory, which does not prevent a restore.
  bool acquire() const { return ::flock(fd_, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK; }

 private:
  const int fd_;
};

/// Ignores what a new file system contains, and what an interrupted restore has left.
bool is_free(const std::filesystem::path& directory) {
  const bool unfinished = has_unfinished_restore(directory);
  for (const auto& entry : std::filesystem::directory_iterator(directory)) {
    const auto name = entry.path().filename();
    if (name != "lost+found" && !(unfinished && (name == kStagingFolder || name == kLogFolder))) return false;
  }
  return true;
}

/// The staging folder goes last, because it marks the restore as unfinished.
void discard_restore(const std::filesystem::path& directory) {
  std::error_code error;
  for (const char* name : {store::kNodeIdFile, kLogFolder, kStagingFolder})
    if (!error) std::filesystem::remove_all(directory / name, error);
}

Result<void> write_member(const std::string& directory, const std::string& name, order::Recovered state) {
  const auto identity = store::NodeIdentity::open(directory, name);
  if (!identity) return tl::unexpected<Error>(identity.error());
  store::DurableStore log(identity->log_directory());
  if (const auto opened = log.recover(); !opened) return tl::unexpected<Error>(opened.error());
  const GroupId group{bus::random_seed() | 1U};  // 0 means no group.
  state.snapshot->config = {.voters = {identity->uid()}, .learners = {}};
  const std::array operations{hosting::operation_for_promise(group, {state.promised, {}}),
                              hosting::operation_for_genesis(group, *state.snapshot)};
  if (auto written = log.write(operations); !written) return written;
  return log.sync();
}

Result<void> stage_and_move(const std::filesystem::path& directory, const std::string& name, order::Recovered state) {
  const auto staging = directory / kStagingFolder;
  if (auto written = write_member(staging, name, std::move(state)); !written) return written;
  for (const char* part : {kLogFolder, store::kNodeIdFile}) {
    if (auto synced = store::sync_directory(directory); !synced) return synced;
    std::error_code error;
    std::filesystem::rename(staging / part, directory / part, error);
    if (error) return fail(ErrorCode::io, (staging / part).string() + ": cannot be moved: " + error.message());
  }
  std::error_code ignored;  // With node.id in place, the folder means nothing.
  std::filesystem::remove_all(staging, ignored);
  return store::sync_directory(directory);
}

}  // namespace

Result<void> fill_directory(const std::string& directory, const std::string& name, order::Recovered state) {
  const auto failed = [&directory](ErrorCode code, const std::string& why) {
    return fail(code, "cannot restore into '" + directory + "': " + why);
  };
  try {
    const bool created = std::filesystem::create_directories(directory);
    const RestoreLock lock(directory);
    if (!lock.acquire()) return failed(ErrorCode::unspecified, "another restore is filling it; wait for that one");
    if (!is_free(directory)) return failed(ErrorCode::unspecified, "it is not empty; use a new directory");
    discard_restore(directory);
    auto filled = stage_and_move(directory, name, std::move(state));
    if (filled && created) filled = store::sync_directory(directory + "/..");
    if (filled) return {};
    discard_restore(directory);
    if (created) ::rmdir(directory.c_str());
    return failed(ErrorCode::io, filled.error().message);
  } catch (const std::filesystem::filesystem_error& error) {
    return failed(ErrorCode::io, error.code().message());
  }
}

bool has_unfinished_restore(const std::string& directory) {
  const std::filesystem::path path(directory);
  std::error_code ignored;
  return std::filesystem::exists(path / kStagingFolder, ignored) &&
         !std::filesystem::exists(path / store::kNodeIdFile, ignored);
}

}  // namespace gavel::group
