#include "node/house/files/uploads.hpp"

#include <unistd.h>

#include "common/bus/clock.hpp"

namespace gavel::files {

bool Uploads::has(const Bytes& upload) {
  const std::lock_guard lock(mutex_);
  return open_.contains(upload);
}

Result<std::shared_ptr<store::File>> Uploads::open(TimePoint now, const Bytes& upload) {
  if (const auto found = open_.find(upload); found != open_.end()) {
    found->second.used = now;
    return found->second.file;
  }
  if (open_.size() >= kMaxOpen) return fail(ErrorCode::too_large, "too many uploads are in progress on this node");
  auto file = store::File::open(directory_ + "/upload-" + to_hex(bus::random_bytes(kUploadIdBytes)), true, nullptr);
  if (!file) return fail(ErrorCode::io, file.error().message);
  ::unlink(file->path().c_str());
  return (open_[upload] = {std::make_shared<store::File>(*std::move(file)), now}).file;
}

Result<void> Uploads::write(TimePoint now, const Piece& piece) {
  drop_idle(now);
  if (auto room = check_free_space(directory_, kUploadPieceBytes); !room) return room;
  // The lock covers the write, so that no piece can change a file after finish() has hashed it.
  const std::lock_guard lock(mutex_);
  const auto file = open(now, piece.upload);
  if (!file) return failed(file.error());
  return (*file)->write(piece.offset, piece.bytes);
}

Result<Contents> Uploads::finish(const Whole& whole) {
  std::shared_ptr<store::File> file;
  {
    const std::lock_guard lock(mutex_);
    if (auto found = open_.extract(whole.upload)) file = std::move(found.mapped().file);
  }
  if (!file) return fail(ErrorCode::corrupt, "this node has none of the upload's pieces; upload the file again");
  auto contents =
      Contents::of(whole.size, [file](std::uint64_t offset, std::size_t length) { return file->read(offset, length); });
  if (contents && contents->sha256 != whole.hash)
    return fail(ErrorCode::corrupt, "the uploaded pieces do not match the file's hash; upload the file again");
  return contents;
}

void Uploads::drop_idle(TimePoint now) {
  const std::lock_guard lock(mutex_);
  std::erase_if(open_, [&](const auto& one) { return now > one.second.used + kIdleLimit; });
}

}  // namespace gavel::files
