#include "client/web/http/headers.hpp"

#include <algorithm>
#include <array>

#include "client/web/http/exchange.hpp"
#include "common/base/ascii.hpp"

namespace gavel::web {
namespace {

bool is_unreserved(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '.' ||
         c == '_' || c == '~';
}

std::string_view without_weak_prefix(std::string_view tag) { return tag.substr(tag.starts_with("W/") ? 2 : 0); }

}  // namespace

std::string media_type(std::string_view content_type) {
  const auto parts = split(content_type, ';');
  return parts.empty() ? std::string() : lower_case(parts.front());
}

bool accepts_gzip(std::string_view accept_encoding) {
  const std::string codings = lower_case(accept_encoding);
  bool by_wildcard = false;
  for (const auto coding : split(codings, ',')) {
    const auto parts = split(coding, ';');
    if (parts.empty()) continue;
    const bool refused = parts.size() > 1 && parts[1].starts_with("q=0") &&
                         parts[1].find_first_of("123456789") == std::string_view::npos;
    if (parts[0] == "gzip" || parts[0] == "x-gzip") return !refused;
    if (parts[0] == "*") by_wildcard = !refused;
  }
  return by_wildcard;
}

bool names_tag(std::string_view if_none_match, std::string_view tag) {
  // This server's tags contain no commas, so splitting a foreign tag that has one cannot produce a match.
  return std::ranges::any_of(split(if_none_match, ','), [tag](std::string_view given) {
    return given == "*" || without_weak_prefix(given) == without_weak_prefix(tag);
  });
}

bool is_authority(std::string_view text) {
  return std::ranges::all_of(text,
                             [](char c) { return is_unreserved(c) || c == ':' || c == '[' || c == ']' || c == '%'; });
}

std::string http_date(std::time_t time) {
  std::tm fields{};
  gmtime_r(&time, &fields);
  // The names of days and months are English because the program never leaves the C locale.
  std::array<char, 64> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%a, %d %b %Y %H:%M:%S GMT", &fields)};
}

}  // namespace gavel::web
