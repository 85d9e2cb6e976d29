#include "node/gateway/gateway.hpp"

#include <utility>
#include <variant>

#include "common/base/print.hpp"
#include "common/order/sessions.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/refusals.hpp"
#include "common/wire/unavailable.hpp"
#include "node/gateway/older_clients.hpp"
#include "node/host/cut_off.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::gateway {
namespace {

/// How long a client is to wait for a node that is only just coming to know what it is asked about.
constexpr Duration kJoining = 50ms;
/// ... and for one that has not applied yet what others have.
constexpr Duration kBehind = 5ms;
/// Who lists no node for longer than this is not just starting. Its status says what is wrong.
constexpr Duration kLearns = 4s;
/// How long a client waits before it asks again for a group that is unavailable.
constexpr Duration kUnavailablePause = 100ms;
/// How long a client waits after a failed hash. Memory rarely becomes free sooner.
constexpr Duration kHashFailurePause = 1s;
/// How long a request waits before the gateway reports a delay, and how often that is repeated. Both together must
/// be shorter than a client's first attempt.
constexpr Duration kDelayReportInterval = 200ms;
/// Only clients that get the codes of errors are also sent these reports.
constexpr Level kDelayReportSince = level_of(Feature::refusal_codes);

constexpr const char* kWebServerOnly = "only a web server may send requests on behalf of visitors";
constexpr const char* kNoStateYet = "this node has not received the group's state yet";
constexpr const char* kStillUpgrading =
    "the cluster is still upgrading its data; start every node with the new release, or run `gavel node remove` for "
    "one that is gone";

/// What is wrong with a call as such, whatever its group says of it; empty if nothing is.
std::string objection_to(const wire::Call& call) {
  if (call.body.size() > wire::kMaxRequestBytes)
    return "a request of " + std::to_string(call.body.size()) + " bytes exceeds the limit of " +
           std::to_string(wire::kMaxRequestBytes);
  const bool named = call.session && call.number;
  if (call.kind == wire::CallKind::command && !named)
    return "a command needs a session and a request number, both at least 1";
  return {};
}

/// Reads and new sessions never wait. Neither does the removal of a node, because a missing node delays the upgrade.
bool waits_for_upgrade(const host::Replicas& replicas, const wire::Call& call) {
  const auto is_too_old = [&replicas](GroupId group) {
    const auto* hosted = replicas.find(group);
    return hosted != nullptr && hosted->replica->level() < kOldestServedLevel && hosted->serves();
  };
  return call.kind == wire::CallKind::command && (is_too_old(kDirectoryGroup) || is_too_old(call.group)) &&
         wire::claimed_kind(call.body) != directory::RemoveNode::kKind;
}

std::string too_many_in_frame() {
  return "a frame may contain at most " + std::to_string(wire::kMostGathered) + " requests";
}

/// Under which a node's calls wait here. ZeroMQ gives connections names of 5 bytes where they begin with a zero.
Bytes name_of(const wire::Member& node) {
  Bytes name(1, '\0');
  for (const std::uint64_t part : {node.uid.value, node.incarnation.value})
    for (unsigned shift = 0; shift < 64; shift += 8) name += static_cast<char>(part >> shift);
  return name;
}
std::optional<wire::Member> node_named(BytesView name) {
  constexpr std::size_t kLength = 17;
  if (name.size() != kLength || name.front() != '\0') return {};
  const auto number_at = [&](std::size_t at) {
    std::uint64_t number = 0;
    for (unsigned i = 0; i < 8; ++i) number |= std::uint64_t{static_cast<unsigned char>(name[at + i])} << (8 * i);
    return number;
  };
  return wire::Member{{number_at(1)}, {number_at(9)}};
}

/// What the gateway itself answers, but for the sign of life.
template <class Message>
concept RequestToGateway =
    !std::same_as<Message, wire::Call> && !std::same_as<Message, wire::Ping> && requires(Message message) {
  message.id;
};

wire::RequestKind kind_for(wire::CallKind kind) {
  switch (kind) {
    case wire::CallKind::open:
      return wire::RequestKind::open;
    case wire::CallKind::command:
      return wire::RequestKind::command;
    case wire::CallKind::mark:
      return wire::RequestKind::mark;
    case wire::CallKind::query:
    case wire::CallKind::local:
      break;
  }
  return wire::RequestKind::query;
}

}  // namespace

Gateway::Gateway(const host::NodeSetup& setup, host::Replicas& replicas, host::Placement& placement,
                 const host::Mesh& mesh, host::Counters& counters, host::Faults& faults,
                 host::BackupExport& backup_export, host::GroupRestore& group_restore,
                 host::GroupRecovery& group_recovery, Report report)
    : setup_(setup),
      replicas_(replicas),
      placement_(placement),
      mesh_(mesh),
      counters_(counters),
      unavailability_(setup, replicas, placement, mesh),
      operations_(setup, replicas, placement, faults, backup_export, group_restore, group_recovery),
      report_(std::move(report)),
      calls_(setup.seed ^ 0xca115),
      passing_(setup, placement, mesh),
      log_ins_(replicas, placement, passing_, gathered_),
      guard_(setup, replicas, placement, log_ins_, parties_, counters),
      desk_(replicas, placement, log_ins_) {}

// ---- frames -----------------------------------------------------------------------------------------------------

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
  if (node_named(routing_id)) {  // a client can choose its routing id, and is not to be taken for a node by it
    ++counters_.clients_refused;
    return;
  }
  if (auto* known = clients_.find(routing_id)) {
    if (!guard_.comes_from(*known))
      on_unreachable(routing_id);
    else if (!guard_.heeds(now.at, *known, frame.size()))
      return;
  }
  const auto opened = wire::open(frame, setup_.cluster);
  if (!opened) {
    counters_.count(opened.error().kind);
    return refuse(routing_id, wire::RefusedFor::not_understood, opened.error().message, effects);
  }
  const auto announced = std::min<std::uint64_t>(opened->envelope.incarnation.value, kLevel);
  const Level level = std::max(static_cast<Level>(announced), kFirstLevel);
  auto message = opened->body<wire::FromClient>();
  if (!message) {
    ++counters_.refused_malformed;
    return refuse(routing_id, wire::RefusedFor::not_understood, message.error().message, effects, level);
  }
  if (const auto* hello = std::get_if<wire::Hello>(&*message)) return greet(now, routing_id, *hello, level, effects);
  auto* client = clients_.find(routing_id);
  if (!client)
    return refuse(routing_id, wire::RefusedFor::unknown_client,
                  "this gateway does not know the client, or has dropped it; send Hello first", effects, level);
  client->heard = now.at;
  std::visit(
      [&]<class Message>(Message& m) {
        if constexpr (RequestToGateway<Message>) {
          if (auto refusal = guard_.check(now.at, *client, Message::kKind, m.id))
            return answer(routing_id, *std::move(refusal));
        }
        if constexpr (std::same_as<Message, wire::BackupQuery>)
          send(routing_id, operations_.backup(now, routing_id, client->level, m), effects, client->level);
        else if constexpr (requires { operations_.on(now, routing_id, m, effects); })
          send(routing_id, operate(now, routing_id, client->id, m, effects), effects, client->level);
        else if constexpr (!std::same_as<Message, wire::Hello>)
          on(now, routing_id, m, effects);
      },
      *message);
}

void Gateway::greet(Now now, BytesView routing_id, const wire::Hello& hello, Level level, host::NodeEffects& effects) {
  if (const auto* former = clients_.find(routing_id); former && former->id != hello.client) on_unreachable(routing_id);
  if (hello.for_visitors && !guard_.may_serve_visitors())
    return refuse(routing_id, wire::RefusedFor::not_understood,
                  "a web server needs its own key: run `gavel cluster keygen --from CLUSTER_KEY --web web.key`",
                  effects, level);
  const bool is_new = !clients_.find(routing_id);
  if (is_new) {
    if (const auto elsewhere = balancer_.judge(now.at, own(), hello, neighbours(now))) {
      ++counters_.clients_sent_on;
      return send(routing_id, *elsewhere, effects);
    }
  }
  auto* client = clients_.welcome(now.at, routing_id, hello, level);
  if (!client)
    return refuse(routing_id, wire::RefusedFor::full,
                  "this gateway has reached its limit of " + std::to_string(Clients::kMost) + " clients", effects,
                  level);
  if (is_new) guard_.identify(*client);
  ++counters_.clients_welcomed;
  send(routing_id, welcome(now), effects, level);
}

wire::Welcome Gateway::welcome(Now now) const {
  const auto* directory = replicas_.find(kDirectoryGroup);
  const Level agreed = directory ? directory->replica->level() : kFirstLevel;
  return {setup_.self.uid, setup_.name, mesh_.gateways(now.at, agreed), setup_.level, mesh_.cluster()};
}

void Gateway::greet_again(Now now, host::NodeEffects& effects) {
  for (const auto& [routing_id, client] : clients_.all())
    if (client.level > kFirstLevel) send(routing_id, welcome(now), effects, client.level);
}

void Gateway::on(Now now, BytesView routing_id, const wire::Credential& credential, host::NodeEffects& effects) {
  if (credential.secret.size() < wire::kLeastSecret || credential.secret.size() > wire::kMostSecret)
    return refuse(routing_id, wire::RefusedFor::too_much,
                  "a client's secret must have " + std::to_string(wire::kLeastSecret) + " to " +
                      std::to_string(wire::kMostSecret) + " bytes",
                  effects);
  guard_.on_credential(now, *clients_.find(routing_id), credential, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::ReportSiteDown& report, host::NodeEffects& effects) {
  const bool is_known = site_reports_.add(now.at, report.node);
  send(routing_id, wire::Operated{report.id, is_known, is_known ? "" : "unknown node"}, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::Call& call, host::NodeEffects& effects) {
  take(now, routing_id, *clients_.find(routing_id), call, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::VisitorCall& visit, host::NodeEffects& effects) {
  auto& client = *clients_.find(routing_id);
  if (!client.for_visitors)
    return answer(routing_id, with_code("web_server_only"_code,
                                        declined(visit.call, wire::AnswerStatus::forbidden, kWebServerOnly)));
  const auto secret = visit.who.credential.secret.size();
  if (secret < wire::kLeastSecret || secret > wire::kMostSecret || visit.who.address.size() > wire::kMaxVisitorAddress)
    return answer(routing_id, declined(visit.call, wire::AnswerStatus::malformed,
                                       "a visitor needs a valid client secret and an address of at most " +
                                           std::to_string(wire::kMaxVisitorAddress) + " bytes"));
  guard_.as_visitor(client, visit.who, [&] { take(now, routing_id, client, visit.call, effects); });
}

void Gateway::on(Now now, BytesView routing_id, wire::VisitorCalls& gathered, host::NodeEffects& effects) {
  if (gathered.calls.size() > wire::kMostGathered)
    return refuse(routing_id, wire::RefusedFor::too_much, too_many_in_frame(), effects);
  // Any other client gets one refusal, because no rate limit would count a response to each call.
  if (!clients_.find(routing_id)->for_visitors)
    return refuse(routing_id, wire::RefusedFor::not_understood, kWebServerOnly, effects);
  for (auto& visit : gathered.calls) on(now, routing_id, visit, effects);
}

/// And what may keep it from it, as far as the program around the node knows.
std::string Gateway::not_joined(Now now) const {
  std::string out = host::why_not_joined(now, setup_, replicas_, mesh_);
  std::vector<wire::Alarm> alarms;
  if (setup_.more_alarms) setup_.more_alarms(alarms);
  for (const auto& alarm : alarms) out += "; " + wire::with_code(alarm.text, alarm.code);
  return out;
}

void Gateway::take(Now now, BytesView routing_id, Client& client, wire::Call& call, host::NodeEffects& effects) {
  ++counters_.calls;
  if (auto objection = objection_to(call); !objection.empty())
    return answer(routing_id, declined(call, wire::AnswerStatus::malformed, std::move(objection)));
  if (waits_for_upgrade(replicas_, call)) {
    auto response = declined(call, wire::AnswerStatus::busy, kStillUpgrading, kUnavailablePause);
    if (client.level >= wire::kUnavailableSince) response.body = wire::kUnavailable;
    return decline(now, routing_id, client, call.group, std::move(response));
  }
  const bool passed_here = node_named(routing_id).has_value();
  // A sale's invoices may be in the ledger, which this node need not have.
  if (call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == sale::AskInvoices::kKind)
    call.kind = wire::CallKind::query;
  if (!passed_here)
    if (auto refusal = guard_.check(now, client, call, effects))
      return decline_access(now, routing_id, client, call.group, *std::move(refusal));
  if (!passed_here && FileRequests::is_request(call)) return files_.take(now, routing_id, client, call, effects);
  if (!passed_here)
    if (auto refusal = files_.check_receipts(now, call)) return answer(routing_id, *std::move(refusal));
  const bool is_read = call.kind == wire::CallKind::query || call.kind == wire::CallKind::local;
  const auto reach = is_read && placement_.reads_from_archive(now.at, call.group)
                         ? host::Placement::Reach::unknown
                         : placement_.reach(now, call.group, effects);
  if (reach == host::Placement::Reach::unknown && archives_.archived_sale(call.group) != nullptr)
    return take_for_archive(now, routing_id, client, call, passed_here, effects);
  if (passed_here && (reach != host::Placement::Reach::here || ends_ || replicas_.find(call.group)->defers_to_peers()))
    return answer(routing_id,
                  declined(call, wire::AnswerStatus::unknown_group, "this node has no replica of the group"));
  bool elsewhere = false;
  switch (reach) {
    case host::Placement::Reach::here:
      // A client reads its login before it bids, and does not try another node for a local read.
      elsewhere = call.kind == wire::CallKind::local && wire::claimed_kind(call.body) == customers::AskSession::kKind &&
                  replicas_.find(call.group)->defers_to_peers();
      break;
    case host::Placement::Reach::elsewhere:
      elsewhere = true;
      break;
    case host::Placement::Reach::unknown:
      return answer(routing_id, declined(call, wire::AnswerStatus::unknown_group,
                                         "group " + print(call.group) + " does not exist"));
    case host::Placement::Reach::not_yet:
      ++counters_.calls_busy;
      return decline(now, routing_id, client, call.group,
                     declined(call, wire::AnswerStatus::busy,
                              placement_.settled(now.at) ? kNoStateYet : not_joined(now), kJoining));
  }
  if (!gathered_.has_room()) return answer(routing_id, busy(call));
  if (passed_here && StaffLog::is_passed_entry(call)) {
    staff_log_.take_passed(call);
    return answer(routing_id, declined(call, wire::AnswerStatus::ok, {}));
  }
  if (!passed_here && SaleLists::is_request(call) && placement_.directory() && placement_.current()) {
    if (auto response = sale_lists_.take(now, routing_id, client, call, effects))
      return decline_access(now, routing_id, client, call.group, *std::move(response));
    ++client.calls;
    return;
  }
  Desk::Seen seen;
  if (desk_.serves(call.group)) {
    const auto place = passed_here ? Desk::Place::at_the_replica
                       : elsewhere ? Desk::Place::at_the_client
                                   : Desk::Place::both;
    seen = desk_.look_at(now, call, place, effects);
  }
  if (seen.answer) {
    if (seen.answer->status == wire::AnswerStatus::busy) ++counters_.calls_busy;
    return decline_access(now, routing_id, client, call.group, *std::move(seen.answer));
  }
  if (!elsewhere) {
    if (call.kind == wire::CallKind::local) return answer_locally(now, routing_id, client, call);
    if (auto objection = objection_to_session(now.at, client, call))
      return decline(now, routing_id, client, call.group, *std::move(objection));
  }
  submit(now, routing_id, client, call, seen.request ? &*seen.request : nullptr, elsewhere, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::Calls& gathered, host::NodeEffects& effects) {
  if (gathered.calls.size() > wire::kMostGathered)
    return refuse(routing_id, wire::RefusedFor::too_much, too_many_in_frame(), effects);
  if (!gathered_.has_room()) {  // not even to say no to each of them
    ++counters_.calls_busy;
    return;
  }
  auto& client = *clients_.find(routing_id);
  for (auto& call : gathered.calls) take(now, routing_id, client, call, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::Watch& watch, host::NodeEffects& effects) {
  host::EventPlace after{watch.slot, watch.index};
  const bool from_now_on = after == host::EventPlace{};
  if (watch.topic.size() > kMaxTopic)
    return refuse(routing_id, wire::RefusedFor::too_much,
                  "a topic may have at most " + std::to_string(kMaxTopic) + " bytes", effects);
  if (placement_.given_up(watch.group))
    return send(routing_id, wire::PushedGap{watch.group, wire::kNoMoreEvents, watch.topic}, effects);
  if (placement_.reach(now, watch.group, effects) == host::Placement::Reach::elsewhere)
    return send(routing_id, passing_.way_to(now.at, watch.group), effects);
  const auto* hosted = replicas_.find(watch.group);
  if (from_now_on) after = host::after_slot(hosted ? hosted->replica->commit() : Slot{});
  const Watches::Topic topic{watch.group, watch.topic};
  const auto most = clients_.find(routing_id)->for_visitors ? Watches::kMostOfServer : Watches::kMostOfOne;
  if (!watches_.watch(routing_id, topic, after, most))
    return refuse(routing_id, wire::RefusedFor::too_much,
                  "a client may watch at most " + std::to_string(most) + " topics", effects);
  if (hosted) watches_.pump(now.at, routing_id, topic, hosted->history, pusher(now, effects));
  report_stall(now, routing_id, watch.group, effects);
}

void Gateway::report_stall(Now now, BytesView routing_id, GroupId group, host::NodeEffects& effects) {
  const Client& client = *clients_.find(routing_id);
  if (client.level < wire::WatchStalled::kSince) return;
  // The cause names the sale, so it must not be sent for a draft that the client may not see.
  if (auto cause = unavailability_.cause(now, group);
      !cause.empty() && !guard_.hides_draft(now, client, group, effects))
    send(routing_id, wire::WatchStalled{group, std::move(cause)}, effects, client.level);
}

std::string Gateway::slow_disk_suffix(Now now, GroupId group) const {
  const std::string slow = unavailability_.slow_disks(now, group);
  return slow.empty() ? slow : "; " + slow;
}

void Gateway::report_delays(Now now, host::NodeEffects& effects) {
  if (now.at < next_delay_report_) return;
  next_delay_report_ = now.at + kDelayReportInterval;
  if (!cluster::broken(cluster::Mistake::holds_waiting_clients)) release_waiting_clients(now);
  if (mesh_.any_disk_is_slow(now.at)) report_slow_disks(now, effects);
}

// The client repeats its request, and submit() declines the repeat as unavailable, which makes it try another node.
// `busy` would claim that nothing was done, but the request stays pending and can commit when the network heals.
// An older client gets nothing: it leaves only a gateway that does not respond.
void Gateway::release_waiting_clients(Now now) {
  for (const auto& [group, waiters] : calls_.waiting_for_quorum(now.at - kDelayReportInterval)) {
    wire::Answer response;
    response.status = wire::AnswerStatus::lost;
    response.message = unavailability_.cause(now, group);
    if (response.message.empty()) continue;
    if (cluster::broken(cluster::Mistake::declines_pending_bids)) response.status = wire::AnswerStatus::busy;
    if (cluster::broken(cluster::Mistake::expires_pending_bids)) response.status = wire::AnswerStatus::expired;
    for (Waiter* waiter : waiters) {
      const auto* client = clients_.find(waiter->routing_id);
      if (!client || client->visit != waiter->visit || client->level < kDelayReportSince) continue;
      waiter->is_answered = true;
      response.id = waiter->call;
      answer_at(client->level, waiter->routing_id, wire::Answer(response));
    }
  }
}

// An Answer would end the attempt, and WatchStalled would make a watcher report an outage. Operated has neither effect.
void Gateway::report_slow_disks(Now now, host::NodeEffects& effects) {
  for (const auto& [waiting, call] : calls_.delayed(now.at - kDelayReportInterval)) {
    const auto& [routing_id, group] = waiting;
    const auto* client = clients_.find(routing_id);
    if (!client || client->level < kDelayReportSince || !unavailability_.cause(now, group).empty()) continue;
    if (auto slow = unavailability_.slow_disks(now, group); !slow.empty())
      send(routing_id, wire::Operated{call, false, std::move(slow)}, effects, client->level);
  }
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Unwatch& unwatch, host::NodeEffects& /*effects*/) {
  watches_.unwatch(routing_id, {unwatch.group, unwatch.topic});
}

void Gateway::on(Now now, BytesView routing_id, const wire::Ping& ping, host::NodeEffects& effects) {
  send(routing_id, wire::Pong{ping.id}, effects);
  for (const GroupId group : watches_.of(routing_id)) report_stall(now, routing_id, group, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::StatusQuery& query, host::NodeEffects& effects) {
  auto report = report_(now);
  report.id = query.id;
  send(routing_id, std::move(report), effects, clients_.find(routing_id)->level);
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Bye& /*bye*/, host::NodeEffects& /*effects*/) {
  clients_.forget(routing_id);
  watches_.forget(routing_id);
}

// ---- calls ------------------------------------------------------------------------------------------------------

std::optional<wire::Answer> Gateway::objection_to_session(TimePoint at, const Client& client,
                                                          const wire::Call& call) const {
  if (call.kind != wire::CallKind::command) return {};
  const auto& replica = *replicas_.find(call.group)->replica;
  const auto owner = replica.owner_of(call.session);
  if (owner && !owner->empty() && *owner != client.owner)
    return declined(
        call, wire::AnswerStatus::malformed,
        "that session belongs to another client; open a new session, or send the Credential that opened it");
  // Whose it is may stand in an entry that this node has not applied yet.
  const Slot opened = order::Sessions::slot_of(call.session);
  if (!owner && opened > replica.commit() && (opened <= replica.heard_of() || !replica.leader(at)))
    return declined(call, wire::AnswerStatus::busy, "this node is still catching up with the group", kBehind);
  return {};
}

void Gateway::submit(Now now, BytesView routing_id, Client& client, wire::Call& call, desk::Request* request,
                     bool elsewhere, host::NodeEffects& effects) {
  const auto* replica = elsewhere ? nullptr : replicas_.find(call.group)->replica.get();
  if (call.kind == wire::CallKind::open) call.body = client.owner;
  // This also declines the repeat of a pending command, whose client counts the earlier attempt as uncertain.
  // An older client would stay with this gateway if it were declined, even on the minority side of a partition.
  if (client.level >= wire::kUnavailableSince && call.kind != wire::CallKind::local &&
      !unavailability_.cause(now, call.group).empty())
    return decline(now, routing_id, client, call.group, busy(call));
  Waiter waiter{Bytes(routing_id), call.id, client.visit};
  // Visitors share a connection, and whose session it is only the replica elsewhere knows.
  const auto attached = client.visitor && elsewhere ? Calls::Attached::no : calls_.attach(waiter, call, elsewhere);
  if (attached == Calls::Attached::already) return;
  if (attached == Calls::Attached::yes) {
    ++counters_.calls_attached;
    ++client.calls;
    return;
  }
  const auto most = node_named(routing_id) || client.for_visitors ? Calls::kMostPassed : Calls::kMostOfOne;
  const bool no_room = attached == Calls::Attached::refused || client.calls >= most || calls_.full_for(call);
  if (no_room || !(replica ? replica->accepts_requests() : passing_.has_room()))
    return decline(now, routing_id, client, call.group, busy(call));
  if (const auto wait = request ? passwords_.wait_for(*request, routing_id, guard_.address_of(client)) : std::nullopt) {
    ++counters_.calls_busy;
    return answer(routing_id,
                  declined(call, wire::AnswerStatus::busy, "too many password checks are queued on this node", *wait));
  }
  ++client.calls;
  const auto id = calls_.begin(now.at, std::move(waiter), call);
  if (guard_.actor() && !node_named(routing_id))
    if (auto entry = staff_log_.entry_for(now, *guard_.actor(), call, effects))
      staff_log_.expect(id, *std::move(entry));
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
  if (elsewhere) return passing_.take(now.at, id, std::move(call), client.owner);
  gathered_.add(call.group, {id, {kind_for(call.kind), call.session, call.number, std::move(call.body)}});
}

void Gateway::submit_gathered(Now now, host::NodeEffects& effects) {
  for (auto& response : ledger_.run(now, effects)) {
    const order::SubmitId id{response.id};
    finish(now, id, std::move(response));
  }
  sale_lists_.on_submitted();
  for (auto& [group, requests] : gathered_.take_requests())
    replicas_.step(now, group, order::Submit{std::move(requests)}, effects);
  for (auto& answer : passing_.send(now, counters_, effects)) on_passed_answer(now, std::move(answer), effects);
}

void Gateway::send_gathered(host::NodeEffects& effects) {
  gathered_.take_answers(
      [&](BytesView routing_id, const wire::ToClient& answers) { send_answers(routing_id, answers, effects); });
}

void Gateway::send_answers(BytesView routing_id, const wire::ToClient& answers, host::NodeEffects& effects) {
  const auto node = node_named(routing_id);
  if (!node) return send(routing_id, answers, effects);
  wire::PassedAnswers passed{node->incarnation, {}};
  if (const auto* one = std::get_if<wire::Answer>(&answers)) passed.answers = {*one};
  if (const auto* all = std::get_if<wire::Answers>(&answers)) passed.answers = all->answers;
  const wire::Envelope envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation};
  effects.peers.push_back({node->uid, wire::seal(envelope, passed)});
  counters_.count_out(effects.peers.back().frame);
}

// ---- calls that are passed on -----------------------------------------------------------------------------------

void Gateway::on_passed(Now now, const wire::Member& from, wire::Passed& message, host::NodeEffects& effects) {
  if (auto* calls = std::get_if<wire::PassedCalls>(&message)) return on(now, from, *calls, effects);
  on(now, from, std::get<wire::PassedAnswers>(message), effects);
}

void Gateway::on(Now now, const wire::Member& from, wire::PassedCalls& passed, host::NodeEffects& effects) {
  const Bytes name = name_of(from);
  auto* node = nodes_.find(name);
  if (!node) node = nodes_.welcome(now.at, name, {});
  if (!node || !gathered_.has_room()) return;  // it asks again, here or elsewhere
  node->heard = now.at;
  for (auto& [call, owner] : passed.calls) {
    node->owner = std::move(owner);
    take(now, name, *node, call, effects);
  }
}

void Gateway::on(Now now, const wire::Member& from, wire::PassedAnswers& passed, host::NodeEffects& effects) {
  if (passed.life != setup_.self.incarnation) return;
  using Internal = std::variant<customers::Credentials, people::LinkOwner>;
  for (auto& answer : passed.answers) {
    // A login's reads and its command share one ID. A late response to a read must not reach the client.
    if (wire::claims_to_be<Internal>(answer.body) && !passwords_.asks(order::SubmitId{answer.id})) continue;
    if (passing_.settles(now.at, from.uid, answer)) on_passed_answer(now, std::move(answer), effects);
  }
}

void Gateway::on_passed_answer(Now now, wire::Answer answer, host::NodeEffects& effects) {
  if (log_ins_.on_answer(answer) || accounts_watch_.on_answer(answer)) return;
  const order::SubmitId id{answer.id};
  if (passwords_.asks(id)) {
    auto refusal = passwords_.on_answer(now, std::move(answer), effects);
    if (!refusal) return;
    answer = *std::move(refusal);
  }
  if (answer.status == wire::AnswerStatus::busy) ++counters_.calls_busy;
  finish(now, id, std::move(answer));
}

Client* Gateway::find(BytesView routing_id) {
  auto* client = clients_.find(routing_id);
  return client ? client : nodes_.find(routing_id);
}

wire::Answer Gateway::busy(const wire::Call& call) {
  ++counters_.calls_busy;
  return declined(call, wire::AnswerStatus::busy, "too many requests are queued on this node", time_to_wait());
}

void Gateway::decline(Now now, BytesView routing_id, const Client& client, GroupId group, wire::Answer response) {
  if (response.status == wire::AnswerStatus::busy) {
    if (auto cause = unavailability_.cause(now, group); !cause.empty()) {
      response.message = std::move(cause);
      response.retry_after = std::max(response.retry_after, kUnavailablePause);
      if (client.level >= wire::kUnavailableSince) response.body = wire::kUnavailable;
    } else {
      response.message += slow_disk_suffix(now, group);
    }
  }
  answer(routing_id, std::move(response));
}

void Gateway::decline_access(Now now, BytesView routing_id, const Client& client, GroupId group,
                             wire::Answer response) {
  const auto* directory = placement_.directory();
  if (response.status == wire::AnswerStatus::busy && directory) {
    const auto accounts = host::listed_group(*directory, "shop/customers");
    auto cause = accounts ? unavailability_.cause(now, accounts->group) : std::string();
    if (cause.empty()) cause = unavailability_.cause(now, kDirectoryGroup);
    if (!cause.empty()) response.message += "; " + cause;
  }
  decline(now, routing_id, client, group, std::move(response));
}

/// Its cluster has nodes, and in a moment it knows them, or why it cannot: after a restart nothing is applied before
/// somebody leads.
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

void Gateway::answer_locally(Now now, BytesView routing_id, const Client& client, const wire::Call& call) {
  const auto& hosted = *replicas_.find(call.group);
  const auto without_state = [&] {
    decline(now, routing_id, client, call.group, declined(call, wire::AnswerStatus::busy, kNoStateYet, kJoining));
  };
  if (!hosted.serves()) return without_state();
  if (call.group == kDirectoryGroup && is_only_learning(now))
    return answer(routing_id, declined(call, wire::AnswerStatus::busy,
                                       not_joined(now) + slow_disk_suffix(now, call.group), kJoining));
  wire::Answer message;
  message.id = call.id;
  message.slot = hosted.replica->commit();
  auto [objection, caution] = call.group == kDirectoryGroup ? doubt_about_directory(now) : Doubt();
  message.message = std::move(caution);
  if (objection.empty())
    message.body = hosted.replica->machine().query(call.body);
  else
    message.body =
        wire::encode_any(directory::Answer(directory::Refused{directory::Refusal::unknown_node, std::move(objection)}));
  if (!hosted.machine().has_state()) return without_state();  // The database failed during this read.
  if (!node_named(routing_id)) Desk::fit_to_level(message.body, client.level);
  if (!node_named(routing_id)) fit_documents_to_level(message.body, client.level);
  answer(routing_id, std::move(message));
}

void Gateway::finish_lists(std::vector<SaleLists::Finished> finished) {
  for (auto& [waiter, response] : finished) answer_waiter(waiter, std::move(response));
}

void Gateway::on_answer(Now now, order::Answered answered) {
  if (SaleLists::is_barrier(answered.id))
    return finish_lists(sale_lists_.on_barrier(answered.id, answered.status == wire::AnswerStatus::ok));
  wire::Answer message;
  message.status = answered.status;
  message.slot = answered.slot;
  message.body = std::move(answered.body);
  message.session = answered.session;
  if (answered.status == wire::AnswerStatus::busy) {
    ++counters_.calls_busy;
    message.retry_after = time_to_wait();
    message.message = "too many requests are queued on this node";
    if (const auto* call = calls_.find(answered.id)) message.message += slow_disk_suffix(now, call->group);
  }
  if (LedgerRelay::refers_to_ledger(message))
    if (const auto* call = calls_.find(answered.id)) return ledger_.take(now.at, answered.id, call->group, message);
  finish(now, answered.id, std::move(message));
}

void Gateway::finish(Now now, order::SubmitId id, wire::Answer&& message) {
  if (parties_.on_answer(id, message)) return;
  ledger_.finish(id, message);
  staff_log_.on_response(id, message);
  const auto finished = calls_.finish(id);
  if (!finished) return;
  if (finished->is_command() && !node_named(finished->waiter.routing_id)) {  // those count where the client is
    ++counters_.metrics.commands[static_cast<std::size_t>(message.status)];
    if (message.status == wire::AnswerStatus::ok) counters_.metrics.command.observe(now.at - finished->since);
  }
  for (const auto& waiter : finished->others) answer_waiter(waiter, wire::Answer(message));
  answer_waiter(finished->waiter, std::move(message));
}

void Gateway::answer_waiter(const Waiter& waiter, wire::Answer&& message) {
  auto* client = find(waiter.routing_id);
  if (!client || client->visit != waiter.visit) return;
  if (client->calls > 0) --client->calls;
  if (waiter.is_answered) return;
  message.id = waiter.call;
  if (client->level < wire::kUnavailableSince && wire::is_unavailable(message)) message.body.clear();
  if (client->level < kLevel && !node_named(waiter.routing_id)) Desk::fit_to_level(message.body, client->level);
  if (client->level < kLevel && !node_named(waiter.routing_id)) fit_documents_to_level(message.body, client->level);
  answer_at(client->level, waiter.routing_id, std::move(message));
}

void Gateway::on_hashed(Now now, host::Hashed hashed, host::NodeEffects& effects) {
  if (!hashed.failure.empty()) return on_hash_failed(now, hashed, effects);
  hashing_fails_ = false;
  const order::SubmitId id{hashed.id};
  if (auto refusal = passwords_.on_hashed(now, std::move(hashed), effects)) finish(now, id, *std::move(refusal));
}

/// Nothing is ordered, so the attempt does not count as a wrong password.
void Gateway::on_hash_failed(Now now, const host::Hashed& hashed, host::NodeEffects& effects) {
  wire::Answer response;
  response.status = wire::AnswerStatus::busy;
  response.retry_after = kHashFailurePause;
  response.body = wire::kUnavailable;
  response.message = "node " + setup_.name + " cannot process passwords: " + hashed.failure;
  if (!std::exchange(hashing_fails_, true)) effects.notes.push_back({{}, {}, response.message, {}, true});
  const order::SubmitId id{hashed.id};
  passwords_.abandon(id);
  ++counters_.calls_busy;
  finish(now, id, std::move(response));
}

void Gateway::on_group_gone(Now now, GroupId group) {
  gathered_.forget(group);
  passwords_.forget(group);
  for (const auto id : calls_.of_group(group)) {
    ++counters_.calls_lost;
    on_answer(now, {id, wire::AnswerStatus::lost, {}, {}, {}});
  }
}

void Gateway::answer(BytesView routing_id, wire::Answer&& answer) {
  const auto* client = find(routing_id);
  answer_at(client ? client->level : kFirstLevel, routing_id, std::move(answer));
}

void Gateway::answer_at(Level level, BytesView routing_id, wire::Answer&& answer) {
  // A node that passes calls on does not announce its level.
  if (!has(level, Feature::refusal_codes) && !node_named(routing_id)) {
    answer.code.clear();
    wire::fit_refusal_to_level(answer.body, level);
  }
  ++counters_.answers;
  gathered_.add(routing_id, std::move(answer));
}

/// Longer the more wait already, so that a crowd does not come back all at once.
Duration Gateway::time_to_wait() const { return 10ms + Duration(50 * static_cast<std::int64_t>(calls_.size() / 8)); }

// ---- watchers and upkeep ----------------------------------------------------------------------------------------

Watches::Push Gateway::pusher(Now now, host::NodeEffects& effects) {
  return [this, now, &effects](const Bytes& routing_id, const wire::ToClient& message) {
    // This is checked for each event, because a client can watch a group before it exists, and a login can end.
    if (const auto* pushed = std::get_if<wire::Pushed>(&message); pushed && guard_.is_draft(pushed->group)) {
      const auto* client = clients_.find(routing_id);
      if (!client || guard_.hides_draft(now, *client, pushed->group, effects)) return false;
    }
    ++(std::holds_alternative<wire::Pushed>(message) ? counters_.pushes : counters_.push_gaps);
    // First what it asked for, then what came of it.
    gathered_.take_answers(routing_id,
                           [&](BytesView id, const wire::ToClient& answers) { send(id, answers, effects); });
    send(routing_id, message, effects);
    return true;
  };
}

void Gateway::on_group_changed(Now now, GroupId group, host::NodeEffects& effects) {
  ledger_.on_group_changed(group);
  // Creating a pusher allocates, and most groups have no watcher.
  if (auto* hosted = replicas_.find(group))
    watches_.pump(now.at, group, hosted->history, watches_.any_of(group) ? pusher(now, effects) : Watches::Push());
}

void Gateway::push(Now now, host::NodeEffects& effects) {
  const auto history_of = [this](GroupId group) -> const host::EventHistory* {
    const auto* hosted = replicas_.find(group);
    return hosted ? &hosted->history : nullptr;
  };
  watches_.pump_due(now.at, history_of, pusher(now, effects));
}

void Gateway::on_unreachable(BytesView routing_id) {
  if (!clients_.find(routing_id)) return;
  ++counters_.clients_lost;
  clients_.forget(routing_id);
  watches_.forget(routing_id);
}

void Gateway::run(Now now, host::NodeEffects& effects) {
  if (placement_.settled(now.at)) led_ = now.at;
  end_watches(effects);
  report_delays(now, effects);
  passing_.run(now.at);
  accounts_watch_.run(now, site_reports_.all_down(now.at), effects);
  ledger_.tick();
  finish_lists(sale_lists_.run(now.at));
  staff_log_.run(now, effects);
  guard_.run(now, clients_, effects);
  files_.run(now, effects);
  archiver_.run(now, effects);
  serve_archives(now, effects);
  nodes_.forget_idle(now.at);
  for (const GroupId group : watches_.groups()) placement_.reach(now, group, effects);
  for (const auto& routing_id : clients_.forget_idle(now.at)) {
    ++counters_.clients_idle;
    watches_.forget(routing_id);
  }
  own().leaving ? send_away(now, kSentAwayAtOnce, effects) : even_out(now, effects);
}

void Gateway::refuse(BytesView routing_id, wire::RefusedFor why, std::string reason, host::NodeEffects& effects,
                     Level level) {
  ++counters_.clients_refused;
  if (const auto* client = clients_.find(routing_id)) level = client->level;
  send(routing_id, wire::Refused{std::move(reason), why}, effects, level);
}

void Gateway::send(BytesView routing_id, const wire::ToClient& message, host::NodeEffects& effects, Level level) {
  // First what it asked for, then what came of it, or where else to go.
  const bool answers = std::holds_alternative<wire::Answer>(message) || std::holds_alternative<wire::Answers>(message);
  if (!answers)
    gathered_.take_answers(routing_id, [&](BytesView id, const wire::ToClient& m) { send(id, m, effects); });
  const wire::Envelope envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation};
  // answer_at() has already fitted each answer to its client.
  effects.clients.push_back({Bytes(routing_id), wire::seal(envelope, message, answers ? kLevel : level)});
  counters_.count_out(effects.clients.back().frame);
}

// ---- who goes elsewhere -----------------------------------------------------------------------------------------

bool Gateway::leaving() const {
  const auto* directory = placement_.directory();
  if (!directory) return false;
  const auto it = directory->nodes().find(setup_.self.uid);
  return it != directory->nodes().end() && it->second.draining;
}

Balancer::Own Gateway::own() const {
  const auto most = static_cast<std::uint32_t>(Clients::kMost) - Balancer::kAside;
  return {clients(), std::min(setup_.room, most), leaving()};
}

std::vector<Neighbour> Gateway::neighbours(Now now) const {
  std::vector<Neighbour> out;
  const auto* directory = placement_.directory();
  const auto* hosted = replicas_.find(kDirectoryGroup);
  if (!directory || !hosted) return out;
  for (const auto& member : hosted->replica->status(now.at).members) {
    if (member.uid == setup_.self.uid || !member.heard || member.draining) continue;
    const auto it = directory->nodes().find(member.uid);
    if (it == directory->nodes().end() || !it->second.is_fit()) continue;
    out.push_back({member.uid, it->second.endpoints.client, member.load, it->second.room});
  }
  return out;
}

void Gateway::leave(Now now, host::NodeEffects& effects) {
  ends_ = true;
  send_away(now, Clients::kMost, effects);
}

void Gateway::send_away(Now now, std::size_t most, host::NodeEffects& effects) {
  std::optional<std::vector<Neighbour>> others;
  send_on(
      most,
      [&](const Client& client) {
        if (!others) others = neighbours(now);
        return balancer_.send_away(now.at, client.id, *others);
      },
      effects);
}

/// Who was sent here after others had tried stays: it may not get through to where it would be sent.
void Gateway::even_out(Now now, host::NodeEffects& effects) {
  if (!balancer_.may_even_out(now.at, clients())) return;
  const auto others = neighbours(now);
  auto here = own();
  send_on(
      balancer_.surplus(now.at, here, others),
      [&](const Client& client) { return balancer_.even_out(now.at, client.id, here.clients--, others); }, effects,
      Balancer::kMostRedirects);
}

void Gateway::send_on(std::size_t most, const std::function<std::optional<wire::Redirect>(const Client&)>& elsewhere,
                      host::NodeEffects& effects, std::uint32_t redirected_less) {
  for (auto& [routing_id, client] : clients_.all()) {
    if (most == 0) return;
    if (!client.stays || client.sent_on || client.redirected >= redirected_less) continue;
    const auto redirect = elsewhere(client);
    if (!redirect) return;
    --most;
    client.sent_on = true;
    ++counters_.clients_sent_on;
    send(routing_id, *redirect, effects);
  }
}

wire::ClientList Gateway::list(Now now) const {
  wire::ClientList list;
  list.total = clients_.size();
  // An operator who changes the key looks for the clients that lack it, so the limit must not hide them.
  for (const auto key : {wire::KeyUsed::former, wire::KeyUsed::none, wire::KeyUsed::current})
    for (const auto& [id, client] : clients_.all())
      if (client.key_used == key && list.clients.size() < wire::kMostClients)
        list.clients.push_back({client.id, client.name, client.stays, now.at - client.heard,
                                static_cast<std::uint32_t>(client.calls), watches_.of(id), key, client.address});
  return list;
}

void Gateway::on(Now now, BytesView routing_id, const wire::ClientsQuery& query, host::NodeEffects& effects) {
  auto found = list(now);
  found.id = query.id;
  send(routing_id, std::move(found), effects, clients_.find(routing_id)->level);
}

void Gateway::end_watches(host::NodeEffects& effects) {
  for (const GroupId group : watches_.groups()) {
    if (!placement_.given_up(group)) continue;
    for (const auto& [routing_id, topic] : watches_.end(group))
      send(routing_id, wire::PushedGap{group, wire::kNoMoreEvents, topic.name}, effects);
  }
}

}  // namespace gavel::gateway
