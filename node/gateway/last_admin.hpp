// Refuses the deletion of the last admin while the client still waits for a response. The accounts group has the last
// word: it also cancels a deletion that passed here, because two admins left at once or this node has no replica of it.
#pragma once

#include <cstdint>
#include <optional>

#include "common/wire/client_messages.hpp"
#include "common/wire/people/messages.hpp"
#include "node/directory/directory_state.hpp"
#include "node/host/replicas.hpp"

namespace gavel::gateway {

inline bool deletes_person(std::uint64_t kind) {
  return kind == people::DeleteOwnAccount::kKind || kind == people::DeletePerson::kKind;
}

/// `own_account` is the account that the client is logged in to, if any.
std::optional<wire::Answer> refuse_deleting_last_admin(const host::Replicas& replicas, const DirectoryState& directory,
                                                       const wire::Call& call, std::string_view own_account);

}  // namespace gavel::gateway
