#include "node/house/files/default_store.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <filesystem>

#include "common/base/print.hpp"
#include "common/store/file.hpp"
#include "node/house/files/store.hpp"

namespace gavel::files {
namespace {

constexpr const char* kImported = "/restored";

bool path_exists(const std::string& path) { return ::access(path.c_str(), F_OK) == 0; }

}  // namespace

std::string default_store_path(const std::string& data_directory) {
  std::error_code ignored;
  auto data = std::filesystem::absolute(data_directory, ignored).lexically_normal();
  if (!data.has_filename()) data = data.parent_path();
  const std::string beside = data.string() + "-files";
  struct stat own {};
  struct stat parent {};
  const bool same_disk = ::stat(data.c_str(), &own) == 0 && ::stat(data.parent_path().c_str(), &parent) == 0 &&
                         own.st_dev == parent.st_dev;
  const bool use_beside = path_exists(beside) || (same_disk && ::access(data.parent_path().c_str(), W_OK) == 0);
  return use_beside ? beside : data.string() + "/files";
}

Result<void> import_file(const std::string& data_directory, BytesView contents) {
  const auto backend = directory_backend(default_store_path(data_directory) + kImported);
  if (auto created = backend->create(); !created) return created;
  const Contents file = Contents::of(contents);
  return backend->write(key_of(file.sha256), file);
}

Result<std::optional<Location>> set_up_default_store(const std::string& data_directory, ClusterId cluster,
                                                     bool create) {
  const std::string root = default_store_path(data_directory);
  const Location location{root + "/" + hex(cluster.value)};
  if (path_exists(root + kImported) && !path_exists(location.address)) {
    std::error_code error;
    std::filesystem::rename(root + kImported, location.address, error);
    if (error) return fail(ErrorCode::io, "cannot use the restored files in " + root + ": " + error.message());
    if (auto synced = store::sync_directory(root); !synced) return failed(synced.error());
  }
  if (!create && !path_exists(location.address)) return std::nullopt;
  if (auto problem = problem_with(location); !problem.empty()) return fail(std::move(problem));
  const auto backend = directory_backend(location.address);
  const auto prepared = Store(*backend, location).prepare(cluster, false);
  if (!prepared) return failed(prepared.error());
  return *prepared;
}

}  // namespace gavel::files
