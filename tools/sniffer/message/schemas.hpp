// The schemas of all messages, by their numbers (kinds).
#pragma once

#include <vector>

#include "client/print/schema.hpp"

namespace gavel::sniffer {

using cli::FieldType;
using cli::Schema;

/// Indexed by kind. Null where no message has that kind.
const std::vector<const Schema*>& all_schemas();
/// Null if no message has that kind.
const Schema* schema_of_kind(std::uint64_t kind);
/// Whether this is the kind of a frame on the bus, and not of a service's message inside one.
bool is_frame(std::uint64_t kind);
/// The schema of the service's message that these bytes claim to be, or null.
const Schema* schema_claimed_by(BytesView message);

}  // namespace gavel::sniffer
