#include "common/order/vote_election.hpp"

#include <algorithm>

#include "common/order/mistakes.hpp"

namespace gavel::order {

Duration VoteElection::patience(bool silent) {
  return core_.random.between(0us, silent ? core_.options.suspicion : core_.options.candidacy_jitter);
}

// ---- asking -----------------------------------------------------------------------------------------------------

void VoteElection::ask(const wire::Term& term, bool trial, bool hand_over, const std::set<Uid>& answered) {
  for (const auto voter : core_.config().voters)
    if (voter != core_.self() && !answered.contains(voter))
      core_.send(voter, wire::AskVote{term, own_vote(), trial, hand_over});
}

// Nothing is promised for a trial, so a member that is cut off disturbs nobody with ever higher terms when it returns.
void VoteElection::stand() {
  if (trial_) return;
  const wire::Term term{std::max(core_.highest_round, core_.promised.round) + 1, core_.self()};
  if (is_majority(1, core_.config()) || broken(Mistake::stands_outside)) return start_next(Cause::vacancy);
  trial_ = Trial{term, {core_.self()}, {}, core_.now.at + core_.timeouts.longest()};
  trial_ends_.set(core_.now.at + core_.options.election_timeout);
  trial_ask_.set(core_.now.at + core_.options.hop_timeout);
  ask(term, true, false, trial_->granted);
}

void VoteElection::end_trial() {
  trial_.reset();
  trial_ends_.clear();
  trial_ask_.clear();
}

bool VoteElection::trial_can_succeed() const {
  if (core_.now.at >= trial_->limit || core_.hears_leader() || broken(Mistake::fixed_limits)) return false;
  return core_.has_quorum([this](Uid voter, const wire::Beat& beat) {
    return trial_->granted.contains(voter) || (!beat.following && !trial_->refused.contains(voter));
  });
}

void VoteElection::start(std::uint64_t round, Cause cause) {
  end_trial();
  const auto& opened = open_ballot(round, cause);
  core_.run_when_durable([this, term = opened.term] {
    auto* ballot = core_.ballot();
    if (ballot == nullptr || ballot->term != term) return;
    ballot->votes[core_.self()] = own_vote();
    ballot->way.push_back(core_.self());
    ask(term, false, ballot->cause != Cause::vacancy, {});
    ballot->ask.set(core_.now.at + 3 * core_.options.hop_timeout);
    count();
  });
}

void VoteElection::on_voted(const wire::Member& from, const wire::Voted& answer) {
  core_.highest_round = std::max(core_.highest_round, answer.promised.round);
  if (answer.vote.voter != from.uid) return;
  if (answer.trial) return on_trial(answer);
  auto* ballot = core_.ballot();
  if (ballot == nullptr || answer.term != ballot->term) return;
  if (!answer.granted) {
    ballot->silent.insert(from.uid);
    return;
  }
  ballot->silent.erase(from.uid);
  if (!ballot->votes.emplace(from.uid, answer.vote).second) return;
  ballot->way.push_back(from.uid);
  count();
}

void VoteElection::on_trial(const wire::Voted& answer) {
  if (!trial_ || answer.term != trial_->term || !core_.follows()) return;
  (answer.granted ? trial_->granted : trial_->refused).insert(answer.vote.voter);
  const auto& voters = core_.config().voters;
  const auto granted = static_cast<std::size_t>(
      std::count_if(voters.begin(), voters.end(), [this](Uid uid) { return trial_->granted.contains(uid); }));
  if (!is_majority(granted, core_.config())) return;
  end_trial();
  if (!core_.hears_leader()) start_next(Cause::vacancy);
}

void VoteElection::count() {
  auto* ballot = core_.ballot();
  if (!core_.is_voter()) return lost("it is not a voter in its latest configuration");
  if (enough_votes()) ballot->won = true;
}

// ---- voting -----------------------------------------------------------------------------------------------------

bool VoteElection::grants(const wire::AskVote& question) const {
  if (core_.log.blank() || core_.journal.failed() || core_.observer()) return false;
  if (!question.hand_over && core_.hears_leader() && !broken(Mistake::votes_while_led)) return false;
  // Candidates never share a term, so the higher of two in one round can get every vote. Slow disks would otherwise
  // split the vote again and again.
  if (question.trial ? question.term.round <= core_.promised.round : question.term < core_.promised) return false;
  const auto theirs = std::pair(question.own.last_term, question.own.last_slot);
  return theirs >= std::pair(core_.log.last_term(), core_.log.last()) || broken(Mistake::old_log_elected);
}

void VoteElection::on_ask_vote(const wire::Member& from, const wire::AskVote& question) {
  core_.highest_round = std::max(core_.highest_round, question.term.round);
  if (core_.observer() || question.term.uid != from.uid) return;
  if (!question.hand_over && protects_election_from(question.term)) return;  // The candidate asks again.
  const bool granted = grants(question);
  if (!granted || question.trial)
    return core_.send(from.uid, wire::Voted{question.term, question.trial, granted, own_vote(), core_.promised});
  if (question.term != core_.promised) {
    end_trial();
    support(question.term);
  }
  core_.run_when_durable([this, term = question.term, mine = own_vote()] {
    if (core_.promised == term) core_.send(term.uid, wire::Voted{term, false, true, mine, term});
  });
}

// ---- time -------------------------------------------------------------------------------------------------------

void VoteElection::go_on() {
  const auto now = core_.now.at;
  if (trial_ends_.due(now) && trial_can_succeed()) trial_ends_.set(now + core_.options.election_timeout);
  if (trial_ends_.due(now)) {
    end_trial();
    core_.candidacy.stands_outside(now);
  }
  if (trial_ask_.due(now)) {  // some may have heard the leader a moment longer
    ask(trial_->term, true, false, trial_->granted);
    trial_ask_.set(now + core_.options.hop_timeout);
  }
  auto* ballot = core_.ballot();
  if (ballot == nullptr) return;
  if (ballot->ask.due(now)) {
    std::set<Uid> answered;
    for (const auto& [voter, vote] : ballot->votes) answered.insert(voter);
    ask(ballot->term, false, ballot->cause != Cause::vacancy, answered);
    ballot->ask.set(now + 3 * core_.options.hop_timeout);
  }
  if (ballot->ends.due(now) && !extend(*ballot)) lost("it took too long");
}

}  // namespace gavel::order
