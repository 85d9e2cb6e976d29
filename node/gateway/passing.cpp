#include "node/gateway/passing.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "common/wire/envelope.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

/// The client's retry delay while no replica is reachable or ready.
constexpr Duration kUntilOneComes = 100ms;

std::size_t bytes_in(const wire::PassedCall& passed) {
  return wire::gathered_bytes(passed.call) + passed.owner.size() + sizeof passed;
}

wire::Answer answer_to(std::uint64_t id, wire::AnswerStatus status, std::string why) {
  wire::Answer answer;
  answer.id = id;
  answer.status = status;
  if (status == wire::AnswerStatus::busy) answer.retry_after = kUntilOneComes;
  answer.message = std::move(why);
  return answer;
}

/// Batches the calls to one node into as few frames as possible.
class Outgoing {
 public:
  Outgoing(wire::Envelope from, Uid to, host::Counters& counters, host::NodeEffects& effects)
      : from_(std::move(from)), to_(to), counters_(counters), effects_(effects) {}

  void add(const wire::PassedCall& passed) {
    bytes_ += bytes_in(passed);
    frame_.calls.push_back(passed);
    if (bytes_ >= wire::kGatheredBytes || frame_.calls.size() >= wire::kMostGathered) send();
  }
  void send() {
    if (frame_.calls.empty()) return;
    effects_.peers.push_back({to_, wire::seal(from_, frame_)});
    counters_.count_out(effects_.peers.back().frame);
    frame_.calls.clear();
    bytes_ = 0;
  }

 private:
  wire::Envelope from_;
  Uid to_;
  host::Counters& counters_;
  host::NodeEffects& effects_;
  wire::PassedCalls frame_;
  std::size_t bytes_ = 0;
};

}  // namespace

void Passing::take(TimePoint at, order::SubmitId id, wire::Call call, Bytes owner) {
  call.id = id.value;
  wire::PassedCall passed{std::move(call), std::move(owner)};
  bytes_ += bytes_in(passed);
  under_way_.insert_or_assign(id.value, Passed{std::move(passed), at, {}, at});
  waiting_.push_back(id.value);
}

std::vector<wire::Answer> Passing::send(Now now, host::Counters& counters, host::NodeEffects& effects) {
  std::vector<wire::Answer> declined;
  std::map<GroupId, std::optional<host::ListedGroup>> groups;
  std::map<Uid, Outgoing> outgoing;
  const auto decline = [&](std::map<std::uint64_t, Passed>::iterator at, wire::AnswerStatus status, std::string why) {
    if (at->second.may_be_executed()) status = wire::AnswerStatus::lost;
    declined.push_back(answer_to(at->first, status, std::move(why)));
    bytes_ -= bytes_in(at->second.passed);
    under_way_.erase(at);
  };
  for (const auto id : std::exchange(waiting_, {})) {
    const auto at = under_way_.find(id);
    if (at == under_way_.end() || at->second.to) continue;
    auto& [passed, since, to, sent, refused, over, asked_last, uncertain] = at->second;
    const GroupId group = passed.call.group;
    const auto [listed, fresh] = groups.try_emplace(group);
    if (const auto* directory = fresh ? placement_.directory() : nullptr)
      listed->second = host::listed_group(*directory, group);
    if (over || !listed->second) {
      decline(at, wire::AnswerStatus::lost, "no replica responded");
      continue;
    }
    const auto& members = listed->second->members;
    if (listed->second->ended) {
      to = asked_last = next_for_archive(now.at, asked_last);
      if (!to) {
        decline(at, wire::AnswerStatus::unknown_group,
                "no node can read the archived sale " + listed->second->title +
                    ". Check the file store with gavel files verify");
        declined.back() = with_code("archive_unavailable"_code, std::move(declined.back()));
        continue;
      }
    } else {
      to = refused < members.size() ? choose(now.at, members) : Uid{};
    }
    if (!to) {
      decline(at, wire::AnswerStatus::busy, words_for(*listed->second));
      continue;
    }
    sent = now.at;
    if (!listed->second->ended) ++uncertain;
    const wire::Envelope from{setup_.cluster, {}, setup_.self.uid, setup_.self.incarnation};
    outgoing.try_emplace(to, from, to, counters, effects).first->second.add(passed);
  }
  for (auto& [to, frame] : outgoing) frame.send();
  return declined;
}

bool Passing::settles(TimePoint at, Uid from, wire::Answer& answer) {
  const auto found = under_way_.find(answer.id);
  if (found == under_way_.end()) return false;
  auto& passed = found->second;
  const bool is_refusal = answer.status != wire::AnswerStatus::ok && answer.status != wire::AnswerStatus::lost;
  if (is_refusal && passed.to == from && passed.uncertain > 0) --passed.uncertain;
  const bool elsewhere =
      answer.status == wire::AnswerStatus::unknown_group || answer.status == wire::AnswerStatus::lost;
  if (elsewhere) {
    if (passed.to != from) return false;  // The call has since been reassigned.
    if (!passed.asked_last) avoided_[from] = at + kAvoided;
    ++passed.refused;
    send_again(answer.id, passed);
    return false;
  }
  if (is_refusal && passed.may_be_executed())
    answer = answer_to(answer.id, wire::AnswerStatus::lost, "another replica may have executed the command");
  bytes_ -= bytes_in(passed.passed);
  under_way_.erase(found);
  return true;
}

void Passing::on_peer_lost(Uid peer) {
  for (auto& [id, passed] : under_way_)
    if (passed.to == peer) send_again(id, passed);
}

wire::Redirect Passing::way_to(TimePoint at, GroupId group) const {
  wire::Redirect there{{}, kUntilOneComes, "this node has no replica of the group to watch"};
  const auto* directory = placement_.directory();
  const auto listed = directory ? host::listed_group(*directory, group) : std::nullopt;
  if (!listed) return there;
  for (const Uid uid : listed->members)
    if (uid != setup_.self.uid && is_there(at, uid))
      there.gateways.push_back(directory->nodes().at(uid).endpoints.client);
  return there;
}

void Passing::run(TimePoint at) {
  std::erase_if(avoided_, [&](const auto& each) { return each.second <= at; });
  for (auto& [id, passed] : under_way_) {
    passed.over = at > passed.since + kGivenUp;
    const Duration patience = passed.asked_last ? kArchivePatience : kPatience;
    if (!passed.to || (!passed.over && is_there(at, passed.to) && at <= passed.sent + patience)) continue;
    if (is_there(at, passed.to)) avoided_[passed.to] = at + kAvoided;
    send_again(id, passed);
  }
}

void Passing::send_again(std::uint64_t id, Passed& passed) {
  passed.to = {};
  waiting_.push_back(id);
}

bool Passing::is_there(TimePoint at, Uid uid) const {
  const auto peer = mesh_.peers().find(uid);
  if (peer == mesh_.peers().end()) return false;
  const TimePoint heard = mesh_.heard(uid);
  return heard > peer->second.lost && at <= heard + std::max(kSilent, 2 * setup_.options.suspicion);
}

Uid Passing::choose(TimePoint at, const std::vector<Uid>& members) {
  const auto may = [&](Uid uid) { return uid != setup_.self.uid && is_there(at, uid); };
  if (server_ && !avoided_.contains(server_) && may(server_) &&
      std::binary_search(members.begin(), members.end(), server_))
    return server_;
  Uid last_resort;
  // Each gateway starts at a different member, which spreads the load.
  for (std::size_t i = 0; i < members.size(); ++i) {
    const Uid uid = members[(setup_.self.uid.value + i) % members.size()];
    if (!may(uid)) continue;
    if (!avoided_.contains(uid)) return server_ = uid;
    if (!last_resort || avoided_.at(uid) < avoided_.at(last_resort)) last_resort = uid;
  }
  return last_resort;
}

Uid Passing::next_for_archive(TimePoint at, Uid after) const {
  const auto& nodes = placement_.directory()->nodes();
  for (auto node = nodes.upper_bound(after); node != nodes.end(); ++node)
    if (node->first != setup_.self.uid && is_there(at, node->first)) return node->first;
  return {};
}

std::string Passing::words_for(const host::ListedGroup& listed) const {
  std::string names;
  const auto* directory = placement_.directory();
  for (const Uid uid : listed.members) {
    const auto node = directory->nodes().find(uid);
    if (node != directory->nodes().end()) names += (names.empty() ? "" : ", ") + node->second.name;
  }
  return "this node cannot reach any replica of " + listed.title + "; check " + names;
}

}  // namespace gavel::gateway
