#include "common/store/stopped_node.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <utility>

#include "common/store/committed.hpp"
#include "common/store/file.hpp"
#include "common/store/node_id.hpp"
#include "common/store/recovery.hpp"

namespace gavel::store {
namespace {

namespace fs = std::filesystem;
using Why = Unreadable::Why;

tl::unexpected<Unreadable> refuse(Why why, std::string message) {
  return tl::unexpected<Unreadable>(Unreadable{why, std::move(message)});
}

/// The first bytes of a small file; none if it cannot be read.
Bytes text_in(const std::string& path, std::size_t most = 4096) {
  const auto file = File::open_to_read(path);
  return file ? file->read(0, most).value_or(Bytes()) : Bytes();
}

/// Shares the lock that a running node has for itself.
class SharedLock {
 public:
  explicit SharedLock(const std::string& path) : fd_(::open(path.c_str(), O_RDONLY | O_CLOEXEC)) {
    in_use_ = fd_ >= 0 && ::flock(fd_, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
  }
  ~SharedLock() {
    if (fd_ >= 0) ::close(fd_);
  }
  SharedLock(const SharedLock&) = delete;
  SharedLock& operator=(const SharedLock&) = delete;
  bool in_use() const { return in_use_; }

 private:
  int fd_;
  bool in_use_ = false;
};

/// Logs that a node put away in `directory` when it found them damaged, or not its own.
std::string set_aside_in(const std::string& directory) {
  std::string names;
  std::error_code ignored;
  for (const auto& entry : fs::directory_iterator(directory, ignored)) {
    const auto name = entry.path().filename().string();
    if (name.starts_with("log.damaged-")) names += (names.empty() ? "" : ", ") + name;
  }
  return names.empty() ? names : "; an earlier log was moved to " + names;
}

tl::expected<Image, Unreadable> image_in(const std::string& log) {
  auto segments = open_segments_to_read(log);
  if (!segments) return refuse(Why::failed, segments.error().message);
  const auto mark = MarkFile::open_to_read(log);
  if (!mark) return refuse(Why::failed, mark.error().message);
  if (!*mark || (*mark)->is_damaged())
    return refuse(Why::damaged,
                  log + "/mark: " + (*mark ? "is corrupt" : "is missing") + ", so the log may be incomplete");
  auto recovery = recover_log(log, (*mark)->mark(), *std::move(segments));
  if (!recovery)
    return refuse(recovery.error().code == ErrorCode::io ? Why::failed : Why::damaged, recovery.error().message);
  return std::move(recovery->image);
}

}  // namespace

tl::expected<StoppedNode, Unreadable> read_stopped_node(const std::string& directory) {
  const auto log = directory + "/log";
  std::error_code error;
  if (fs::status(log, error).type() == fs::file_type::none)
    return refuse(Why::failed, log + ": cannot be read: " + error.message());
  std::error_code ignored;
  if (!fs::is_directory(directory, ignored)) return refuse(Why::absent, "'" + directory + "' is not a directory");
  const SharedLock lock(directory + "/lock");
  if (lock.in_use())
    return refuse(Why::in_use,
                  directory + ": is in use by process " + text_in(directory + "/lock") +
                      ", because its node is running; stop the node, or run the command against the cluster");
  if (!fs::is_directory(log, ignored))
    return refuse(
        Why::absent,
        directory +
            ": contains no node log; specify the node's --data-dir (a node with --durability memory stores nothing)" +
            set_aside_in(directory));
  auto image = image_in(log);
  if (!image) return tl::unexpected<Unreadable>(image.error());
  if (image->empty()) return refuse(Why::absent, directory + ": its log is empty" + set_aside_in(directory));
  const auto id = parse_node_id(text_in(directory + "/" + kNodeIdFile)).value_or(NodeId{});
  constexpr std::size_t kMostCommitted = 4U << 20U;
  const auto committed = parse_committed(text_in(directory + "/" + kCommittedFile, kMostCommitted));
  for (const auto& [group, slot] : committed.upto)
    if (const auto kept = image->find(group); kept != image->end() && committed.node == id.uid)
      kept->second.committed = std::min(slot, kept->second.last());
  return StoppedNode{id.cluster, id.uid, *std::move(image)};
}

}  // namespace gavel::store
