#include "common/base/running_digest.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

namespace gavel {

struct RunningDigest::State {
  XXH3_state_t hash;
};

RunningDigest::RunningDigest() : state_(std::make_unique<State>()) {
  XXH3_INITSTATE(&state_->hash);
  XXH3_64bits_reset(&state_->hash);
}
RunningDigest::RunningDigest(const RunningDigest& other) : RunningDigest() { *this = other; }
RunningDigest& RunningDigest::operator=(const RunningDigest& other) {
  if (this != &other) XXH3_copyState(&state_->hash, &other.state_->hash);
  return *this;
}
RunningDigest::~RunningDigest() = default;

void RunningDigest::add(BytesView bytes) { XXH3_64bits_update(&state_->hash, bytes.data(), bytes.size()); }

// Zero stands for "no digest yet".
Digest RunningDigest::value() const {
  const auto hash = XXH3_64bits_digest(&state_->hash);
  return Digest{hash == 0 ? 1 : hash};
}

}  // namespace gavel
