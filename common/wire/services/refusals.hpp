// Reads and removes the code of a refusal (refusal_code.hpp) in the encoded reply of any service.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/base/level.hpp"

namespace gavel::wire {

/// The reply's code, or the name of its verdict if it has none. Empty if the reply is not a refusal.
std::string refusal_code_in(BytesView reply);

/// Below Feature::refusal_codes, removes the code, which leaves exactly the bytes that older releases write. A service
/// calls this before its reply is hashed or stored, and a gateway calls it for older clients.
void fit_refusal_to_level(Bytes& reply, Level level);

}  // namespace gavel::wire
