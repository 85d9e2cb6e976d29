#include "client/cli/backup/house/stored_files.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <utility>

#include "client/cli/backup/house/archived_sales.hpp"
#include "client/cli/backup/unpacked_group.hpp"
#include "client/house/files/file_client.hpp"
#include "client/house/serve/backup_notes.hpp"
#include "common/bus/clock.hpp"
#include "common/store/file.hpp"

namespace gavel::cli {
namespace {

static_assert(files::kMaxFileBytes <= wire::kLargestArchivedFile);

/// A larger file is a batch of its own.
constexpr std::size_t kRestoreBatchBytes = 16U << 20U;

/// Adds the files that the groups need. Returns false if an archived sale may need others too.
bool add_needed_files(FileSource& source, const std::vector<UnpackedGroup>& groups) {
  NeededFiles needed = needed_files(groups, [&source](const files::Hash& hash) { return source.reader.read(hash); });
  source.required.merge(needed.hashes);
  bool is_certain = needed.unlisted.empty();
  for (const UnpackedGroup& group : groups) {
    if (!group.directory) continue;
    const UnpackedDirectory& metadata = *group.directory;
    for (const directory::Sale& sale : metadata.sales) {
      const auto stored = metadata.archives.find(sale.group);
      if (stored == metadata.archives.end() || !stored->second.pieces.empty()) continue;
      is_certain = false;
      if (!metadata.file_store.current || !is_given_up(source.reader, sale))
        std::cerr << serve::kMissingNote << advice_on_lost_archive(sale.id) << '\n';
    }
  }
  return is_certain;
}

bool refers_to_files(const std::vector<UnpackedGroup>& groups) {
  return std::ranges::any_of(groups, [](const UnpackedGroup& one) { return !one.files.empty(); });
}

/// With the metadata, the shop or the ledger, a backup contains the whole store. That includes the files of archived
/// sales.
bool needs_whole_store(const std::vector<UnpackedGroup>& groups) {
  return std::ranges::any_of(groups, [](const UnpackedGroup& one) {
    return one.directory ? one.directory->file_store.current.has_value()
                         : one.title() == "shop/products" || one.title() == "house/ledger";
  });
}

ClusterResult<Bytes> read_local_file(const std::vector<std::string>& stores, const files::Hash& hash) {
  for (const std::string& store : stores) {
    const auto file = store::File::open_to_read(store + "/" + files::key_of(hash));
    const auto size = file ? file->size() : Result<std::uint64_t>(0);
    if (!size || *size == 0) continue;
    auto contents = file->read(0, std::min(*size, files::kMaxFileBytes));
    if (!contents) return fail(ErrorKind::internal, contents.error().message);
    if (hash_of_file(*contents) != hash) return fail(ErrorKind::internal, file->path() + " is corrupt");
    return *std::move(contents);
  }
  return fail(ErrorKind::not_found, "file " + files::to_hex(hash) + " is not in the store");
}

/// Prints a count on stderr every few seconds.
class FileProgress {
 public:
  void show(std::size_t done, const std::string& rest) {
    if (bus::steady_now() - shown_ < 3s) return;
    shown_ = bus::steady_now();
    std::cerr << "gavel: files: " << done << rest << '\n';
  }

 private:
  TimePoint shown_ = bus::steady_now();
};

}  // namespace

FileSource files_of_cluster(const Settings& settings, StoreReader reader, const std::vector<UnpackedGroup>& groups,
                            bool is_partial) {
  FileSource source{std::move(reader)};
  source.retained = source.reader.previous().hashes();
  bool is_whole = needs_whole_store(groups);
  for (const UnpackedGroup& group : groups) {
    if (!group.directory) continue;
    const auto& store = group.directory->file_store.current;
    // A cluster that was just restored has files before it has recorded its store.
    is_whole = store || refers_to_files(groups) || !source.retained.empty();
  }
  if (!is_whole) {
    add_needed_files(source, groups);
    return source;
  }
  const auto used = FileClient(settings).used();
  if (used)
    source.required.insert(used->begin(), used->end());
  else if (!is_partial && std::ranges::any_of(groups, [](const auto& one) { return one.directory.has_value(); }))
    source.warnings.push_back("cannot tell which files are in use: " + used.error().message);
  source.optional = source.reader.list();
  // In doubt, any file of a previous backup may be the last copy of one that the house needs.
  if (!add_needed_files(source, groups) || !used || is_partial || source.reader.outage())
    source.optional.merge(source.retained);
  return source;
}

FileSource files_of_stopped_node(const UnpackedDirectory* metadata, const std::vector<UnpackedGroup>& groups,
                                 const std::vector<std::string>& previous) {
  namespace fs = std::filesystem;
  const auto reader_of = [&previous](const std::vector<std::string>& folders) {
    return StoreReader([folders](const files::Hash& hash) { return read_local_file(folders, hash); }, previous);
  };
  FileSource source{reader_of({})};
  const bool whole = metadata != nullptr && needs_whole_store(groups);
  if (!refers_to_files(groups) && !whole) return source;
  // A stopped node does not report the files that its databases refer to.
  if (whole) source.optional = source.reader.previous().hashes();
  const auto missing = [&source](const std::string& why) {
    source.warnings.push_back("the photographs and other files are missing: " + why);
    return source;
  };
  if (metadata == nullptr) return missing("this node has no metadata, which says where they are");

  std::vector<std::string> stores;
  for (const auto& location : {metadata->file_store.current, metadata->file_store.former}) {
    if (!location) continue;
    std::error_code error;
    if (location->is_s3() || !fs::is_directory(location->address, error))
      return missing("they are in " + harmless(location->address) + ", which is not a directory on this machine");
    stores.push_back(location->address);
    if (!whole) continue;
    fs::recursive_directory_iterator at(location->address, error);
    for (; !error && at != fs::recursive_directory_iterator(); at.increment(error))
      if (const auto hash = files::hash_from_hex(at->path().filename().string())) source.optional.insert(*hash);
    if (error) return missing("cannot read " + harmless(location->address) + ": " + error.message());
  }
  source.reader = reader_of(stores);
  add_needed_files(source, groups);
  return source;
}

void write_files(FileSource& source, wire::Archive& archive, const std::function<bool(const files::Hash&)>& link,
                 const std::function<void(const files::Hash&, BytesView contents)>& write) {
  archive.warnings.insert(archive.warnings.end(), source.warnings.begin(), source.warnings.end());
  const auto add = [&](const files::Hash& hash, BytesView contents) {
    write(hash, contents);
    ++archive.files;
    archive.file_bytes += contents.size();
  };
  auto all = source.optional;
  all.insert(source.required.begin(), source.required.end());
  StoreReader& reader = source.reader;
  reader.read_ahead(all);
  FileProgress progress;
  std::size_t tried = 0;
  std::size_t missing = 0;
  std::string first_cause;
  for (const files::Hash& hash : all) {
    if (interrupted())
      fail_with(Exit::interrupted, "interrupted before the backup was complete; run the command again");
    progress.show(tried++, " of " + std::to_string(all.size()));
    if (const auto size = reader.size_if_unchanged(hash); size && link(hash)) {
      ++archive.files;
      archive.file_bytes += *size;
      continue;
    }
    const bool is_needed = source.required.contains(hash);
    const auto contents = is_needed ? reader.read(hash) : reader.read_unneeded(hash);
    if (contents) {
      add(hash, *contents);
    } else if (!is_needed) {
      if (contents.error().kind == ErrorKind::internal)
        std::cerr << "gavel: skipped the corrupt file " << files::to_hex(hash) << ", which is not known to be in use\n";
    } else if (is_given_up(reader, hash)) {
      if (const Bytes waiver = waiver_for(hash); !all.contains(hash_of_file(waiver))) add(hash_of_file(waiver), waiver);
    } else if (is_bad_file(contents.error()) && missing++ == 0) {
      first_cause = contents.error().message;
    }
  }
  for (const files::Hash& hash : source.retained)
    if (!all.contains(hash) && !interrupted()) reader.previous().check_if_due(hash);
  if (const auto& outage = reader.outage())
    archive.warnings.push_back("the photographs and other files are missing, unless a previous backup had them: " +
                               outage->message);
  if (missing == 0) return;
  archive.warnings.push_back(plural(missing, "file") + " of the file store " + (missing == 1 ? "is" : "are") +
                             " missing: " + first_cause + ". For details, run: gavel files verify");
  std::cerr << serve::kMissingNote << "the file store has lost " << plural(missing, "file")
            << ", and the backup found no other copy. Run: gavel files verify\n";
}

Result<void> BackupFileCheck::operator()(BytesView hash, BytesView contents) {
  if (hash_of_file(contents) != hash)
    return fail(ErrorCode::corrupt,
                "is corrupt: file " + files::to_hex(Bytes(hash)) +
                    (contents.empty() ? " is missing. Copy it from the .files folder of another backup"
                                      : " does not match its hash. Backups share files, so take one with "
                                        "--verify-files while the cluster still runs"));
  seen_.emplace(hash);
  if (may_be_file_list(contents)) lists_.emplace(hash, contents);
  return {};
}

std::size_t BackupFileCheck::count_missing(const std::vector<UnpackedGroup>& groups) const {
  NeededFiles needed = needed_files(groups, [this](const files::Hash& hash) -> ClusterResult<Bytes> {
    if (!lists_.contains(hash)) return fail(ErrorKind::not_found, "the backup lacks the list");
    return lists_.at(hash);
  });
  std::erase_if(needed.hashes, [this](const files::Hash& hash) {
    return seen_.contains(hash) || seen_.contains(hash_of_file(waiver_for(hash)));
  });
  return needed.hashes.size();
}

std::size_t restore_files(const Settings& settings, const std::string& backup,
                          const std::optional<std::set<files::Hash>>& wanted) {
  FileClient client(settings);
  FileProgress progress;
  std::size_t restored = 0;
  std::size_t damaged = 0;
  Bytes batch;
  std::vector<std::uint64_t> sizes;
  const auto send_batch = [&] {
    if (sizes.empty()) return;
    need(client.restore_batch(batch, sizes));
    progress.show(restored += sizes.size(), " restored");
    batch.clear();
    sizes.clear();
  };
  read_archive(backup, {}, [&](BytesView hash, BytesView contents) -> Result<void> {
    if (wanted && !wanted->contains(Bytes(hash))) return {};
    if (hash_of_file(contents) != hash) {
      ++damaged;
      return {};
    }
    if (sizes.size() == files::kMaxBatchFiles || batch.size() + contents.size() > kRestoreBatchBytes) send_batch();
    batch += contents;
    sizes.push_back(contents.size());
    return {};
  });
  send_batch();
  if (damaged > 0)
    fail_with(Exit::internal, "restored " + plural(restored, "file") + ", but " + backup + " has no intact copy of " +
                                  std::to_string(damaged) +
                                  " more. To see what is still missing, run: gavel files verify");
  return restored;
}

std::string files_in(const wire::Archive& archive) {
  if (archive.file_bytes == 0) return plural(archive.files, "file");  // They are beside the backup, and were not read.
  return plural(archive.files, "file") + " (" + in_megabytes(archive.file_bytes) + ")";
}

}  // namespace gavel::cli
