#include "client/cli/backup/stored_files.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>
#include <memory>
#include <utility>

#include "client/cli/backup/unpacked_group.hpp"
#include "client/files/file_client.hpp"
#include "common/bus/clock.hpp"
#include "common/store/file.hpp"

namespace gavel::cli {
namespace {

static_assert(files::kMaxFileBytes <= wire::kLargestArchivedFile);

/// The files that the sales and the metadata refer to. A shop's references are in its database.
std::set<files::Hash> files_named_in(const std::vector<UnpackedGroup>& groups) {
  std::set<files::Hash> hashes;
  for (const UnpackedGroup& group : groups) hashes.insert(group.files.begin(), group.files.end());
  return hashes;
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

FileSource files_of_cluster(const Settings& settings, const std::vector<UnpackedGroup>& groups) {
  const auto client = std::make_shared<FileClient>(settings);
  FileSource source;
  source.required = files_named_in(groups);
  source.read = [client](const files::Hash& hash) -> ClusterResult<Bytes> {
    Bytes contents;
    const auto got = client->get_any(hash, [&](BytesView piece, std::uint64_t /*size*/) {
      contents += piece;
      return true;
    });
    if (!got) return fail(got.error());
    return contents;
  };
  const auto has_no_store = [](const UnpackedGroup& one) {
    return one.directory && !one.directory->file_store.current;
  };
  if (!needs_whole_store(groups) || std::ranges::any_of(groups, has_no_store)) return source;

  // The groups of the shop and archived sales name files too. One without a quorum has been reported already.
  if (const auto used = client->used()) source.required.insert(used->begin(), used->end());
  // Files move from the former store to the current one, so this order misses none.
  for (const auto store : {FileClient::Store::former, FileClient::Store::current}) {
    const auto entries = client->list(store);
    if (!entries && entries.error().kind == ErrorKind::interrupted) need(entries);
    if (!entries) return {{}, {}, {}, {"the photographs and other files are missing: " + entries.error().message}};
    for (const auto& entry : *entries) source.optional.insert(entry.hash);
  }
  return source;
}

FileSource files_of_stopped_node(const UnpackedDirectory* metadata, const std::vector<UnpackedGroup>& groups) {
  namespace fs = std::filesystem;
  FileSource source;
  source.required = files_named_in(groups);
  const bool whole = metadata != nullptr && needs_whole_store(groups);
  if (source.required.empty() && !whole) return source;
  const auto missing = [](const std::string& why) {
    return FileSource{{}, {}, {}, {"the photographs and other files are missing: " + why}};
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
  source.read = [stores](const files::Hash& hash) { return read_local_file(stores, hash); };
  return source;
}

void write_files(const FileSource& source, ArchiveFile& out, wire::Archive& archive,
                 const wire::TakeFile& write_beside) {
  archive.warnings.insert(archive.warnings.end(), source.warnings.begin(), source.warnings.end());
  auto all = source.optional;
  all.insert(source.required.begin(), source.required.end());
  FileProgress progress;
  std::size_t tried = 0;
  std::size_t missing = 0;
  std::string first_cause;
  for (const files::Hash& hash : all) {
    if (interrupted())
      fail_with(Exit::interrupted, "interrupted before the backup was complete; run the command again");
    progress.show(tried++, " of " + std::to_string(all.size()));
    const auto contents = source.read(hash);
    if (contents) {
      if (write_beside)
        if (const auto written = write_beside(hash, *contents); !written)
          fail_with(Exit::internal, written.error().message);
      out.add_file(hash, write_beside ? BytesView() : BytesView(*contents));
      ++archive.files;
      archive.file_bytes += contents->size();
      continue;
    }
    const ErrorKind kind = contents.error().kind;
    if (kind == ErrorKind::interrupted) need(contents);
    if (kind == ErrorKind::not_found && !source.required.contains(hash)) continue;
    if (missing++ == 0) first_cause = contents.error().message;
    if (kind == ErrorKind::not_found || kind == ErrorKind::internal) continue;
    missing += all.size() - tried;  // The store is unavailable, and each further file would take a timeout.
    break;
  }
  if (missing > 0)
    archive.warnings.push_back(plural(missing, "file") + " of the file store " + (missing == 1 ? "is" : "are") +
                               " missing: " + first_cause + ". For details, run: gavel files verify");
}

Result<void> check_file(BytesView hash, BytesView contents) {
  if (hash_of_file(contents) == hash) return {};
  return fail(ErrorCode::corrupt, "is corrupt: file " + files::to_hex(Bytes(hash)) + " does not match its hash");
}

std::size_t restore_files(const Settings& settings, const std::string& backup,
                          const std::optional<std::set<files::Hash>>& wanted) {
  FileClient client(settings);
  FileProgress progress;
  std::size_t restored = 0;
  read_archive(backup, {}, [&](BytesView hash, BytesView contents) -> Result<void> {
    if (wanted && !wanted->contains(Bytes(hash))) return {};
    if (auto checked = check_file(hash, contents); !checked) return checked;
    need(client.restore(contents));
    progress.show(++restored, " restored");
    return {};
  });
  return restored;
}

std::string files_in(const wire::Archive& archive) {
  if (archive.file_bytes == 0) return plural(archive.files, "file");  // They are beside the backup, and were not read.
  return plural(archive.files, "file") + " (" + in_megabytes(archive.file_bytes) + ")";
}

}  // namespace gavel::cli
