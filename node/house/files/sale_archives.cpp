#include "node/house/files/sale_archives.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "common/base/digest.hpp"
#include "common/store/file.hpp"

namespace gavel::files {

Result<Bytes> read_verified(Store& store, const Hash& hash) {
  Bytes whole;
  for (bool more = true; more;) {
    const auto piece = store.read(hash, whole.size());
    if (!piece) return fail(piece.error().message);
    whole += piece->bytes;
    more = !piece->bytes.empty() && whole.size() < piece->size;
  }
  if (Contents::of(whole).sha256 != hash) return fail("file " + to_hex(hash) + " is corrupt");
  return whole;
}

Result<FilePiece> read_own_archive(const std::string& data_directory, const ExportArchive& request) {
  const std::string path = data_directory + "/archive/" + request.sale + ".gavel";
  if (std::error_code error; data_directory.empty() || (!std::filesystem::exists(path, error) && !error))
    return fail(ErrorCode::not_found, "this node has no archive of sale " + request.sale);
  const auto file = store::File::open_to_read(path);
  if (!file) return fail(ErrorCode::io, file.error().message);
  const auto size = file->size();
  if (!size) return fail(ErrorCode::io, size.error().message);
  auto bytes = file->read(std::min(request.offset, *size), kReadPieceBytes);
  if (!bytes) return fail(ErrorCode::io, bytes.error().message);
  return FilePiece{*size, *std::move(bytes)};
}

Result<bool> ArchivedFiles::contains(Store& store, const std::vector<Hash>& file_lists, const Hash& hash) {
  if (file_lists != file_lists_) {
    std::vector<std::uint64_t> digests;
    for (const Hash& name : file_lists) {
      const auto list = read_verified(store, name);
      if (!list)
        return fail(ErrorCode::io, "cannot check the photographs of archived sales: " + list.error().message +
                                       ". Run: gavel files verify");
      for (std::size_t at = 0; at < list->size(); at += kHashBytes)
        digests.push_back(digest_of(BytesView(*list).substr(at, kHashBytes)).value);
    }
    std::ranges::sort(digests);
    digests_ = std::move(digests);
    file_lists_ = file_lists;
  }
  return std::ranges::binary_search(digests_, digest_of(hash).value);
}

}  // namespace gavel::files
