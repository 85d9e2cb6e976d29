// The path of a response out of the gateway, and what a client receives while its call is delayed.
#include <algorithm>
#include <utility>

#include "common/wire/unavailable.hpp"
#include "node/gateway/gateway.hpp"
#include "node/gateway/older_clients.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::gateway {
namespace {

/// How long a client waits after a failed hash. Memory rarely becomes free sooner.
constexpr Duration kHashFailurePause = 1s;

}  // namespace

void Gateway::on_answer(Now now, order::Answered answered) {
  const order::SubmitId id = answered.id;
  wire::Answer response = response_for(std::move(answered));
  if (requester_of(id) != Requester::calls) return finish_own_request(id, response);
  const auto* call = front_.calls.find(id);
  if (call == nullptr) return;
  if (response.status == wire::AnswerStatus::busy) {
    ++counters_.calls_busy;
    front_.explain_busy(response);
    response.message += slow_disk_suffix(now, call->group);
  }
  if (call->consumer == Consumer::ledger_relay && LedgerRelay::refers_to_ledger(response))
    return ledger_.take(now.at, id, call->group, response);
  finish(now, id, std::move(response));
}

void Gateway::finish(Now now, order::SubmitId id, wire::Answer&& message) {
  const auto finished = front_.calls.finish(id);
  if (!finished) return;
  switch (finished->consumer) {
    case Consumer::ledger_relay:
      ledger_.finish(id, message);
      [[fallthrough]];
    case Consumer::staff_log:
      staff_log_.finish(id, message);
      break;
    case Consumer::client:
      break;
  }
  // A command that another node has passed on counts in that node's metrics.
  if (finished->is_command() && nodes_.find(finished->waiter.routing_id) == nullptr) {
    ++counters_.metrics.commands[static_cast<std::size_t>(message.status)];
    if (message.status == wire::AnswerStatus::ok) counters_.metrics.command.observe(now.at - finished->since);
  }
  Front::for_each_waiter(*finished, std::move(message), [this](const Waiter& waiter, wire::Answer&& response) {
    answer_waiter(waiter, std::move(response));
  });
}

void Gateway::answer_waiter(const Waiter& waiter, wire::Answer&& message) {
  Client* client = find(waiter.routing_id);
  if (Front::end_wait(client, waiter, message)) answer(waiter.routing_id, *client, std::move(message), waiter.level);
}

void Gateway::answer(BytesView routing_id, const Client& client, wire::Answer&& response, Level reply_level) {
  if (!has(client.level, Feature::exact_watches)) response.index.reset();
  const Level level = std::min(client.level, reply_level != 0 ? reply_level : client.reply_level);
  if (level < kLevel) fit_to_level(response, level);
  ++counters_.answers;
  front_.gathered.add(routing_id, std::move(response));
}

void Gateway::send_gathered(host::NodeEffects& effects) {
  front_.gathered.take_answers([&](BytesView routing_id, const wire::ToClient& answers) {
    if (const Client* peer = nodes_.find(routing_id)) return send_to_node(*peer->node, answers, effects);
    if (is_reserved_for_nodes(routing_id)) return;  // The peer was forgotten during this turn.
    front_.send_answers(routing_id, answers, ClientOutlet{effects, counters_});
  });
}

void Gateway::finish_own_request(order::SubmitId id, const wire::Answer& response) {
  switch (requester_of(id)) {
    case Requester::sale_lists:
      return finish_lists(sale_lists_.on_barrier(id, response.status == wire::AnswerStatus::ok));
    case Requester::party_lookups:
      return parties_.on_answer(id, response);
    case Requester::logins:
      return log_ins_.on_answer(id, response);
    case Requester::staff_log:
      return staff_log_.on_answer(id, response);
    case Requester::accounts_watch:
      return accounts_watch_.on_answer(id, response);
    case Requester::calls:
    case Requester::nobody:
      return;
  }
}

void Gateway::finish_lists(std::vector<SaleLists::Finished> finished) {
  for (auto& [waiter, response] : finished) answer_waiter(waiter, std::move(response));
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

wire::Answer Gateway::busy(const wire::Call& call) {
  ++counters_.calls_busy;
  return front_.busy(call);
}

void Gateway::decline(Now now, BytesView routing_id, const Client& client, GroupId group, wire::Answer response) {
  if (response.status == wire::AnswerStatus::busy) {
    if (auto cause = unavailability_.cause(now, group); !cause.empty())
      mark_unavailable(response, std::move(cause));
    else
      response.message += slow_disk_suffix(now, group);
  }
  answer(routing_id, client, std::move(response));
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
        answer(routing_id, client, std::move(response));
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

}  // namespace gavel::gateway
