// A store in a directory. A key is a relative path. A write goes to a temporary file, which is synced and then renamed.
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <filesystem>
#include <set>
#include <system_error>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/store/file.hpp"
#include "node/house/files/backend.hpp"

namespace gavel::files {
namespace {

namespace fs = std::filesystem;

constexpr std::uint64_t kReservedBytes = std::uint64_t{1} << 30U;
constexpr Duration kAbandonedAfter = std::chrono::hours(1);
/// Markers are always written, because a clean-up needs them to free space.
constexpr std::uint64_t kMarkerBytes = 128;

tl::unexpected<Error> path_failure(const std::string& action, const std::string& path, int number = errno) {
  return fail(number == ENOENT ? ErrorCode::not_found : ErrorCode::io,
              "cannot " + action + " " + path + ": " + std::generic_category().message(number));
}

WallTime modified(const struct stat& status) {
  return {status.st_mtim.tv_sec * 1'000'000 + status.st_mtim.tv_nsec / 1000};
}

std::string parent_of(const std::string& path) { return fs::path(path).parent_path().string(); }

Result<void> make_directory(const std::string& path) {
  if (::mkdir(path.c_str(), 0700) != 0 && errno != EEXIST) return path_failure("create", path);
  return {};
}

class DirectoryBackend final : public Backend {
 public:
  explicit DirectoryBackend(std::string path) : root_(std::move(path)) {}

  Result<void> create() override { return create(root_); }

  Result<void> write(const std::string& key, const Contents& contents) override {
    return write_all(std::array{NewObject{key, contents}});
  }

  Result<void> write_all(std::span<const NewObject> objects) override {
    std::vector<std::string> temporaries;
    auto done = write_and_rename(objects, temporaries);
    if (!done)
      for (const std::string& path : temporaries) ::unlink(path.c_str());
    return done;
  }

  Result<FilePiece> read(const std::string& key, std::uint64_t offset, std::size_t length) override {
    const std::string path = path_of(key);
    struct stat status {};
    if (::stat(path.c_str(), &status) != 0) return path_failure("read", path);
    const auto size = static_cast<std::uint64_t>(status.st_size);
    if (offset >= size) return FilePiece{size, {}};
    const auto file = store::File::open_to_read(path);
    if (!file) return failed(file.error());
    auto bytes = file->read(offset, std::min<std::uint64_t>(length, size - offset));
    if (!bytes) return failed(bytes.error());
    return FilePiece{size, *std::move(bytes)};
  }

  Result<Listing> list(const std::string& prefix, const std::string& after, std::size_t limit) override {
    Listing listing{{}, false, bus::now().wall};
    const std::string folder = prefix.substr(0, prefix.rfind('/') + 1);
    if (auto walked = walk(folder, prefix, after, limit, listing); !walked) return failed(walked.error());
    return listing;
  }

  Result<void> remove(const std::string& key) override {
    const std::string path = path_of(key);
    if (::unlink(path.c_str()) == 0) return store::sync_directory(parent_of(path));
    if (errno == ENOENT) return {};
    return path_failure("remove", path);
  }

 private:
  std::string path_of(const std::string& key) const { return root_ + "/" + key; }

  static Result<void> create(const std::string& path) {
    if (::access(path.c_str(), F_OK) == 0) return {};
    if (auto parent = create(parent_of(path)); !parent) return parent;
    if (auto made = make_directory(path); !made) return made;
    return store::sync_directory(parent_of(path));
  }

  /// All contents are durable before the first file gets its name, so a crash leaves no partial file under a key.
  Result<void> write_and_rename(std::span<const NewObject> objects, std::vector<std::string>& temporaries) {
    std::uint64_t bytes = 0;
    std::set<std::string> folders;
    for (const auto& [key, contents] : objects) {
      bytes += contents.size;
      for (auto slash = key.find('/'); slash != std::string::npos; slash = key.find('/', slash + 1))
        folders.insert(path_of(key.substr(0, slash)));
    }
    if (auto room = check_free_space(root_, bytes); !room) return room;
    for (const std::string& folder : folders)
      if (auto made = make_directory(folder); !made) return made;
    if (auto made = make_directory(path_of("tmp")); !made) return made;
    remove_abandoned();

    for (const auto& [key, contents] : objects) {
      temporaries.push_back(path_of("tmp/" + to_hex(bus::random_bytes(kUploadIdBytes))));
      auto file = store::File::open(temporaries.back(), true, nullptr);
      if (!file) return failed(file.error());
      auto done = contents.for_each_piece([&](std::uint64_t at, BytesView piece) { return file->write(at, piece); });
      if (done) done = file->sync();
      if (!done) return done;
    }
    for (std::size_t i = 0; i < objects.size(); ++i)
      if (const std::string path = path_of(objects[i].key); ::rename(temporaries[i].c_str(), path.c_str()) != 0)
        return path_failure("write", path);
    // This includes the parents of existing folders, because another thread may have just created one.
    folders.insert(root_);
    for (const std::string& folder : folders)
      if (auto synced = store::sync_directory(folder); !synced) return synced;
    return {};
  }

  /// Removes what a process left behind when it died during a write.
  void remove_abandoned() {
    if (std::exchange(swept_, true)) return;
    if (const auto left = list("tmp/", "", kListPage))
      for (const Object& object : left->objects)
        if (left->now - object.written > kAbandonedAfter) ::unlink(path_of(object.key).c_str());
  }

  Result<void> walk(const std::string& folder, const std::string& prefix, const std::string& after, std::size_t limit,
                    Listing& listing) const {
    std::vector<std::string> keys;
    std::error_code error;
    for (fs::directory_iterator at(path_of(folder), error); !error && at != fs::directory_iterator();
         at.increment(error))
      if (auto key = folder + at->path().filename().string(); key.starts_with(prefix)) keys.push_back(std::move(key));
    if (error && error.value() != ENOENT) return path_failure("list", path_of(folder), error.value());
    std::sort(keys.begin(), keys.end());
    for (const std::string& key : keys) {
      if (listing.more) break;
      if (key <= after && !after.starts_with(key + "/")) continue;
      struct stat status {};
      if (::stat(path_of(key).c_str(), &status) != 0) {
        if (errno == ENOENT) continue;
        return path_failure("read", path_of(key));
      }
      if (S_ISDIR(status.st_mode)) {
        if (auto walked = walk(key + "/", prefix, after, limit, listing); !walked) return walked;
      } else if (listing.objects.size() == limit) {
        listing.more = true;
      } else {
        listing.objects.push_back({key, static_cast<std::uint64_t>(status.st_size), modified(status)});
      }
    }
    return {};
  }

  std::string root_;
  bool swept_ = false;
};

}  // namespace

std::unique_ptr<Backend> directory_backend(std::string path) {
  return std::make_unique<DirectoryBackend>(std::move(path));
}

Result<void> check_free_space(const std::string& path, std::uint64_t bytes) {
  struct statvfs disk {};
  if (::statvfs(path.c_str(), &disk) != 0) return path_failure("use", path);
  const std::uint64_t reserved = std::min<std::uint64_t>(kReservedBytes, disk.f_blocks * disk.f_frsize / 10);
  if (bytes <= kMarkerBytes || disk.f_bavail * disk.f_frsize >= reserved + bytes) return {};
  return fail(ErrorCode::io, "the disk of " + path + " is nearly full, and its last " +
                                 std::to_string(reserved >> 20U) +
                                 " MiB are kept for bids. Free some space, or run gavel files clean");
}

}  // namespace gavel::files
