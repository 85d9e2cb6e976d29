// Receives a client's frames, and handles those that are for the gateway itself.
#include <utility>
#include <variant>

#include "common/base/plain_text.hpp"
#include "node/gateway/gateway.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

constexpr const char* kWebServerOnly = "only a web server may send requests on behalf of visitors";

/// A rate limit must not drop Unwatch, or the client would take the old watch's events for those of its next one.
bool is_unwatch(BytesView frame, const std::string& cluster) {
  constexpr std::size_t kLongest = 256;
  if (frame.size() > kLongest) return false;
  const auto opened = wire::open(frame, cluster);
  return opened && opened->kind == wire::Unwatch::kKind && opened->body<wire::FromClient>();
}

/// A request that the gateway handles itself, after the guard has checked it.
template <class Message>
concept RequestToGateway =
    !std::same_as<Message, wire::Call> && !std::same_as<Message, wire::Ping> && requires(Message message) {
  message.id;
};

}  // namespace

template <class Message>
wire::Operated Gateway::operate(Now now, BytesView routing_id, ClientId client, const Message& request,
                                host::NodeEffects& effects) {
  // A client repeats these requests to follow their progress.
  constexpr bool kIsPolled = std::same_as<Message, wire::RestorePiece> || std::same_as<Message, wire::RecoverGroup>;
  std::optional<StaffLog::Entry> entry;
  if (guard_.actor())
    entry = staff_log_.entry_for(now, *guard_.actor(), requests::row_of(Message::kKind).log(&request), client,
                                 kIsPolled ? 0 : request.id, effects);
  wire::Operated outcome = operations_.on(now, routing_id, request, effects);
  if (entry && outcome.done) staff_log_.record(*std::move(entry));
  return outcome;
}

void Gateway::on_frame(Now now, BytesView routing_id, BytesView frame, host::NodeEffects& effects) {
  if (is_reserved_for_nodes(routing_id)) {  // A client can choose its routing ID.
    ++counters_.clients_refused;
    return;
  }
  if (auto* known = front_.clients.find(routing_id)) {
    if (!guard_.comes_from(*known))
      on_unreachable(routing_id);
    else if (!guard_.heeds(now.at, *known, frame.size()) && !is_unwatch(frame, setup_.cluster))
      return;
  }
  auto received = front_.receive(now.at, routing_id, frame);
  if (!received) {
    auto& [refusal, level, fault] = received.error();
    if (fault) counters_.count(*fault);
    return refuse(routing_id, std::move(refusal), effects, level);
  }
  if (const auto* hello = std::get_if<wire::Hello>(&received->message))
    return greet(now, routing_id, *hello, received->level, effects);
  Client* client = received->client;
  if (client != nullptr && client->for_visitors) site_reports_.on_web_server(now, effects);
  std::visit(
      [&]<class Message>(Message& m) {
        if constexpr (RequestToGateway<Message>) {
          if (auto refusal = guard_.check(now.at, *client, Message::kKind, m.id))
            return answer(routing_id, *client, *std::move(refusal));
        }
        if constexpr (std::same_as<Message, wire::BackupQuery>)
          send(routing_id, operations_.backup(now, client->id, client->level, m), effects, client->level);
        else if constexpr (requires { operations_.on(now, routing_id, m, effects); })
          send(routing_id, operate(now, routing_id, client->id, m, effects), effects, client->level);
        else if constexpr (!std::same_as<Message, wire::Hello>)
          on(now, routing_id, m, effects);
      },
      received->message);
}

void Gateway::on_unreachable(BytesView routing_id) {
  if (!front_.clients.find(routing_id)) return;
  ++counters_.clients_lost;
  front_.forget(routing_id);
}

void Gateway::greet(Now now, BytesView routing_id, const wire::Hello& hello, Level level, host::NodeEffects& effects) {
  if (const auto* former = front_.clients.find(routing_id); former && former->id != hello.client)
    on_unreachable(routing_id);
  if (hello.for_visitors && !guard_.may_serve_visitors())
    return refuse(routing_id,
                  {"a web server needs its own key: run `gavel cluster keygen --from CLUSTER_KEY --web web.key`",
                   wire::RefusedFor::not_understood},
                  effects, level);
  const bool is_new = !front_.clients.find(routing_id);
  if (is_new) {
    if (const auto elsewhere = balancer_.judge(now.at, own(), hello, neighbours(now))) {
      ++counters_.clients_sent_on;
      return send(routing_id, *elsewhere, effects);
    }
  }
  greet_again(now, effects);
  auto* client = front_.clients.welcome(now.at, routing_id, hello, level);
  if (!client) return refuse(routing_id, Front::too_many_clients(), effects, level);
  if (is_new) guard_.identify(*client);
  ++counters_.clients_welcomed;
  send(routing_id, welcome(now), effects, level);
}

wire::Welcome Gateway::welcome(Now now) const {
  const auto* directory = replicas_.find(kDirectoryGroup);
  const Level agreed = directory ? directory->replica->level() : kFirstLevel;
  return {setup_.self.uid, setup_.name, mesh_.gateways(now.at, agreed), setup_.level, mesh_.cluster()};
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Label& label, host::NodeEffects& /*effects*/) {
  if (is_plain_text(label.text, 1, wire::Label::kLongest)) front_.clients.find(routing_id)->label = label.text;
}

std::string_view Gateway::label_of(BytesView routing_id) const {
  const auto client = front_.clients.all().find(routing_id);
  return client == front_.clients.all().end() ? std::string_view() : client->second.label;
}

void Gateway::greet_again(Now now, host::NodeEffects& effects) {
  front_.update_clients(welcome(now), ClientOutlet{effects, counters_});
}

void Gateway::on(Now now, BytesView routing_id, const wire::Credential& credential, host::NodeEffects& effects) {
  if (auto refusal = objection_to(credential)) return refuse(routing_id, *std::move(refusal), effects);
  guard_.on_credential(now, *front_.clients.find(routing_id), credential, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::Call& call, host::NodeEffects& effects) {
  take(now, routing_id, *front_.clients.find(routing_id), call, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::Calls& gathered, host::NodeEffects& effects) {
  if (auto refusal = objection_to_frame_of(gathered.calls.size()))
    return refuse(routing_id, *std::move(refusal), effects);
  if (!front_.gathered.has_room()) {  // There is no room for refusals either, so the client times out and retries.
    ++counters_.calls_busy;
    return;
  }
  auto& client = *front_.clients.find(routing_id);
  for (auto& call : gathered.calls) take(now, routing_id, client, call, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::VisitorCall& visit, host::NodeEffects& effects) {
  auto& client = *front_.clients.find(routing_id);
  if (!client.for_visitors)
    return answer(
        routing_id, client,
        with_code("web_server_only"_code, declined(visit.call, wire::AnswerStatus::forbidden, kWebServerOnly)));
  if (objection_to(visit.who.credential) || visit.who.address.size() > wire::kMaxVisitorAddress)
    return answer(routing_id, client,
                  declined(visit.call, wire::AnswerStatus::malformed,
                           "a visitor needs a valid client secret and an address of at most " +
                               std::to_string(wire::kMaxVisitorAddress) + " bytes"));
  guard_.as_visitor(client, visit.who, [&] { take(now, routing_id, client, visit.call, effects); });
}

void Gateway::on(Now now, BytesView routing_id, wire::VisitorCalls& gathered, host::NodeEffects& effects) {
  if (auto refusal = objection_to_frame_of(gathered.calls.size()))
    return refuse(routing_id, *std::move(refusal), effects);
  // Any other client gets one refusal, because no rate limit would count a response to each call.
  if (!front_.clients.find(routing_id)->for_visitors)
    return refuse(routing_id, {kWebServerOnly, wire::RefusedFor::not_understood}, effects);
  for (auto& visit : gathered.calls) on(now, routing_id, visit, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::ReportSiteDown& report, host::NodeEffects& effects) {
  const bool is_known = site_reports_.add(now.at, report.node);
  send(routing_id, wire::Operated{report.id, is_known, is_known ? "" : "unknown node"}, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::Ping& ping, host::NodeEffects& effects) {
  operations_.keep_backup(now, front_.clients.find(routing_id)->id);
  send(routing_id, wire::Pong{ping.id}, effects);
  for (const GroupId group : front_.watches.of(routing_id)) report_stall(now, routing_id, group, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::StatusQuery& query, host::NodeEffects& effects) {
  auto report = report_(now);
  report.id = query.id;
  send(routing_id, std::move(report), effects, front_.clients.find(routing_id)->level);
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Bye& /*bye*/, host::NodeEffects& /*effects*/) {
  front_.forget(routing_id);
}

wire::ClientList Gateway::list(Now now) const {
  wire::ClientList list;
  list.total = front_.clients.size();
  // An operator who changes the key looks for the clients that lack it, so the limit must not hide them.
  for (const auto key : {wire::KeyUsed::former, wire::KeyUsed::none, wire::KeyUsed::current})
    for (const auto& [id, client] : front_.clients.all())
      if (client.key_used == key && list.clients.size() < wire::kMostClients)
        list.clients.push_back({client.id, client.name, client.stays, now.at - client.heard,
                                static_cast<std::uint32_t>(client.calls), front_.watches.of(id), key, client.address});
  return list;
}

void Gateway::on(Now now, BytesView routing_id, const wire::ClientsQuery& query, host::NodeEffects& effects) {
  auto found = list(now);
  found.id = query.id;
  send(routing_id, std::move(found), effects, front_.clients.find(routing_id)->level);
}

void Gateway::refuse(BytesView routing_id, wire::Refused refusal, host::NodeEffects& effects, Level level) {
  ++counters_.clients_refused;
  front_.refuse(routing_id, std::move(refusal), level, ClientOutlet{effects, counters_});
}

void Gateway::send(BytesView routing_id, const wire::ToClient& message, host::NodeEffects& effects, Level level) {
  front_.send(routing_id, message, level, ClientOutlet{effects, counters_});
}

}  // namespace gavel::gateway
