// Elections by a token that goes round a ring (PROTOCOL.md §4): voting, swallowing the tokens of lower members, and
// recovery, in which the winner restores the newest log among its voters before it leads. Safety rests on promises and
// logs alone, and the rest is for liveness. Keeps invariants 1 (one leader for a term) and 3.
#pragma once

#include <map>
#include <vector>

#include "common/order/election.hpp"
#include "common/order/token_ring.hpp"

namespace gavel::order {

class RingElection final : public Election {
 public:
  RingElection(Core& core, Transfer& transfer)
      : Election(core), transfer_(transfer), ring_(core, [this](const wire::Token& token) { on_home(token); }) {}

  void on_token(const wire::Member& from, wire::Token token) override;
  void on_token_ack(const wire::TokenAck& ack) override { ring_.on_ack(ack); }
  void on_peer_lost(Uid uid) override { ring_.on_peer_lost(uid); }
  bool recovering(const wire::Term& term) const override;
  void on_recovered(Uid from, Slot agreed) override;
  /// The one of the highest standing goes at once: it would swallow the tokens of the others.
  Duration patience(bool silent) override;

 private:
  void start(std::uint64_t round, Cause cause) override { start(round, cause, {}); }
  void start(std::uint64_t round, Cause cause, std::vector<wire::Vote> inherited);
  /// A majority must say that it hears no leader.
  bool may_stand() override;
  void stand() override;
  void go_on() override;

  void vote(wire::Token token);
  void on_home(const wire::Token& token);
  void ask_directly(Ballot& ballot);
  void recover(bool first_check);
  /// The voter with the newest log does not respond, and it is unreachable or the other votes are enough.
  bool abandons_best(const Ballot& ballot) const;
  /// It gives up later while a log is being restored.
  Duration grace(const Ballot& ballot) const { return ballot.home ? core_.options.election_timeout : 0us; }
  bool swallows(const wire::Token& token) const;

  Transfer& transfer_;
  TokenRing ring_;
  RetryInterval fetches_{core_.options.fetch_interval};
  std::map<wire::Term, int> tokens_seen_;
  wire::Term asked_;                     // only for the mistake stale_fetch
  std::map<Uid, wire::Vote> old_votes_;  // only for the mistake votes_kept
};

}  // namespace gavel::order
