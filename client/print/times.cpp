#include "client/print/times.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <ctime>
#include <optional>
#include <string_view>
#include <utility>

#include "client/print/output.hpp"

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
  if (::localtime_r(&seconds, &parts) == nullptr) return "at no time";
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
  if (::gmtime_r(&seconds, &parts) == nullptr) return "at no time";
  return written(parts, "%Y-%m-%dT%H:%M:%S") + millis_of(time) + "Z";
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

namespace {

/// Takes the unit off the front; seconds if there is none, 0 if it is unknown.
Duration take_unit(std::string_view& text) {
  constexpr std::array<std::pair<std::string_view, Duration>, 5> kUnits{
      {{"ms", 1ms}, {"s", 1s}, {"m", 1min}, {"h", 1h}, {"d", 24h}}};
  if (text.empty()) return 1s;
  for (const auto& [name, length] : kUnits) {
    if (!text.starts_with(name)) continue;
    text.remove_prefix(name.size());
    return length;
  }
  return {};
}

/// How long "1.5" of a unit is, to the microsecond; takes the number off the front. Nothing: there is none.
std::optional<Duration> take_length(std::string_view& text) {
  constexpr std::int64_t kMost = 1'000'000'000;
  std::int64_t whole = 0;
  const auto read = std::from_chars(text.data(), text.data() + text.size(), whole);
  if (read.ec != std::errc() || text.front() == '-' || whole > kMost) return {};
  text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
  std::string_view decimals;
  if (!text.empty() && (text.front() == '.' || text.front() == ',')) {
    decimals = text.substr(1, std::min(text.find_first_not_of("0123456789", 1), text.size()) - 1);
    if (decimals.empty()) return {};
    text.remove_prefix(decimals.size() + 1);
  }
  const Duration unit = take_unit(text);
  if (unit == Duration{} || whole >= Duration::max() / unit) return {};
  Duration length = whole * unit;
  Duration tenth = unit / 10;
  for (const char digit : decimals) {
    length += (digit - '0') * tenth;
    tenth /= 10;
  }
  return length;
}

}  // namespace

Result<Duration> parse_duration(const std::string& text) {
  constexpr Duration kMost = std::chrono::hours(1'000'000'000);
  std::string_view rest = text;
  Duration sum{};
  // 1h30 may mean either.
  const bool ends_bare = !text.empty() && text.back() >= '0' && text.back() <= '9';
  if (ends_bare && text.find_first_of("smhd") != std::string::npos)
    return fail("'" + harmless(text.substr(0, 40)) + "': the last number has no unit; write 1h30m, or 1h30s");
  do {
    const auto length = rest.empty() ? std::nullopt : take_length(rest);
    if (!length || *length > kMost - sum)
      return fail("'" + harmless(text.substr(0, 40)) + "': not a duration; write 60s, 1m30s, 500ms, 1.5h or 3d");
    sum += *length;
  } while (!rest.empty());
  return sum;
}

}  // namespace gavel::cli
