// Elections by votes, as in Raft (PROTOCOL.md §5): a follower that has heard no leader for a random time first asks
// whether it would be elected, then promises a term and asks every voter. A vote is given once a term, and only to a
// log that is at least as new as the voter's; so the winner has every committed entry, and has nothing to restore.
#pragma once

#include <optional>
#include <set>

#include "common/order/election.hpp"

namespace gavel::order {

class VoteElection final : public Election {
 public:
  explicit VoteElection(Core& core) : Election(core), trial_ends_(core.alarms), trial_ask_(core.alarms) {}

  void on_ask_vote(const wire::Member& from, const wire::AskVote& question) override;
  void on_voted(const wire::Member& from, const wire::Voted& answer) override;
  /// Random, so that seldom two stand at once: up to another suspicion time after a silence, and less where the
  /// leader's process is known to be gone.
  Duration patience(bool silent) override;

 private:
  void start(std::uint64_t round, Cause cause) override;
  void stand() override;
  void go_on() override;

  void ask(const wire::Term& term, bool trial, bool hand_over, const std::set<Uid>& answered);
  bool grants(const wire::AskVote& question) const;
  void on_trial(const wire::Voted& answer);
  void end_trial();
  /// Responses that could complete a quorum may still be in transit.
  bool trial_can_succeed() const;
  void count();

  /// Who would vote for this member, in a round that nobody has promised yet.
  struct Trial {
    wire::Term term;
    std::set<Uid> granted;
    std::set<Uid> refused;
    TimePoint limit;
  };
  std::optional<Trial> trial_;
  Alarm trial_ends_;
  Alarm trial_ask_;
};

}  // namespace gavel::order
