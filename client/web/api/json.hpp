// The web server's JSON type, and conversions of text, times and numbers.
#pragma once

#include <sodium.h>

#include <charconv>
#include <nlohmann/json.hpp>
#include <optional>

#include "common/base/bytes.hpp"
#include "common/base/hex.hpp"
#include "common/base/print.hpp"
#include "common/base/time.hpp"

namespace gavel::web {

using Json = nlohmann::ordered_json;

/// Replaces invalid UTF-8 instead of throwing.
inline std::string text_of(const Json& json, int indent = -1) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

inline std::int64_t millis_of(WallTime time) { return time.micros / 1000; }

template <class Number = std::uint64_t>
std::optional<Number> number_in(std::string_view text) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

}  // namespace gavel::web
