// What reads bytes from outside and is no codec of messages: names, key files, backups, the proofs in a beacon, and the
// sniffer's search for secrets.
#include <cstddef>
#include <cstdint>

#include "common/base/check.hpp"
#include "common/keys/key_text.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/key_messages.hpp"
#include "node/access/likeness.hpp"
#include "tools/sniffer/capture/secrets.hpp"

namespace gavel {
namespace {

void read_as_anything(const Bytes& bytes) {
  GAVEL_CHECK(!access::likeness_of(bytes).empty(), "every name looks like something");

  const auto key = keys::parse_key(bytes);
  GAVEL_CHECK(key ? keys::parse_key(keys::text_of(*key)).has_value() : !key.error().message.empty(),
              "a key is read back, or refused in words");

  const auto archive = wire::unpack_archive(bytes);
  GAVEL_CHECK(archive || !archive.error().message.empty(), "a backup is read, or refused in words");

  wire::Beacon beacon;
  beacon.authenticator = bytes;
  GAVEL_CHECK(wire::signed_introduction_in(beacon).proofs.size() <= bytes.size(), "each proof takes bytes");

  GAVEL_CHECK(sniffer::without_secrets(bytes).value_or(bytes).size() == bytes.size(), "a frame keeps its length");
}

}  // namespace
}  // namespace gavel

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer's name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* bytes, std::size_t size) {
  gavel::read_as_anything(gavel::Bytes(reinterpret_cast<const char*>(bytes), size));
  return 0;
}
