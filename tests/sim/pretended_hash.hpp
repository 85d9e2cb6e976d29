// What the program's thread for passwords does (node/process/password_hashing.hpp), for worlds in which a processor's
// time is not spent: a digest stands for Argon2id.
#pragma once

#include <string>

#include "common/base/digest.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::host {

inline constexpr Duration kPretendedHashing = 60ms;

inline Hashed pretended_hash(const HashPassword& work) {
  const Bytes hash = "pretended " + std::to_string(digest_of(work.password).value);
  if (work.compare_with) return {work.id, *work.compare_with == hash, {}};
  return {work.id, false, hash};
}

}  // namespace gavel::host
