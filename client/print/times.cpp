#include "client/print/times.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <ctime>
#include <optional>
#include <string_view>
#include <utility>

#include "client/print/output.hpp"
#include "common/base/duration_text.hpp"

namespace gavel::cli {
namespace {

constexpr std::int64_t kSecond = 1'000'000;

/// Rounded down, for times before 1970: what comes from others may say any.
std::time_t seconds_of(WallTime time) {
  return static_cast<std::time_t>(time.micros / kSecond - (time.micros % kSecond < 0 ? 1 : 0));
}

std::string millis_of(WallTime time) {
  const std::string millis = std::to_string((time.micros % kSecond + kSecond) % kSecond / 1000);
  return "." + std::string(3 - millis.size(), '0') + millis;
}

std::string written(const std::tm& parts, const char* format) {
  std::array<char, 96> text{};
  return {text.data(), std::strftime(text.data(), text.size(), format, &parts)};
}

std::string here(WallTime time, const char* before, const std::string& between, const char* after) {
  const std::time_t seconds = seconds_of(time);
  std::tm parts{};
  if (::localtime_r(&seconds, &parts) == nullptr) return "invalid time";
  return written(parts, before) + between + written(parts, after);
}

/// What iso() has written.
std::optional<WallTime> read_iso(const Row& value) {
  if (!value.is_string()) return {};
  const auto& text = value.get_ref<const std::string&>();
  std::tm parts{};
  const char* rest = ::strptime(text.c_str(), "%Y-%m-%dT%H:%M:%S", &parts);
  if (rest == nullptr) return {};
  std::int64_t millis = 0;
  if (*rest == '.') std::from_chars(rest + 1, text.data() + text.size(), millis);
  return WallTime{::timegm(&parts) * kSecond + millis * 1000};
}

}  // namespace

std::string iso(WallTime time) {
  const std::time_t seconds = seconds_of(time);
  std::tm parts{};
  if (::gmtime_r(&seconds, &parts) == nullptr) return "invalid time";
  std::array<char, 96> text{};
  char* end = text.data() + std::strftime(text.data(), text.size(), "%Y-%m-%dT%H:%M:%S", &parts);
  end = std::ranges::copy(millis_of(time) + 'Z', end).out;
  return {text.data(), end};
}

std::string moment(WallTime time) { return here(time, "%Y-%m-%d %H:%M:%S", "", " %Z"); }
std::string exact_moment(WallTime time) { return here(time, "%Y-%m-%d %H:%M:%S", millis_of(time), " %Z"); }
std::string time_of_day(WallTime time) { return here(time, "%H:%M:%S", "", ""); }

std::string moment_in(const Row& value) {
  const auto time = read_iso(value);
  return time ? exact_moment(*time) : cell(value);
}

std::function<std::string(const Row&)> until_in(WallTime now) {
  return [now](const Row& value) {
    const auto end = read_iso(value);
    return end ? until(*end, now) : cell(value);
  };
}

std::string until(WallTime end, WallTime now) {
  if (end <= now) return moment(end);
  return moment(end) + ", " + print(std::max<Duration>(std::chrono::floor<std::chrono::seconds>(end - now), 1s)) +
         " left";
}

std::string print(Duration duration) {
  auto millis = duration.count() / 1000;
  if (millis < 1000) return std::to_string(millis) + "ms";
  std::string text;
  for (const auto& [unit, length] : {std::pair("h", 3'600'000), std::pair("m", 60'000), std::pair("s", 1000)}) {
    if (millis >= length) text += std::to_string(millis / length) + unit;
    millis %= length;
  }
  return text;
}

Result<Duration> parse_duration(const std::string& text) {
  const auto length = read_duration(text);
  if (!length) return fail("'" + harmless(text.substr(0, 40)) + "': " + length.error().message);
  return length;
}

}  // namespace gavel::cli
