// What the tests of corruption share.
#pragma once

#include <catch2/catch.hpp>
#include <chrono>
#include <filesystem>
#include <fstream>
#include <functional>
#include <string>
#include <thread>

#include "common/base/random.hpp"

namespace gavel::integrity {

inline void wait_until(const std::function<bool()>& done) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(60);
  while (!done()) {
    if (std::chrono::steady_clock::now() > deadline) FAIL("the condition was not met within 60 s");
    std::this_thread::sleep_for(std::chrono::milliseconds(1));
  }
}

inline std::uint64_t below(Random& random, std::uint64_t limit) { return random.next() % limit; }

/// Flips a random bit of one byte in place.
inline void flip(const std::string& path, std::uint64_t offset, Random& random) {
  std::fstream file(path, std::ios::binary | std::ios::in | std::ios::out);
  file.seekg(static_cast<std::streamoff>(offset));
  const int byte = file.get();
  REQUIRE(file.good());
  file.seekp(static_cast<std::streamoff>(offset));
  file.put(static_cast<char>(byte ^ (1 << below(random, 8))));
}

}  // namespace gavel::integrity
