#include "tools/sniffer/message/moments.hpp"

#include <algorithm>
#include <chrono>
#include <limits>
#include <optional>

#include "client/print/output.hpp"
#include "common/base/numbers.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::int64_t kSecond = 1'000'000;
constexpr std::int64_t kDay = 24 * 3600 * kSecond;

/// From when until when, as exactly as it was written.
struct Written {
  std::int64_t first = 0;
  std::int64_t last = 0;
  bool with_day = false;
};

/// Exactly so many digits.
std::optional<std::int64_t> take_digits(std::string_view& rest, std::size_t count, std::int64_t most) {
  if (rest.size() < count) return std::nullopt;
  const auto value = number_in<std::int64_t>(rest.substr(0, count));
  if (!value || rest.front() == '-' || *value > most) return std::nullopt;
  rest.remove_prefix(count);
  return value;
}
bool take_mark(std::string_view& rest, char mark) {
  if (rest.empty() || rest.front() != mark) return false;
  rest.remove_prefix(1);
  return true;
}

/// "22", "22:48", "22:48:05" or "22:48:05.195852".
std::optional<Written> time_of_day(std::string_view rest) {
  const auto hour = take_digits(rest, 2, 23);
  if (!hour) return std::nullopt;
  Written written{*hour * 3600 * kSecond, 0, false};
  std::int64_t exact_to = 3600 * kSecond;
  for (const std::int64_t unit : {60 * kSecond, kSecond}) {
    if (rest.empty()) break;
    const auto value = take_mark(rest, ':') ? take_digits(rest, 2, 59) : std::nullopt;
    if (!value) return std::nullopt;
    written.first += *value * unit;
    exact_to = unit;
  }
  if (!rest.empty()) {
    if (exact_to != kSecond || !take_mark(rest, '.') || rest.empty()) return std::nullopt;
    for (; !rest.empty() && exact_to > 1; exact_to /= 10) {
      const auto digit = take_digits(rest, 1, 9);
      if (!digit) return std::nullopt;
      written.first += *digit * exact_to / 10;
    }
    if (!rest.empty()) return std::nullopt;
  }
  written.last = written.first + exact_to - 1;
  return written;
}

std::optional<Written> moment(std::string_view text) {
  if (text.find('-') == std::string_view::npos) return time_of_day(text);
  if (text.ends_with('Z')) text.remove_suffix(1);
  const auto year = take_digits(text, 4, 9999);
  const auto month = year && take_mark(text, '-') ? take_digits(text, 2, 12) : std::nullopt;
  const auto day = month && take_mark(text, '-') ? take_digits(text, 2, 31) : std::nullopt;
  if (!day) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(*year)),
                                         std::chrono::month(static_cast<unsigned>(*month)),
                                         std::chrono::day(static_cast<unsigned>(*day))};
  if (!date.ok()) return std::nullopt;
  const std::int64_t midnight = std::chrono::sys_days(date).time_since_epoch().count() * kDay;
  if (text.empty()) return Written{midnight, midnight + kDay - 1, true};
  const auto within = take_mark(text, 'T') ? time_of_day(text) : std::nullopt;
  if (!within) return std::nullopt;
  return Written{midnight + within->first, midnight + within->last, true};
}

}  // namespace

bool Moments::contains(WallTime at) const {
  const auto micros = of_any_day ? ((at.micros % kDay) + kDay) % kDay : at.micros;
  if (of_any_day && last < first) return micros >= first || micros <= last;
  return micros >= first && micros <= last;
}

Result<Moments> parse_moments(std::string_view text) {
  const auto dots = text.find("..");
  const auto from = text.substr(0, dots);
  const auto to = dots == std::string_view::npos ? from : text.substr(dots + 2);
  const auto first = moment(from);
  const auto last = moment(to);
  const bool open = from.empty() || to.empty();
  if ((!from.empty() && !first) || (!to.empty() && !last) || (from.empty() && to.empty()) ||
      (!open && first->with_day != last->with_day))
    return fail("'" + cli::harmless(std::string(text.substr(0, 60))) +
                "' is not a valid time or range; use UTC in a form such as 22:48, 22:48:05.195852, 22:48:05..22:49 or "
                "2026-11-21T16:20:00Z..");
  const bool any_day = !(first ? first : last)->with_day;
  constexpr auto kEver = std::numeric_limits<std::int64_t>::max();
  const Moments moments{first ? first->first : 0, last ? last->last : any_day ? kDay - 1 : kEver, any_day};
  if (!any_day && moments.last < moments.first)
    return fail("'" + cli::harmless(std::string(text.substr(0, 60))) + "' ends before it begins");
  return moments;
}

}  // namespace gavel::sniffer
