#include "node/files/store_claim.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <fstream>
#include <mutex>

namespace gavel::files {
namespace {

constexpr const char* kClaimFile = "/file-store";

}  // namespace

Result<void> claim_store(const std::string& data_directory, const Location& store) {
  if (data_directory.empty()) return {};
  struct statx status {};
  if (::statx(AT_FDCWD, data_directory.c_str(), 0, STATX_INO | STATX_BTIME, &status) != 0)
    return fail(ErrorCode::io, "cannot read the data directory " + data_directory);
  // The creation time distinguishes equal inode numbers on different file systems.
  const std::string own = std::to_string(status.stx_ino) + " " + std::to_string(status.stx_btime.tv_sec);

  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  const std::string path = data_directory + kClaimFile;
  std::string directory;
  std::string address;
  std::ifstream recorded(path);
  std::getline(std::getline(recorded, directory), address);
  if (address != store.address) {
    // If this fails, the next check of the store tries again. A clean-up must still work on a full disk.
    std::ofstream(path) << own << '\n' << store.address << '\n';
    ::chmod(path.c_str(), S_IRUSR | S_IWUSR);
    return {};
  }
  if (directory == own) return {};
  return fail(ErrorCode::not_found, "cannot remove files: " + data_directory +
                                        " is a copy of a data directory, and the original may still need them. If the "
                                        "original is gone, run: gavel files use --take-over " +
                                        store.address);
}

void forget_store_claim(const std::string& data_directory) {
  if (!data_directory.empty()) ::unlink((data_directory + kClaimFile).c_str());
}

}  // namespace gavel::files
