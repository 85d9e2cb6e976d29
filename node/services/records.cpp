#include "node/services/records.hpp"

#include <limits>

#include "common/base/check.hpp"

namespace gavel {
namespace {
constexpr std::size_t kLengthBytes = 4;
}  // namespace

Bytes record_header(std::size_t length) {
  GAVEL_CHECK(length <= std::numeric_limits<std::uint32_t>::max(), "a snapshot's record fits its length");
  Bytes header;
  for (std::size_t i = 0; i < kLengthBytes; ++i) header += static_cast<char>((length >> (8 * i)) & 0xffU);
  return header;
}

void append_record(Bytes& out, BytesView record) {
  out += record_header(record.size());
  out += record;
}

Result<BytesView> RecordReader::next() {
  if (rest_.size() < kLengthBytes) return fail("the snapshot is truncated: a record is missing");
  std::size_t length = 0;
  for (std::size_t i = 0; i < kLengthBytes; ++i)
    length |= static_cast<std::size_t>(static_cast<unsigned char>(rest_[i])) << (8 * i);
  if (rest_.size() - kLengthBytes < length) return fail("the snapshot is truncated within a record");
  const BytesView record = rest_.substr(kLengthBytes, length);
  rest_.remove_prefix(kLengthBytes + length);
  return record;
}

}  // namespace gavel
