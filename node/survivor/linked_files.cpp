#include "node/survivor/linked_files.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>

#include "common/store/file.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::survivor {
namespace {

std::string fresh_linked_path(const std::string& backup, BytesView hash) {
  std::string path = linked_path(backup, hash);
  ::mkdir(linked_folder(backup).c_str(), S_IRWXU);
  ::unlink(path.c_str());  // An interrupted run may have left a link, and writing to it would change other backups.
  return path;
}

tl::unexpected<Error> linked_write_failure(const std::string& path, int cause) {
  return fail(ErrorCode::io, "cannot write " + path + ": " + std::generic_category().message(cause));
}

}  // namespace

std::string linked_folder(const std::string& backup) {
  std::error_code error;
  const auto target = std::filesystem::canonical(backup, error);
  return (error ? backup : target.string()) + kLinkedFilesSuffix;
}

std::string linked_path(const std::string& backup, BytesView hash) {
  return linked_folder(backup) + "/" + files::to_hex(Bytes(hash));
}

Result<Bytes> read_linked_file(const std::string& backup, BytesView hash) {
  const std::string folder = linked_folder(backup);
  if (::access(folder.c_str(), X_OK) != 0)
    return fail(ErrorCode::not_found,
                "its photographs and other files are in the folder " + folder +
                    ", which is missing or unreadable. Copy that folder together with the backup");
  const auto file = store::File::open_to_read(linked_path(backup, hash));
  if (!file) return fail(ErrorCode::corrupt, file.error().message);
  auto contents = file->read(0, std::min<std::uint64_t>(file->size().value_or(0), files::kMaxFileBytes));
  if (!contents) return fail(ErrorCode::corrupt, contents.error().message);
  return contents;
}

std::set<Bytes> list_linked_files(const std::string& backup) {
  std::set<Bytes> hashes;
  std::error_code error;
  for (std::filesystem::directory_iterator at(linked_folder(backup), error), end; !error && at != end;
       at.increment(error))
    if (const auto hash = files::hash_from_hex(at->path().filename().string())) hashes.insert(*hash);
  return hashes;
}

bool link_file(const std::string& backup, BytesView hash, const std::string& source) {
  return ::link(source.c_str(), fresh_linked_path(backup, hash).c_str()) == 0;
}

Result<void> write_linked_file(const std::string& backup, BytesView hash, BytesView contents) {
  const std::string path = fresh_linked_path(backup, hash);
  std::ofstream out(path, std::ios::binary);
  out << contents;
  out.close();
  if (!out) return linked_write_failure(path, errno);
  // If gigabytes waited for the final sync, it would stall the log of a node on the same disk. That sync reports
  // errors.
  if (const int fd = ::open(path.c_str(), O_WRONLY | O_CLOEXEC); fd >= 0) {
    ::sync_file_range(fd, 0, 0, SYNC_FILE_RANGE_WRITE | SYNC_FILE_RANGE_WAIT_AFTER);
    ::close(fd);
  }
  return {};
}

Result<void> replace_linked_file(const std::string& backup, BytesView hash, BytesView contents,
                                 const std::string& source) {
  if (link_file(backup, hash, source)) return {};
  if (auto written = write_linked_file(backup, hash, contents); !written) return written;
  if (read_linked_file(backup, hash).value_or(Bytes()) == contents) return {};
  return fail(ErrorCode::corrupt, "the new copy is corrupt too");
}

Result<void> sync_linked_files(const std::string& backup) {
  const std::string folder = linked_folder(backup);
  const int fd = ::open(folder.c_str(), O_RDONLY | O_CLOEXEC);
  if (fd < 0) return linked_write_failure(folder, errno);
  const int cause = ::syncfs(fd) == 0 ? 0 : errno;
  ::close(fd);
  if (cause != 0) return linked_write_failure(folder, cause);
  return {};
}

}  // namespace gavel::survivor
