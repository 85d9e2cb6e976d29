// The name under which a bidder appears in a sale's chat.
#pragma once

#include <string>

#include "common/wire/sale/records.hpp"

namespace gavel::sale {

inline std::string paddle_name(Paddle paddle) { return "Paddle " + std::to_string(paddle); }

}  // namespace gavel::sale
