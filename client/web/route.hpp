// One address of the API, and the function that responds to it.
#pragma once

#include "client/web/http/exchange.hpp"

namespace gavel::web {

struct Route {
  std::string_view method;
  std::string path;  ///< Such as "/api/sales/{sale}". `answer` receives the values of the parts in braces.
  std::function<void(const Fields&, const Visit&)> answer;
  std::size_t weight = 1;  ///< How many requests it counts as for the rate limit.
  bool streams = false;    ///< `answer` reads the body itself.
};
using Routes = std::vector<Route>;

/// The weight of a request that reads a whole sale, or all sales.
inline constexpr std::size_t kWeightOfBoard = 5;

}  // namespace gavel::web
