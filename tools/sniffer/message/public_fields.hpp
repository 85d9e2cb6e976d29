// The fields that the sniffer may display. A request's row lists them (common/requests), and all others are private.
// In a frame between nodes only byte strings need a listing, because its numbers are protocol state.
#pragma once

#include <optional>
#include <string_view>

#include "tools/sniffer/message/schemas.hpp"

namespace gavel::sniffer {

/// The names of a record's public fields, separated by spaces. Nothing if the record is not listed.
std::optional<std::string_view> public_fields_of(const Schema& record);
bool is_public(const Schema& record, std::string_view field);

}  // namespace gavel::sniffer
