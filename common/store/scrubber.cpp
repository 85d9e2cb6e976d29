#include "common/store/scrubber.hpp"

#include <map>
#include <utility>

#include "common/store/pacer.hpp"
#include "common/store/segment.hpp"

namespace gavel::store {

LogScrubber::LogScrubber(std::string directory, Range range, std::chrono::microseconds interval)
    : directory_(std::move(directory)), range_(range), thread_([this, interval](const std::stop_token& stop) {
        Pacer pacer(stop);
        while (pacer.sleep(interval)) scrub_log(pacer);
      }) {}

void LogScrubber::advance(Range range) {
  const std::lock_guard lock(mutex_);
  range_ = range;
  if (status_.corrupt_segment < range.floor) status_.corrupt_segment = 0;
}

// A segment below the floor may have been recycled during the read, and recovery does not need it.
void LogScrubber::report(std::uint64_t segment, const std::string& path, std::uint64_t offset) {
  const std::lock_guard lock(mutex_);
  if (segment < range_.floor || segment <= status_.corrupt_segment) return;
  status_.corrupt_segment = segment;
  status_.corruption = path + " is corrupt at offset " + std::to_string(offset);
  ++status_.corruptions;
}

LogScrubber::Status LogScrubber::status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

std::uint64_t LogScrubber::corrupt_segment() const {
  const std::lock_guard lock(mutex_);
  return status_.corrupt_segment;
}

void LogScrubber::scrub_log(Pacer& pacer) {
  Range range;
  {
    const std::lock_guard lock(mutex_);
    range = range_;
  }
  if (range.head == 0) return;
  // This fails if the store deletes a spare file meanwhile, or descriptors run out. The next pass tries again.
  const auto files = open_segments_to_read(directory_);
  if (!files || files->empty()) return;
  std::map<std::uint64_t, const Segment*> segments;
  for (const auto& file : *files) segments[file.header.segment] = &file;
  for (auto number = range.floor; number <= range.head; ++number) {
    if (!segments.contains(number)) {
      report(number, "the header of segment " + std::to_string(number) + " in " + directory_, 0);
      continue;
    }
    const auto next = segments.find(number + 1);
    if (number < range.head && next == segments.end()) continue;
    const auto end = number == range.head ? range.end : next->second->header.previous_end;
    if (!scrub_segment(*segments.at(number), end, pacer)) return;
  }
}

/// Returns false if the thread must stop.
bool LogScrubber::scrub_segment(const Segment& segment, std::uint64_t end, Pacer& pacer) {
  bool continues = true;
  segment.file.drop_cache();  // The disk is what recovery reads.
  for (std::uint64_t offset = kBlock; offset < end && continues;) {
    const auto frame = read_frame(segment, offset);
    if (!frame || !*frame) {
      report(segment.header.segment, segment.file.path(), offset);
      break;
    }
    const auto bytes = (*frame)->end() - offset;
    offset += bytes;
    {
      const std::lock_guard lock(mutex_);
      status_.scrubbed_bytes += bytes;
    }
    continues = pacer.spend(bytes);
  }
  segment.file.drop_cache();  // A direct write would have to invalidate cached pages first.
  return continues;
}

}  // namespace gavel::store
