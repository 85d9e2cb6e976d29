#include "common/group/client_server.hpp"

#include <algorithm>
#include <format>
#include <utility>

#include "common/base/digest.hpp"
#include "common/wire/limits.hpp"

namespace gavel::group {
namespace {

/// Distinguishes the clients' requests from the member's own calls and timers, whose IDs lack this bit.
constexpr std::uint64_t kClientBit = std::uint64_t{1} << 62U;
/// One client must not use up the member's rate of new sessions.
constexpr std::uint32_t kSessionsPerSecond = 20;
/// A client drops a frame that is too large. The rest of the frame is for the envelope, and for the responses that were
/// gathered before this one.
constexpr std::size_t kMaxReplyBytes = wire::kMaxFrameBytes - 2 * wire::kGatheredBytes;

/// A group without keys shows its log to anyone who can connect, so a cryptographic hash would protect nothing.
Bytes plain_owner_of(BytesView secret) { return std::to_string(digest_of(secret).value); }

wire::Refused not_understood(std::string reason) { return {std::move(reason), wire::RefusedFor::not_understood}; }

/// A command keeps the status `ok`, because a refusal would claim that it has not run.
void drop_large_reply(wire::Answer& response, bool is_command) {
  const std::string cause = "its reply of " + std::to_string(response.body.size()) + " bytes exceeds the limit of " +
                            std::to_string(kMaxReplyBytes);
  response.body = Bytes();
  response.code = ("too_large"_code).name;
  if (!is_command) response.status = wire::AnswerStatus::malformed;
  response.message = is_command
                         ? "the command has run, but " + cause + "; do not repeat it, and query the state instead"
                         : "cannot serve the query, because " + cause + "; read the value in parts";
}

}  // namespace

ClientServer::ClientServer(const Settings& settings, const Attendance& attendance, const wire::Member& self,
                           Member member)
    : settings_(settings),
      attendance_(attendance),
      self_(self.uid),
      member_(std::move(member)),
      front_({.cluster = settings.name, .group = {}, .from = self.uid, .incarnation = self.incarnation},
             bus::random_seed()),
      push_([this](const Bytes& routing_id, const wire::ToClient& message) {
        front_.push(routing_id, message, kLevel, Out{*this});
        return true;
      }) {}

void ClientServer::use(bus::Bus& bus) {
  bus_ = &bus;
  front_.forget_idle(kNever);
  front_.gathered.take_answers([](BytesView, const wire::ToClient&) {});  // The new bus reuses the routing IDs.
}

void ClientServer::use(const order::Replica& replica) {
  replica_ = &replica;
  history_.restart(collected_ = replica.commit());
}

// ---- frames -----------------------------------------------------------------------------------------------------

const bus::Lock* ClientServer::lock_for(BytesView key) const {
  const auto lock = std::ranges::find_if(settings_.keys, [key](const bus::Lock& each) {
    return each.owner_of != nullptr && std::ranges::count(each.clients, key) > 0;
  });
  return lock == settings_.keys.end() ? nullptr : &*lock;
}

// The bus admits every client, also on its unencrypted port, so each frame's key is checked before it is decoded.
void ClientServer::on_frame(BytesView routing_id, BytesView frame) {
  if (!settings_.clients)
    return refuse(routing_id, not_understood("this member does not serve clients; its program must set "
                                             "Settings::clients"));
  const Bytes key = settings_.keys.empty() ? Bytes() : bus_->client_key();
  const bus::Lock* lock = lock_for(key);
  if (lock == nullptr && !settings_.keys.empty())
    return refuse(routing_id, not_understood("this group serves only its client key; ask its operator for that key"));
  const TimePoint at = bus::steady_now();
  auto received = front_.receive(at, routing_id, frame);
  if (!received) return refuse(routing_id, std::move(received.error().refusal), received.error().level);
  auto& message = received->message;
  if (const auto* hello = std::get_if<wire::Hello>(&message)) return greet(at, routing_id, *hello, received->level);

  const Sender sender{.at = at, .routing_id = routing_id, .client = *received->client, .key = key, .lock = lock};
  if (auto* call = std::get_if<wire::Call>(&message)) return take(sender, {call, 1});
  if (auto* all = std::get_if<wire::Calls>(&message)) return take(sender, all->calls);
  if (const auto* credential = std::get_if<wire::Credential>(&message)) return on(sender, *credential);
  if (const auto* watch = std::get_if<wire::Watch>(&message)) return on(sender, *watch);
  if (const auto* unwatch = std::get_if<wire::Unwatch>(&message))
    return front_.watches.unwatch(routing_id, {unwatch->group, unwatch->topic});
  if (std::holds_alternative<wire::Label>(message)) return;  // A library group has no tap that could show it.
  if (std::holds_alternative<wire::Bye>(message)) return front_.forget(routing_id);
  if (const auto* ping = std::get_if<wire::Ping>(&message)) {
    push_(Bytes(routing_id), wire::Pong{ping->id});
    return report_stall(sender);
  }
  refuse(routing_id, not_understood("message kind " + std::to_string(wire::alternative_in(message).kind) +
                                    " is for gavel-node; a library group serves commands, queries and watches"));
}

void ClientServer::greet(TimePoint at, BytesView routing_id, const wire::Hello& hello, Level level) {
  if (const auto* former = front_.clients.find(routing_id); former != nullptr && former->id != hello.client)
    front_.forget(routing_id);
  if (hello.for_visitors) return refuse(routing_id, not_understood("a library group serves no web server"), level);
  front_.update_clients(welcome(), Out{*this});
  if (front_.clients.welcome(at, routing_id, hello, level) == nullptr)
    return refuse(routing_id, Front::too_many_clients(), level);
  front_.send(routing_id, welcome(), level, Out{*this});
}

wire::Welcome ClientServer::welcome() const {
  std::vector<std::string> members{attendance_.seats().own().at.client};
  for (const Seat& seat : attendance_.seats().all())
    if (seat.resolved() && seat.at.client != members.front()) members.push_back(seat.at.client);
  return {.node = self_,
          .name = settings_.self,
          .gateways = std::move(members),
          .level = kLevel,
          .cluster = ClusterId{attendance_.group().value}};
}

// The owner ID omits the key, so that sessions survive a key rotation.
void ClientServer::on(const Sender& sender, const wire::Credential& credential) {
  if (auto refusal = gateway::objection_to(credential)) return refuse(sender.routing_id, *std::move(refusal));
  if (credential.account.size() > wire::kMaxAccountBytes || credential.log_in.size() > wire::kMaxTokenBytes)
    return refuse(sender.routing_id, {std::format("an account may have at most {} bytes, and a token {}",
                                                  wire::kMaxAccountBytes, wire::kMaxTokenBytes),
                                      wire::RefusedFor::too_much});
  // The client repeats a silent watch, which the service then checks with the new token.
  if (sender.client.account != credential.account || sender.client.token != credential.log_in)
    front_.watches.forget(sender.routing_id);
  sender.client.account = credential.account;
  sender.client.token = credential.log_in;
  sender.client.owner =
      sender.lock != nullptr ? sender.lock->owner_of({}, credential.secret) : plain_owner_of(credential.secret);
}

void ClientServer::on(const Sender& sender, const wire::Watch& watch) {
  const auto decline = [&](wire::AnswerStatus status, std::string message) {
    front_.watches.unwatch(sender.routing_id, {watch.group, watch.topic});
    if (!has(sender.client.level, Feature::exact_watches))
      return refuse(sender.routing_id, not_understood(std::move(message)));
    push_(Bytes(sender.routing_id), wire::WatchRefused{watch.group, watch.topic, status, std::move(message)});
  };
  if (auto refusal = gateway::objection_to(watch)) return refuse(sender.routing_id, *std::move(refusal));
  if (watch.group != kServedGroup)
    return decline(wire::AnswerStatus::unknown_group, "a library group has the number 1; watch that group");
  if (const auto allowed = ask_policy(sender, ClientCall::Kind::watch, watch.topic); !allowed)
    return decline(wire::AnswerStatus::forbidden, allowed.error().message);
  if (auto refusal =
          front_.watch(sender.at, sender.routing_id, watch, gateway::Watches::kMostOfOne, &history_, collected_, push_))
    return refuse(sender.routing_id, *std::move(refusal));
  if (unavailability(sender.at).empty())
    front_.report_progress(sender.routing_id, watch, history_, collected_, Out{*this});
  report_stall(sender);
}

void ClientServer::report_stall(const Sender& sender) {
  if (front_.watches.of(sender.routing_id).empty()) return;
  if (auto cause = unavailability(sender.at); !cause.empty())
    front_.send(sender.routing_id, wire::WatchStalled{kServedGroup, std::move(cause)}, sender.client.level, Out{*this});
}

// ---- calls ------------------------------------------------------------------------------------------------------

std::string ClientServer::unavailability(TimePoint at) const {
  // A request outlasts an ordinary election in the replica's queue, and is then ordered without a retry.
  if (member_.is_in_group() && !replica_->retakes_state() &&
      (replica_->leader(at) || at < had_leader_at_ + settings_.options.suspicion))
    return {};
  const std::string trouble = member_.trouble();
  return trouble.empty() ? "this member is still starting" : trouble;
}

void ClientServer::take(const Sender& sender, std::span<wire::Call> calls) {
  if (auto refusal = gateway::objection_to_frame_of(calls.size()))
    return refuse(sender.routing_id, *std::move(refusal));
  if (!front_.gathered.has_room())
    return;  // There is no room for refusals either, so the client times out and retries.
  const std::string cause = unavailability(sender.at);
  for (wire::Call& call : calls) {
    commands_ += call.kind == wire::CallKind::command ? 1 : 0;
    queries_ += call.kind == wire::CallKind::query ? 1 : 0;
    auto refusal = check(sender, call);
    if (!refusal && !cause.empty()) gateway::mark_unavailable(refusal.emplace(front_.busy(call)), cause);
    if (!refusal) refusal = submit(sender, call);
    refused_ += refusal ? 1 : 0;
    if (refusal) front_.gathered.add(sender.routing_id, *std::move(refusal));
  }
}

/// The checks that need no replica.
std::optional<wire::Answer> ClientServer::check(const Sender& sender, const wire::Call& call) const {
  using gateway::declined;
  if (auto refusal = gateway::objection_to(call)) return refusal;
  if (call.group != kServedGroup)
    return declined(call, wire::AnswerStatus::malformed, "a library group has the number 1; call that group");
  if (call.kind == wire::CallKind::local || call.kind == wire::CallKind::mark)
    return declined(
        call, wire::AnswerStatus::malformed,
        "a library group serves no local read or mark; send a query. The gavel command works only with gavel-node");
  if (call.kind == wire::CallKind::query) return ask_policy(sender, call);
  if (sender.client.owner.empty())
    return declined(call, wire::AnswerStatus::malformed, "a session needs an owner; send a Credential first");
  // A session can then expire here but not elsewhere, and the client would run its command again in a new one.
  if (attendance_.sessions_differ())
    return declined(call, wire::AnswerStatus::busy,
                    "the members differ in options.session_ttl or options.sessions; restart them with equal values",
                    1s);
  return call.kind == wire::CallKind::command ? ask_policy(sender, call) : check_new_session(sender, call);
}

/// All members together need ten seconds to replace the group's sessions. Otherwise more clients than sessions would
/// evict each other, and the members, before any of them has sent a command.
std::uint32_t ClientServer::session_rate() const {
  const std::size_t share = settings_.options.sessions / attendance_.seats().all().size();
  return static_cast<std::uint32_t>(std::clamp<std::size_t>(share / 10, 1, UINT32_MAX));
}

std::optional<wire::Answer> ClientServer::check_new_session(const Sender& sender, const wire::Call& call) const {
  std::string limit;
  if (sender.client.sessions.is_spent(sender.at))
    limit = "a client may open " + std::to_string(kSessionsPerSecond) + " sessions a second; reuse a session";
  else if (sessions_.is_spent(sender.at))
    limit = "the group keeps " + std::to_string(settings_.options.sessions) + " sessions, so a member opens " +
            std::to_string(session_rate()) + " a second; use fewer clients, and keep them running";
  if (limit.empty()) return {};
  return gateway::declined(call, wire::AnswerStatus::busy, std::move(limit), 500ms);
}

Result<void> ClientServer::ask_policy(const Sender& sender, ClientCall::Kind kind, BytesView body) const {
  const ClientPolicy& policy = *settings_.clients;
  const char* callback = "admit";
  Result<void> allowed;
  try {
    const auto request = kind == ClientCall::Kind::command ? ClientRequest::command : ClientRequest::query;
    if (policy.admit && kind != ClientCall::Kind::watch) allowed = policy.admit(sender.key, request, body);
    callback = "authorize";
    if (policy.authorize && allowed)
      allowed = policy.authorize({sender.key, sender.client.account, sender.client.token, kind, body});
  } catch (...) {  // A client's bytes must not stop the member.
    return fail(
        std::format("the service could not check the request, because its {}() has thrown an exception", callback));
  }
  return allowed ? allowed : fail(allowed.error().message.substr(0, kMaxReplyBytes));
}

std::optional<wire::Answer> ClientServer::ask_policy(const Sender& sender, const wire::Call& call) const {
  const auto kind = call.kind == wire::CallKind::command ? ClientCall::Kind::command : ClientCall::Kind::query;
  const auto allowed = ask_policy(sender, kind, call.body);
  if (allowed) return {};
  return with_code("forbidden"_code, gateway::declined(call, wire::AnswerStatus::forbidden, allowed.error().message));
}

/// Returns the refusal, or nothing if the call now waits for the replica.
std::optional<wire::Answer> ClientServer::submit(const Sender& sender, wire::Call& call) {
  Client& client = sender.client;
  if (auto refusal =
          gateway::objection_to_session(*replica_, sender.at, client.owner, call, gateway::SessionRule::owner_only))
    return refusal;
  gateway::Waiter waiter{.routing_id = Bytes(sender.routing_id), .call = call.id, .visit = client.visit};
  const auto entry = front_.enter(client, waiter, call, Front::Attach::to_any, gateway::Calls::kMostOfOne);
  if (entry == Front::Entry::attached || entry == Front::Entry::waiting) return {};
  if (entry == Front::Entry::full || !front_.gathered.has_room() || !replica_->accepts_requests())
    return front_.busy(call);
  if (call.kind == wire::CallKind::open) {
    client.sessions.spend(sender.at, 1, kSessionsPerSecond);
    sessions_.spend(sender.at, 1, session_rate());
    call.body = client.owner;
  }
  const order::SubmitId id = front_.begin(sender.at, client, std::move(waiter), call);
  front_.submit({id.value | kClientBit}, std::move(call));
  return {};
}

std::vector<order::Submission> ClientServer::take_requests() {
  auto groups = front_.gathered.take_requests();
  return groups.empty() ? std::vector<order::Submission>() : std::move(groups.begin()->second);
}

void ClientServer::finish(order::Answered&& answered) {
  const auto call = front_.calls.finish({answered.id.value & ~kClientBit});
  if (!call) return;
  wire::Answer result = gateway::response_for(std::move(answered));
  if (result.status == wire::AnswerStatus::busy) front_.explain_busy(result);
  if (result.body.size() > kMaxReplyBytes) drop_large_reply(result, call->is_command());
  Front::for_each_waiter(*call, std::move(result), [this](const gateway::Waiter& waiter, wire::Answer&& response) {
    if (Front::end_wait(front_.clients.find(waiter.routing_id), waiter, response))
      front_.gathered.add(waiter.routing_id, std::move(response));
  });
}

// ---- effects ----------------------------------------------------------------------------------------------------

void ClientServer::collect(order::Effects& effects) {
  if (!settings_.clients) return;
  if (replica_ != nullptr) collected_ = replica_->commit();
  const auto is_for_client = [](const order::Answered& answer) { return (answer.id.value & kClientBit) != 0; };
  for (auto& answer : effects.answers)
    if (is_for_client(answer)) finish(std::move(answer));
  std::erase_if(effects.answers, is_for_client);

  // These events can be from before and after the snapshot, so watchers get a gap instead.
  if (std::ranges::count(effects.notes, order::NoteKind::snapshot_installed, &order::Note::kind) > 0)
    return history_.restart(replica_->commit());
  if (!settings_.on_event) return history_.append(effects.events);
  for (const auto& happened : effects.events) history_.append({happened.slot, happened.index}, happened.event);
}

void ClientServer::send_responses() {
  front_.gathered.take_answers([this](BytesView routing_id, const wire::ToClient& answers) {
    front_.send_answers(routing_id, answers, Out{*this});
  });
}

void ClientServer::send() {
  if (!settings_.clients) return;
  const TimePoint at = bus::steady_now();
  if (replica_ != nullptr && replica_->leader(at)) had_leader_at_ = at;
  if (at >= upkeep_at_) {
    upkeep_at_ = at + gateway::kDelayReportInterval;
    front_.forget_idle(at);
    front_.update_clients(welcome(), Out{*this});
    front_.release_waiters(
        at, [&](GroupId) { return unavailability(at); },
        [this](const Client&, BytesView routing_id, wire::Answer&& response) {
          front_.gathered.add(routing_id, std::move(response));
        });
  }
  send_responses();
  front_.watches.pump(at, kServedGroup, history_, push_);
  if (front_.watches.next_due() <= at)
    front_.watches.pump_due(
        at, [this](GroupId) { return &history_; }, push_);
  front_.held.release_due(at, Out{*this});
  for (const auto& routing_id : std::exchange(unreachable_, {})) front_.forget(routing_id);
}

TimePoint ClientServer::next_deadline() const {
  return std::min(front_.next_push(), front_.calls.size() > 0 ? upkeep_at_ : kNever);
}

HostCounters ClientServer::add_to(HostCounters counters) const {
  counters.clients = front_.clients.size();
  counters.commands = commands_;
  counters.queries = queries_;
  counters.refused = refused_;
  return counters;
}

void ClientServer::Out::operator()(BytesView routing_id, const Bytes& frame) const {
  if (server.unreachable_.contains(routing_id) || server.bus_->send_client(routing_id, frame)) return;
  if (server.front_.clients.find(routing_id) != nullptr) server.unreachable_.emplace(routing_id);
}

void ClientServer::refuse(BytesView routing_id, wire::Refused refusal, Level level) {
  front_.refuse(routing_id, std::move(refusal), level, Out{*this});
}

}  // namespace gavel::group
