#include "client/print/zones.hpp"

#include <unistd.h>

#include <array>
#include <chrono>
#include <cstring>
#include <ctime>
#include <optional>
#include <stdexcept>
#include <string_view>

#include "client/print/output.hpp"

// libstdc++ reads its time zones from this folder. conda-forge's build would otherwise use a compiled-in copy, which
// updates of the system never correct.
namespace __gnu_cxx {  // NOLINT(bugprone-reserved-identifier): libstdc++ chose the name
const char* zoneinfo_dir_override() { return "/usr/share/zoneinfo"; }
}  // namespace __gnu_cxx

namespace gavel::cli {
namespace {

std::string zone_file() { return std::string(__gnu_cxx::zoneinfo_dir_override()) + "/tzdata.zi"; }

/// Without the file, libstdc++ would silently use its compiled-in copy too.
bool has_zones() {
  static const bool kExists = ::access(zone_file().c_str(), R_OK) == 0;
  return kExists;
}

const std::chrono::time_zone* zone_named(const std::string& name) {
  if (name.empty() || !has_zones()) return nullptr;
  try {
    return std::chrono::locate_zone(name);
  } catch (const std::runtime_error&) {
    return nullptr;
  }
}

std::string as_offset(std::chrono::seconds offset) {
  const auto minutes = std::abs(offset.count()) / 60;
  return (offset.count() < 0 ? "-" : "+") +
         std::to_string(10'000 + minutes / 60 * 100 + minutes % 60).substr(1).insert(2, ":");
}

/// Skips a fraction of a second. Returns the remaining text, or null after an error.
const char* read_whole_seconds(const char* text, std::tm& parts) {
  const char* rest = ::strptime(text, ":%S ", &parts);
  if (!rest || *rest != '.') return rest;
  rest += 1 + std::strspn(rest + 1, "0123456789");
  return rest + std::strspn(rest, " ");
}

/// Reads "+01:00", "UTC", or the abbreviation that the zone uses at that local time. Other abbreviations are ambiguous.
std::optional<std::chrono::seconds> read_utc_offset(const std::string& text, const std::string& zone,
                                                    std::chrono::seconds local) {
  std::tm parts{};
  if (const char* rest = ::strptime(text.c_str(), "%z ", &parts); text == "UTC" || (rest && *rest == '\0'))
    return std::chrono::seconds(parts.tm_gmtoff);
  const auto* named = zone_named(zone);
  if (!named) return {};
  const auto found = named->get_info(std::chrono::local_seconds(local));
  if (found.first.abbrev == text) return found.first.offset;
  if (found.second.abbrev == text) return found.second.offset;
  return {};
}

}  // namespace

Result<void> check_zone(const std::string& zone) {
  if (zone_named(zone)) return {};
  if (!has_zones()) return fail("cannot read the time zones in " + zone_file() + "; install the package tzdata");
  return fail("unknown time zone '" + harmless(zone.substr(0, 64)) + "'; use a name such as Europe/Berlin or UTC");
}

Result<WallTime> parse_time(const std::string& text, const std::string& zone) {
  const std::string shown = "'" + harmless(text.substr(0, 40)) + "'";
  std::tm parts{};
  const char* rest = ::strptime(text.c_str(), "%Y-%m-%d", &parts);
  if (rest) rest = ::strptime(*rest == 'T' ? rest + 1 : rest, " %H:%M ", &parts);
  if (rest && *rest == ':') rest = read_whole_seconds(rest, parts);
  const int day = parts.tm_mday;
  const std::chrono::seconds local(::timegm(&parts));
  const auto offset = rest && *rest != '\0' ? read_utc_offset(rest, zone, local) : std::nullopt;
  if (!rest || (*rest != '\0' && !offset) || parts.tm_mday != day || parts.tm_year < 100)
    return fail(shown + " is not a valid time; use the form \"2026-12-20 18:00\"");
  if (offset) return WallTime{} + (local - *offset);
  if (zone.empty())
    return fail(
        "no time zone is set; run gavel cluster settings --zone Europe/Berlin, or add an offset such as +01:00");
  if (auto known = check_zone(zone); !known) return fail(known.error().message);
  const auto found = zone_named(zone)->get_info(std::chrono::local_seconds(local));
  if (found.result == std::chrono::local_info::nonexistent)
    return fail(shown + " does not exist in " + zone + ": the clocks go forward at that time");
  if (found.result == std::chrono::local_info::ambiguous)
    return fail(shown + " occurs twice in " + zone + ": add " + as_offset(found.first.offset) + " for the first, or " +
                as_offset(found.second.offset) + " for the second");
  return WallTime{} + (local - found.first.offset);
}

std::string moment_at(WallTime time, const std::string& zone) {
  const std::chrono::seconds since(time.micros / 1'000'000);
  const auto* named = zone_named(zone);
  const auto rule =
      named ? named->get_info(std::chrono::sys_seconds(since)) : std::chrono::sys_info{{}, {}, {}, {}, "UTC"};
  const std::time_t local = (since + rule.offset).count();
  std::tm parts{};
  ::gmtime_r(&local, &parts);
  std::array<char, 64> text{};
  return std::string(text.data(), std::strftime(text.data(), text.size(), "%Y-%m-%d %H:%M:%S ", &parts)) + rule.abbrev;
}

}  // namespace gavel::cli
