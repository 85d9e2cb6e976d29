#include "common/base/duration_text.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <optional>
#include <string>
#include <utility>

namespace gavel {
namespace {

/// Takes the unit off the front; seconds if there is none, 0 if it is unknown.
Duration take_unit(std::string_view& text) {
  constexpr std::array<std::pair<std::string_view, Duration>, 5> kUnits{{{" ms msec ", 1ms},
                                                                         {" s sec secs second seconds ", 1s},
                                                                         {" m min mins minute minutes ", 1min},
                                                                         {" h hr hrs hour hours ", 1h},
                                                                         {" d day days ", 24h}}};
  if (text.empty()) return 1s;
  const std::string name(text.substr(0, text.find_first_not_of("abcdefghijklmnopqrstuvwxyz")));
  text.remove_prefix(name.size());
  for (const auto& [names, length] : kUnits)
    if (names.find(" " + name + " ") != std::string_view::npos) return length;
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

Result<Duration> read_duration(std::string_view text) {
  constexpr Duration kMost = std::chrono::hours(1'000'000'000);
  std::string_view rest = text;
  Duration sum{};
  // 1h30 may mean either.
  const bool ends_bare = !text.empty() && text.back() >= '0' && text.back() <= '9';
  if (ends_bare && text.find_first_of("smhd") != std::string_view::npos)
    return fail("the last number has no unit; write 1h30m, or 1h30s");
  do {
    const auto length = rest.empty() ? std::nullopt : take_length(rest);
    if (!length || *length > kMost - sum) return fail("not a duration; write 60s, 1m30s, 500ms, 1.5h or 3d");
    sum += *length;
  } while (!rest.empty());
  return sum;
}

}  // namespace gavel
