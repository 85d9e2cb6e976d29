// Reads and removes the code of a refusal (refusal_code.hpp) in the encoded reply of any service.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/base/level.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::wire {

/// The reply's code, or the name of its verdict if it has none. Empty if the reply is not a refusal.
std::string refusal_code_in(BytesView reply);

Doubts doubts_in(BytesView reply);
/// Does nothing unless the reply is a refusal that has the field `doubts`.
void add_doubts(Bytes& reply, const Doubts& doubts);

/// Removes the doubts and the code below their feature levels, which leaves exactly the bytes that older releases
/// write. A service calls this before its reply is hashed or stored, and a gateway calls it for older clients.
void fit_refusal_to_level(Bytes& reply, Level level);

}  // namespace gavel::wire
