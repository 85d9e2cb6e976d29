#include "node/gateway/gateway.hpp"

#include <utility>
#include <variant>

#include "common/base/print.hpp"
#include "common/wire/envelope.hpp"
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
/// Who lists no node for longer than this is not just starting. Its status says what is wrong.
constexpr Duration kLearns = 4s;
/// How long a client waits after a failed hash. Memory rarely becomes free sooner.
constexpr Duration kHashFailurePause = 1s;

constexpr const char* kWebServerOnly = "only a web server may send requests on behalf of visitors";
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

/// Where the Front puts its frames.
struct ClientOutlet {
  host::NodeEffects& effects;
  host::Counters& counters;

  void operator()(BytesView routing_id, Bytes&& frame) const {
    effects.clients.push_back({Bytes(routing_id), std::move(frame)});
    counters.count_out(effects.clients.back().frame);
  }
};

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
      front_({setup.cluster, {}, setup.self.uid, setup.self.incarnation}, setup.seed ^ 0xca115),
      passing_(setup, placement, mesh),
      log_ins_(replicas, placement, passing_, front_.gathered),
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
  if (auto* known = front_.clients.find(routing_id)) {
    if (!guard_.comes_from(*known))
      on_unreachable(routing_id);
    else if (!guard_.heeds(now.at, *known, frame.size()))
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
      received->message);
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

void Gateway::greet_again(Now now, host::NodeEffects& effects) {
  front_.update_clients(welcome(now), ClientOutlet{effects, counters_});
}

void Gateway::on(Now now, BytesView routing_id, const wire::Credential& credential, host::NodeEffects& effects) {
  if (auto refusal = objection_to(credential)) return refuse(routing_id, *std::move(refusal), effects);
  guard_.on_credential(now, *front_.clients.find(routing_id), credential, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::ReportSiteDown& report, host::NodeEffects& effects) {
  const bool is_known = site_reports_.add(now.at, report.node);
  send(routing_id, wire::Operated{report.id, is_known, is_known ? "" : "unknown node"}, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::Call& call, host::NodeEffects& effects) {
  take(now, routing_id, *front_.clients.find(routing_id), call, effects);
}

void Gateway::on(Now now, BytesView routing_id, wire::VisitorCall& visit, host::NodeEffects& effects) {
  auto& client = *front_.clients.find(routing_id);
  if (!client.for_visitors)
    return answer(routing_id, with_code("web_server_only"_code,
                                        declined(visit.call, wire::AnswerStatus::forbidden, kWebServerOnly)));
  if (objection_to(visit.who.credential) || visit.who.address.size() > wire::kMaxVisitorAddress)
    return answer(routing_id, declined(visit.call, wire::AnswerStatus::malformed,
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

/// And what may keep it from it, as far as the program around the node knows.
std::string Gateway::not_joined(Now now) const {
  std::string out = host::why_not_joined(now, setup_, replicas_, mesh_);
  std::vector<wire::Alarm> alarms;
  if (setup_.more_alarms) setup_.more_alarms(alarms);
  for (const auto& alarm : alarms) out += "; " + wire::with_code(alarm.text, alarm.code);
  return out;
}

void Gateway::on(Now now, BytesView routing_id, wire::Calls& gathered, host::NodeEffects& effects) {
  if (auto refusal = objection_to_frame_of(gathered.calls.size()))
    return refuse(routing_id, *std::move(refusal), effects);
  if (!front_.gathered.has_room()) {  // not even to say no to each of them
    ++counters_.calls_busy;
    return;
  }
  auto& client = *front_.clients.find(routing_id);
  for (auto& call : gathered.calls) take(now, routing_id, client, call, effects);
}

void Gateway::on(Now now, BytesView routing_id, const wire::Watch& watch, host::NodeEffects& effects) {
  if (auto refusal = objection_to(watch)) return refuse(routing_id, *std::move(refusal), effects);
  if (placement_.given_up(watch.group))
    return send(routing_id, wire::PushedGap{watch.group, wire::kNoMoreEvents, watch.topic}, effects);
  if (placement_.reach(now, watch.group, effects) == host::Placement::Reach::elsewhere)
    return send(routing_id, passing_.way_to(now.at, watch.group), effects);
  const auto* hosted = replicas_.find(watch.group);
  const auto most = front_.clients.find(routing_id)->for_visitors ? Watches::kMostOfServer : Watches::kMostOfOne;
  if (auto refusal = front_.watch(now.at, routing_id, watch, most, hosted ? &hosted->history : nullptr,
                                  hosted ? hosted->replica->commit() : Slot{}, pusher(now, effects)))
    return refuse(routing_id, *std::move(refusal), effects);
  report_stall(now, routing_id, watch.group, effects);
}

void Gateway::report_stall(Now now, BytesView routing_id, GroupId group, host::NodeEffects& effects) {
  const Client& client = *front_.clients.find(routing_id);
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
  if (!cluster::broken(cluster::Mistake::holds_waiting_clients)) release_waiting_clients(now);
  if (mesh_.any_disk_is_slow(now.at)) report_slow_disks(now, effects);
}

void Gateway::release_waiting_clients(Now now) {
  front_.release_waiters(
      now.at, [&](GroupId group) { return unavailability_.cause(now, group); },
      [this](const Client& client, BytesView routing_id, wire::Answer&& response) {
        if (cluster::broken(cluster::Mistake::declines_pending_bids)) response.status = wire::AnswerStatus::busy;
        if (cluster::broken(cluster::Mistake::expires_pending_bids)) response.status = wire::AnswerStatus::expired;
        answer_at(client.level, routing_id, std::move(response));
      });
}

// An Answer would end the attempt, and WatchStalled would make a watcher report an outage. Operated has neither effect.
void Gateway::report_slow_disks(Now now, host::NodeEffects& effects) {
  for (const auto& [waiting, call] : front_.calls.delayed(now.at - kDelayReportInterval)) {
    const auto& [routing_id, group] = waiting;
    const auto* client = front_.clients.find(routing_id);
    if (!client || client->level < kDelayReportSince || !unavailability_.cause(now, group).empty()) continue;
    if (auto slow = unavailability_.slow_disks(now, group); !slow.empty())
      send(routing_id, wire::Operated{call, false, std::move(slow)}, effects, client->level);
  }
}

void Gateway::on(Now /*now*/, BytesView routing_id, const wire::Unwatch& unwatch, host::NodeEffects& /*effects*/) {
  front_.watches.unwatch(routing_id, {unwatch.group, unwatch.topic});
}

void Gateway::on(Now now, BytesView routing_id, const wire::Ping& ping, host::NodeEffects& effects) {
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

// ---- calls ------------------------------------------------------------------------------------------------------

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
    answer(routing_id, *std::move(refusal));
    return false;
  }
  if (waits_for_upgrade(replicas_, call)) {
    auto response = declined(call, wire::AnswerStatus::busy, {});
    mark_unavailable(response, kStillUpgrading, client.level);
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
    answer(routing_id, *std::move(refusal));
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
      return take_for_archive(now, routing_id, client, call, node_named(routing_id).has_value(), effects);
    case Route::staff_entry:
      staff_log_.take_passed(call);
      return answer(routing_id, declined(call, wire::AnswerStatus::ok, {}));
    case Route::sale_list:
      if (auto response = sale_lists_.take(now, routing_id, client, call, effects))
        return decline_access(now, routing_id, client, call.group, *std::move(response));
      ++client.calls;
      return;
    case Route::unknown_group:
      return answer(routing_id, declined(call, wire::AnswerStatus::unknown_group,
                                         "group " + print(call.group) + " does not exist"));
    case Route::no_replica:
      return answer(routing_id,
                    declined(call, wire::AnswerStatus::unknown_group, "this node has no replica of the group"));
    case Route::not_yet:
      ++counters_.calls_busy;
      return decline(now, routing_id, client, call.group,
                     declined(call, wire::AnswerStatus::busy,
                              placement_.settled(now.at) ? kNoStateYet : not_joined(now), kJoining));
    case Route::no_room:
      return answer(routing_id, busy(call));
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
  // An older client would stay with this gateway if it were declined, even on the minority side of a partition.
  if (client.level >= wire::kUnavailableSince && call.kind != wire::CallKind::local &&
      !unavailability_.cause(now, call.group).empty())
    return decline(now, routing_id, client, call.group, busy(call));
  Waiter waiter{Bytes(routing_id), call.id, client.visit};
  // Visitors share a connection, and whose session it is only the replica elsewhere knows.
  const auto attach = replica ? Front::Attach::to_any : client.visitor ? Front::Attach::never : Front::Attach::to_own;
  const auto most = node_named(routing_id) || client.for_visitors ? Calls::kMostPassed : Calls::kMostOfOne;
  const auto entered = front_.enter(client, waiter, call, attach, most);
  if (entered == Front::Entry::attached) ++counters_.calls_attached;
  if (entered == Front::Entry::attached || entered == Front::Entry::waiting) return;
  if (entered == Front::Entry::full || !(replica ? replica->accepts_requests() : passing_.has_room()))
    return decline(now, routing_id, client, call.group, busy(call));
  if (const auto wait = request ? passwords_.wait_for(*request, routing_id, guard_.address_of(client)) : std::nullopt) {
    ++counters_.calls_busy;
    return answer(routing_id,
                  declined(call, wire::AnswerStatus::busy, "too many password checks are queued on this node", *wait));
  }
  const auto id = front_.begin(now.at, client, std::move(waiter), call);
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
  replica ? front_.submit(id, std::move(call)) : passing_.take(now.at, id, std::move(call), client.owner);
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

void Gateway::send_gathered(host::NodeEffects& effects) {
  front_.gathered.take_answers(
      [&](BytesView routing_id, const wire::ToClient& answers) { send_answers(routing_id, answers, effects); });
}

void Gateway::send_answers(BytesView routing_id, const wire::ToClient& answers, host::NodeEffects& effects) {
  const auto node = node_named(routing_id);
  if (!node) return front_.send_answers(routing_id, answers, ClientOutlet{effects, counters_});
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
  if (!node || !front_.gathered.has_room()) return;  // it asks again, here or elsewhere
  node->heard = now.at;
  for (auto& [call, owner] : passed.calls) {
    node->owner = std::move(owner);
    take_passed(now, name, *node, call, effects);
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
  auto* client = front_.clients.find(routing_id);
  return client ? client : nodes_.find(routing_id);
}

wire::Answer Gateway::busy(const wire::Call& call) {
  ++counters_.calls_busy;
  return front_.busy(call);
}

void Gateway::decline(Now now, BytesView routing_id, const Client& client, GroupId group, wire::Answer response) {
  if (response.status == wire::AnswerStatus::busy) {
    if (auto cause = unavailability_.cause(now, group); !cause.empty())
      mark_unavailable(response, std::move(cause), client.level);
    else
      response.message += slow_disk_suffix(now, group);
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
  const order::SubmitId id = answered.id;
  wire::Answer message = response_for(std::move(answered));
  if (message.status == wire::AnswerStatus::busy) {
    ++counters_.calls_busy;
    front_.explain_busy(message);
    if (const auto* call = front_.calls.find(id)) message.message += slow_disk_suffix(now, call->group);
  }
  if (LedgerRelay::refers_to_ledger(message))
    if (const auto* call = front_.calls.find(id)) return ledger_.take(now.at, id, call->group, message);
  finish(now, id, std::move(message));
}

void Gateway::finish(Now now, order::SubmitId id, wire::Answer&& message) {
  if (parties_.on_answer(id, message)) return;
  ledger_.finish(id, message);
  staff_log_.on_response(id, message);
  const auto finished = front_.calls.finish(id);
  if (!finished) return;
  if (finished->is_command() && !node_named(finished->waiter.routing_id)) {  // those count where the client is
    ++counters_.metrics.commands[static_cast<std::size_t>(message.status)];
    if (message.status == wire::AnswerStatus::ok) counters_.metrics.command.observe(now.at - finished->since);
  }
  Front::for_each_waiter(*finished, std::move(message), [this](const Waiter& waiter, wire::Answer&& response) {
    answer_waiter(waiter, std::move(response));
  });
}

void Gateway::answer_waiter(const Waiter& waiter, wire::Answer&& message) {
  auto* client = find(waiter.routing_id);
  if (!Front::end_wait(client, waiter, message)) return;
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
  front_.gathered.forget(group);
  passwords_.forget(group);
  for (const auto id : front_.calls.of_group(group)) {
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
  front_.gathered.add(routing_id, std::move(answer));
}

// ---- watchers and upkeep ----------------------------------------------------------------------------------------

Watches::Push Gateway::pusher(Now now, host::NodeEffects& effects) {
  return [this, now, &effects](const Bytes& routing_id, const wire::ToClient& message) {
    // This is checked for each event, because a client can watch a group before it exists, and a login can end.
    if (const auto* pushed = std::get_if<wire::Pushed>(&message); pushed && guard_.is_draft(pushed->group)) {
      const auto* client = front_.clients.find(routing_id);
      if (!client || guard_.hides_draft(now, *client, pushed->group, effects)) return false;
    }
    ++(std::holds_alternative<wire::Pushed>(message) ? counters_.pushes : counters_.push_gaps);
    send(routing_id, message, effects);
    return true;
  };
}

void Gateway::on_group_changed(Now now, GroupId group, host::NodeEffects& effects) {
  ledger_.on_group_changed(group);
  // Creating a pusher allocates, and most groups have no watcher.
  if (auto* hosted = replicas_.find(group))
    front_.watches.pump(now.at, group, hosted->history,
                        front_.watches.any_of(group) ? pusher(now, effects) : Watches::Push());
}

void Gateway::push(Now now, host::NodeEffects& effects) {
  const auto history_of = [this](GroupId group) -> const host::EventHistory* {
    const auto* hosted = replicas_.find(group);
    return hosted ? &hosted->history : nullptr;
  };
  front_.watches.pump_due(now.at, history_of, pusher(now, effects));
}

void Gateway::on_unreachable(BytesView routing_id) {
  if (!front_.clients.find(routing_id)) return;
  ++counters_.clients_lost;
  front_.forget(routing_id);
}

void Gateway::run(Now now, host::NodeEffects& effects) {
  if (placement_.settled(now.at)) led_ = now.at;
  end_watches(effects);
  if (now.at >= next_report_) {
    next_report_ = now.at + kDelayReportInterval;
    greet_again(now, effects);
    report_delays(now, effects);
  }
  passing_.run(now.at);
  accounts_watch_.run(now, site_reports_.all_down(now.at), effects);
  ledger_.tick();
  finish_lists(sale_lists_.run(now.at));
  staff_log_.run(now, effects);
  guard_.run(now, front_.clients, effects);
  files_.run(now, effects);
  archiver_.run(now, effects);
  serve_archives(now, effects);
  nodes_.forget_idle(now.at);
  for (const GroupId group : front_.watches.groups()) placement_.reach(now, group, effects);
  counters_.clients_idle += front_.forget_idle(now.at);
  own().leaving ? send_away(now, kSentAwayAtOnce, effects) : even_out(now, effects);
}

void Gateway::refuse(BytesView routing_id, wire::Refused refusal, host::NodeEffects& effects, Level level) {
  ++counters_.clients_refused;
  front_.refuse(routing_id, std::move(refusal), level, ClientOutlet{effects, counters_});
}

void Gateway::send(BytesView routing_id, const wire::ToClient& message, host::NodeEffects& effects, Level level) {
  front_.send(routing_id, message, level, ClientOutlet{effects, counters_});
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
  for (auto& [routing_id, client] : front_.clients.all()) {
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

void Gateway::end_watches(host::NodeEffects& effects) {
  for (const GroupId group : front_.watches.groups()) {
    if (!placement_.given_up(group)) continue;
    for (const auto& [routing_id, topic] : front_.watches.end(group))
      send(routing_id, wire::PushedGap{group, wire::kNoMoreEvents, topic.name}, effects);
  }
}

}  // namespace gavel::gateway
