// A client rejects a message with a field that it does not know. These functions remove the fields of later feature
// levels from a response. The requests' rows (common/requests) and the replies' `fields_at` determine which they are.
#pragma once

#include "common/wire/client_messages.hpp"

namespace gavel::gateway {

void fit_to_level(wire::Answer& response, Level level);
/// The same for the encoded reply in a response.
void fit_reply_to_level(Bytes& reply, Level level);

}  // namespace gavel::gateway
