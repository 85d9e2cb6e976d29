// The clients of this gateway: who they are, when they were last heard, and how many of their calls are under way. A
// client that is silent for too long is forgotten; it says hello again when it comes back. Bounded (invariant 10).
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/base/allowance.hpp"
#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::gateway {

/// Reads have a rate limit of their own, so that they never use up the allowance for bids.
struct Allowances {
  Allowance reads;
  Allowance writes;

  Allowance& of(bool is_read) { return is_read ? reads : writes; }
  bool is_whole(TimePoint at) const { return reads.is_whole(at) && writes.is_whole(at); }
};

struct Client {
  ClientId id;
  std::string name;
  TimePoint heard;
  bool stays = false;
  bool sent_on = false;          ///< it was told to go elsewhere
  std::uint32_t redirected = 0;  ///< times that it was, before it came here
  std::size_t calls = 0;         ///< under way
  Level level = kFirstLevel;     ///< what it understands
  Bytes owner;                   ///< the word under which its sessions are kept; empty: it has neither key nor secret
  std::uint64_t visit = 0;       ///< tells it from who had its routing id before
  Bytes key;                     ///< that it has shown; empty: none
  bool is_operator = false;      ///< by that key
  std::optional<shop::Caller> log_in;  ///< as it says, with the digest of the session's id
  Allowances allowances;               ///< of calls
  Allowance attention;                 ///< of frames that are read, and of refusals
  bool for_visitors = false;           ///< it is a web server
  bool uploads = false;                ///< Its previous request was a piece of a file that it may upload.
  std::uint64_t last_kind = 0;         ///< The kind of its previous query to a sale.
  /// While a VisitorCall is handled: the visitor's address. `owner` and `log_in` are the visitor's then, too.
  std::optional<std::string> visitor;
  wire::KeyUsed key_used = wire::KeyUsed::none;
  std::string address;
};

class Clients {
 public:
  static constexpr std::size_t kMost = 16384;
  static constexpr Duration kIdle = 60s;

  /// Null if there is no room for another one.
  Client* welcome(TimePoint now, BytesView routing_id, const wire::Hello& hello, Level level = kFirstLevel);
  /// Null if it has not said hello, or was forgotten.
  Client* find(BytesView routing_id);
  void forget(BytesView routing_id);
  /// Forgets those that were not heard for kIdle, and names them.
  std::vector<Bytes> forget_idle(TimePoint now);
  std::size_t size() const { return clients_.size(); }
  const auto& all() const { return clients_; }
  auto& all() { return clients_; }

 private:
  std::map<Bytes, Client, std::less<>> clients_;
  std::uint64_t visits_ = 0;
};

}  // namespace gavel::gateway
