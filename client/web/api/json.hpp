// The web server's JSON type, and conversions of text, times and numbers.
#pragma once

#include <sodium.h>

#include <nlohmann/json.hpp>
#include <optional>

#include "common/base/bytes.hpp"
#include "common/base/hex.hpp"
#include "common/base/numbers.hpp"
#include "common/base/print.hpp"
#include "common/base/time.hpp"

namespace gavel::web {

using Json = nlohmann::ordered_json;

/// Replaces invalid UTF-8 instead of throwing.
inline std::string text_of(const Json& json, int indent = -1) {
  return json.dump(indent, ' ', false, Json::error_handler_t::replace);
}

inline std::int64_t millis_of(WallTime time) { return time.micros / 1000; }

}  // namespace gavel::web
