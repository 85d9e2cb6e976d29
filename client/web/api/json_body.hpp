// Parses the body of a request, within limits on the memory, time and stack that this takes.
#pragma once

#include <cstddef>
#include <string_view>

#include "client/web/api/json.hpp"
#include "common/base/result.hpp"

namespace gavel::web {

/// An empty body is an empty object. An object finds its keys one by one, so the time grows with the square of
/// `max_arrays_and_keys`.
Result<Json> parse_json_body(std::string_view body, std::size_t max_arrays_and_keys);

}  // namespace gavel::web
