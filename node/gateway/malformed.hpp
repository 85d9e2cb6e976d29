// Explains to sniffers why a client's frame or call is malformed, as in "malformed: Bid.amount: an amount expected".
// The text has only a field's path and the expected type. The reply also quotes the value, which may be a maximum bid.
#pragma once

#include <string>

#include "common/wire/client_messages.hpp"

namespace gavel::gateway {

/// For a frame that does not decode as a client's message to this cluster.
std::string explain_malformed_frame(BytesView frame, const std::string& cluster);

/// Empty if the call is well-formed.
std::string explain_malformed_call(const wire::Call& call);

/// For a well-formed request of this kind. Empty unless `reply` is another service's refusal of it as malformed.
std::string explain_wrong_group(std::uint64_t kind, GroupId group, BytesView reply);

}  // namespace gavel::gateway
