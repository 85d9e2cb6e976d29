// The server's side of the client protocol, which gavel-node and group::Host share (PROTOCOL.md §3.1, §7, §9). It opens
// frames, checks calls and their sessions, bounds what is in flight, joins a repeated command to its first attempt, and
// sends responses and events in order. Its owner decides who may call, and where a call goes.
//
// Nothing here is replicated. If the process dies, its clients continue elsewhere under the same request numbers.
#pragma once

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "common/hosting/calls.hpp"
#include "common/hosting/clients.hpp"
#include "common/hosting/gathered.hpp"
#include "common/hosting/held_events.hpp"
#include "common/hosting/watches.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::order {
class Replica;
}

namespace gavel::gateway {

/// Clients of a lower feature level cannot leave a host that has no quorum, so their Hello is refused.
inline constexpr Level kOldestClientLevel = 3;
wire::Refused too_old(Level client);

// Each of these returns the refusal of a message that is invalid in any group, or nothing.
std::optional<wire::Answer> objection_to(const wire::Call& call);
std::optional<wire::Refused> objection_to(const wire::Credential& credential);
std::optional<wire::Refused> objection_to(const wire::Hello& hello);
std::optional<wire::Refused> objection_to(const wire::Watch& watch);
std::optional<wire::Refused> objection_to_frame_of(std::size_t calls);

enum class SessionRule : std::uint8_t {
  shared_if_unowned,  ///< Any client may use a session that has no owner.
  owner_only          ///< No client may, because the host uses such sessions itself.
};
/// Returns the refusal of a command whose session does not belong to `owner`, or may not.
std::optional<wire::Answer> objection_to_session(const order::Replica& replica, TimePoint at, BytesView owner,
                                                 const wire::Call& call, SessionRule rule);

/// Turns a call into the request for its replica.
wire::Request request_for(wire::Call&& call);
/// Turns a replica's answer into a response, which still lacks the call's ID.
wire::Answer response_for(order::Answered&& answered);
/// Marks a `busy` response, so that the client tries another host.
void mark_unavailable(wire::Answer& response, std::string cause);

/// How long a request waits before its client learns of a delay, and how often that is repeated. Both together must be
/// shorter than a client's first attempt.
inline constexpr Duration kDelayReportInterval = 200ms;
/// Only clients that get the codes of errors also get these reports.
inline constexpr Level kDelayReportSince = level_of(Feature::refusal_codes);

/// `Client` derives from BasicClient. Each function that sends takes `out`, and calls `out(routing_id, frame)`. The
/// callbacks are template arguments, because every bid passes through here.
template <class Client>
class Front {
 public:
  /// `seed` is random, so that no client can choose request numbers that collide.
  Front(wire::Envelope envelope, std::uint64_t seed) : calls(seed), envelope_(std::move(envelope)) {}

  ClientTable<Client> clients;
  Calls calls;
  Gathered gathered;
  Watches watches;
  HeldEvents held;

  // ---- frames

  struct Received {
    wire::FromClient message;
    Level level = kFirstLevel;  ///< As the frame announces it.
    Client* client = nullptr;   ///< Null for Hello.
  };
  struct Rejected {
    wire::Refused refusal;
    Level level = kFirstLevel;
    std::optional<wire::RefusalKind> fault = {};  ///< Set if the frame itself is invalid.
  };
  tl::expected<Received, Rejected> receive(TimePoint at, BytesView routing_id, BytesView frame) {
    const auto not_understood = [](const std::string& reason, Level level, wire::RefusalKind fault) {
      return tl::unexpected<Rejected>({{reason, wire::RefusedFor::not_understood}, level, fault});
    };
    const auto opened = wire::open(frame, envelope_.cluster);
    if (!opened) return not_understood(opened.error().message, kFirstLevel, opened.error().kind);
    const auto announced = std::min<std::uint64_t>(opened->envelope.incarnation.value, kLevel);
    const Level level = std::max(static_cast<Level>(announced), kFirstLevel);
    auto message = opened->template body<wire::FromClient>();
    if (!message) return not_understood(message.error().message, level, wire::RefusalKind::malformed);
    if (const auto* hello = std::get_if<wire::Hello>(&*message)) {
      if (level < kOldestClientLevel) return tl::unexpected<Rejected>({too_old(level), level});
      if (auto refusal = objection_to(*hello)) return tl::unexpected<Rejected>({*std::move(refusal), level});
      return Received{*std::move(message), level};
    }
    Client* client = clients.find(routing_id);
    if (client == nullptr)
      return tl::unexpected<Rejected>({{"this gateway does not know the client, or has dropped it; send Hello first",
                                        wire::RefusedFor::unknown_client},
                                       level});
    client->heard = at;
    if (has(client->level, Feature::exact_watches)) client->reply_level = std::max(level, kOldestClientLevel);
    return Received{*std::move(message), level, client};
  }

  /// The refusal of a Hello for which `clients` has no room.
  static wire::Refused too_many_clients() {
    return {"this gateway has reached its limit of " + std::to_string(ClientTable<Client>::kMost) + " clients",
            wire::RefusedFor::full};
  }

  void forget(BytesView routing_id) {
    clients.forget(routing_id);
    watches.forget(routing_id);
    held.forget(routing_id);
  }

  /// Returns how many clients it has forgotten.
  std::size_t forget_idle(TimePoint at) {
    const auto idle = clients.forget_idle(at);
    for (const auto& routing_id : idle) forget(routing_id);
    return idle.size();
  }

  // ---- calls

  enum class Entry : std::uint8_t {
    fresh,     ///< Call begin().
    attached,  ///< It repeats a pending command, and gets that command's response.
    waiting,   ///< The same, but this very call is waiting already.
    full       ///< It exceeds a limit. Respond with busy().
  };
  enum class Attach : std::uint8_t {
    to_any,  ///< objection_to_session() has passed.
    to_own,  ///< Only to a command of the same connection.
    never
  };
  /// Decides whether a call may be submitted. The client may have `most` calls in flight.
  Entry enter(Client& client, const Waiter& waiter, const wire::Call& call, Attach attach, std::size_t most) {
    switch (attach == Attach::never ? Calls::Attached::no : calls.attach(waiter, call, attach == Attach::to_own)) {
      case Calls::Attached::already:
        return Entry::waiting;
      case Calls::Attached::yes:
        ++client.calls;
        return Entry::attached;
      case Calls::Attached::refused:
        return Entry::full;
      case Calls::Attached::no:
        break;
    }
    return client.calls >= most || calls.full_for(call) ? Entry::full : Entry::fresh;
  }

  order::SubmitId begin(TimePoint at, Client& client, Waiter waiter, const wire::Call& call, Consumer consumer = {}) {
    ++client.calls;
    return calls.begin(at, std::move(waiter), call, consumer);
  }

  /// Queues the call for its local replica, which gets all calls of a turn together.
  void submit(order::SubmitId id, wire::Call&& call) {
    const GroupId group = call.group;
    gathered.add(group, {id, request_for(std::move(call))});
  }

  wire::Answer busy(const wire::Call& call) const {
    wire::Answer response = declined(call, wire::AnswerStatus::busy, {});
    explain_busy(response);
    return response;
  }

  /// The wait grows with the queue, so that a crowd does not return all at once.
  void explain_busy(wire::Answer& response) const {
    response.message = "too many requests are queued on this node";
    response.retry_after = 10ms + Duration(50 * static_cast<std::int64_t>(calls.size() / 8));
  }

  /// Calls `respond(waiter, response)` for everyone who waits for a call that `calls` has finished.
  template <class Respond>
  static void for_each_waiter(const Calls::UnderWay& call, wire::Answer&& response, const Respond& respond) {
    for (const auto& waiter : call.others) respond(waiter, wire::Answer(response));
    respond(call.waiter, std::move(response));
  }

  /// Ends a wait, and addresses the response. `client` has the waiter's routing ID now, and may be null. Returns false
  /// if nobody is to get the response.
  static bool end_wait(Client* client, const Waiter& waiter, wire::Answer& response) {
    if (client == nullptr || client->visit != waiter.visit) return false;
    if (client->calls > 0) --client->calls;
    response.id = waiter.call;
    if (!has(client->level, Feature::exact_watches)) response.index.reset();
    return !waiter.is_answered;
  }

  /// Sends clients elsewhere if their group is unavailable here, which `cause_of(group)` says with a nonempty text. It
  /// calls `respond(client, routing_id, response)`.
  ///
  /// The status is `lost`, so the client repeats its request, and that repeat is declined as unavailable. `busy` would
  /// claim that nothing was done, but the request stays pending and can commit when the network heals.
  template <class CauseOf, class Respond>
  void release_waiters(TimePoint at, const CauseOf& cause_of, const Respond& respond) {
    for (const auto& [group, waiters] : calls.waiting_for_quorum(at - kDelayReportInterval)) {
      wire::Answer response;
      response.status = wire::AnswerStatus::lost;
      response.message = cause_of(group);
      if (response.message.empty()) continue;
      for (Waiter* waiter : waiters) {
        const Client* client = clients.find(waiter->routing_id);
        if (client == nullptr || client->visit != waiter->visit || client->level < kDelayReportSince) continue;
        waiter->is_answered = true;
        response.id = waiter->call;
        respond(*client, waiter->routing_id, wire::Answer(response));
      }
    }
  }

  // ---- watches

  /// Starts or moves a watch, and pushes what the client lacks. `history` is null while the group has no replica here,
  /// and `commit` is that replica's. Returns the refusal if the client already watches `most` topics.
  std::optional<wire::Refused> watch(TimePoint at, BytesView routing_id, const wire::Watch& watch, std::size_t most,
                                     const host::EventHistory* history, Slot commit, const Watches::Push& push) {
    host::EventPlace after{watch.slot, watch.index};
    if (after == host::EventPlace{}) after = host::after_slot(commit);
    const Watches::Topic topic{watch.group, watch.topic};
    if (!watches.watch(routing_id, topic, after, most))
      return wire::Refused{"a client may watch at most " + std::to_string(most) + " topics",
                           wire::RefusedFor::too_much};
    if (history != nullptr) watches.pump(at, routing_id, topic, *history, push);
    return {};
  }

  /// Call it after watch() has succeeded. The history must have received all events up to the log index `applied`.
  template <class Out>
  void report_progress(BytesView routing_id, const wire::Watch& watch, const host::EventHistory& history, Slot applied,
                       const Out& out) {
    const Level level = clients.find(routing_id)->level;
    if (!has(level, Feature::exact_watches)) return;
    if (const auto place = watches.advance(routing_id, {watch.group, watch.topic}, history, applied))
      send(routing_id, wire::WatchProgress{watch.group, place->slot, place->index, watch.topic}, level, out);
  }

  // ---- sending

  /// The client's gathered responses go first, so that it gets a reply before the events that its command caused.
  template <class Out>
  void send(BytesView routing_id, const wire::ToClient& message, Level level, const Out& out) {
    send_gathered(routing_id, out);
    held.release(routing_id, out);
    out(routing_id, wire::seal(envelope_, message, level));
  }

  /// Sends what `watches` pushes, or holds it if its topic is crowded. A web server never waits, because it has a crowd
  /// of its own.
  template <class Out>
  void push(const Bytes& routing_id, const wire::ToClient& message, Level level, const Out& out) {
    const auto* event = std::get_if<wire::Pushed>(&message);
    const bool is_crowded = event && watches.count({event->group, event->topic}) > HeldEvents::kMaxUncrowded;
    const Client* client = is_crowded ? clients.find(routing_id) : nullptr;
    if (client == nullptr || client->for_visitors) return send(routing_id, message, level, out);
    send_gathered(routing_id, out);
    held.add(routing_id, wire::seal(envelope_, message, level), out);
  }

  /// When `watches` or `held` has something to send.
  TimePoint next_push() const { return std::min(watches.next_due(), held.next_due()); }

  /// Repeats Welcome if it names a new host or identity, so that connected clients can fail over to a host that has
  /// joined or moved. Call it regularly, and before a new client gets `welcome`.
  template <class Out>
  void update_clients(const wire::Welcome& welcome, const Out& out) {
    if (welcome.cluster == welcome_.cluster && welcome.gateways == welcome_.gateways) return;
    const wire::Welcome previous = std::exchange(welcome_, welcome);
    const auto is_known = [&](const std::string& host) { return std::ranges::contains(previous.gateways, host); };
    if (welcome.cluster == previous.cluster && std::ranges::all_of(welcome.gateways, is_known)) return;
    for (const auto& [routing_id, client] : clients.all()) send(routing_id, welcome, client.level, out);
  }

  /// Sends a frame from `gathered`, whose responses already fit their client's level.
  template <class Out>
  void send_answers(BytesView routing_id, const wire::ToClient& answers, const Out& out) {
    held.release(routing_id, out);
    out(routing_id, wire::seal(envelope_, answers));
  }

  /// `level` applies to a client that has not been welcomed.
  template <class Out>
  void refuse(BytesView routing_id, wire::Refused refusal, Level level, const Out& out) {
    const Client* client = clients.find(routing_id);
    send(routing_id, std::move(refusal), client != nullptr ? client->level : level, out);
  }

 private:
  template <class Out>
  void send_gathered(BytesView routing_id, const Out& out) {
    gathered.take_answers(routing_id, [&](BytesView id, const wire::ToClient& all) { send_answers(id, all, out); });
  }

  wire::Envelope envelope_;
  wire::Welcome welcome_;  ///< Every client knows these hosts and this identity.
};

}  // namespace gavel::gateway
