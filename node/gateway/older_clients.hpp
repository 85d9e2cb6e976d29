// A client cannot decode a list of built-in groups that names a service from a later feature level. These functions
// keep such groups out of its sight.
#pragma once

#include <optional>

#include "common/wire/client_messages.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::gateway {

/// Answers AskStanding with the groups that a client of this level knows. Returns nothing for any other call, and if
/// the metadata group's own answer will do.
std::optional<wire::Answer> standing_for(const DirectoryState& directory, Slot applied, Level level,
                                         const wire::Call& call);

/// Removes the fields of documents that a client of this level cannot decode.
void fit_documents_to_level(Bytes& response, Level level);

}  // namespace gavel::gateway
