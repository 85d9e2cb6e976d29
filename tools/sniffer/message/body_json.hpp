// A message as JSON: the fields that it has on the wire, under their own names, as far as public_fields.hpp allows.
#pragma once

#include "client/print/output.hpp"
#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

/// Replaces the value of a private field.
inline constexpr std::string_view kPrivate = "(private)";

/// The body of a frame. Null if it was not captured or is malformed.
cli::Row body_as_json(const Seen& seen, const Names& names, std::size_t most_requests = SIZE_MAX);
/// The fields of a service's message. Null if these bytes are not a known message.
cli::Row fields_as_json(BytesView message, const Names& names);

}  // namespace gavel::sniffer
