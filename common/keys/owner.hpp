// Names the owner of a client's sessions. Whoever includes this header links libsodium.
#pragma once

#include <sodium.h>

#include "common/base/bytes.hpp"

namespace gavel::keys {

/// Hashes a client's key and secret into the owner ID of its sessions. Either may be empty. The ID is stored in the log
/// and in every replica, so it must not reveal them.
inline Bytes owner_of(BytesView key, BytesView secret) {
  const auto raw = [](BytesView bytes) { return reinterpret_cast<const unsigned char*>(bytes.data()); };
  Bytes word(crypto_generichash_BYTES_MIN, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(word.data()), word.size(), raw(secret), secret.size(), raw(key),
                     key.size());
  return word;
}

}  // namespace gavel::keys
