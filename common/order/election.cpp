#include "common/order/election.hpp"

#include <algorithm>
#include <utility>

#include "common/order/mistakes.hpp"
#include "common/order/ring_election.hpp"
#include "common/order/vote_election.hpp"

namespace gavel::order {

std::unique_ptr<Election> make_election(wire::Policy policy, Core& core, Transfer& transfer) {
  if (policy == wire::Policy::raft) return std::make_unique<VoteElection>(core);
  return std::make_unique<RingElection>(core, transfer);
}

wire::Vote Election::own_vote() const {
  const bool tells = core_.applier.level() >= 2;
  return {core_.self(), core_.log.last_term(), core_.log.last(), tells ? core_.served : WallTime{}};
}

bool Election::may_consider() const {
  if (!core_.follows() || core_.observer() || core_.log.blank() || core_.journal.failed()) return false;
  return !core_.hears_leader() && core_.is_voter() && !core_.diverged;
}

bool Election::campaigns(Uid voter) const {
  if (voter == core_.self()) return core_.ballot() != nullptr;
  const auto now = core_.now.at;
  // A short silence of a lossy peer does not mean that its election has ended.
  const auto slack = core_.reliability.lossy(voter, now) ? 2 * core_.options.suspicion : 0us;
  if (!core_.peers.hears(voter, now - slack)) return false;
  const auto& beat = core_.peers.find(voter)->beat;
  const bool candidate = beat.role == wire::Role::candidate || beat.role == wire::Role::recovering;
  return (candidate && beat.promised >= core_.promised) || core_.reliability.promising(voter, now);
}

bool Election::protects_election_from(const wire::Term& term) {
  // A candidate that keeps asking has not crashed. It may hold the votes that the protected election lacks.
  auto& [asked_for, since] = first_requests_[term.uid];
  if (std::exchange(asked_for, term) != term) since = core_.now.at;
  if (core_.now.at - since >= 20 * core_.options.election_timeout) return false;
  // A candidate without a quorum soon gives up. That is worth waiting for if a vote takes long to write.
  const Duration timeout = core_.options.election_timeout;
  if (core_.timeouts.sync() > timeout && core_.now.at - since < 2 * timeout && term.round > core_.promised.round &&
      term.uid != core_.promised.uid && campaigns(core_.promised.uid))
    return true;
  const auto& candidacy = core_.candidacy;
  return term > core_.promised && std::ranges::any_of(core_.config().voters, [&](Uid voter) {
           // The vote for a running election has not been wasted yet.
           const int wasted = candidacy.votes_for(voter) - (voter == core_.promised.uid ? 1 : 0);
           return voter != term.uid && std::max(wasted, 0) < candidacy.votes_for(term.uid) && campaigns(voter);
         });
}

bool Election::defers() {
  if (broken(Mistake::fixed_limits)) return false;
  if (core_.journal.promising()) return true;
  if (core_.leader_term == core_.promised && !core_.candidacy.has_lost()) return false;  // The first candidacy.
  const auto now = core_.now.at;
  const bool running = std::ranges::any_of(core_.config().voters, [this](Uid voter) { return campaigns(voter); });
  if (std::exchange(deferring_in_, core_.promised) != core_.promised || !core_.mutually_heard())
    deferring_since_ = kNever;
  deferring_since_ = std::min(deferring_since_, now);
  return running && now - deferring_since_ < core_.timeouts.election(core_.highest_round);
}

void Election::consider() {
  if (!may_consider()) {
    deferring_since_ = kNever;
    return core_.candidacy.rest();
  }
  // A draining member leads only if nobody else does.
  const auto grace = core_.draining ? 2 * core_.options.election_timeout : 0us;
  if (core_.now.sure && may_stand() && core_.now.at >= core_.candidacy.not_before() + grace && !defers()) stand();
  if (core_.follows()) core_.candidacy.look_again(core_.now.at);
}

void Election::on_time() {
  // A failed disk never completes the promise, so the ballot's clock might never start.
  if (core_.ballot() != nullptr && core_.journal.failed()) lost("its disk failed");
  go_on();
  consider();
}

void Election::on_hand_over(const wire::Member& from, const wire::HandOver& message) {
  if (message.term != core_.promised || from.uid != message.term.uid || !core_.now.sure) return;
  if (!core_.follows() || !core_.is_voter() || core_.journal.failed() || core_.diverged) return;
  core_.say(NoteKind::handed_over, "is asked by " + print(from.uid) + " to take over the leadership");
  start_next(message.appointed ? Cause::appointment : Cause::hand_over);
}

void Election::on_rejected(const wire::Rejected& rejected) {
  core_.highest_round = std::max(core_.highest_round, rejected.promised.round);
}

Ballot& Election::open_ballot(std::uint64_t round, Cause cause) {
  const wire::Term term{round, core_.self()};
  GAVEL_CHECK(term > core_.promised, "I1: a candidate never reuses a term");
  core_.promise(term);
  auto& ballot = core_.role_state.emplace<Ballot>(core_.alarms, term, cause);
  const auto timeout = core_.options.election_timeout;
  // The clock starts when the promise is durable, because no voter is asked before that.
  core_.run_when_durable([this, term, time = timeout + core_.random.between(0us, timeout / 5)] {
    auto* running = core_.ballot();
    if (running == nullptr || running->term != term) return;
    running->lasts_until(core_.now.at + time);
    running->limit = core_.now.at + core_.timeouts.longest();
  });
  core_.candidacy.took_part(core_.now.at);
  core_.say(NoteKind::candidate, std::string("starts an election for term ") + print(term) +
                                     (cause == Cause::vacancy ? "" : " in a leadership transfer") +
                                     "; its log ends at index " + print(own_vote()));
  return ballot;
}

void Election::support(const wire::Term& term) {
  core_.candidacy.voted_for(term.uid);
  core_.promise(term);
  core_.lose_leader();
  core_.run_when_durable([this, term, voted_at = core_.now.at] {
    const auto* candidate = core_.peers.find(term.uid);
    const bool exited = candidate != nullptr && candidate->lost_at >= voted_at;
    if (core_.promised == term && !core_.hears_leader() && !exited) core_.candidacy.took_part(core_.now.at);
  });
}

bool Election::extend(Ballot& ballot) {
  if (core_.now.at >= ballot.limit || broken(Mistake::fixed_limits)) return false;
  const bool possible = core_.has_quorum([&](Uid voter, const wire::Beat& beat) {
    return beat.promised <= ballot.term && !ballot.silent.contains(voter) &&
           (!beat.following || ballot.cause != Cause::vacancy);
  });
  if (possible) ballot.lasts_until(core_.now.at + core_.options.election_timeout);
  return possible;
}

void Election::lost(const std::string& why) {
  core_.say(NoteKind::election_failed, "loses the election for term " + print(core_.promised) + ": " + why);
  core_.role_state = Following{};
  core_.candidacy.lost(core_.now.at);
}

bool Election::enough_votes() const {
  std::size_t votes = 0;
  for (const auto& [voter, vote] : core_.ballot()->votes) {
    const bool counts =
        core_.config().is_voter(voter) || (broken(Mistake::count_learners) && core_.config().is_learner(voter));
    if (counts) ++votes;
  }
  if (broken(Mistake::duplicate_votes)) votes += core_.ballot()->extra_votes;
  return is_majority(votes, core_.config());
}

// Asked again here: since the disk was done, the same step may have given the election up.
std::optional<Victory> Election::take_victory() {
  const auto* ballot = core_.ballot();
  if (ballot == nullptr || !ballot->won || core_.journal.failed()) return std::nullopt;
  Victory victory{ballot->cause, {}, ballot->way};
  for (const auto& [voter, vote] : ballot->votes) victory.served = std::max(victory.served, vote.served);
  won_way_ = ballot->way;
  return victory;
}

}  // namespace gavel::order
