#include "tests/unit/node/host/host_small_world.hpp"

#include <algorithm>
#include <stdexcept>
#include <utility>

#include "common/hosting/front.hpp"
#include "common/wire/envelope.hpp"
#include "node/core/services.hpp"
#include "tests/sim/pretended_hash.hpp"

namespace gavel::host {

SmallWorld::Member& SmallWorld::start(std::uint64_t uid, bool bootstrap,
                                      const std::function<void(NodeSetup&)>& change) {
  Member& m = members_[Uid{uid}];
  m.uid = {uid};
  NodeSetup setup;
  setup.services = all_services();
  setup.options.hold_down = 500ms;
  setup.name = "n" + std::to_string(uid);
  setup.version = "test";
  setup.self = {m.uid, {++m.starts << 40U}};
  setup.lives = m.took_part;
  const auto port = std::to_string(1000 + 10 * uid + m.starts);
  setup.endpoints = {"tcp://127.0.0.1:3" + port, "tcp://127.0.0.1:2" + port, "tcp://127.0.0.1:1" + port};
  setup.bootstrap = bootstrap;
  setup.allow_restore = true;
  setup.seed = uid * 77 + m.starts;
  if (change) change(setup);
  where_[setup.endpoints.peer] = m.uid;
  off_ = m.off;
  auto started = Node::start(setup, *m.disk.recover(), now(), m.effects);
  if (!started) throw std::runtime_error(started.error().message);
  m.node = *std::move(started);
  carry_out(m);
  return m;
}

void SmallWorld::kill(std::uint64_t uid) {
  Member& m = at(uid);
  m.node.reset();
  Random random(uid);
  m.disk.crash(random);
  m.linked.clear();
  m.subscribed.clear();
  m.effects.clear();
  for (auto& [other, member] : members_)
    if (member.node) act(member, [&](Node& n, NodeEffects& e) { n.on_peer_lost(now(), m.uid, e); });
}

void SmallWorld::act(Member& m, const std::function<void(Node&, NodeEffects&)>& what) {
  if (std::exchange(m.awake, at_) != at_) ++m.wakes;
  off_ = m.off;
  node_acts_ = true;
  what(*m.node, m.effects);
  m.node->end_turn(now(), m.effects);
  node_acts_ = false;
  carry_out(m);
}

void SmallWorld::run(Duration duration) {
  const TimePoint end = at_ + duration;
  while (step(end)) {
  }
  at_ = end;
}

bool SmallWorld::run_until(const std::function<bool()>& holds, Duration limit) {
  const TimePoint end = at_ + limit;
  while (!holds())
    if (!step(end)) return false;
  return true;
}

void SmallWorld::client_sends(std::uint64_t uid, const std::string& client, const wire::FromClient& message) {
  const Incarnation level = levels_.try_emplace(client, Incarnation{gateway::kOldestClientLevel}).first->second;
  const bool greets = std::holds_alternative<wire::Hello>(message);
  client_sends_bytes(
      uid, client,
      wire::seal(wire::Envelope{"gavel", {}, {99}, greets ? Incarnation{gateway::kOldestClientLevel} : level},
                 message));
}

void SmallWorld::client_sends_bytes(std::uint64_t uid, const std::string& client, const Bytes& frame) {
  if (const auto opened = wire::open(frame, "gavel"); opened && opened->kind == wire::Hello::kKind)
    levels_[client] = opened->envelope.incarnation;
  act(at(uid), [&](Node& n, NodeEffects& e) { n.on_client_frame(now(), client, frame, e); });
}

wire::Answer SmallWorld::call(std::uint64_t uid, const std::string& client, wire::Call call) {
  for (int tries = 0; tries < 200; ++tries) {
    call.id = ++calls_;
    client_sends(uid, client, call);
    const auto answer = next<wire::Answer>(client);
    if (!answer) throw std::runtime_error("no answer");
    if (answer->status != wire::AnswerStatus::busy) return *answer;
    run(answer->retry_after);
  }
  throw std::runtime_error("busy for ever");
}

SessionId SmallWorld::open_session(std::uint64_t uid, const std::string& client, GroupId group) {
  wire::Call open;
  open.group = group;
  open.kind = wire::CallKind::open;
  return call(uid, client, open).session;
}

void SmallWorld::after(Duration delay, Uid to, std::function<void(Node&, NodeEffects&)> what) {
  const auto m = members_.find(to);
  if (m == members_.end() || !m->second.node) return;
  events_.emplace(at_ + delay, Event{to, m->second.starts, std::move(what)});
}

bool SmallWorld::step(TimePoint end) {
  TimePoint next = events_.empty() ? kNever : events_.begin()->first;
  Member* due = nullptr;
  for (auto& [uid, m] : members_) {
    if (!m.node || m.exit || m.stopped || m.node->next_deadline() >= next) continue;
    due = &m;
    next = m.node->next_deadline();
  }
  if (next > end) return false;
  at_ = std::max(at_, next);
  if (due) {
    act(*due, [&](Node& n, NodeEffects& e) { n.on_tick(now(), e); });
    return true;
  }
  const Event event = std::move(events_.begin()->second);
  events_.erase(events_.begin());
  Member& m = members_.at(event.to);
  if (m.node && !m.stopped && m.starts == event.life) act(m, event.what);
  return true;
}

void SmallWorld::carry_out(Member& m) {
  NodeEffects effects;
  std::swap(effects, m.effects);
  if (on_effects) on_effects(m, effects);
  if (effects.takes_part) add_life(m.took_part, m.node->setup().self.incarnation);
  for (const auto& link : effects.links)
    link.endpoints ? void(m.linked.insert(link.peer)) : void(m.linked.erase(link.peer));
  for (const auto& s : effects.subscriptions) {
    if (s.wanted)
      m.subscribed.insert(s.prefix);
    else
      m.subscribed.erase(m.subscribed.find(s.prefix));
  }
  write(m, effects);
  for (const auto& publish : effects.publishes)
    for (auto& [uid, other] : members_)
      if (uid != m.uid && other.linked.contains(m.uid) && reaches(m, other) &&
          std::ranges::any_of(other.subscribed, [&](const Bytes& prefix) { return publish.topic.starts_with(prefix); }))
        to_peer(uid, publish.frame);
  for (const auto& send : effects.peers)
    if (m.linked.contains(send.to) && reaches(m, members_[send.to])) to_peer(send.to, send.frame);
  for (const auto& seed : effects.seeds)
    if (where_.contains(seed.endpoint) && reaches(m, members_[where_[seed.endpoint]]))
      to_peer(where_[seed.endpoint], seed.frame);
  for (const auto& call : effects.payments)
    if (pays)
      after(1ms, m.uid, [this, outcome = pays(call)](Node& n, NodeEffects& e) { n.on_payment(now(), outcome, e); });
  if (effects.beacon) beacon_[m.uid] = *effects.beacon;
  if ((effects.beacon || effects.beacon_now) && beacons)
    for (auto& [uid, other] : members_)
      if (reaches(m, other))
        after(1ms, uid, [frame = beacon_[m.uid], this](Node& n, NodeEffects& e) { n.on_datagram(now(), frame, e); });
  for (const auto& work : effects.hashing) {
    const auto done =
        hash_fails && hash_fails(work) ? Hashed{work.id, false, {}, "out of memory"} : pretended_hash(work);
    after(kPretendedHashing, m.uid, [this, done](Node& n, NodeEffects& e) { n.on_hashed(now(), done, e); });
  }
  for (auto& client : effects.clients) to_client(m, client);
  for (const auto& note : effects.notes) m.notes.push_back(note.text);
  if (effects.exit) m.exit = effects.exit;
}

void SmallWorld::write(Member& m, const NodeEffects& effects) {
  if (effects.writes.empty() || m.disk_fails) return;
  std::vector<store::Operation> operations;
  for (const auto& write : effects.writes) operations.push_back(write.operation);
  if (!m.disk.write(operations)) return;
  const auto last = effects.writes.back().ticket;
  after(m.sync_time, m.uid, [this, &m, last](Node& n, NodeEffects& e) {
    if (m.disk.sync()) n.on_durable(now(), last, e);
  });
}

void SmallWorld::to_peer(Uid uid, Bytes frame) {
  after(1ms, uid, [this, frame = std::move(frame)](Node& n, NodeEffects& e) { n.on_peer_frame(now(), frame, e); });
}

void SmallWorld::to_client(Member& m, const SendClient& client) {
  if (!clients_read) {
    after(1ms, m.uid,
          [this, id = client.routing_id](Node& n, NodeEffects& e) { n.on_client_unreachable(now(), id, e); });
    return;
  }
  const auto opened = wire::open(client.frame, "gavel");
  auto message = opened->body<wire::ToClient>().value();
  auto& inbox = inbox_[client.routing_id];
  if (auto* gathered = std::get_if<wire::Answers>(&message))
    inbox.insert(inbox.end(), gathered->answers.begin(), gathered->answers.end());
  else
    inbox.push_back(std::move(message));
}

}  // namespace gavel::host
