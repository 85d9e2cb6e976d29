// Limits the rate of a background thread that scrubs files.
#pragma once

#include <chrono>
#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <stop_token>
#include <utility>

namespace gavel::store {

class Pacer {
 public:
  static constexpr std::uint64_t kBytesPerSecond = std::uint64_t{4} << 20U;
  static constexpr std::uint64_t kBurstBytes = std::uint64_t{256} << 10U;

  explicit Pacer(std::stop_token stop) : stop_(std::move(stop)) {}

  /// Returns false as soon as the thread must stop.
  bool sleep(std::chrono::microseconds duration) {
    std::unique_lock lock(mutex_);
    woken_.wait_for(lock, stop_, duration, [] { return false; });
    return !stop_.stop_requested();
  }
  /// Accounts for bytes that were read, and sleeps after each burst. Returns false if the thread must stop.
  bool spend(std::uint64_t bytes) {
    unpaid_ += bytes;
    if (unpaid_ < kBurstBytes) return !stop_.stop_requested();
    return sleep(std::chrono::microseconds(std::exchange(unpaid_, 0) * 1'000'000 / kBytesPerSecond));
  }

 private:
  std::stop_token stop_;
  std::mutex mutex_;
  std::condition_variable_any woken_;
  std::uint64_t unpaid_ = 0;
};

}  // namespace gavel::store
