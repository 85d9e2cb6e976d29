// Finds what a message contains, by its schema. The results include private fields, so they serve for matching only.
#pragma once

#include <string_view>
#include <vector>

#include "tools/sniffer/message/schemas.hpp"
#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

/// The byte strings and numbers at a path such as "purchase.key", in a frame or a service's message. A list on the path
/// contributes all its elements.
std::vector<Bytes> values_at(BytesView message, std::string_view path);
/// The first of them, or an empty string.
Bytes value_at(BytesView message, std::string_view path);
/// The numbers of the lots that a request is about.
std::vector<Bytes> lots_in(BytesView message);
/// The query that a gateway has wrapped for a sale, or else the message itself.
Bytes unwrapped(const Bytes& message);

std::vector<wire::Batch> batches_in(const Seen& seen);
/// The commands and queries that a frame carries, unwrapped.
std::vector<Bytes> messages_in(const Seen& seen);

}  // namespace gavel::sniffer
