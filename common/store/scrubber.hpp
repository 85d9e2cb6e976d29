// Rereads the durable part of a running node's log in a background thread, at a bounded rate, to find corruption
// while the node still has the same data in memory. README.md describes the repair.
#pragma once

#include <chrono>
#include <cstdint>
#include <mutex>
#include <stop_token>
#include <string>
#include <thread>

namespace gavel::store {

class Pacer;
struct Segment;

class LogScrubber {
 public:
  /// The part of the log that recovery would read now.
  struct Range {
    std::uint64_t floor = 0;  ///< The first segment.
    std::uint64_t head = 0;   ///< The last segment, or 0 if the log is empty.
    std::uint64_t end = 0;    ///< The end of the last durable frame in the head.
  };
  struct Status {
    std::uint64_t scrubbed_bytes = 0;
    std::uint64_t corruptions = 0;      ///< The number of corrupt segments that were found.
    std::uint64_t corrupt_segment = 0;  ///< The newest corrupt segment that recovery still needs, or 0.
    std::string corruption;             ///< The file and offset of the last finding.
  };

  /// Starts the thread, which pauses for `interval` before each pass.
  LogScrubber(std::string directory, Range range, std::chrono::microseconds interval);

  /// The store calls this after each round, before it recycles a segment.
  void advance(Range range);
  void report(std::uint64_t segment, const std::string& path, std::uint64_t offset);
  Status status() const;
  std::uint64_t corrupt_segment() const;

 private:
  void scrub_log(Pacer& pacer);
  bool scrub_segment(const Segment& segment, std::uint64_t end, Pacer& pacer);

  const std::string directory_;
  mutable std::mutex mutex_;
  Range range_;
  Status status_;
  std::jthread thread_;  ///< Declared last, so that it stops first.
};

}  // namespace gavel::store
