#include "node/process/disk/time_note.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <charconv>
#include <memory>
#include <system_error>
#include <utility>

#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "node/process/disk/whole_file.hpp"

namespace gavel::node {
namespace {

constexpr Duration kInterval = 2s;
constexpr std::string_view kTitle = "gavel time 1\n";

/// Always as long, as it is written over what was there.
std::string text_of(WallTime time) {
  const auto padded = [](std::uint64_t value) {
    const std::string digits = hex(value);
    return std::string(16 - digits.size(), '0') + digits + "\n";
  };
  const std::string text = std::string(kTitle) + padded(static_cast<std::uint64_t>(time.micros));
  return text + "checksum " + padded(digest_of(text).value);
}

WallTime time_in(const std::string& file) {
  const Bytes text = read_whole_file(file).value_or(Bytes());
  if (text.size() < kTitle.size()) return {};
  std::uint64_t micros = 0;
  std::from_chars(text.data() + kTitle.size(), text.data() + text.size(), micros, 16);
  const WallTime time{static_cast<std::int64_t>(micros)};
  return text == text_of(time) ? time : WallTime{};
}

}  // namespace

TimeNote::TimeNote(std::string file) : file_(std::move(file)), former_(time_in(file_)) {}

TimeNote::~TimeNote() {
  if (writing_.valid()) writing_.wait();
}

Result<void> TimeNote::begin(WallTime time) const { return write_whole_file(file_, text_of(time)); }

void TimeNote::keep(WallTime time) {
  if (kept_ <= time && time - kept_ < kInterval) return;
  write(time);
}

void TimeNote::end(WallTime time) {
  if (kept_ <= time && time - kept_ <= 2 * kInterval) write(time);
}

void TimeNote::write(WallTime time) {
  if (writing_.valid() && writing_.wait_for(0s) != std::future_status::ready) return;
  std::packaged_task task([this, text = text_of(time)](const std::stop_token& /*stop*/) {
    const int fd = ::open(file_.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC, 0644);
    if (fd < 0) return;
    static_cast<void>(!::pwrite(fd, text.data(), text.size(), 0));
    ::close(fd);
  });
  try {
    auto done = task.get_future();
    worker_.give(std::move(task));
    writing_ = std::move(done);
    kept_ = time;
  } catch (const std::system_error&) {  // no more threads: the next time, perhaps
  }
}

}  // namespace gavel::node
