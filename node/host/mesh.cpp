#include "node/host/mesh.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {

using cluster::broken;
using cluster::Mistake;

namespace {

/// With more peers, introductions are repeated less often. Otherwise they would add to the overload that delays them.
constexpr std::size_t kManyPeers = 2 * directory::kMaxVoters;
constexpr Duration kIntroduceAmongMany = 1s;

}  // namespace

Mesh::Mesh(const NodeSetup& setup, Counters& counters)
    : setup_(setup), counters_(counters), seeds_(setup.seeds), cluster_(setup.belongs_to) {}

bool Mesh::believes(Uid uid) const {
  if (broken(Mistake::takes_namesakes)) return true;
  if (strangers_.contains(uid)) return false;
  const auto it = peers_.find(uid);
  return !cluster_ || (it != peers_.end() && it->second.level != 0);
}

std::tuple<Incarnation, bool, bool> Mesh::contact_with(Uid uid) const {
  const auto it = peers_.find(uid);
  if (it == peers_.end()) return {};
  return {it->second.incarnation, it->second.level != 0, it->second.introduced};
}

/// A node that is of no cluster yet goes to the first whose member it hears, and keeps to that; one that was told of
/// nodes goes to where those are, whom it hears by unicast. If nobody leads there, as in what is left of a cluster that
/// was restored elsewhere, another one that it hears will do.
bool Mesh::is_stranger(Now now, const wire::Beacon& beacon, bool by_unicast) {
  if (broken(Mistake::takes_namesakes)) return false;
  const ClusterId theirs = wire::introduction_in(beacon).cluster;
  if (theirs && theirs == setup_.left) return true;
  const bool may_join = !own_.member && !setup_.bootstrap && beacon.member && (seeds_.empty() || by_unicast);
  const bool waits_in_vain = chosen_at_ != kNever && !settled_ && now.at >= chosen_at_ + kTriesAnother;
  if (theirs && may_join && (!cluster_ || (waits_in_vain && theirs != cluster_))) {
    cluster_ = theirs;  // the others are strangers from their next beacon on
    chosen_at_ = now.at;
  }
  return cluster_ && theirs && theirs != cluster_;
}

void Mesh::keep_out(Now now, const wire::Beacon& beacon, NodeEffects& effects) {
  if (peers_.erase(beacon.uid) > 0) effects.links.push_back({beacon.uid, std::nullopt});
  if (strangers_.size() >= kMostStrangers && !strangers_.contains(beacon.uid)) return;
  auto& stranger = strangers_.try_emplace(beacon.uid, Stranger{{}, {}, now.at, now.at}).first->second;
  stranger.place = beacon.name + " at " + beacon.client.substr(beacon.client.rfind('/') + 1);
  stranger.cluster = wire::introduction_in(beacon).cluster;
  stranger.heard = now.at;
}

/// Without UDP, a node that names this one in --join has no other way to learn that the clusters differ. It gets only
/// this node's own beacon. If a key is required, the connections in both directions need that key.
void Mesh::answer_stranger(Now now, const std::string& endpoint, NodeEffects& effects) {
  if (!own_.member || !told_cluster_) return;
  if (stranger_answered_at_.size() >= kMostAnsweredStrangers && !stranger_answered_at_.contains(endpoint)) return;
  TimePoint& answered = stranger_answered_at_.try_emplace(endpoint, kLongAgo).first->second;
  if (now.at < answered + kAnswerStranger) return;  // This also keeps two nodes from answering each other's answers.
  answered = now.at;
  effects.seeds.push_back({endpoint, sealed(own_)});
}

/// Who has a leader is asked about the other; who has none may be what is left of a cluster that was restored
/// elsewhere.
/// A node cannot tell which of the two clusters has the newer data.
std::string Mesh::words_for(const Stranger& stranger) const {
  const std::string ignored = "node " + stranger.place +
                              " is ignored because it belongs to a different cluster that is also named '" +
                              setup_.cluster + "'. ";
  if (settled_ && cluster_ && unused_)
    return ignored +
           "This cluster has no auctions or sales, so run gavel health on both machines. If this cluster was "
           "bootstrapped by mistake, restart this node with --leave-cluster " +
           hex(cluster_.value) +
           " (it archives its data first). Only if you no longer need the other cluster's data, restart that node "
           "with --leave-cluster " +
           hex(stranger.cluster.value) + ". To keep both clusters, give one of them another name (--cluster)";
  const bool other_comes = settled_ || !cluster_;
  return ignored +
         (other_comes
              ? "To move that node into this cluster, restart it with --leave-cluster " + hex(stranger.cluster.value)
              : "This cluster has no leader. To move this node into the other cluster, restart it with "
                "--leave-cluster " +
                    hex(cluster_.value)) +
         " (it archives its data first). Before you do, run gavel health on both machines. If a backup was restored "
         "while the original cluster still works, the original has the newer bids: stop the restored node instead. To "
         "keep both clusters, give one of them another name (--cluster)";
}

void Mesh::tell_of_strangers(Now now, NodeEffects& effects) {
  for (auto& [uid, stranger] : strangers_) {
    if (stranger.told || (!settled_ && now.at < stranger.since + kFindsItsOwn)) continue;
    stranger.told = true;
    effects.notes.push_back({{}, {}, words_for(stranger), {}, true});
  }
}

void Mesh::add_alarms(TimePoint at, std::vector<wire::Alarm>& alarms) const {
  for (const auto& [uid, stranger] : strangers_)
    if (stranger.told && at <= stranger.heard + kStrangerGone)
      alarms.push_back({wire::finding::kForeignCluster, words_for(stranger)});
}

std::vector<const Mesh::Peer*> Mesh::joining(TimePoint at) const {
  static constexpr Duration kRecent = 3s;
  std::vector<const Peer*> out;
  for (const auto& [uid, peer] : peers_)
    if (!peer.member && peer.level != 0 && at <= peer.heard + kRecent && !peer.endpoints.client.empty())
      out.push_back(&peer);
  return out;
}

std::string Mesh::kept_out(TimePoint at) const {
  if (settled_ || !cluster_) return {};
  for (const auto& [uid, stranger] : strangers_) {
    if (!stranger.told || at > stranger.heard + kStrangerGone) continue;
    return "this node is excluded from cluster '" + setup_.cluster + "', which node " + stranger.place +
           " belongs to: its data is from before the cluster was restored from a backup or bootstrapped again. To "
           "rejoin, restart this node with --leave-cluster " +
           hex(cluster_.value) + " (it archives its data first)";
  }
  return {};
}

void Mesh::on_heard(Now now, Uid uid, Incarnation incarnation) {
  const auto it = peers_.find(uid);
  if (it != peers_.end() && incarnation >= it->second.incarnation) it->second.heard = now.at;
}

void Mesh::on_beacon(Now now, const wire::Beacon& beacon, Uid unicast_from, NodeEffects& effects) {
  ++counters_.beacons;
  if (beacon.uid == setup_.self.uid) return on_twin(beacon, effects);
  const bool third_hand = unicast_from && unicast_from != beacon.uid;
  if (!third_hand && is_stranger(now, beacon, bool(unicast_from))) {
    if (unicast_from) answer_stranger(now, beacon.peer, effects);
    return keep_out(now, beacon, effects);
  }
  if (!third_hand) strangers_.erase(beacon.uid);
  const bool returning = wire::introduction_in(beacon).returning;
  const bool twin = returning && hears_twin(now, {beacon.uid, beacon.incarnation}, beacon.peer);
  if (const auto held = peers_.find(beacon.uid); held != peers_.end() && held->second.returning && !returning)
    if (!third_hand && beacon.incarnation < held->second.incarnation) held->second.incarnation = {};
  const auto known = peers_.find(beacon.uid);
  const bool new_life = known == peers_.end() || known->second.incarnation != beacon.incarnation;
  Peer* peer =
      twin ? nullptr
           : learn(now, beacon.uid, beacon.incarnation, {beacon.pub, beacon.peer, beacon.client}, !third_hand, effects);
  if (!peer && returning) {  // it may ask, though the directory lists a later life: its data may be an old copy
    if (known == peers_.end()) return;
    if (!third_hand && known->second.level == 0) known->second.level = wire::introduction_in(beacon).level;
    // Two such nodes answer each other's answers: not as fast as they can.
    if (now.at < known->second.answered + kAnswerAgain) return;
    known->second.answered = now.at;
    return reply(beacon.uid, beacon.peer, sealed(own_), effects);
  }
  if (!peer) return tell_former_life(beacon, effects);
  peer->name = beacon.name;
  peer->member = beacon.member;
  if (!third_hand) peer->level = wire::introduction_in(beacon).level;
  if (!third_hand) peer->heard = now.at;
  if (!third_hand || new_life) peer->returning = returning;
  if (unicast_from != beacon.uid) return;
  peer->introduced = true;
  const wire::NodeCondition condition = wire::condition_in(beacon);
  if (condition.has_web_server) web_server_reported_ = now.at;
  if (condition.sync_time > Duration{}) {
    peer->sync_time = condition.sync_time;
    any_slow_until_ = peer->slow_until = now.at + kSlowReportLasts;
  }
}

/// Of two voices of one node, the cluster heeds the later, once that takes part. Who does not take part yet is told by
/// answers what it is (RestartCheck).
void Mesh::on_twin(const wire::Beacon& beacon, NodeEffects& effects) const {
  if (returning_ || wire::introduction_in(beacon).returning) return;
  if (beacon.incarnation <= setup_.self.incarnation) return;  // a late word of this node's earlier life
  const std::string why = "another process (" + beacon.name + " at " + beacon.peer +
                          ") has since started with this node's uid. This data directory is a duplicate or a stale "
                          "copy: delete it, then start a new node with an empty directory";
  effects.alarms.push_back({wire::finding::kDuplicateNode, why});
  effects.exit = Exit{1, why};
}

void Mesh::on_lost(Now now, Uid uid) {
  if (const auto it = peers_.find(uid); it != peers_.end()) it->second.lost = now.at;
}

bool Mesh::hears_twin(Now now, const wire::Member& of, const std::string& endpoint) const {
  const auto it = peers_.find(of.uid);
  if (it == peers_.end()) return false;
  static constexpr Duration kLastWords = 1s;  // may arrive after the news of a process's death
  const Peer& peer = it->second;
  const bool speaks =
      peer.level != 0 && peer.heard > peer.lost + kLastWords && now.at < peer.heard + 2 * setup_.options.suspicion;
  return speaks && peer.incarnation != of.incarnation && peer.endpoints.peer != endpoint;  // there is no room for two
}

void Mesh::greet(Now now, NodeEffects& effects) {
  for (auto& [uid, peer] : peers_) peer.told = kLongAgo;
  seeds_told_ = kLongAgo;
  introduce(now, false, effects);
}

void Mesh::add_seed(const std::string& seed) {
  if (std::find(seeds_.begin(), seeds_.end(), seed) == seeds_.end()) seeds_.push_back(seed);
  seeds_told_ = kLongAgo;
}

void Mesh::reply(Uid to, const std::string& endpoint, Bytes frame, NodeEffects& effects) {
  const auto it = peers_.find(to);
  if (it != peers_.end() && it->second.endpoints.peer == endpoint)
    effects.peers.push_back({to, std::move(frame)});
  else if (may_greet(endpoint))
    effects.seeds.push_back({endpoint, std::move(frame)});
}

/// Each costs a connection.
bool Mesh::may_greet(const std::string& endpoint) {
  return former_.contains(endpoint) || (former_.size() < kMostFormer && former_.insert(endpoint).second);
}

/// Who runs from an old copy of its data hears nothing otherwise: nobody connects to a life that is over.
void Mesh::tell_former_life(const wire::Beacon& beacon, NodeEffects& effects) {
  const auto it = peers_.find(beacon.uid);
  if (it == peers_.end() || !beacon.incarnation || beacon.incarnation >= it->second.incarnation) return;
  if (may_greet(beacon.peer)) effects.seeds.push_back({beacon.peer, sealed(beacon_of(beacon.uid, it->second))});
}

void Mesh::on_probe(Now now, Uid from, NodeEffects& effects) {
  if (!peers_.contains(from)) return;
  effects.peers.push_back({from, sealed(own_)});
  // If every node listed all others, one join would cost the square of the cluster's size. The voters list them.
  if (peers_.size() > kManyPeers) {
    TimePoint& answered = peers_.at(from).answered;
    if (!own_.member || now.at < answered + kIntroduceAmongMany) return;
    answered = now.at;
  }
  for (const auto& [uid, peer] : peers_)
    if (uid != from && peer.endpoints != directory::Endpoints{} &&
        (!quiet() || std::ranges::binary_search(voters_, uid)))
      effects.peers.push_back({from, sealed(beacon_of(uid, peer))});
}

void Mesh::on_listed(Now now, const std::map<Uid, directory::NodeRecord>& nodes, bool held, NodeEffects& effects) {
  for (auto& [uid, peer] : peers_) peer.listed = nodes.contains(uid);
  for (const auto& [uid, record] : nodes) {
    if (uid == setup_.self.uid) continue;
    // A quiet learner cannot tell a duplicate from a restart. It returns to the listed process if the other has gone.
    if (const auto it = peers_.find(uid); quiet() && !held && it != peers_.end()) {
      Peer& known = it->second;
      if (known.returning && record.incarnation < known.incarnation && now.at > known.heard + kReintroduce) {
        known.incarnation = {};
        known.returning = false;
      }
    }
    Peer* peer = learn(now, uid, held ? Incarnation{} : record.incarnation, record.endpoints, false, effects);
    if (!peer) continue;
    peer->listed = true;
    peer->up = record.life == directory::Life::up;
    peer->member = true;
    if (peer->name.empty()) peer->name = record.name;
  }
}

/// Null if it knows better, or knows too many.
Mesh::Peer* Mesh::learn(Now now, Uid uid, Incarnation incarnation, const directory::Endpoints& endpoints, bool own_word,
                        NodeEffects& effects) {
  auto it = peers_.find(uid);
  if (!uid || (it == peers_.end() && peers_.size() >= kMost)) return nullptr;
  if (it != peers_.end() && incarnation < it->second.incarnation) return nullptr;
  if (it == peers_.end()) {
    it = peers_.emplace(uid, Peer{}).first;
    it->second.heard = now.at;
  }
  Peer& peer = it->second;
  if (peer.incarnation != incarnation) {
    if (own_word && peer.endpoints == endpoints) {  // or the connections come back when they see fit
      effects.links.push_back({uid, std::nullopt});
      effects.links.push_back({uid, endpoints});
    }
    peer.introduced = false;
    peer.level = 0;
    peer.lost = kLongAgo;
  }
  peer.incarnation = incarnation;
  if (own_word) take_address(uid, endpoints, effects);
  if (peer.endpoints != endpoints && (own_word || !is_taken(uid, endpoints))) move(uid, peer, endpoints, effects);
  peer.spoke = own_word || peer.spoke;
  return &peer;
}

void Mesh::move(Uid uid, Peer& peer, const directory::Endpoints& endpoints, NodeEffects& effects) {
  if (peer.endpoints == endpoints) return;
  peer.endpoints = endpoints;
  peer.spoke = false;
  if (endpoints == directory::Endpoints{})
    effects.links.push_back({uid, std::nullopt});
  else
    effects.links.push_back({uid, endpoints});
}

void Mesh::take_address(Uid uid, const directory::Endpoints& endpoints, NodeEffects& effects) {
  for (auto& [other, peer] : peers_)
    if (other != uid && peer.endpoints.peer == endpoints.peer) move(other, peer, {}, effects);
}

bool Mesh::is_taken(Uid uid, const directory::Endpoints& endpoints) const {
  if (endpoints.peer == setup_.endpoints.peer) return true;  // this node is there
  return std::any_of(peers_.begin(), peers_.end(), [&](const auto& entry) {
    return entry.first != uid && entry.second.spoke && entry.second.endpoints.peer == endpoints.peer;
  });
}

void Mesh::run(Now now, bool settled, NodeEffects& effects) {
  settled_ = settled;
  tell_of_strangers(now, effects);
  introduce(now, settled, effects);
  forget_gone(now, effects);
}

void Mesh::introduce(Now now, bool settled, NodeEffects& effects) {
  const bool patient = peers_.size() > kManyPeers && (quiet() || !own_.member);
  const Duration interval = patient ? kIntroduceAmongMany : kIntroduce;
  for (auto& [uid, peer] : peers_) {
    const bool silent = now.at > peer.heard + kReintroduce;
    if (peer.introduced || now.at < peer.told + (silent ? kReintroduce : interval)) continue;
    peer.told = now.at;
    effects.peers.push_back({uid, sealed(own_)});
    effects.peers.push_back({uid, sealed_probe()});
  }
  if (now.at < seeds_told_ + seed_interval(now.at, settled)) return;
  seeds_told_ = now.at;
  for (const auto& seed : seeds_) {
    effects.seeds.push_back({seed, sealed(own_)});
    effects.seeds.push_back({seed, sealed_probe()});
  }
}

Duration Mesh::seed_interval(TimePoint at, bool settled) const {
  if (!settled) return kIntroduce;
  const auto is_heard = [at](const auto& entry) { return at <= entry.second.heard + kStrangerGone; };
  return std::ranges::any_of(strangers_, is_heard) ? kRecheckStranger : kReintroduce;
}

void Mesh::forget_gone(Now now, NodeEffects& effects) {
  std::erase_if(peers_, [&](const auto& entry) {
    const auto& [uid, peer] = entry;
    const bool gone = !peer.listed && now.at > peer.heard + kForget;
    if (gone) effects.links.push_back({uid, std::nullopt});
    return gone;
  });
  std::erase_if(stranger_answered_at_, [&](const auto& entry) {
    const auto& [endpoint, answered] = entry;
    const bool gone = now.at > answered + kStrangerGone;
    if (gone) effects.unused_seeds.push_back(endpoint);
    return gone;
  });
  if (strangers_.size() >= kMostStrangers)
    std::erase_if(strangers_, [&](const auto& entry) { return now.at > entry.second.heard + kForget; });
}

// All learners together send as many beacons as one voter.
void Mesh::set_quiet(const wire::Config* config, NodeEffects& effects) {
  voters_ = config ? config->voters : std::vector<Uid>();
  const auto stretch = static_cast<std::uint32_t>(config && !returning_ ? config->learners.size() : 1);
  if (std::exchange(beacon_stretch_, stretch) != stretch) effects.beacon_stretch = stretch;
}

bool Mesh::introducing(TimePoint at) const {
  return std::ranges::any_of(
      peers_, [at](const auto& entry) { return !entry.second.introduced && at <= entry.second.heard + kReintroduce; });
}

void Mesh::announce(Now now, bool member, std::uint32_t clients, NodeEffects& effects) {
  const bool let_in = told_returning_ && !returning_;
  const bool searched = std::exchange(searched_, false);
  const bool news = !own_.uid || own_.member != member || told_cluster_ != cluster_ || let_in ||
                    (own_.clients != clients && (quiet() ? searched : now.at >= announced_ + 1s));
  if (!news) return;
  announced_ = now.at;
  told_cluster_ = cluster_;
  told_returning_ = returning_;
  if (let_in)
    for (auto& [uid, peer] : peers_) {  // who heard of this life does not go by it yet
      peer.introduced = false;
      peer.told = kLongAgo;
    }
  const auto& self = setup_.self;
  const auto& at = setup_.endpoints;
  own_ = {
      self.uid, self.incarnation, setup_.name,
      at.pub,   at.peer,          at.client,
      member,   clients,          wire::encode_introduction(wire::Introduction{setup_.level, cluster_, returning_})};
  effects.beacon = sealed(own_);
}

void Mesh::report_sync_time(Now now, Duration sync_time, NodeEffects& effects) {
  sync_time_ = sync_time;
  if (sync_time != Duration{}) report(now, {.sync_time = sync_time}, effects);
}

void Mesh::report(Now now, wire::NodeCondition condition, NodeEffects& effects) const {
  condition.level = setup_.level;
  condition.cluster = cluster_;
  condition.returning = returning_;
  wire::Beacon beacon = own_;
  beacon.authenticator = wire::encode_introduction(condition);
  const Bytes frame = sealed(beacon);
  for (const auto& [uid, peer] : peers_)
    if (peer.introduced && now.at <= heard(uid) + kReintroduce) effects.peers.push_back({uid, frame});
}

Duration Mesh::slow_sync_time(TimePoint at, Uid uid) const {
  if (uid == setup_.self.uid) return sync_time_;
  const auto it = peers_.find(uid);
  return it != peers_.end() && at < it->second.slow_until ? it->second.sync_time : Duration{};
}

std::string Mesh::name_of(Uid uid) const {
  if (uid == setup_.self.uid) return setup_.name;
  if (const auto it = peers_.find(uid); it != peers_.end() && !it->second.name.empty()) return it->second.name;
  const auto remembered = setup_.remembered_names.find(uid);
  return remembered == setup_.remembered_names.end() ? std::string() : remembered->second;
}

TimePoint Mesh::heard(Uid uid) const {
  const auto it = peers_.find(uid);
  if (it == peers_.end()) return kLongAgo;
  const Peer& peer = it->second;
  // The metadata group needs some time to record an exit that this node has seen itself.
  const bool vouched = peer.listed && peer.up && vouched_at_ > peer.lost + kReintroduce + 4 * setup_.options.suspicion;
  return vouched ? std::max(peer.heard, vouched_at_) : peer.heard;
}

bool Mesh::is_behind(Uid uid, Level level) const {
  const auto it = peers_.find(uid);
  return it != peers_.end() && it->second.level != 0 && it->second.level < level;
}

Level Mesh::level_of(Uid uid, Incarnation incarnation) const {
  const auto it = peers_.find(uid);
  return it == peers_.end() || it->second.incarnation != incarnation ? 0 : it->second.level;
}

std::vector<std::string> Mesh::gateways(TimePoint at, Level least) const {
  std::vector<std::string> out;
  out.reserve(peers_.size() + 1);
  out.push_back(setup_.endpoints.client);
  for (const bool lately : {true, false})
    for (const auto& [uid, peer] : peers_)
      if ((at <= heard(uid) + 2s) == lately && peer.member && !peer.endpoints.client.empty() && !is_behind(uid, least))
        out.push_back(peer.endpoints.client);
  return out;
}

Bytes Mesh::sealed(const wire::Beacon& beacon) const {
  return wire::seal(wire::Envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation}, beacon);
}

Bytes Mesh::sealed_probe() const {
  return wire::seal(wire::Envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation}, wire::Probe{});
}

wire::Beacon Mesh::beacon_of(Uid uid, const Peer& peer) const {
  const auto& at = peer.endpoints;
  // Or whoever hears of it here first would take it for a life that goes before the one that speaks.
  const Bytes introduction = peer.returning ? wire::encode_introduction(wire::Introduction{0, {}, true}) : Bytes();
  return {uid, peer.incarnation, peer.name, at.pub, at.peer, at.client, peer.member, 0, introduction};
}

}  // namespace gavel::host
