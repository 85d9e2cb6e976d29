// Which message needs which least role: one table for all that a client can send, to a gateway or through it to a
// service. Every gateway asks it before anything is ordered or read.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/wire/services/chat.hpp"
#include "common/wire/services/directory_records.hpp"
#include "common/wire/shop/customers.hpp"

namespace gavel::access {

enum class Least : std::uint8_t {
  everybody,
  // An account of that role where accounts are required; elsewhere everybody.
  guest,
  bidder,
  seller,
  house,
  clerk,      ///< As `house`, or a clerk.
  staff,      ///< As `managers`, or a clerk.
  managers,   ///< an account of the house, or its owners
  operators,  ///< the operators' key; everybody, where no key is required
  owners,     ///< the operators' key; where no key is required, whoever is on the node's own machine
  nodes       ///< no client
};

struct Permission {
  Least least = Least::operators;
  std::string_view deed;  ///< "bidding"; empty: the table does not know the message
  /// The message names who it is from (shop::Caller): that account counts, and not the connection's.
  bool names_caller = false;
  /// The subject field of a message of this kind, if it has one (permission_table.hpp). Use name_in and speaker_in.
  std::string& (*name)(void* message) = nullptr;
  chat::Speaker& (*speaker)(void* message) = nullptr;
  bool names_person = false;  ///< The field after the subject is the ID of the account's person.

  bool depends_on_rules() const { return least >= Least::guest && least <= Least::clerk; }
};

/// What the table does not know is for operators.
const Permission& permission_for(std::uint64_t kind);

/// The account name under which a message is sent; null if its subject is no name.
template <class Message>
std::string* name_in(Message& message) {
  const auto field = permission_for(Message::kKind).name;
  return field ? &field(&message) : nullptr;
}
/// The speaker of a message to a room; null if it has none.
template <class Message>
chat::Speaker* speaker_in(Message& message) {
  const auto field = permission_for(Message::kKind).speaker;
  return field ? &field(&message) : nullptr;
}

/// Who sends a message, as far as a gateway can tell.
struct Sender {
  bool operates = false;
  bool owns = false;
  const customers::SessionNow* log_in = nullptr;
  bool needs_account = false;  ///< even where names are free
};

/// Restricts a clerk's command. A clerk may pause and resume, but nothing else that sale::Intervene can do, and may add
/// an e-mail address but not change one. Returns why the command is refused, or an empty string.
std::string limit_clerk(Bytes& message);

/// Why that sender may not, and who may; empty if they may.
std::string objection_to(const Permission& permission, const Sender& sender, const directory::HouseRules& rules);
/// The same, with the code of the refusal.
Error denial_of(const Permission& permission, const Sender& sender, const directory::HouseRules& rules);

}  // namespace gavel::access
