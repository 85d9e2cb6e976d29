// One group's elections, one after the other: from the first token (and what led to it: the old leader's last beat,
// members that hear no leader) round the ring, through the recovery of the log, to the view of the new leader and the
// acks of a majority that commit it; or, in a group that elects by votes, from the first question for one. What is
// heard late, such as the token's way home after the view, belongs to it still, and all stands in the order of cause
// and effect (causes.hpp). The acknowledgements of hops are told only where they are missing. Pure and bounded.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"
#include "tools/sniffer/stories/causes.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer {

class Election {
 public:
  /// `names` outlives this.
  Election(const Names& names, GroupId group) : names_(names), group_(group) {}

  /// Of this group.
  void take(const Seen& seen);
  void tick(WallTime now);
  /// When the first token was seen; nothing if none was since the last election.
  std::optional<WallTime> began() const { return began_; }
  /// The new view is committed, and what is late had time to come.
  bool whole() const { return whole_; }
  /// The new view is committed, and this belongs to the next election.
  bool is_followed_by(const Seen& seen) const;
  /// As far as it was seen.
  Story story() const;
  /// The same without words, causes first.
  std::vector<Told> steps() const { return in_order_of_cause(with_deciding_votes()); }
  /// To the next one.
  void go_on();

 private:
  struct Before {  ///< what is known of the group before its election
    Uid leader;
    wire::Term term;
    WallTime led_at;
    std::map<Uid, WallTime> hears_none;  ///< since then a member's beats say so
  };

  void on_beat(const Seen& seen, const wire::Beat& beat);
  void on_unicast(const Seen& seen);
  void on_token(const Seen& seen, const wire::Token& token);
  void on_ask_vote(const Seen& seen, const wire::AskVote& question);
  void on_voted(const Seen& seen, const wire::Voted& answer);
  void on_order(const Seen& seen, const wire::Order& order);
  void on_ack(const Seen& seen, const wire::Ack& ack);
  void on_commit(const wire::Term& term, Slot commit, WallTime at);
  void on_unseen_view(const Seen& seen, const wire::Term& term);
  void begin(WallTime at);
  void tell(Told told);

  bool has_quorum_acks() const;
  bool awaits_steps() const;
  bool is_gone(Uid node) const;
  bool is_unanswered(const Told& token) const;
  Told as_it_ended(Told told) const;
  bool is_majority(std::size_t voters) const { return 2 * voters > ring_.size(); }
  /// Of the voters, by their acks. A leader that is elected by votes sends itself none: its own log counts.
  std::size_t own_log() const { return by_votes_ ? 1 : 0; }
  std::vector<Told> with_deciding_votes() const;

  const Names& names_;
  const GroupId group_;
  Before before_;
  std::map<Uid, WallTime> heard_;  ///< when a node last said anything in the group
  WallTime now_;

  std::optional<WallTime> began_;
  Before old_;             ///< as it was when the election began
  std::vector<Uid> ring_;  ///< the voters, ascending
  bool by_votes_ = false;  ///< and not by a token
  std::vector<Told> told_;
  std::uint64_t left_out_ = 0;
  std::set<std::pair<Uid, std::uint64_t>> taken_;  ///< tokens that were acknowledged: by whom they were sent, their id
  std::map<std::pair<Uid, Uid>, std::uint64_t> questions_;
  std::map<std::pair<Uid, Uid>, std::uint64_t> answers_;
  std::optional<wire::Term> new_term_;
  Slot view_;
  WallTime view_at_;
  std::vector<Seen> early_acks_;  ///< perhaps of a view that was not seen yet
  /// Votes that reached the sniffer before the first request for a vote, because each node has its own socket.
  std::vector<Seen> early_votes_;
  std::set<Uid> acked_;
  std::optional<WallTime> majority_at_;
  bool whole_ = false;
};

}  // namespace gavel::sniffer
