// How a host adapts the program's options for its replica.
#pragma once

#include <algorithm>

#include "common/group/calls.hpp"
#include "common/order/options.hpp"

namespace gavel::group {

inline order::Options replica_options(order::Options options) {
  options.reply_window = std::max(options.reply_window, kSessionWindow);
  return options;
}

}  // namespace gavel::group
