#include "tools/sniffer/rows/group_events.hpp"

#include <algorithm>
#include <iterator>

namespace gavel::sniffer {
namespace {

constexpr std::size_t kMostGroupsWithEvents = 4096;

SharedRow group_event_row(RequestRow::Kind kind, const Seen& seen, const wire::Term& term, Slot index) {
  auto row = std::make_shared<RequestRow>();
  row->kind = kind;
  row->place = {seen.number, index.value};
  row->at = row->last_at = seen.at;
  row->group = seen.group;
  row->term = term;
  row->index = index;
  return row;
}

/// The difference between two configurations. Where the earlier one is unknown, it lists the new members instead.
std::vector<MemberChange> member_changes(const wire::Config& before, bool knows_learners, const wire::Config& after) {
  std::vector<MemberChange> changes;
  const auto add = [&changes](std::string_view verb, const std::vector<Uid>& nodes,
                              const std::function<bool(Uid)>& applies) {
    MemberChange change{.verb = verb};
    std::ranges::copy_if(nodes, std::back_inserter(change.nodes), applies);
    if (!change.nodes.empty()) changes.push_back(std::move(change));
  };
  if (!before.voters.empty()) {
    add("adds voter", after.voters, [&](Uid node) { return !before.is_voter(node); });
    add("removes voter", before.voters, [&](Uid node) { return !after.is_voter(node); });
  }
  if (knows_learners) {
    add("adds learner", after.learners, [&](Uid node) { return !before.is_member(node); });
    add("removes learner", before.learners, [&](Uid node) { return !after.is_member(node); });
  }
  if (!changes.empty()) return changes;
  if (before.voters.empty() || after.learners.empty()) changes.push_back({"sets voters", after.voters});
  if (!after.learners.empty()) changes.push_back({changes.empty() ? "sets learners" : "learners", after.learners});
  return changes;
}

}  // namespace

void GroupEvents::take(const Seen& seen) {
  if (!std::holds_alternative<wire::OrderMessage>(seen.body)) return;
  if (groups_.size() == kMostGroupsWithEvents && !groups_.contains(seen.group)) {
    give_up_on_change(groups_.begin()->second);
    groups_.erase(groups_.begin());
  }
  Group& group = groups_[seen.group];
  const auto on_candidate = [&](const wire::Term& term, bool is_transfer) {
    if (is_transfer) group.transferred = term;
    if (term.round <= group.election_round) return;
    group.election_round = term.round;
    group.election_began = seen.at;
  };
  if (const auto* ack = seen.as<wire::Ack>()) {
    on_commit(group, seen, ack->term, ack->applied);
  } else if (const auto* beat = seen.as<wire::Beat>()) {
    on_term(group, seen, beat->following, false);
    on_commit(group, seen, beat->following, beat->commit);
  } else if (const auto* order = seen.as<wire::Order>()) {
    on_term(group, seen, order->term, order->previous_term < order->term);
    on_commit(group, seen, order->term, order->commit);
    for (Slot index = order->previous; const auto& entry : order->entries) on_entry(group, seen, entry, ++index);
  } else if (const auto* sent = seen.as<wire::Entries>(); sent && !sent->recovery) {
    on_term(group, seen, sent->term, false);
    on_commit(group, seen, sent->term, sent->commit);
    // Committed entries are old ones, for a replica that is catching up.
    for (Slot index = sent->previous; const auto& full : sent->entries)
      if (++index > sent->commit) on_entry(group, seen, full.entry, index);
  } else if (const auto* token = seen.as<wire::Token>()) {
    on_candidate(token->term, token->hand_over);
    if (group.members.voters.empty()) {
      group.members.voters = token->ring;
      std::ranges::sort(group.members.voters);
    }
  } else if (const auto* request = seen.as<wire::AskVote>(); request && !request->trial) {
    on_candidate(request->term, request->hand_over);
  }
}

void GroupEvents::tick(WallTime now) {
  for (auto& [id, group] : groups_)
    if (group.uncommitted && std::chrono::abs(now - group.uncommitted->at) >= kRowPatience) give_up_on_change(group);
}

void GroupEvents::on_term(Group& group, const Seen& seen, const wire::Term& term, bool is_first_entry) {
  if (term <= group.term) return;
  const wire::Term previous = std::exchange(group.term, term);
  const bool saw_election = group.election_round == term.round;
  // The first leader that the sniffer sees may have been elected long ago.
  if (!previous && !saw_election && !is_first_entry) return;
  give_up_on_change(group);
  const SharedRow row = group_event_row(RequestRow::Kind::election, seen, term, {});
  row->state = RequestRow::State::settled;
  row->previous_leader = previous.uid;
  if (term == group.transferred && previous && previous.uid != term.uid)
    row->changes.push_back({"takes over from", {previous.uid}});
  if (saw_election) row->took = std::max(seen.at - group.election_began, Duration{});
  consumer_(row);
}

void GroupEvents::on_entry(Group& group, const Seen& seen, const wire::Entry& entry, Slot index) {
  if (!entry.config || entry.term != group.term || std::pair(entry.term, index) <= group.last_change) return;
  give_up_on_change(group);
  group.last_change = {entry.term, index};
  group.uncommitted = group_event_row(RequestRow::Kind::members, seen, entry.term, index);
  group.uncommitted->changes = member_changes(group.members, group.knows_learners, *entry.config);
  group.members = *entry.config;
  group.knows_learners = true;
  consumer_(group.uncommitted);
  on_commit(group, seen, group.term, group.commit);  // Another node's ack can arrive before the entry.
}

void GroupEvents::on_commit(Group& group, const Seen& seen, const wire::Term& term, Slot commit) {
  if (term != group.term) return;
  group.commit = std::max(group.commit, commit);
  if (!group.uncommitted || group.commit < group.uncommitted->index) return;
  const SharedRow row = std::exchange(group.uncommitted, nullptr);
  row->state = RequestRow::State::settled;
  row->last_at = seen.at;
  row->took = std::max(seen.at - row->at, Duration{});
  consumer_(row);
}

/// A new leader may keep or drop an uncommitted change, so the members are unknown again.
void GroupEvents::give_up_on_change(Group& group) {
  if (!group.uncommitted) return;
  group.members = {};
  group.knows_learners = false;
  group.uncommitted->state = RequestRow::State::timed_out;
  consumer_(std::exchange(group.uncommitted, nullptr));
}

}  // namespace gavel::sniffer
