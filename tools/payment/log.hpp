// Logs to stderr, in the same format as a node.
#pragma once

#include <iostream>
#include <string_view>

#include "client/print/times.hpp"
#include "common/bus/clock.hpp"

namespace gavel::payment {

inline void say(std::string_view text, std::string_view level = "info") {
  std::cerr << cli::iso(bus::wall_now()) + " " + std::string(level) + " payment: " + std::string(text) + "\n";
}

}  // namespace gavel::payment
