// Summarizes a message in one line, such as "bid 25.00 EUR by ann (session 12 #3)" or "durable 17 applied 17". A
// summary contains only public fields (public_fields.hpp). Bytes of unknown meaning show only their length.
#pragma once

#include <string>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {

/// One line, without control characters. What could not be understood says why.
std::string words_for(const Seen& seen, const Names& names);
/// A request of a batch: what a client or a node wants.
std::string words_for(const wire::Request& request, const Names& names);
/// A service's command or query.
std::string words_for_message(const Bytes& message, const Names& names);

}  // namespace gavel::sniffer
