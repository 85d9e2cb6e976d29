// Receives the calls that other nodes pass on, and the responses to those that this node has passed on (passing.hpp).
#include <utility>
#include <variant>

#include "common/wire/envelope.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/unavailable.hpp"
#include "node/gateway/gateway.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

constexpr std::size_t kNodeRoutingIdBytes = 1 + 2 * sizeof(std::uint64_t);

/// The key under which a node's calls wait here. ZeroMQ's own routing IDs also begin with a zero, but have 5 bytes.
Bytes routing_id_of(const wire::Member& node) {
  Bytes id(1, '\0');
  for (const std::uint64_t part : {node.uid.value, node.incarnation.value})
    for (unsigned shift = 0; shift < 64; shift += 8) id += static_cast<char>(part >> shift);
  return id;
}

}  // namespace

bool Gateway::is_reserved_for_nodes(BytesView routing_id) {
  return routing_id.size() == kNodeRoutingIdBytes && routing_id.front() == '\0';
}

void Gateway::on_passed(Now now, const wire::Member& from, wire::Passed& message, host::NodeEffects& effects) {
  if (auto* calls = std::get_if<wire::PassedCalls>(&message)) return on(now, from, *calls, effects);
  on(now, from, std::get<wire::PassedAnswers>(message), effects);
}

void Gateway::on(Now now, const wire::Member& from, wire::PassedCalls& passed, host::NodeEffects& effects) {
  const Bytes routing_id = routing_id_of(from);
  Client* peer = nodes_.find(routing_id);
  if (peer == nullptr) {
    // The other node fits each response to the level of its own client.
    peer = nodes_.welcome(now.at, routing_id, {}, kLevel);
    if (peer != nullptr) peer->node = from;
  }
  if (peer == nullptr || !front_.gathered.has_room()) return;  // The other node retries, here or elsewhere.
  peer->heard = now.at;
  for (auto& [call, owner] : passed.calls) {
    peer->owner = std::move(owner);
    take_passed(now, routing_id, *peer, call, effects);
  }
}

void Gateway::send_to_node(const wire::Member& node, const wire::ToClient& answers, host::NodeEffects& effects) {
  wire::PassedAnswers passed{node.incarnation, {}};
  if (const auto* one = std::get_if<wire::Answer>(&answers)) passed.answers = {*one};
  if (const auto* all = std::get_if<wire::Answers>(&answers)) passed.answers = all->answers;
  const auto* metadata = replicas_.find(kDirectoryGroup);
  const bool knows_positions = metadata != nullptr && has(metadata->replica->level(), Feature::exact_watches);
  for (wire::Answer& one : passed.answers) {
    // This mark tells a client to leave its gateway, but the client's gateway is the other node.
    if (wire::is_unavailable(one)) one.body.clear();
    if (!knows_positions) one.index.reset();
  }
  const wire::Envelope envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation};
  effects.peers.push_back({node.uid, wire::seal(envelope, passed)});
  counters_.count_out(effects.peers.back().frame);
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
  const order::SubmitId id{answer.id};
  if (requester_of(id) != Requester::calls) return finish_own_request(id, answer);
  if (passwords_.asks(id)) {
    auto refusal = passwords_.on_answer(now, std::move(answer), effects);
    if (!refusal) return;
    answer = *std::move(refusal);
  }
  if (answer.status == wire::AnswerStatus::busy) ++counters_.calls_busy;
  finish(now, id, std::move(answer));
}

}  // namespace gavel::gateway
