// The hashes that stand for a link's token and for an e-mail address in the log of the people group.
#pragma once

#include <sodium.h>

#include <string>
#include <string_view>

#include "common/base/ascii.hpp"
#include "common/base/bytes.hpp"

namespace gavel::people {

inline Bytes token_hash(std::string_view token) {
  Bytes hash(crypto_generichash_BYTES, '\0');
  crypto_generichash(reinterpret_cast<unsigned char*>(hash.data()), hash.size(),
                     reinterpret_cast<const unsigned char*>(token.data()), token.size(), nullptr, 0);
  return hash;
}

/// Ignores spaces and the case of ASCII letters.
inline Bytes address_hash(std::string_view email) {
  std::string folded;
  for (const char c : email)
    if (c != ' ') folded += ascii_lower(c);
  return token_hash(folded);
}

}  // namespace gavel::people
