#include "node/host/restart_check.hpp"

#include <algorithm>

#include "common/order/doubt.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/order_messages.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {
namespace {

constexpr Duration kFirstInterval = 10ms;
constexpr Duration kLongestInterval = 200ms;
/// The usual time to connect to a peer after its beacon.
constexpr Duration kConnectTime = 2ms;
/// Once this node takes part, who has been away is still asked: what it knows may come late, but not for nothing.
constexpr Duration kLateInterval = 1s;

}  // namespace

void RestartCheck::expect_kept() {
  admission_.emplace(setup_.self, setup_.lives, setup_.endpoints.peer, setup_.options.suspicion);
  replicas_.hold_new(true);
}

void RestartCheck::begin(Now now, NodeEffects& effects) {
  began_ = now.at;
  if (!admission_) {
    takes_part_ = effects.takes_part = true;
    return;
  }
  for (const auto& [group, hosted] : replicas_.all()) admission_->hold(group, *hosted.replica);
  interval_ = kFirstInterval;
  ask_at_ = now.at;
  run(now, effects);
}

void RestartCheck::run(Now now, NodeEffects& effects) {
  if (!admission_) return;
  for (const GroupId group : admission_->admitted(now.at)) let_in(now, group, effects);
  if (ask_at_ <= now.at) greet_and_ask(now, effects);
  if (extra_ask_at_ <= now.at) ask(now, effects);
}

void RestartCheck::let_in(Now now, GroupId group, NodeEffects& effects) {
  if (!takes_part_)
    effects.notes.push_back(
        {{}, {}, "restart check passed: no other node has evidence that this node's data is stale"});
  takes_part_ = effects.takes_part = true;
  replicas_.step(now, group, order::LetIn{}, effects);
  if (group != kDirectoryGroup) return;
  replicas_.hold_new(false);
  for (const auto& [other, hosted] : replicas_.all())  // started since, for a client
    if (hosted.replica->held() && !admission_->waits_for(other)) replicas_.step(now, other, order::LetIn{}, effects);
}

void RestartCheck::greet_and_ask(Now now, NodeEffects& effects) {
  if (!takes_part_) mesh_.greet(now, effects);
  ask(now, effects);
  ask_at_ = now.at + (waits() ? interval_ : kLateInterval);
  interval_ = std::min(2 * interval_, kLongestInterval);
}

void RestartCheck::ask(Now now, NodeEffects& effects) {
  extra_ask_at_ = kNever;
  const auto follow_up = admission_->follow_up(now.at);
  for (const auto& [uid, peer] : mesh_.peers()) {
    if (peer.level == 0) continue;  // It has not spoken yet.
    if (!admission_->has_answered(uid))
      effects.peers.push_back({uid, sealed(admission_->question())});
    else if (follow_up)
      effects.peers.push_back({uid, sealed(*follow_up)});
  }
}

void RestartCheck::on_restarted(GroupId group) {
  const auto* hosted = replicas_.find(group);
  if (admission_ && hosted) admission_->replace(group, *hosted->replica);
}

/// Peers respond to a greeting with beacons, so a repeated beacon must not cause another greeting. A question causes no
/// beacon, and goes only to peers that have not answered.
void RestartCheck::on_beacon(Now now, bool is_new) {
  TimePoint& due = is_new ? ask_at_ : extra_ask_at_;
  due = std::min(due, now.at + kConnectTime);
  if (is_new) interval_ = kFirstInterval;
}

/// What comes late goes with what wakes the node anyway.
TimePoint RestartCheck::next_deadline() const {
  return waits() ? std::min({ask_at_, extra_ask_at_, admission_->next_deadline()}) : kNever;
}

void RestartCheck::on_question(Now now, const wire::Member& from, const wire::Returning& question,
                               NodeEffects& effects) {
  wire::Remembered answer;
  answer.life = from.incarnation;
  answer.lives = setup_.lives;
  answer.running = mesh_.hears_twin(now, from, question.peer);
  const auto* directory = replicas_.find(kDirectoryGroup);
  answer.settled = directory && directory->replica->leader(now.at);
  for (const auto& [group, hosted] : replicas_.all()) order::remember(from, question, group, *hosted.replica, answer);
  mesh_.reply(from.uid, question.peer, sealed(answer), effects);
}

std::string RestartCheck::on_answer(Now now, const wire::Member& from, const wire::Remembered& answer,
                                    NodeEffects& effects) {
  if (!admission_) return {};
  const bool follows_up = admission_->answers_follow_up(from.uid, answer);  // a twin that it hears now came second
  const bool was_copy = admission_->copies(now.at).contains(from.uid);
  const bool objected = admission_->objections(now.at).contains(from.uid);
  const auto objection = admission_->hear(now.at, from, answer);
  if (objection.empty() && !was_copy && admission_->copies(now.at).contains(from.uid))
    effects.notes.push_back(
        {{},
         {},
         name_of(from.uid) + " has stale data, so it cannot confirm that this node's data is current",
         {},
         true});
  if (objection.empty()) {
    if (!follows_up) watch_for_twin(now, answer.running, effects);
    run(now, effects);
    return {};
  }
  if (admission_->is_overtaken()) return name_of(from.uid) + " " + objection;
  if (takes_part_ && !objected) effects.notes.push_back({{}, {}, doubt(now.at), {}, true});
  return {};
}

/// What its former life said last may arrive late, but does not go on arriving.
void RestartCheck::watch_for_twin(Now now, bool heard, NodeEffects& effects) {
  const Duration last_words = std::max<Duration>(3s, 3 * setup_.options.suspicion);
  twin_since_ = heard ? std::min(twin_since_, now.at) : kNever;
  if (twin_since_ == kNever || now.at < twin_since_ + last_words) return;
  const std::string why =
      "another process is already running with this node's uid, so this data directory is a duplicate. The other "
      "process continues. Delete this copy, then start a new node with an empty directory";
  effects.alarms.push_back({wire::finding::kDuplicateNode, why});
  effects.exit = Exit{1, why};
  twin_since_ = kNever;  // it is said once
}

void RestartCheck::add_alarms(TimePoint at, std::vector<wire::Alarm>& alarms) const {
  static constexpr Duration kLong = 3s;
  if (!admission_ || at < began_ + kLong) return;
  if (auto words = doubt(at); !words.empty())
    alarms.push_back({wire::finding::kHistoryConflict, std::move(words)});
  else if (admission_->waits_for(kDirectoryGroup))
    alarms.push_back({wire::finding::kRestartWaiting,
                      "restarted, and is waiting for a quorum of the metadata group to confirm that its data is "
                      "current; start the nodes that are down"});
}

std::string RestartCheck::name_of(Uid uid) const {
  const std::string name = mesh_.name_of(uid);
  return name.empty() ? "another node" : "node " + name;
}

std::string RestartCheck::doubt(TimePoint at) const {
  return order::words_of_doubt(*admission_, at, [this](Uid uid) { return name_of(uid); });
}

Bytes RestartCheck::sealed(const wire::Discovery& message) const {
  return wire::seal(wire::Envelope{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation}, message);
}

bool is_of_former_life(const order::Replica& replica, const wire::OrderMessage& heard) {
  Slot theirs;
  if (const auto* beat = std::get_if<wire::Beat>(&heard)) theirs = beat->last;
  if (const auto* piece = std::get_if<wire::SnapshotChunk>(&heard)) theirs = piece->slot;
  return !replica.blank() && wire::went_on_from_backup(replica.last(), theirs);
}

}  // namespace gavel::host
