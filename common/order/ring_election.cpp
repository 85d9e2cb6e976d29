#include "common/order/ring_election.hpp"

#include <algorithm>
#include <utility>

#include "common/order/mistakes.hpp"

namespace gavel::order {
namespace {

constexpr int kTokensOfOneTerm = 4;  // duplicates beyond are dropped
constexpr int kFetchTries = 3;       // before the best voter is left out of the count

}  // namespace

bool RingElection::recovering(const wire::Term& term) const {
  if (broken(Mistake::stale_fetch)) return asked_ == term;
  const auto* ballot = core_.ballot();
  return ballot != nullptr && ballot->home && ballot->term == term;
}

// ---- starting ---------------------------------------------------------------------------------------------------

// Others may follow a leader that this member has not heard for long. While the lead goes from hand to hand they follow
// nobody for a moment: it must not come in between.
bool RingElection::may_stand() {
  if (core_.gate_open()) return true;
  const auto now = core_.now.at;
  const auto suspicion = core_.options.suspicion;
  const bool soon = core_.candidacy.not_before() <= now + suspicion;
  if (now - core_.leaderless_since >= suspicion && soon && core_.hears_followers()) core_.candidacy.stands_outside(now);
  return false;
}

// Whom no majority hears, or who hears none, could not lead: its rounds would only keep those waiting who can. (A
// founder does not wait to be told that it is heard, and does not go on for long.)
void RingElection::stand() {
  if (core_.founding() || core_.mutually_heard() || broken(Mistake::stands_outside)) start_next(Cause::vacancy);
}

Duration RingElection::patience(bool /*silent*/) {
  const auto heard = core_.peers.heard(core_.now.at);
  const bool highest = std::none_of(heard.begin(), heard.end(), [&](Uid uid) {
    return core_.standing(uid) > core_.standing(core_.self()) && core_.config().is_voter(uid) &&
           core_.peers.find(uid)->beat.eligible;
  });
  const auto jitter = core_.options.candidacy_jitter;
  return highest ? 0us : jitter / 2 + core_.random.between(0us, jitter);
}

void RingElection::start(std::uint64_t round, Cause cause, std::vector<wire::Vote> inherited) {
  auto& opened = open_ballot(round, cause);
  if (broken(Mistake::votes_kept)) opened.votes = old_votes_;
  core_.run_when_durable([this, term = opened.term, inherited = std::move(inherited)] {
    auto* ballot = core_.ballot();
    if (ballot == nullptr || ballot->term != term) return;
    wire::Token token;
    token.term = term;
    token.candidate_incarnation = core_.setup.self.incarnation;
    token.ring = core_.config().voters;
    token.votes = inherited;
    token.votes.push_back(own_vote());
    token.hand_over = ballot->cause != Cause::vacancy;
    ballot->votes[core_.self()] = own_vote();
    ballot->ring = token.ring;
    ballot->ask.set(core_.now.at + 3 * core_.options.hop_timeout);
    ring_.pass_on(std::move(token), core_.self());
  });
}

// ---- votes ------------------------------------------------------------------------------------------------------

void RingElection::on_token(const wire::Member& from, wire::Token token) {
  core_.send(from.uid, wire::TokenAck{token.id});
  if (core_.observer()) return;
  const auto term = token.term;
  const auto candidate = term.uid;
  core_.highest_round = std::max(core_.highest_round, term.round);
  if (candidate == core_.self()) return on_home(token);
  const bool same_round_taken = broken(Mistake::round_only) && term.round == core_.promised.round;
  if (term < core_.promised && !same_round_taken) return core_.send(candidate, wire::Rejected{core_.promised});

  if (tokens_seen_.size() > 64) tokens_seen_.clear();
  // A candidate repeats its direct requests. They cannot multiply, and they pile up only behind a pending write.
  if (++tokens_seen_[term] > kTokensOfOneTerm && (!token.direct || core_.journal.pending() > 0)) return;
  if (core_.journal.failed() || core_.log.blank()) return ring_.pass_on(std::move(token), core_.self());
  // Who hears a live leader passes the token on without a vote: refusing it would let a few block every election.
  if (!token.hand_over && (core_.hears_leader() || protects_election_from(term)))
    return ring_.pass_on(std::move(token), core_.self());

  if (swallows(token)) {
    const bool higher = core_.self() > candidate;
    core_.say(NoteKind::swallowed,
              "discards the token " + print(term) + " of a candidate with a lower " + (higher ? "uid" : "rank"));
    if (!higher) core_.candidacy.overrules();
    return start(higher ? term.round : term.round + 1, Cause::vacancy,
                 broken(Mistake::swallow_keeps_votes) ? token.votes : std::vector<wire::Vote>{});
  }
  const bool voted = std::any_of(token.votes.begin(), token.votes.end(),
                                 [&](const wire::Vote& vote) { return vote.voter == core_.self(); });
  if (voted && !broken(Mistake::duplicate_votes)) return ring_.pass_on(std::move(token), core_.self());
  vote(std::move(token));
}

// Ranks are hearsay, and two members may each think that it ranks before the other: nobody overrules a higher uid a
// second time before there was a leader.
bool RingElection::swallows(const wire::Token& token) const {
  const auto candidate = token.term.uid;
  if (token.hand_over || token.term <= core_.promised || !core_.eligible()) return false;
  if (core_.standing(core_.self()) < core_.standing(candidate)) return false;
  if (core_.self() < candidate && core_.candidacy.has_overruled()) return false;
  Slot newest;
  for (const auto& vote : token.votes) newest = std::max(newest, vote.last_slot);
  return newest.since(core_.log.last()) <= core_.options.caught_up;  // or it would have to catch up first
}

void RingElection::vote(wire::Token token) {
  const auto term = token.term;
  if (term != core_.promised) support(term);
  // The vote names the last accepted entry, which is durable before the vote leaves.
  const auto mine = own_vote();
  core_.run_when_durable([this, token = std::move(token), mine, term]() mutable {
    if (core_.promised != term) return;
    token.votes.push_back(mine);
    ring_.pass_on(std::move(token), core_.self());
  });
}

// ---- home, and recovery -----------------------------------------------------------------------------------------

void RingElection::on_home(const wire::Token& token) {
  auto* ballot = core_.ballot();
  if (ballot == nullptr || token.term != ballot->term) return;
  if (token.candidate_incarnation != core_.setup.self.incarnation) return;
  const auto known = ballot->votes.size() + ballot->way.size();
  for (const auto& vote : token.votes) {
    if (ballot->silent.contains(vote.voter)) continue;
    const bool fresh = ballot->votes.emplace(vote.voter, vote).second;
    auto& way = ballot->way;
    if (std::find(way.begin(), way.end(), vote.voter) == way.end()) way.push_back(vote.voter);
    if (!fresh && vote.voter != core_.self()) ++ballot->extra_votes;
  }
  if (broken(Mistake::votes_kept)) old_votes_ = ballot->votes;
  const bool news = ballot->votes.size() + ballot->way.size() > known;
  if (token.direct && !news && !broken(Mistake::duplicate_votes)) return;  // The response to a repeated request.
  ballot->home = true;
  core_.say(NoteKind::token_home, "receives its own token back with " + std::to_string(ballot->votes.size()) +
                                      (ballot->votes.size() == 1 ? " vote" : " votes"));
  recover(true);
}

void RingElection::ask_directly(Ballot& ballot) {
  ballot.ask.clear();
  if (!std::exchange(ballot.asked, true)) core_.say(NoteKind::asked_directly, "requests the missing votes directly");
  for (const auto voter : core_.config().voters) {
    if (voter == core_.self() || ballot.votes.contains(voter) || ballot.silent.contains(voter)) continue;
    wire::Token token;
    token.term = ballot.term;
    token.candidate_incarnation = core_.setup.self.incarnation;
    token.ring = ballot.ring;
    token.hand_over = ballot.cause != Cause::vacancy;
    token.direct = true;
    ring_.send(std::move(token), voter);
  }
  ballot.lasts_until(std::max(ballot.until, core_.now.at + 4 * core_.options.hop_timeout));
}

bool RingElection::abandons_best(const Ballot& ballot) const {
  const auto others = std::ranges::count_if(
      core_.config().voters, [&](Uid voter) { return voter != ballot.best && ballot.votes.contains(voter); });
  return !core_.connected_to(ballot.best) || is_majority(static_cast<std::size_t>(others), core_.config());
}

void RingElection::recover(bool first_check) {
  auto* ballot = core_.ballot();
  if (ballot == nullptr || !ballot->home) return;
  if (!core_.is_voter()) return lost("it is not a voter in its latest configuration");
  if ((first_check || !broken(Mistake::no_recheck)) && !enough_votes()) {
    ballot->home = false;  // another copy of the token may still come home
    ballot->fetch.clear();
    const auto hop = core_.options.hop_timeout;
    ballot->lasts_until(std::min(ballot->until, core_.now.at + core_.random.between(hop, 4 * hop)));
    if (!ballot->asked) ask_directly(*ballot);
    return;
  }

  auto& votes = ballot->votes;
  votes[core_.self()] = own_vote();  // restoring may have cut the entry that it named
  const auto best = std::max_element(votes.begin(), votes.end(), [](const auto& a, const auto& b) {
    if (broken(Mistake::best_slot)) return a.second.last_slot < b.second.last_slot;
    return std::pair(a.second.last_term, a.second.last_slot) < std::pair(b.second.last_term, b.second.last_slot);
  });
  const bool behind = broken(Mistake::best_slot) ? core_.log.last() < best->second.last_slot
                                                 : std::pair(core_.log.last_term(), core_.log.last()) <
                                                       std::pair(best->second.last_term, best->second.last_slot);
  if (behind && !broken(Mistake::no_restore)) {
    if (ballot->best != best->first) {
      ballot->best = best->first;
      ballot->got = core_.commit;
      ballot->tries = 0;
      fetches_.reset();
      core_.say(NoteKind::recovering, "fetches missing entries from " + print(best->first) +
                                          ", whose log ends at index " + print(best->second));
    }
    if (++ballot->tries > kFetchTries && abandons_best(*ballot)) {
      ballot->silent.insert(ballot->best);
      votes.erase(ballot->best);
      ballot->best = {};
      ballot->asked = false;
      return recover(true);
    }
    ballot->fetch.set(fetches_.sent(core_.now.at));
    asked_ = ballot->term;
    core_.send(ballot->best, wire::Fetch{ballot->term, std::max(ballot->got, core_.commit).next(), true});
    return;
  }
  ballot->fetch.clear();
  core_.run_when_durable([this, term = ballot->term, checked = std::pair(core_.log.last_term(), core_.log.last())] {
    auto* running = core_.ballot();
    if (running == nullptr || running->term != term || !running->home) return;
    running->won = checked == std::pair(core_.log.last_term(), core_.log.last());
    if (running->won) return;
    // I3: a late response has changed the log during the sync, and may have replaced committed entries.
    running->best = {};
    recover(false);
  });
}

void RingElection::on_recovered(Uid from, Slot agreed) {
  auto* ballot = core_.ballot();
  if (ballot == nullptr || from != ballot->best || agreed <= ballot->got) return;  // a duplicate must not ask again
  fetches_.answered(core_.now.at);
  ballot->got = agreed;
  ballot->tries = 0;
  ballot->fetch.clear();  // the own disk's turn: its time is not the voter's silence
  ballot->lasts_until(std::max(ballot->until, core_.now.at + core_.options.election_timeout));
  core_.say(NoteKind::adopted, "adopts the log of " + print(from) + " up to index " + print(agreed));
  core_.run_when_durable([this, term = ballot->term] {
    if (core_.ballot() != nullptr && core_.ballot()->term == term) recover(false);
  });
}

// ---- time -------------------------------------------------------------------------------------------------------

void RingElection::go_on() {
  const auto now = core_.now.at;
  ring_.on_time();
  if (auto* ballot = core_.ballot(); ballot != nullptr && ballot->home && ballot->fetch.due(now)) {
    ballot->fetch.clear();
    if (transfer_.receiving(ballot->best))
      ballot->fetch.set(now + core_.options.fetch_interval);
    else
      recover(false);
  }
  if (auto* ballot = core_.ballot(); ballot != nullptr && ballot->ask.due(now)) {
    ballot->ask.clear();
    if (!ballot->home) ask_directly(*ballot);
  }
  if (auto* ballot = core_.ballot(); ballot != nullptr && ballot->ends.due(now)) {
    const auto limit = ballot->until + grace(*ballot);
    if (now >= limit && !transfer_.receiving(ballot->best))
      return extend(*ballot) ? ask_directly(*ballot) : lost("it took too long");
    ballot->ends.set(std::max(limit, now + core_.options.heartbeat / 5));
  }
}

}  // namespace gavel::order
