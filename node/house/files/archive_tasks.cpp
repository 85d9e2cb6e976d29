// The TaskRunner's functions that load an archived sale, and that put one into the file store.
#include <set>

#include "node/host/archive_task.hpp"
#include "node/host/service_machine.hpp"
#include "node/house/files/task_runner.hpp"

namespace gavel::files {
namespace {

Result<Bytes> whole_own_archive(const std::string& data_directory, const std::string& sale) {
  for (Bytes whole;;) {
    const auto piece = read_own_archive(data_directory, {sale, whole.size()});
    if (!piece) return failed(piece.error());
    whole += piece->bytes;
    if (piece->bytes.empty() || whole.size() >= piece->size) return whole;
  }
}

Result<host::OpenedArchive> open_if_read(const host::ArchiveTask& task, const Result<Bytes>& bytes) {
  if (!bytes) return failed(bytes.error());
  auto opened = task.open(*bytes);
  if (!opened) opened.error().message.insert(0, "its archive ");
  return opened;
}

Result<Hash> put_and_verify(Store& store, BytesView bytes) {
  const Contents contents = Contents::of(bytes);
  const auto stored = store.put(contents);
  if (!stored) return fail(ErrorCode::io, stored.error().message);
  if (!*stored) return fail(ErrorCode::io, "a clean-up is removing an earlier copy");
  if (const auto read = read_verified(store, contents.sha256); !read) return failed(read.error());
  return contents.sha256;
}

Bytes file_list_of(const host::ServiceMachine& machine) {
  std::set<Hash> hashes;
  machine.for_each_file([&hashes](const Hash& hash) { hashes.insert(hash); });
  Bytes list;
  for (const Hash& hash : hashes) list += hash;
  return list;
}

}  // namespace

Result<Bytes> TaskRunner::read_stored_archive(const host::FileTask& task) {
  const host::ArchiveTask& archive = *task.archive;
  if (archive.known.pieces.empty() || task.store.address.empty())
    return fail(ErrorCode::not_found, "it is not in the file store");
  if (const auto checked = store_at(task.store).check(); !checked) return failed(checked.error());
  Bytes whole;
  for (const Hash& hash : archive.known.pieces) {
    const auto read_from = [&](const Location& location) {
      Store store = store_at(location);
      return read_verified(store, hash);
    };
    auto piece = read_from(task.store);
    if (!piece && task.former) piece = read_from(*task.former);
    if (!piece) return piece;
    whole += *piece;
  }
  return whole;
}

Result<host::OpenedArchive> TaskRunner::load_archive(const host::FileTask& task) {
  // The node's own copy is faster to read, and does not depend on the store.
  auto own = open_if_read(*task.archive, whole_own_archive(paths_.data_directory, task.archive->known.sale));
  if (own && own->record.revision >= task.archive->known.revision) return own;
  return open_if_read(*task.archive, read_stored_archive(task));
}

Result<host::OpenedArchive> TaskRunner::store_archive(const host::FileTask& task) {
  if (const auto checked = store_at(task.store).check(); !checked) return failed(checked.error());
  auto bytes = read_stored_archive(task);
  if (!bytes)
    bytes =
        task.archive->pack ? task.archive->pack() : whole_own_archive(paths_.data_directory, task.archive->known.sale);
  auto opened = open_if_read(*task.archive, bytes);
  if (!opened) return opened;
  if (opened->record.revision < task.archive->known.latest)
    return fail(ErrorCode::not_found, "this node's copy lacks the latest moves");
  Store store = store_at(task.store);
  for (std::size_t at = 0; at < bytes->size(); at += directory::kArchivePieceBytes) {
    const auto hash = put_and_verify(store, BytesView(*bytes).substr(at, directory::kArchivePieceBytes));
    if (!hash) return failed(hash.error());
    opened->record.pieces.push_back(*hash);
  }
  if (const Bytes list = file_list_of(*opened->machine); !list.empty()) {
    const auto hash = put_and_verify(store, list);
    if (!hash) return failed(hash.error());
    opened->record.file_list = *hash;
  }
  opened->machine.reset();
  return opened;
}

}  // namespace gavel::files
