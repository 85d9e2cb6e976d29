// Decides whether a sender has the role that a request's row requires (common/requests). A gateway checks this before
// it orders or reads anything.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/requests/row.hpp"
#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory_records.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::access {

using requests::Permission;
using requests::Role;

/// The account name under which a message is sent; null if its subject is not a name.
template <class Message>
std::string* name_in(Message& message) {
  const auto field = requests::row_of(Message::kKind).subject.name;
  return field ? &field(&message) : nullptr;
}
/// The speaker of a message to a room; null if it has none.
template <class Message>
chat::Speaker* speaker_in(Message& message) {
  const auto field = requests::row_of(Message::kKind).subject.speaker;
  return field ? &field(&message) : nullptr;
}

/// What the gateway knows about a message's sender.
struct Sender {
  bool operates = false;
  bool owns = false;
  const customers::SessionNow* log_in = nullptr;
  bool needs_account = false;  ///< Requires a login even if the cluster does not require accounts.
};

/// Explains why the sender is denied and who is allowed. Returns an empty string if the sender has permission.
std::string objection_to(const Permission& permission, const Sender& sender, const directory::HouseRules& rules);
/// The same, with the code of the refusal.
Error denial_of(const Permission& permission, const Sender& sender, const directory::HouseRules& rules);

}  // namespace gavel::access
