#include "tools/sniffer/rows/client_events.hpp"

#include "tools/sniffer/message/schemas.hpp"

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostFollowedClients = 16384;
constexpr std::size_t kMostGroupsOfClient = 64;
/// A gateway forgets a silent client after the same time.
constexpr Duration kClientIsGoneAfter = 1min;

SharedRow client_row(RequestRow::Kind kind, const Seen& seen, std::string text, std::string_view outcome) {
  auto row = std::make_shared<RequestRow>();
  row->kind = kind;
  row->state = RequestRow::State::settled;
  row->place = {seen.number, 0};
  row->at = row->last_at = seen.at;
  row->group = seen.group;
  row->client = seen.client;
  row->via = seen.from;
  row->summary = std::make_unique<CommandSummary>(CommandSummary{.text = std::move(text)});
  row->outcome = outcome;
  return row;
}

}  // namespace

void ClientEvents::take(const Seen& seen) {
  if (const auto* label = seen.as<wire::TappedLabel>()) {
    // The label follows the Welcome, so a filter has to examine that row again.
    const auto client = clients_.find(label->client);
    if (client != clients_.end() && client->second.connection) consumer_(std::exchange(client->second.connection, {}));
  }
  const auto* frame = seen.as<wire::TappedClient>();
  if (frame == nullptr || !seen.client) return;
  if (clients_.size() == kMostFollowedClients && !clients_.contains(seen.client)) {
    std::erase_if(clients_, [&seen](const auto& item) { return seen.at - item.second.active_at > kClientIsGoneAfter; });
    if (clients_.size() > kMostFollowedClients / 2) clients_.clear();
  }
  if (frame->incoming) return on_incoming(clients_[seen.client], seen);
  on_outgoing(clients_[seen.client], seen, *frame);
}

void ClientEvents::on_incoming(Client& client, const Seen& seen) {
  client.active_at = seen.at;
  if (seen.kind == wire::Hello::kKind) {
    client.greeted = seen.from;
    return;
  }
  if (!client.gateway) client.gateway = seen.from;
  if (client.gateway != seen.from) return;  // A node that was frozen reads old frames.
  if (seen.group && client.groups.size() < kMostGroupsOfClient) client.groups.insert(seen.group);
  if (seen.kind == wire::Bye::kKind) {
    consumer_(client_row(RequestRow::Kind::connection, seen, "disconnect", "closed"));
    clients_.erase(seen.client);
  } else if (seen.kind == wire::Unwatch::kKind) {
    client.watches.erase(seen.group);
    consumer_(client_row(RequestRow::Kind::watch, seen, "stop watching", "received"));
  } else if (seen.kind == wire::Watch::kKind && client.watches.size() < kMostGroupsOfClient &&
             client.watches.insert(seen.group).second) {
    consumer_(client_row(RequestRow::Kind::watch, seen, "watch", "received"));
  }
}

void ClientEvents::on_outgoing(Client& client, const Seen& seen, const wire::TappedClient& frame) {
  const bool is_greeting = client.greeted == seen.from;
  switch (seen.kind) {
    case wire::Welcome::kKind:
      if (is_greeting) on_welcome(client, seen);
      return;
    case wire::Refused::kKind:
      if (is_greeting) consumer_(client_row(RequestRow::Kind::connection, seen, "connect", "refused"));
      if (is_greeting) client.greeted = {};
      return;
    case wire::Redirect::kKind:
      if (client.gateway == seen.from) client.gateway = {};
      return consumer_(client_row(RequestRow::Kind::connection, seen, is_greeting ? "connect" : "leave", "redirected"));
    case wire::WatchRefused::kKind:
      return consumer_(client_row(RequestRow::Kind::watch, seen, "watch", "refused"));
    case wire::PushedGap::kKind:
      return consumer_(client_row(RequestRow::Kind::watch, seen, "watch", "events missed"));
    case wire::Pushed::kKind: {
      const Schema* schema = schema_of_kind(frame.request);
      const SharedRow row = client_row(RequestRow::Kind::event, seen,
                                       schema ? "event " + std::string(schema->short_name()) : "event", "sent");
      row->type = frame.request;
      row->index = frame.slot;
      return consumer_(row);
    }
    default:
      return;
  }
}

void ClientEvents::on_welcome(Client& client, const Seen& seen) {
  const Uid previous = std::exchange(client.gateway, seen.from);
  client.greeted = {};
  client.watches.clear();
  client.connection = client_row(RequestRow::Kind::connection, seen, previous ? "reconnect" : "connect", "connected");
  if (previous && previous != seen.from) client.connection->changes.push_back({"fail over from", {previous}});
  consumer_(client.connection);
}

std::vector<ClientId> ClientEvents::clients_of(GroupId group, WallTime now) const {
  std::vector<ClientId> found;
  for (const auto& [id, client] : clients_)
    if (client.groups.contains(group) && now - client.active_at < kClientIsGoneAfter) found.push_back(id);
  return found;
}

}  // namespace gavel::sniffer
