// Computes a digest incrementally.
#pragma once

#include <memory>

#include "common/base/digest.hpp"

namespace gavel {

class RunningDigest {
 public:
  RunningDigest();
  RunningDigest(const RunningDigest& other);
  RunningDigest& operator=(const RunningDigest& other);
  ~RunningDigest();

  void add(BytesView bytes);
  /// Equals digest_of() of all added bytes, concatenated.
  Digest value() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace gavel
