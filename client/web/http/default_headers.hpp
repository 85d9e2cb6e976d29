// The headers of every response, unless its handler sets one of the same name.
#pragma once

#include <array>
#include <string_view>
#include <utility>

namespace gavel::web {

inline constexpr std::string_view kDefaultContentPolicy =
    "default-src 'self'; img-src 'self' https:; base-uri 'none'; form-action 'self'; frame-ancestors 'none'";

inline constexpr std::array<std::pair<std::string_view, std::string_view>, 5> kDefaultHeaders{
    {{"Cache-Control", "no-store"},
     {"Content-Security-Policy", kDefaultContentPolicy},
     {"Referrer-Policy", "same-origin"},
     {"Vary", "Accept-Encoding, Origin"},
     {"X-Content-Type-Options", "nosniff"}}};

}  // namespace gavel::web
