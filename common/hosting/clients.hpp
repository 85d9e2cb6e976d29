// The connected clients of a host, by routing ID. A client that is silent for too long is forgotten, and sends Hello
// again when it returns.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::gateway {

/// The limit for the name in a Hello. The longest list of clients must fit into one frame.
inline constexpr std::size_t kMaxHelloNameBytes = 1024;

/// What every host knows about a client.
struct BasicClient {
  ClientId id;
  std::string name;
  std::string label;  ///< Public, unlike the name.
  TimePoint heard;
  bool stays = false;
  bool for_visitors = false;     ///< It is a web server.
  bool sent_on = false;          ///< It was redirected to another host.
  std::uint32_t redirected = 0;  ///< How often it was redirected before it came here.
  std::size_t calls = 0;         ///< In flight.
  Level level = kFirstLevel;     ///< The feature level that it understands.
  Level reply_level = kLevel;    ///< Of its latest frame, which can ask for the replies of a lower level.
  Bytes owner;                   ///< The owner ID of its sessions. Empty if it has neither a key nor a secret.
  std::uint64_t visit = 0;       ///< Distinguishes it from earlier clients with the same routing ID.
};

/// `Client` derives from BasicClient.
template <class Client>
class ClientTable {
 public:
  static constexpr std::size_t kMost = 16384;
  static constexpr Duration kIdle = 60s;

  /// Returns null if the table is full.
  Client* welcome(TimePoint now, BytesView routing_id, const wire::Hello& hello, Level level = kFirstLevel) {
    Client* client = find(routing_id);
    if (client == nullptr && clients_.size() >= kMost) return nullptr;
    if (client == nullptr) {
      client = &clients_.emplace(Bytes(routing_id), Client()).first->second;
      client->visit = ++visits_;
    }
    client->id = hello.client;
    client->name = hello.name;
    client->stays = hello.stays;
    client->for_visitors = hello.for_visitors;
    client->sent_on = false;
    client->redirected = hello.redirected;
    client->heard = now;
    client->level = client->reply_level = level;
    return client;
  }

  /// Returns null if the client has not sent Hello, or was forgotten.
  Client* find(BytesView routing_id) {
    const auto it = clients_.find(routing_id);
    return it == clients_.end() ? nullptr : &it->second;
  }

  void forget(BytesView routing_id) {
    if (const auto it = clients_.find(routing_id); it != clients_.end()) clients_.erase(it);
  }

  /// Forgets the clients that were silent for kIdle, and returns their routing IDs.
  std::vector<Bytes> forget_idle(TimePoint now) {
    std::vector<Bytes> idle;
    for (const auto& [routing_id, client] : clients_)
      if (now > client.heard + kIdle) idle.push_back(routing_id);
    for (const auto& routing_id : idle) clients_.erase(routing_id);
    return idle;
  }

  std::size_t size() const { return clients_.size(); }
  const auto& all() const { return clients_; }
  auto& all() { return clients_; }

 private:
  std::map<Bytes, Client, std::less<>> clients_;
  std::uint64_t visits_ = 0;
};

}  // namespace gavel::gateway
