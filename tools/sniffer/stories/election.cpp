#include "tools/sniffer/stories/election.hpp"

#include <algorithm>
#include <limits>

#include "common/base/print.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kAfterMajority = std::chrono::milliseconds(60);
/// The token's last hop and the quorum's acks can reach the sniffer after another node has announced the commit.
constexpr Duration kLateStepsWait = std::chrono::seconds(1);
constexpr Duration kGivesUp = std::chrono::seconds(20);
constexpr Duration kHopAnswer = std::chrono::milliseconds(300);
/// A leader's last beat may be heard after members said that they hear no leader.
constexpr Duration kBeatLate = std::chrono::milliseconds(5);
/// Of what is remembered between elections, whoever says what.
constexpr std::size_t kElectionNodes = 1024;
constexpr std::size_t kEarlyAcks = 64;
constexpr std::size_t kEarlyVotes = 64;
constexpr Slot kUnseenView{std::numeric_limits<std::uint64_t>::max()};

Told told_of(const Seen& seen, Told::Kind kind, std::string label, bool key = false) {
  Told told;
  told.kind = kind;
  told.step = {seen.at, Step::Shape::arrow, {true, seen.from}, {true, seen.to}, std::move(label), 1, key};
  return told;
}
/// A multicast, or an arrow if the message went to one node, as in a Raft group.
Told as_sent(const Seen& seen, Told::Kind kind, const wire::Term& term, std::string label, bool key = false) {
  auto told = told_of(seen, kind, std::move(label), key);
  if (!seen.to) told.step.shape = Step::Shape::cast;
  told.term = term;
  return told;
}
/// Entries as the order that they bring.
wire::Order order_in(const wire::Entries& entries) {
  wire::Order order{entries.term, entries.previous, entries.previous_term, {}, entries.commit};
  for (const auto& full : entries.entries) order.entries.push_back(full.entry);
  return order;
}
Told noted(Uid node, WallTime at, Told::Kind kind, std::string label, bool key = false) {
  Told told;
  told.kind = kind;
  told.step = {at, Step::Shape::note, {true, node}, {}, std::move(label), 1, key};
  return told;
}

}  // namespace

// The same step again right after itself is one step; so are a question and its answer that repeat.
void Story::add(Step step) {
  const auto same = [&step](const Step& other) {
    return other.shape == step.shape && other.from == step.from && other.to == step.to && other.label == step.label;
  };
  for (std::size_t back = 1; back <= 2 && back <= steps.size(); ++back) {
    auto& earlier = steps[steps.size() - back];
    if (!same(earlier) || (back == 2 && steps.back().from != earlier.to)) continue;
    ++earlier.times;
    return;
  }
  if (steps.size() >= kSteps) {
    ++left_out;
    return;
  }
  steps.push_back(std::move(step));
}

void Election::take(const Seen& seen) {
  now_ = std::max(now_, seen.at);
  if (heard_.size() < kElectionNodes || heard_.contains(seen.from)) heard_[seen.from] = seen.at;
  if (const auto* beat = seen.as<wire::Beat>()) return on_beat(seen, *beat);
  if (const auto* ack = seen.as<wire::Ack>()) return on_ack(seen, *ack);
  if (const auto* order = seen.as<wire::Order>()) return on_order(seen, *order);
  if (seen.lane == Lane::unicast) on_unicast(seen);
}

void Election::tick(WallTime now) {
  now_ = std::max(now_, now);
  if (majority_at_ && now - *majority_at_ > (awaits_steps() ? kLateStepsWait : kAfterMajority)) whole_ = true;
  if (began_ && !whole_ && now - *began_ > kGivesUp) go_on();
}

bool Election::has_quorum_acks() const {
  const auto voters = std::ranges::count_if(acked_, [this](Uid uid) { return std::ranges::binary_search(ring_, uid); });
  return is_majority(static_cast<std::size_t>(voters) + own_log());
}

bool Election::awaits_steps() const {
  const auto is_last_hop = [this](const Told& told) {
    return told.kind == Told::Kind::token && told.term == new_term_ && told.step.to.uid == told.term.uid;
  };
  return (view_ != kUnseenView && !has_quorum_acks()) || (!by_votes_ && std::ranges::none_of(told_, is_last_hop));
}

bool Election::is_followed_by(const Seen& seen) const {
  if (!majority_at_) return false;
  if (const auto* token = seen.as<wire::Token>()) return token->term > *new_term_;
  if (const auto* question = seen.as<wire::AskVote>()) return question->term > *new_term_;
  const auto* hand_over = seen.as<wire::HandOver>();
  return hand_over != nullptr && hand_over->term >= *new_term_;
}

void Election::on_beat(const Seen& seen, const wire::Beat& beat) {
  if (beat.role == wire::Role::leader) {
    auto hears_none = std::move(before_.hears_none);
    std::erase_if(hears_none, [&seen](const auto& silent) { return seen.at - silent.second > kBeatLate; });
    if (before_.term != beat.promised) hears_none.clear();
    // A Raft leader can send several heartbeats before it sends its first entry.
    if (before_.leader == seen.from && before_.term == beat.promised && beat.commit >= beat.last)
      on_unseen_view(seen, beat.promised);
    before_ = {seen.from, beat.promised, seen.at, std::move(hears_none)};
    on_commit(beat.promised, beat.commit, seen.at);
  } else if (!beat.following && before_.leader && seen.from != before_.leader) {
    const bool room = before_.hears_none.size() < kElectionNodes;
    const bool first = room && before_.hears_none.emplace(seen.from, seen.at).second;
    if (began_ && first && !new_term_) {
      old_.hears_none.emplace(seen.from, seen.at);
      tell(noted(seen.from, seen.at, Told::Kind::silent, "lost the leader"));
    }
  } else if (beat.following) {
    before_.hears_none.erase(seen.from);
  }
  if (beat.ack) on_ack(seen, *beat.ack);
}

void Election::begin(WallTime at) {
  if (began_) return;
  began_ = at;
  old_ = before_;
  if (!old_.leader || old_.hears_none.empty()) return;
  tell(noted(old_.leader, old_.led_at, Told::Kind::last_beat,
             "last heartbeat as leader of " + shown_term(old_.term, names_), true));
  std::vector<std::pair<WallTime, Uid>> silent;
  for (const auto& [uid, since] : old_.hears_none) silent.emplace_back(since, uid);
  std::sort(silent.begin(), silent.end());
  for (const auto& [since, uid] : silent) tell(noted(uid, since, Told::Kind::silent, "lost the leader"));
}

void Election::on_unicast(const Seen& seen) {
  if (const auto* token = seen.as<wire::Token>()) return on_token(seen, *token);
  if (const auto* question = seen.as<wire::AskVote>()) return on_ask_vote(seen, *question);
  if (const auto* taken = seen.as<wire::TokenAck>()) {
    if (taken_.size() < kElectionNodes) taken_.emplace(seen.to, taken->id);
    return;
  }
  if (const auto* hand_over = seen.as<wire::HandOver>()) {
    if (!began_ && hand_over->term < before_.term) return;
    begin(seen.at);
    return tell(told_of(seen, Told::Kind::hand_over,
                        hand_over->appointed ? "transfers leadership on request" : "transfers leadership", true));
  }
  if (!began_) {
    if (seen.as<wire::Voted>() == nullptr) return;
    if (early_votes_.size() == kEarlyVotes) early_votes_.erase(early_votes_.begin());
    return early_votes_.push_back(seen);
  }
  if (const auto* answer = seen.as<wire::Voted>()) return on_voted(seen, *answer);
  if (const auto* entries = seen.as<wire::Entries>(); entries && !entries->recovery && by_votes_) {
    on_order(seen, order_in(*entries));
    return on_commit(entries->term, entries->commit, seen.at);
  }
  if (const auto* rejected = seen.as<wire::Rejected>())
    return tell(
        told_of(seen, Told::Kind::rejected, "rejects: already in term " + shown_term(rejected->promised, names_)));
  const auto ask = [&](const wire::Term& term, std::string label) {
    auto told = told_of(seen, Told::Kind::question, std::move(label));
    told.term = term;
    told.rank = ++questions_[{seen.from, seen.to}];
    tell(std::move(told));
  };
  const auto answer = [&](const wire::Term& term, std::string label) {
    auto told = told_of(seen, Told::Kind::answer, std::move(label));
    told.term = term;
    told.rank = ++answers_[{seen.to, seen.from}];
    tell(std::move(told));
  };
  if (const auto* fetch = seen.as<wire::Fetch>(); fetch && fetch->recovery)
    ask(fetch->term, "fetches log from " + print(fetch->from));
  if (const auto* entries = seen.as<wire::Entries>(); entries && entries->recovery)
    answer(entries->term, entries->entries.empty() ? "no more entries"
                                                   : "entries " + print(entries->previous.next()) + ".." +
                                                         print(entries->previous + entries->entries.size()));
  if (const auto* chunk = seen.as<wire::SnapshotChunk>(); chunk && chunk->recovery)
    answer(chunk->term, "snapshot at " + print(chunk->slot));
}

void Election::on_token(const Seen& seen, const wire::Token& token) {
  if (!began_ && token.term <= before_.term) return;  // late, of an election that is over
  begin(seen.at);
  if (!old_.term) old_.term = {token.term.round - 1, Uid{~std::uint64_t{0}}};  // whoever led did so in an older round
  ring_ = token.ring;
  std::sort(ring_.begin(), ring_.end());
  std::string voters;
  for (const auto& vote : token.votes) voters += (voters.empty() ? "" : " ") + names_.node(vote.voter);
  const std::string what = token.hand_over ? "transfer token " : token.direct ? "direct token " : "token ";
  const bool home = seen.to == token.term.uid;
  auto told = told_of(seen, Told::Kind::token, what + shown_term(token.term, names_) + " {" + voters + "}", home);
  told.term = token.term;
  told.hops = token.hops;
  told.direct = token.direct;
  told.by_request = token.hand_over;
  told.id = token.id;
  for (const auto& vote : token.votes) told.promised.push_back(vote.voter);
  tell(std::move(told));
}

void Election::on_ask_vote(const Seen& seen, const wire::AskVote& question) {
  if (!began_ && question.term <= before_.term) return;  // late, of an election that is over
  begin(seen.at);
  by_votes_ = true;
  if (!old_.term) old_.term = {question.term.round - 1, Uid{~std::uint64_t{0}}};
  for (const Uid voter : {seen.from, seen.to})  // all are asked
    if (const auto place = std::lower_bound(ring_.begin(), ring_.end(), voter);
        ring_.size() < kElectionNodes && (place == ring_.end() || *place != voter))
      ring_.insert(place, voter);
  auto told = told_of(
      seen, Told::Kind::ask_vote,
      (question.trial ? "requests a pre-vote for " : "requests a vote for ") + shown_term(question.term, names_));
  told.term = question.term;
  told.by_request = question.hand_over;
  told.rank = ++questions_[{seen.from, seen.to}];
  tell(std::move(told));
  for (const auto& early : std::exchange(early_votes_, {})) {
    const auto& vote = *early.as<wire::Voted>();
    if (vote.term != question.term || seen.at - early.at >= kHopAnswer) continue;
    if (const auto voter = heard_.find(early.from); voter != heard_.end()) voter->second = seen.at;  // It is not gone.
    on_voted(early, vote);
  }
}

void Election::on_voted(const Seen& seen, const wire::Voted& answer) {
  const std::string yes = answer.trial ? "grants a pre-vote" : "votes for " + shown_term(answer.term, names_);
  auto told =
      told_of(seen, Told::Kind::vote, answer.granted ? yes : "refuses: in term " + shown_term(answer.promised, names_));
  told.term = answer.trial || !answer.granted ? wire::Term{} : answer.term;
  told.rank = ++answers_[{seen.to, seen.from}];
  tell(std::move(told));
}

void Election::on_order(const Seen& seen, const wire::Order& order) {
  if (!began_ || majority_at_ || order.term <= old_.term || (new_term_ && order.term <= *new_term_)) return;
  auto slot = order.previous;
  for (const auto& entry : order.entries) {
    ++slot;
    if (entry.kind != wire::EntryKind::view || entry.term != order.term || seen.from != entry.term.uid) continue;
    new_term_ = entry.term;
    view_ = slot;
    view_at_ = seen.at;
    acked_.clear();
    tell(as_sent(seen, Told::Kind::view, entry.term,
                 "leader of " + shown_term(entry.term, names_) + " from index " + print(slot), true));
    const auto early = std::exchange(early_acks_, {});
    for (const auto& ack : early) on_ack(ack, *ack.as<wire::Ack>());
    return;
  }
  if (order.previous_term == order.term) on_unseen_view(seen, order.term);
}

/// It leads, and has for a while: a node that was just started may do so before it is heard.
void Election::on_unseen_view(const Seen& seen, const wire::Term& term) {
  if (!began_ || new_term_ || seen.from != term.uid) return;
  const bool stood = std::any_of(told_.begin(), told_.end(), [&term](const Told& told) {
    return (told.kind == Told::Kind::token || told.kind == Told::Kind::ask_vote) && told.term == term;
  });
  if (!stood) return;
  new_term_ = term;
  majority_at_ = view_at_ = seen.at;
  view_ = kUnseenView;  // no ack is known to be of it
  // Without beats it is heard only when somebody bids again, which says nothing of how long the election took.
  const bool soon = seen.at - told_.back().step.at < kHopAnswer;
  auto told = noted(seen.from, seen.at, Told::Kind::view,
                    "leader of " + shown_term(term, names_) + " (first entry not seen)", soon);
  told.term = term;
  tell(std::move(told));
}

void Election::on_ack(const Seen& seen, const wire::Ack& ack) {
  if (ack.term <= (began_ ? old_.term : before_.term)) return;
  const bool early = !new_term_ || ack.term > *new_term_;  // the order is on its way, from another node
  if (early && seen.as<wire::Ack>() != nullptr) {
    if (early_acks_.size() == kEarlyAcks) early_acks_.erase(early_acks_.begin());
    early_acks_.push_back(seen);
  }
  if (early || ack.term != *new_term_) return;
  const bool own = by_votes_ && seen.from == new_term_->uid;
  if (!own && ack.durable >= view_ && acked_.insert(seen.from).second) {
    tell(as_sent(seen, Told::Kind::ack, ack.term, "ack " + print(ack.durable)));
    if (!majority_at_ && has_quorum_acks()) majority_at_ = seen.at;
  }
  on_commit(ack.term, ack.applied, seen.at);
}

void Election::on_commit(const wire::Term& term, Slot commit, WallTime at) {
  if (new_term_ && term == *new_term_ && commit >= view_ && !majority_at_) majority_at_ = at;
}

void Election::tell(Told told) {
  if (told_.size() < Story::kSteps)
    told_.push_back(std::move(told));
  else
    ++left_out_;
}

void Election::go_on() {
  if (new_term_ && before_.term < *new_term_) before_ = {{}, *new_term_, {}, {}};
  began_.reset();
  old_ = {};
  ring_.clear();
  by_votes_ = false;
  told_.clear();
  left_out_ = 0;
  taken_.clear();
  questions_.clear();
  answers_.clear();
  new_term_.reset();
  view_ = {};
  early_acks_.clear();
  acked_.clear();
  majority_at_.reset();
  whole_ = false;
}

// ---- told -----------------------------------------------------------------------------------------------------------

/// Dead, or as good as that. Of the leader that was lost some words may be heard after the first token.
bool Election::is_gone(Uid node) const {
  const auto heard = heard_.find(node);
  if (heard == heard_.end()) return true;
  const bool lost = node == old_.leader && !old_.hears_none.empty();
  return heard->second < (lost && new_term_ ? view_at_ : *began_);
}

/// Nobody acknowledged it, and it was sent on to the next one, or the time for that is over.
bool Election::is_unanswered(const Told& token) const {
  if (taken_.contains({token.step.from.uid, token.id})) return false;
  return now_ - token.step.at >= kHopAnswer || std::any_of(told_.begin(), told_.end(), [&token](const Told& other) {
           return other.kind == Told::Kind::token && other.term == token.term && other.direct == token.direct &&
                  other.step.from == token.step.from && other.hops == token.hops + 1;
         });
}

Told Election::as_it_ended(Told told) const {
  const bool asks = told.kind == Told::Kind::ask_vote;
  if (told.kind != Told::Kind::token && !asks) return told;
  auto& step = told.step;
  const bool unanswered = asks ? is_gone(step.to.uid) : is_unanswered(told);
  if (unanswered && is_gone(step.to.uid)) {
    step.label += ": no response from " + names_.node(step.to.uid);
    step.shape = Step::Shape::note;
    step.to = {};
    step.key = false;
  } else {
    step.label += std::string(step.key ? " returns" : "") + (unanswered ? ", no response" : "");
  }
  return told;
}

/// Of the votes for the new leader the first ones that, with its own, are a majority: it led when it had them.
std::vector<Told> Election::with_deciding_votes() const {
  auto all = told_;
  std::size_t votes = 1;
  for (auto& told : all) {
    if (is_majority(votes)) break;
    told.decides = told.kind == Told::Kind::vote && new_term_ && told.term == *new_term_;
    if (told.decides) ++votes;
  }
  return all;
}

Story Election::story() const {
  Story story;
  if (!began_) return story;
  story.group = group_;
  story.term = new_term_.value_or(wire::Term{});
  story.title = "election of " + names_.group(group_);
  if (new_term_)
    story.title += ", won by " + names_.node(new_term_->uid) + " for term " + shown_term(*new_term_, names_);
  if (!majority_at_) story.title += " (incomplete)";
  const bool from_the_beginning = std::any_of(told_.begin(), told_.end(), [](const Told& told) {
    return told.kind == Told::Kind::last_beat || told.kind == Told::Kind::hand_over;
  });
  if (!from_the_beginning) story.since = by_votes_ ? "its first vote request" : "its first token";
  const auto is_transfer = [this](const Told& told) {
    return told.by_request && (!new_term_ || told.term == *new_term_);
  };
  story.is_failover = old_.term.round > 0 && std::ranges::none_of(told_, is_transfer);
  story.left_out = left_out_;
  story.ring = ring_;
  std::size_t voters = own_log();
  for (const auto& told : steps()) {
    for (const auto& actor : {told.step.from, told.step.to})
      if (actor.node && actor.uid && is_gone(actor.uid)) story.gone.insert(actor);
    story.add(as_it_ended(told).step);
    const bool counts = told.kind == Told::Kind::ack && told.term == new_term_ &&
                        std::binary_search(ring_.begin(), ring_.end(), told.step.from.uid);
    if (!counts || !is_majority(++voters) || is_majority(voters - 1)) continue;
    const auto since = told.step.at - story.steps.front().at;
    story.add({told.step.at,
               Step::Shape::note,
               {true, new_term_->uid},
               {},
               "committed by " + std::to_string(voters - own_log()) + " of " + std::to_string(ring_.size()) +
                   " voters" + (by_votes_ ? " and the leader" : "") + " after " + std::to_string(since.count() / 1000) +
                   " ms",
               1,
               true});
  }
  return story;
}

}  // namespace gavel::sniffer
