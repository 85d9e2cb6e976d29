// Makes rows for what a client does besides its requests: connections, failovers, watches and their events.
#pragma once

#include <map>
#include <set>

#include "tools/sniffer/rows/row.hpp"

namespace gavel::sniffer {

class ClientEvents {
 public:
  explicit ClientEvents(RowConsumer consumer) : consumer_(std::move(consumer)) {}

  void take(const Seen& seen);
  /// The clients that have used the group, and have been active in the last minute.
  std::vector<ClientId> clients_of(GroupId group, WallTime now) const;

 private:
  struct Client {
    Uid gateway;  ///< 0 if it has none, or was sent away.
    Uid greeted;  ///< The node that has not responded to its Hello yet.
    WallTime active_at;
    std::set<GroupId> groups;
    std::set<GroupId> watches;  ///< On this connection. A client repeats a quiet watch every second.
    SharedRow connection;
  };

  void on_incoming(Client& client, const Seen& seen);
  void on_outgoing(Client& client, const Seen& seen, const wire::TappedClient& frame);
  void on_welcome(Client& client, const Seen& seen);

  RowConsumer consumer_;
  std::map<ClientId, Client> clients_;
};

}  // namespace gavel::sniffer
