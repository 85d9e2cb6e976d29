// The path of a call into the gateway: it is admitted, routed once, and then submitted or served from local state.
#include <utility>

#include "common/base/print.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/gateway/gateway.hpp"
#include "node/host/cut_off.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

/// How long a client waits for a node that is still joining a group.
constexpr Duration kJoining = 50ms;
/// A node that lists no nodes for longer than this is not just starting.
constexpr Duration kLearns = 4s;

constexpr const char* kNoStateYet = "this node has not received the group's state yet";
constexpr const char* kStillUpgrading =
    "the cluster is still upgrading its data; start every node with the new release, or run `gavel cluster remove` for "
    "one that is gone";

/// Reads and new sessions never wait. Neither does the removal of a node, because a missing node delays the upgrade.
bool waits_for_upgrade(const host::Replicas& replicas, const wire::Call& call) {
  const auto is_too_old = [&replicas](GroupId group) {
    const auto* hosted = replicas.find(group);
    return hosted != nullptr && hosted->replica->level() < kOldestServedLevel && hosted->serves();
  };
  return call.kind == wire::CallKind::command && (is_too_old(kDirectoryGroup) || is_too_old(call.group)) &&
         wire::claimed_kind(call.body) != directory::RemoveNode::kKind;
}

}  // namespace

void Gateway::take(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects) {
  if (admit(now, routing_id, client, call) && authorize(now, routing_id, client, call, effects))
    dispatch(now, route_of(now, call, effects), routing_id, client, call, effects);
}

// The other node's guard has authorized the call.
void Gateway::take_passed(Now now, BytesView name, Client& node, wire::Call& call, host::NodeEffects& effects) {
  if (admit(now, name, node, call)) dispatch(now, route_of_passed(now, call, effects), name, node, call, effects);
}

bool Gateway::admit(Now now, BytesView routing_id, const Client& client, wire::Call& call) {
  ++counters_.calls;
  if (auto refusal = objection_to(call)) {
    answer(routing_id, client, *std::move(refusal));
    return false;
  }
  if (waits_for_upgrade(replicas_, call)) {
    auto response = declined(call, wire::AnswerStatus::busy, {});
    mark_unavailable(response, kStillUpgrading);
    decline(now, routing_id, client, call.group, std::move(response));
    return false;
  }
  // A sale's invoices may be in the ledger, which this node need not have.
  if (call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == sale::AskInvoices::kKind)
    call.kind = wire::CallKind::query;
  return true;
}

bool Gateway::authorize(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects) {
  if (auto refusal = guard_.check(now, client, call, effects)) {
    decline_access(now, routing_id, client, call.group, *std::move(refusal));
    return false;
  }
  if (auto refusal = files_.check_receipts(now, call)) {
    answer(routing_id, client, *std::move(refusal));
    return false;
  }
  return true;
}

Gateway::Route Gateway::route_to_group(Now now, const wire::Call& call, host::NodeEffects& effects) {
  using Reach = host::Placement::Reach;
  const bool from_archive = is_read(call) && placement_.reads_from_archive(now.at, call.group);
  switch (from_archive ? Reach::unknown : placement_.reach(now, call.group, effects)) {
    case Reach::here:
      return Route::here;
    case Reach::elsewhere:
      return Route::elsewhere;
    case Reach::not_yet:
      return Route::not_yet;
    case Reach::unknown:
      break;
  }
  return archives_.archived_sale(call.group) != nullptr ? Route::archive : Route::unknown_group;
}

Gateway::Route Gateway::route_of(Now now, const wire::Call& call, host::NodeEffects& effects) {
  if (FileRequests::is_request(call)) return Route::files;
  const Route route = route_to_group(now, call, effects);
  if (route != Route::here && route != Route::elsewhere) return route;
  if (!front_.gathered.has_room()) return Route::no_room;
  if (SaleLists::is_request(call) && placement_.directory() && placement_.current()) return Route::sale_list;
  // A client reads its login before it bids, and does not try another node for a local read.
  const bool reads_login =
      call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == customers::AskSession::kKind;
  if (route == Route::here && reads_login && replicas_.find(call.group)->defers_to_peers()) return Route::elsewhere;
  return route;
}

Gateway::Route Gateway::route_of_passed(Now now, const wire::Call& call, host::NodeEffects& effects) {
  const Route route = route_to_group(now, call, effects);
  if (route == Route::archive) return route;
  if (route != Route::here || ends_ || replicas_.find(call.group)->defers_to_peers()) return Route::no_replica;
  if (!front_.gathered.has_room()) return Route::no_room;
  return StaffLog::is_passed_entry(call) ? Route::staff_entry : Route::here_for_node;
}

void Gateway::dispatch(Now now, Route route, BytesView routing_id, Client& client, wire::Call& call,
                       host::NodeEffects& effects) {
  switch (route) {
    case Route::here:
      return serve(now, Desk::Place::both, routing_id, client, call, effects);
    case Route::here_for_node:
      return serve(now, Desk::Place::at_the_replica, routing_id, client, call, effects);
    case Route::elsewhere:
      return serve(now, Desk::Place::at_the_client, routing_id, client, call, effects);
    case Route::files:
      return files_.take(now, routing_id, client, call, effects);
    case Route::archive:
      return take_for_archive(now, routing_id, client, call, effects);
    case Route::staff_entry:
      staff_log_.take_passed(call);
      return answer(routing_id, client, declined(call, wire::AnswerStatus::ok, {}));
    case Route::sale_list:
      if (auto response = sale_lists_.take(now, routing_id, client, call, effects))
        return decline_access(now, routing_id, client, call.group, *std::move(response));
      ++client.calls;
      return;
    case Route::unknown_group:
      return answer(
          routing_id, client,
          declined(call, wire::AnswerStatus::unknown_group, "group " + print(call.group) + " does not exist"));
    case Route::no_replica:
      return answer(routing_id, client,
                    declined(call, wire::AnswerStatus::unknown_group, "this node has no replica of the group"));
    case Route::not_yet:
      ++counters_.calls_busy;
      return decline(now, routing_id, client, call.group,
                     declined(call, wire::AnswerStatus::busy,
                              placement_.settled(now.at) ? kNoStateYet : not_joined(now), kJoining));
    case Route::no_room:
      return answer(routing_id, client, busy(call));
  }
}

void Gateway::serve(Now now, Desk::Place place, BytesView routing_id, Client& client, wire::Call& call,
                    host::NodeEffects& effects) {
  Desk::Seen seen;
  if (desk_.serves(call.group)) seen = desk_.look_at(now, call, place, effects);
  if (seen.answer) {
    if (seen.answer->status == wire::AnswerStatus::busy) ++counters_.calls_busy;
    return decline_access(now, routing_id, client, call.group, *std::move(seen.answer));
  }
  const bool elsewhere = place == Desk::Place::at_the_client;
  if (!elsewhere && call.kind == wire::CallKind::local) return answer_locally(now, routing_id, client, call);
  const auto* replica = elsewhere ? nullptr : replicas_.find(call.group)->replica.get();
  if (replica != nullptr)
    if (auto refusal = objection_to_session(*replica, now.at, client.owner, call, SessionRule::shared_if_unowned))
      return decline(now, routing_id, client, call.group, *std::move(refusal));
  submit(now, routing_id, client, call, seen.request ? &*seen.request : nullptr, replica, effects);
}

void Gateway::submit(Now now, BytesView routing_id, Client& client, wire::Call& call, desk::Request* request,
                     const order::Replica* replica, host::NodeEffects& effects) {
  if (call.kind == wire::CallKind::open) call.body = client.owner;
  // This also declines the repeat of a pending command, whose client counts the earlier attempt as uncertain.
  // A node that passes a call on has made this check for its own client.
  if (!client.node && call.kind != wire::CallKind::local && !unavailability_.cause(now, call.group).empty())
    return decline(now, routing_id, client, call.group, busy(call));
  Waiter waiter{Bytes(routing_id), call.id, client.visit, client.reply_level};
  // Visitors share a connection, and only a replica knows who owns a session.
  const auto attach = replica ? Front::Attach::to_any : client.visitor ? Front::Attach::never : Front::Attach::to_own;
  const auto entered = front_.enter(client, waiter, call, attach, client.max_calls());
  if (entered == Front::Entry::attached) ++counters_.calls_attached;
  if (entered == Front::Entry::attached || entered == Front::Entry::waiting) return;
  if (entered == Front::Entry::full || !(replica ? replica->accepts_requests() : passing_.has_room()))
    return decline(now, routing_id, client, call.group, busy(call));
  if (const auto wait = request ? passwords_.wait_for(*request, routing_id, guard_.address_of(client)) : std::nullopt) {
    ++counters_.calls_busy;
    return answer(routing_id, client,
                  declined(call, wire::AnswerStatus::busy, "too many password checks are queued on this node", *wait));
  }
  const auto id = begin_call(now, client, std::move(waiter), call, effects);
  if (request) {
    if (auto refusal = passwords_.begin(
            now, id, {Bytes(routing_id), guard_.address_of(client), client.owner, client.visitor.has_value()}, call,
            std::move(*request), effects)) {
      if (refusal->status == wire::AnswerStatus::busy)
        if (const auto cause = unavailability_.cause(now, call.group); !cause.empty()) refusal->message += "; " + cause;
      finish(now, id, *std::move(refusal));
    }
    return;
  }
  replica ? front_.submit(id, std::move(call)) : passing_.take(now.at, id, std::move(call), client.owner);
}

order::SubmitId Gateway::begin_call(Now now, Client& client, Waiter&& waiter, const wire::Call& call,
                                    host::NodeEffects& effects) {
  Consumer consumer = LedgerRelay::may_take(call) ? Consumer::ledger_relay : Consumer::client;
  if (!guard_.actor() || client.node) return front_.begin(now.at, client, std::move(waiter), call, consumer);
  auto entry = staff_log_.entry_for(now, *guard_.actor(), call, effects);
  if (entry && consumer == Consumer::client) consumer = Consumer::staff_log;
  const order::SubmitId id = front_.begin(now.at, client, std::move(waiter), call, consumer);
  if (entry) staff_log_.expect(id, *std::move(entry));
  return id;
}

void Gateway::submit_gathered(Now now, host::NodeEffects& effects) {
  for (auto& response : ledger_.run(now, effects)) {
    const order::SubmitId id{response.id};
    finish(now, id, std::move(response));
  }
  sale_lists_.on_submitted();
  for (auto& [group, requests] : front_.gathered.take_requests())
    replicas_.step(now, group, order::Submit{std::move(requests)}, effects);
  for (auto& answer : passing_.send(now, counters_, effects)) on_passed_answer(now, std::move(answer), effects);
}

void Gateway::answer_locally(Now now, BytesView routing_id, const Client& client, const wire::Call& call) {
  const auto& hosted = *replicas_.find(call.group);
  const auto without_state = [&] {
    decline(now, routing_id, client, call.group, declined(call, wire::AnswerStatus::busy, kNoStateYet, kJoining));
  };
  if (!hosted.serves()) return without_state();
  if (call.group == kDirectoryGroup && is_only_learning(now))
    return answer(
        routing_id, client,
        declined(call, wire::AnswerStatus::busy, not_joined(now) + slow_disk_suffix(now, call.group), kJoining));
  wire::Answer message;
  message.id = call.id;
  message.slot = hosted.replica->commit();
  message.index = wire::kWholeSlot;
  auto [objection, caution] = call.group == kDirectoryGroup ? doubt_about_directory(now) : Doubt();
  message.message = std::move(caution);
  if (objection.empty())
    message.body = hosted.replica->machine().query(call.body);
  else
    message.body =
        wire::encode_any(directory::Answer(directory::Refused{directory::Refusal::unknown_node, std::move(objection)}));
  if (!hosted.machine().has_state()) return without_state();  // The database failed during this read.
  answer(routing_id, client, std::move(message));
}

/// Also lists the alarms of the process, which may be the cause.
std::string Gateway::not_joined(Now now) const {
  std::string out = host::why_not_joined(now, setup_, replicas_, mesh_);
  std::vector<wire::Alarm> alarms;
  if (setup_.more_alarms) setup_.more_alarms(alarms);
  for (const auto& alarm : alarms) out += "; " + wire::with_code(alarm.text, alarm.code);
  return out;
}

/// After a restart, a node applies nothing until the group has a leader, so its list of nodes is briefly empty.
bool Gateway::is_only_learning(Now now) const {
  const auto* known = placement_.directory();
  const bool soon = now.at < replicas_.find(kDirectoryGroup)->since + kLearns;
  return known && known->nodes().empty() && soon && host::why_cut_off(now, setup_, replicas_, mesh_).words.empty();
}

Gateway::Doubt Gateway::doubt_about_directory(Now now) const {
  const auto* known = placement_.directory();
  auto cut_off = host::why_cut_off(now, setup_, replicas_, mesh_);
  if (cut_off.kept_out || (known && known->nodes().empty())) return {std::move(cut_off.words), {}};
  if (cut_off.words.empty() && placement_.current()) return {};
  if (cut_off.words.empty())
    return {{}, "this node's view of the cluster is old, because it has not applied its log yet"};
  const std::string age = led_ == kLongAgo ? "from before its restart"
                                           : std::to_string((now.at - led_) / std::chrono::seconds(1)) + " s old";
  return {{}, "this node's view of the cluster is " + age + ": " + cut_off.words};
}

}  // namespace gavel::gateway
