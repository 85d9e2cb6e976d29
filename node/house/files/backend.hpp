// Named objects in a directory or an S3 bucket. Every function blocks. A finished write or removal is durable, and
// visible to every later read and listing.
#pragma once

#include <functional>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/wire/file_messages.hpp"

namespace gavel::files {

/// Bytes that are read in pieces, with their checksums.
struct Contents {
  using Read = std::function<Result<Bytes>(std::uint64_t offset, std::size_t length)>;
  std::uint64_t size = 0;
  Read read;
  Hash sha256;
  Bytes md5;

  static Result<Contents> of(std::uint64_t size, Read read);
  /// The bytes must outlive the result.
  static Contents of(BytesView bytes);
  /// Calls `take` with each piece, in order.
  Result<void> for_each_piece(const std::function<Result<void>(std::uint64_t offset, BytesView piece)>& take) const;
};

struct NewObject {
  std::string key;
  Contents contents;
};

struct Object {
  std::string key;
  std::uint64_t size = 0;
  WallTime written;
};
struct Listing {
  std::vector<Object> objects;  ///< Ordered by key.
  bool more = false;
  WallTime now;  ///< By the same clock as `written`.
};

class Backend {
 public:
  virtual ~Backend() = default;

  /// Creates the directory or the bucket if it does not exist.
  virtual Result<void> create() = 0;
  /// Replaces the object atomically.
  virtual Result<void> write(const std::string& key, const Contents& contents) = 0;
  /// Replaces each object atomically. After a failure, any of them may have been written.
  virtual Result<void> write_all(std::span<const NewObject> objects);
  /// Fails with ErrorCode::not_found if there is no such object.
  virtual Result<FilePiece> read(const std::string& key, std::uint64_t offset, std::size_t length) = 0;
  virtual Result<Listing> list(const std::string& prefix, const std::string& after, std::size_t limit) = 0;
  /// Succeeds if there is no such object.
  virtual Result<void> remove(const std::string& key) = 0;
};

std::unique_ptr<Backend> directory_backend(std::string path);

/// Fails if writing `bytes` more would leave too little space for a log on the same file system.
Result<void> check_free_space(const std::string& path, std::uint64_t bytes);

inline tl::unexpected<Error> failed(const Error& error) { return tl::unexpected<Error>(error); }

}  // namespace gavel::files
