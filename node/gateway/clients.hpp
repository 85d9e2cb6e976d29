// What a node knows about each of its clients, beyond what every host does.
#pragma once

#include <optional>
#include <string>

#include "common/base/allowance.hpp"
#include "common/hosting/calls.hpp"
#include "common/hosting/clients.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::gateway {

/// Reads have a rate limit of their own, so that they never use up the allowance for bids.
struct Allowances {
  Allowance reads;
  Allowance writes;

  Allowance& of(bool is_read) { return is_read ? reads : writes; }
  bool is_whole(TimePoint at) const { return reads.is_whole(at) && writes.is_whole(at); }
};

struct Client : BasicClient {
  Bytes key;                           ///< that it has shown; empty: none
  bool is_operator = false;            ///< by that key
  std::optional<shop::Caller> log_in;  ///< as it says, with the digest of the session's id
  Allowances allowances;               ///< of calls
  Allowance attention;                 ///< of frames that are read, and of refusals
  bool uploads = false;                ///< Its previous request was a piece of a file that it may upload.
  std::uint64_t last_kind = 0;         ///< The kind of its previous query to a sale.
  /// While a VisitorCall is handled: the visitor's address. `owner` and `log_in` are the visitor's then, too.
  std::optional<std::string> visitor;
  wire::KeyUsed key_used = wire::KeyUsed::none;
  std::string address;
  /// Set if the client is another node, which passes on the calls of its own clients.
  std::optional<wire::Member> node;

  /// How many calls it may have in flight.
  std::size_t max_calls() const { return node || for_visitors ? Calls::kMostPassed : Calls::kMostOfOne; }
};

using Clients = ClientTable<Client>;

}  // namespace gavel::gateway
