// How a group finds its next leader. There are two ways: a token that goes round a ring (ring_election.hpp, PROTOCOL.md
// §4), and votes that each member is asked for (vote_election.hpp, §5). Both win a term that no other member can lead,
// with a log that is at least as new as those of a majority.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/order/core.hpp"
#include "common/order/transfer.hpp"

namespace gavel::order {

/// What a new leader brings from its election.
struct Victory {
  Cause cause = Cause::vacancy;
  WallTime served;          ///< when any of those who voted last knew of a leader
  std::vector<Uid> voters;  ///< whose promises it has, in the order in which they came
};

class Election {
 public:
  explicit Election(Core& core) : core_(core) {}
  virtual ~Election() = default;
  Election(const Election&) = delete;
  Election& operator=(const Election&) = delete;

  /// Starts an election for a term above every round that was seen.
  void start_next(Cause cause) { start(std::max(core_.highest_round, core_.promised.round) + 1, cause); }
  /// A follower without a leader starts, if it may and it is time.
  void consider();
  void on_time();

  void on_hand_over(const wire::Member& from, const wire::HandOver& message);
  /// Somebody has promised more than was asked for.
  void on_rejected(const wire::Rejected& rejected);
  virtual void on_token(const wire::Member& /*from*/, wire::Token /*token*/) {}
  virtual void on_token_ack(const wire::TokenAck& /*ack*/) {}
  virtual void on_ask_vote(const wire::Member& /*from*/, const wire::AskVote& /*question*/) {}
  virtual void on_voted(const wire::Member& /*from*/, const wire::Voted& /*answer*/) {}
  /// Nobody waits for a dead process to answer.
  virtual void on_peer_lost(Uid /*uid*/) {}
  /// Whether the answer of a voter whose log the candidate restores is still wanted.
  virtual bool recovering(const wire::Term& /*term*/) const { return false; }
  /// `agreed`: up to where the own log now agrees with that voter's.
  virtual void on_recovered(Uid /*from*/, Slot /*agreed*/) {}

  /// How long to leave others the chance to stand first, once the leader is known to be gone. (When it only falls
  /// silent, `silent`.)
  virtual Duration patience(bool silent) = 0;

  /// Once, when this member has won and holds the newest log: Leadership takes over.
  std::optional<Victory> take_victory();
  /// Whose promises won the last election that this member won, in their order; for people.
  const std::vector<Uid>& way() const { return won_way_; }

 protected:
  virtual void start(std::uint64_t round, Cause cause) = 0;
  /// Of a follower without a leader, before its time has come.
  virtual bool may_stand() { return true; }
  /// Its time has come.
  virtual void stand() = 0;
  /// The rest of on_time, for a candidate and for those who pass something on.
  virtual void go_on() = 0;

  /// Promises (round, self) and is a candidate for it.
  Ballot& open_ballot(std::uint64_t round, Cause cause);
  /// Whether to withhold a vote for now, because it would interrupt the election of a member on which fewer votes have
  /// been wasted. A member that keeps crashing forgets its own backoff, so its voters must hold it back.
  bool protects_election_from(const wire::Term& term);
  /// Promises another candidate's term.
  void support(const wire::Term& term);
  /// Extends an expired ballot if a quorum can still vote for it. A new round would need the same voters, and would
  /// waste the promises that they are writing.
  bool extend(Ballot& ballot);
  void lost(const std::string& why);
  wire::Vote own_vote() const;
  /// The votes are a majority of the voters of the candidate's own newest configuration.
  bool enough_votes() const;

  Core& core_;

 private:
  bool may_consider() const;
  /// Whether to wait for another member's election, which a new round would interrupt.
  bool defers();
  /// The voter is a candidate, or is writing a promise.
  bool campaigns(Uid voter) const;

  /// Each candidate's latest term, and when it first asked for this member's vote in it.
  std::map<Uid, std::pair<wire::Term, TimePoint>> first_requests_;
  wire::Term deferring_in_;
  TimePoint deferring_since_ = kNever;
  std::vector<Uid> won_way_;
};

std::unique_ptr<Election> make_election(wire::Policy policy, Core& core, Transfer& transfer);

}  // namespace gavel::order
