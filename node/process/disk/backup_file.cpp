#include "node/process/disk/backup_file.hpp"

#include <sqlite3.h>

#include <chrono>
#include <filesystem>
#include <map>
#include <optional>
#include <utility>

#include "common/base/print.hpp"
#include "common/database/state_database.hpp"
#include "common/store/file.hpp"
#include "common/wire/archive_stream.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/services/kinds.hpp"
#include "node/core/database_check.hpp"
#include "node/host/database_machine.hpp"
#include "node/house/files/default_store.hpp"
#include "node/shop/rejoined.hpp"
#include "node/survivor/linked_files.hpp"
#include "node/survivor/stored_level.hpp"

namespace gavel::node {
namespace {

constexpr auto kTellAgain = std::chrono::seconds(5);

/// Whether the machine is at fault, and not the contents of the database.
bool is_local_failure(const SQLite::Exception& error) {
  const int code = error.getErrorCode();
  return code == SQLITE_FULL || code == SQLITE_IOERR || code == SQLITE_NOMEM || code == SQLITE_CANTOPEN ||
         code == SQLITE_READONLY || code == SQLITE_PERM;
}

/// Databases on their way from a backup to a data directory.
class Databases {
 public:
  Databases(std::string directory, const std::function<void(const std::string&)>& tell)
      : directory_(std::move(directory)), tell_(tell) {}
  Databases(const Databases&) = delete;
  Databases& operator=(const Databases&) = delete;
  ~Databases() {
    std::error_code ignored;
    if (!keeps_)
      for (const auto& [group, path] : paths_) std::filesystem::remove(path, ignored);
  }

  Result<void> take(const wire::ArchivedGroup& group, std::uint64_t offset, BytesView piece) {
    if (offset == 0)
      if (auto begun = begin(group); !begun) return begun;
    if (auto written = file_.write(offset, piece); !written) return written;
    const auto upto = offset + piece.size();
    if (upto == group.database) return file_.sync();
    if (const auto now = std::chrono::steady_clock::now(); now - told_ >= kTellAgain) {
      told_ = now;
      tell_("restoring the database of group " + print(group.group) + ": " + std::to_string(upto >> 20U) + " of " +
            std::to_string(group.database >> 20U) + " MiB");
    }
    return {};
  }

  /// Each is what its group's state names, and they fit to each other.
  Result<void> finish(const wire::Archive& archive) {
    std::map<ServiceKind, std::string> by_service;
    for (const auto& group : archive.groups) {
      if (group.database == 0) continue;
      const auto snapshot = wire::snapshot_in(group);
      if (!snapshot) return tl::unexpected<Error>(snapshot.error());
      const auto& path = paths_.at(group.group);
      if (auto checked = host::check_database(*snapshot, path); !checked) {
        if (checked.error().code == ErrorCode::io) return checked;
        return fail(ErrorCode::corrupt, "is corrupt: the database of group " + print(group.group) +
                                            " failed verification: " + checked.error().message);
      }
      by_service[static_cast<ServiceKind>(snapshot->service)] = path;
    }
    if (by_service.contains(ServiceKind::products) && by_service.contains(ServiceKind::customers))
      if (auto joined = join(by_service[ServiceKind::products], by_service[ServiceKind::customers]); !joined)
        return joined;
    if (!paths_.empty())
      if (auto synced = store::sync_directory(directory_); !synced) return synced;
    keeps_ = true;
    return {};
  }

 private:
  Result<void> begin(const wire::ArchivedGroup& group) {
    if (directory_.empty()) return fail("contains the shop's databases, which need a disk; remove --durability memory");
    const auto path = database::StateDatabase::backup_path(directory_, host::database_name(group.group));
    paths_[group.group] = path;
    std::error_code ignored;
    std::filesystem::remove(path, ignored);
    auto file = store::File::open(path, true, nullptr);
    if (!file) return tl::unexpected<Error>(file.error());
    file_ = *std::move(file);
    told_ = std::chrono::steady_clock::now();
    return {};
  }
  Result<void> join(const std::string& products, const std::string& customers) {
    try {
      if (const auto again = shop::record_again(products, customers); again > 0)
        tell_(std::to_string(again) + " purchases made during the backup were added to the buyers' histories");
    } catch (const SQLite::Exception& error) {
      if (is_local_failure(error))
        return fail(ErrorCode::io, directory_ + ": cannot restore the shop's databases: " + error.what());
      return fail(ErrorCode::corrupt, "is corrupt: the shop's databases are unusable: " + std::string(error.what()));
    }
    return {};
  }

  std::string directory_;
  const std::function<void(const std::string&)>& tell_;
  std::map<GroupId, std::string> paths_;
  store::File file_;
  std::chrono::steady_clock::time_point told_;
  bool keeps_ = false;
};

/// The files of the file store on their way from a backup to the default store.
class StoredFiles {
 public:
  StoredFiles(std::string directory, const std::function<void(const std::string&)>& tell)
      : directory_(std::move(directory)), tell_(tell) {}

  Result<void> take(BytesView hash, BytesView contents) {
    if (directory_.empty()) return fail("contains photographs, which need a disk; remove --durability memory");
    if (files::Contents::of(contents).sha256 != hash)
      return fail(ErrorCode::corrupt, "is corrupt: file " + files::to_hex(Bytes(hash)) + " does not match its hash");
    if (auto imported = files::import_file(directory_, contents); !imported)
      return fail(ErrorCode::io, "cannot restore the backup's files: " + imported.error().message);
    ++count_;
    if (const auto now = std::chrono::steady_clock::now(); now - told_ >= kTellAgain) {
      told_ = now;
      tell_("restoring the file store: " + std::to_string(count_) + " files so far");
    }
    return {};
  }

 private:
  std::string directory_;
  const std::function<void(const std::string&)>& tell_;
  std::uint64_t count_ = 0;
  std::chrono::steady_clock::time_point told_ = std::chrono::steady_clock::now();
};

/// An I/O error names its own file, which may be in the data directory. Any other error is about the backup.
tl::unexpected<Error> about_backup(const std::string& path, const Error& error) {
  return fail(error.code, error.code == ErrorCode::io ? error.message : path + ": " + error.message);
}

}  // namespace

Result<wire::Archive> read_backup(const std::string& path, const std::string& directory,
                                  const std::function<void(const std::string& note)>& tell) {
  const auto file = store::File::open_to_read(path);
  if (!file) return tl::unexpected<Error>(file.error());
  Databases databases(directory, tell);
  StoredFiles stored_files(directory, tell);
  std::uint64_t lost = 0;
  std::uint64_t at = 0;
  auto archive = wire::read_archive(
      [&file, &at](std::size_t most) {
        auto next = file->read(at, most);
        if (next) at += next->size();
        return next;
      },
      [&databases](const auto& group, std::uint64_t offset, BytesView piece) {
        return databases.take(group, offset, piece);
      },
      [&](BytesView hash, BytesView contents) {
        if (!contents.empty()) return stored_files.take(hash, contents);
        auto taken = survivor::read_linked_file(path, hash).and_then([&](const Bytes& linked) {
          return stored_files.take(hash, linked);
        });
        // All backups share this copy, so its loss must not prevent the restore.
        if (taken || taken.error().code != ErrorCode::corrupt) return taken;
        ++lost;
        return Result<void>();
      });
  if (!archive) return about_backup(path, archive.error());
  if (const auto ours = survivor::require_cluster_backup(*archive, path); !ours)
    return tl::unexpected<Error>(ours.error());
  if (const auto known = survivor::require_known_level(survivor::stored_level(*archive), path); !known)
    return tl::unexpected<Error>(known.error());
  if (auto finished = databases.finish(*archive); !finished) return about_backup(path, finished.error());
  archive->files -= lost;
  if (lost > 0)
    archive->warnings.push_back("missing or corrupt files: " + std::to_string(lost) +
                                ". To see what uses them, run: gavel files verify");
  if (archive->files > 0)
    tell("restored " + std::to_string(archive->files) + " files to " + files::default_store_path(directory));
  for (const std::string& warning : archive->warnings) tell("the backup is partial: " + warning);
  return archive;
}

}  // namespace gavel::node
