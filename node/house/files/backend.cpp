#include "node/house/files/backend.hpp"

#include <openssl/evp.h>

#include <algorithm>
#include <utility>

#include "common/base/check.hpp"

namespace gavel::files {
namespace {

class Checksum {
 public:
  explicit Checksum(const EVP_MD* algorithm) {
    GAVEL_CHECK(context_ && EVP_DigestInit_ex(context_.get(), algorithm, nullptr) == 1, "OpenSSL has SHA-256 and MD5");
  }
  void add(BytesView bytes) { EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()); }
  Bytes finish() {
    Bytes sum(EVP_MAX_MD_SIZE, '\0');
    unsigned size = 0;
    EVP_DigestFinal_ex(context_.get(), reinterpret_cast<unsigned char*>(sum.data()), &size);
    sum.resize(size);
    return sum;
  }

 private:
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context_{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

}  // namespace

Result<Contents> Contents::of(std::uint64_t size, Read read) {
  Contents contents{size, std::move(read), {}, {}};
  Checksum sha256(EVP_sha256());
  Checksum md5(EVP_md5());
  const auto summed = contents.for_each_piece([&](std::uint64_t /*offset*/, BytesView piece) -> Result<void> {
    sha256.add(piece);
    md5.add(piece);
    return {};
  });
  if (!summed) return failed(summed.error());
  contents.sha256 = sha256.finish();
  contents.md5 = md5.finish();
  return contents;
}

Contents Contents::of(BytesView bytes) {
  return *of(bytes.size(), [bytes](std::uint64_t offset, std::size_t length) -> Result<Bytes> {
    return Bytes(bytes.substr(offset, length));
  });
}

Result<void> Contents::for_each_piece(const std::function<Result<void>(std::uint64_t, BytesView)>& take) const {
  for (std::uint64_t offset = 0; offset < size;) {
    const auto piece = read(offset, std::min<std::uint64_t>(kUploadPieceBytes, size - offset));
    if (!piece) return failed(piece.error());
    if (piece->empty()) return fail(ErrorCode::corrupt, "the file is shorter than announced");
    if (auto taken = take(offset, *piece); !taken) return taken;
    offset += piece->size();
  }
  return {};
}

Result<void> Backend::write_all(std::span<const NewObject> objects) {
  for (const NewObject& object : objects)
    if (auto written = write(object.key, object.contents); !written) return written;
  return {};
}

}  // namespace gavel::files
