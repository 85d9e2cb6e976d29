#include "client/web/api/json_body.hpp"

#include <string>
#include <utility>

namespace gavel::web {
namespace {

/// Each value takes up to 200 bytes. The largest import skips 120,000 rows and names 50,000 pictures.
constexpr std::size_t kMaxBodyValues = 250'000;
/// Copies of JSON recurse.
constexpr std::ptrdiff_t kMaxBodyDepth = 64;
/// For a syntax error, the parser builds a message with eight bytes for each preceding line break or tab.
constexpr std::size_t kMaxBodyBreaks = 2'000'000;

Result<void> check_complexity(std::string_view body, std::size_t max_arrays_and_keys) {
  const auto too_complex = [](auto limit, const char* what) {
    return fail("request body too complex: it may contain at most " + std::to_string(limit) + ' ' + what);
  };
  std::size_t arrays_and_keys = 0;
  std::size_t commas = 0;
  std::size_t breaks = 0;
  std::ptrdiff_t depth = 0;
  bool in_string = false;
  for (std::size_t at = 0; at < body.size(); ++at) {
    const char byte = body[at];
    if (byte == '"') in_string = !in_string;
    if (in_string) {
      if (byte == '\\') ++at;
      continue;
    }
    if (byte == ']' || byte == '}') --depth;
    if ((byte == '[' || byte == '{') && ++depth > kMaxBodyDepth) return too_complex(kMaxBodyDepth, "levels of nesting");
    if ((byte == '[' || byte == ':') && ++arrays_and_keys > max_arrays_and_keys)
      return too_complex(max_arrays_and_keys, "arrays and keys");
    if (byte == ',' && ++commas >= kMaxBodyValues) return too_complex(kMaxBodyValues, "values");
    if ((byte == '\n' || byte == '\r' || byte == '\t') && ++breaks > kMaxBodyBreaks)
      return too_complex(kMaxBodyBreaks, "line breaks and tabs");
  }
  return {};
}

}  // namespace

Result<Json> parse_json_body(std::string_view body, std::size_t max_arrays_and_keys) {
  if (const auto checked = check_complexity(body, max_arrays_and_keys); !checked)
    return tl::unexpected(checked.error());
  Json json = body.empty() ? Json::object() : Json::parse(body, nullptr, false);
  if (!json.is_object()) return fail("invalid body: expected a JSON object in UTF-8");
  return Result<Json>(tl::in_place, std::move(json));
}

}  // namespace gavel::web
