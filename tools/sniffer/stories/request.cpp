#include "tools/sniffer/stories/request.hpp"

#include <algorithm>
#include <array>

#include "client/print/output.hpp"
#include "common/base/print.hpp"
#include "common/wire/describe.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::sniffer {
namespace {

constexpr Duration kAcksAfterAnswer = std::chrono::milliseconds(250);
/// The wait for the ack of a voter that is still sending heartbeats.
constexpr Duration kSlowAckWait = std::chrono::seconds(2);
constexpr Duration kTapWait = std::chrono::seconds(1);
constexpr Duration kAcksStill = std::chrono::seconds(1);
/// How late a busy machine can deliver one node's messages. A cause that is seen even later was probably a resend.
constexpr Duration kReordered = std::chrono::milliseconds(500);
/// The sniffer may learn of a commit only from the next heartbeat, which must not add to the client's latency.
constexpr Duration kCommitReordered = std::chrono::milliseconds(5);

/// Moves each hop of `kind` that was seen at most `limit` before `cause` to that time. Returns the earliest hop's time.
std::optional<WallTime> follow_from(std::vector<Hop>& hops, Hop::Kind kind, std::optional<WallTime> cause,
                                    Duration limit = kReordered) {
  std::optional<WallTime> first;
  for (auto& hop : hops) {
    if (hop.kind != kind || (kind == Hop::Kind::answer && !hop.settles)) continue;
    if (cause && hop.at < *cause && *cause - hop.at <= limit) hop.at = *cause;
    first = first ? std::min(*first, hop.at) : hop.at;
  }
  return first;
}

/// In Raft, each follower gets its own copy of the entry. Its ack follows that copy, and so does the resulting commit.
void follow_own_copies(std::vector<Hop>& hops) {
  for (auto& hop : hops) {
    if (hop.kind != Hop::Kind::ack && hop.kind != Hop::Kind::commit) continue;
    const auto copy = std::ranges::find_if(
        hops, [&](const Hop& order) { return order.kind == Hop::Kind::order && order.to == hop.from; });
    if (copy != hops.end() && hop.at < copy->at && copy->at - hop.at <= kReordered) hop.at = copy->at;
  }
}

/// A node, if it was sent to one alone.
Actor receiver_of(const Seen& seen) { return seen.to ? Actor{true, seen.to} : Actor{}; }

/// The commit index has no message of its own. These are the types that the list of messages shows.
std::string carrier_of_commit(const Seen& seen) {
  if (seen.as<wire::Ack>() != nullptr) return "an Ack";
  if (seen.as<wire::Order>() != nullptr) return "an Order";
  return seen.as<wire::Beat>() != nullptr ? "a Heartbeat" : "Entries";
}

}  // namespace

std::string_view name_of(Hop::Kind kind) {
  static constexpr std::array<std::string_view, 9> kNames{"call", "batch",  "missing",   "repair", "order",
                                                          "ack",  "commit", "announced", "answer"};
  return kNames.at(static_cast<std::size_t>(kind));
}

RequestWay::RequestWay(const Names& names, FollowRequest request, Duration patience, Picks picks)
    : names_(names), request_(request), patience_(patience), picks_(std::move(picks)) {}

void RequestWay::follow_batch(GroupId group, const wire::BatchRef& batch) {
  group_ = group;
  batches_.insert(batch);
}

void RequestWay::take(const Seen& seen) {
  if (done_) return;
  if (first_at_.micros == 0) first_at_ = seen.at;
  last_at_ = std::max(last_at_, seen.at);
  if (const auto* client = seen.as<wire::TappedClient>()) return on_client(seen, *client);
  if (const auto* token = seen.as<wire::Token>()) ring_[seen.group] = {token->ring.begin(), token->ring.end()};
  if (const auto* batch = seen.as<wire::Batch>()) return on_batch(seen, *batch);
  if (const auto* order = seen.as<wire::Order>()) return on_order(seen, *order);
  if (const auto* entries = seen.as<wire::Entries>()) return on_entries(seen, *entries);
  if (const auto* ack = seen.as<wire::Ack>()) return on_ack(seen, *ack);
  if (const auto* beat = seen.as<wire::Beat>()) {
    if (beat->ack) on_ack(seen, *beat->ack);
    return on_commit(seen, beat->commit);
  }
  if (seen.group != group_) return;
  if (const auto* missing = seen.as<wire::Missing>()) {
    for (const auto& ref : batches_)
      if (ref.publisher == missing->publisher && ref.incarnation == missing->incarnation &&
          ref.number >= missing->from && ref.number <= missing->to)
        add({Hop::Kind::missing,
             seen.at,
             seen.number,
             {true, seen.from},
             {true, seen.to},
             "requests missing batch " + shown_batch(ref, names_)});
  } else if (const auto* repair = seen.as<wire::Repair>()) {
    for (const auto& one : repair->batches)
      if (batches_.contains(one.ref))
        add({Hop::Kind::repair,
             seen.at,
             seen.number,
             {true, seen.from},
             {true, seen.to},
             "resends batch " + shown_batch(one.ref, names_)});
  }
}

void RequestWay::on_client(const Seen& seen, const wire::TappedClient& client) {
  tapped_ = true;
  const std::tuple key{seen.from, client.client, client.id};
  if (client.incoming && client.kind == wire::Call::kKind && client.session && client.number) {
    if (!known() && request_.next && (!picks_ || picks_(seen))) choose(client.group, client.session, client.number);
    if (!known() && request_.next) {
      if (unpicked_.size() >= kBatches) unpicked_.clear();
      unpicked_.try_emplace({client.group, client.session, client.number}, seen);
      if (const auto early = early_commands_.extract({client.group, client.session, client.number}))
        return offer_with_command(early.key(), early.mapped());
    }
    const bool wanted =
        known() ? client.session == session_ && client.number == number_ && (!group_ || client.group == group_)
                : !request_.next && client.session == request_.session && client.number == request_.number &&
                      (!picks_ || picks_(seen));
    if (!wanted) return;
    if (!known()) choose(client.group, client.session, client.number);
    calls_.insert(key);
    add({Hop::Kind::call,
         seen.at,
         seen.number,
         kClient,
         {true, seen.from},
         "request " + std::to_string(session_.value) + "/" + print(number_),
         seen_hop(Hop::Kind::call)});
  } else if (!client.incoming && client.kind == wire::Answer::kKind && calls_.contains(key)) {
    Hop hop{
        Hop::Kind::answer, seen.at,
        seen.number,       {true, seen.from},
        kClient,           "response " + shown_outcome(client) + (client.slot ? ", index " + print(client.slot) : "")};
    hop.settles = client.status != wire::AnswerStatus::busy && client.status != wire::AnswerStatus::lost;
    hop.refused = client.status != wire::AnswerStatus::ok || !client.refusal.empty();
    answered_ = answered_ || hop.settles;
    add(std::move(hop));
  } else if (client.kind == wire::Answer::kKind && !known() && !unpicked_.empty()) {
    if (early_answers_.size() >= kEarly) early_answers_.clear();
    early_answers_.try_emplace(key, seen);
  }
}

void RequestWay::offer_with_command(const std::tuple<GroupId, SessionId, RequestNumber>& request,
                                    const Bytes& command) {
  if (known() || !request_.next || !picks_) return;
  auto call = unpicked_.extract(request);
  if (!call) {
    if (early_commands_.size() >= kEarly) early_commands_.clear();
    early_commands_.try_emplace(request, command);
    return;
  }
  Seen& seen = call.mapped();
  seen.command = command;
  if (!picks_(seen)) return;
  take(seen);
  for (const auto& [key, answer] : std::exchange(early_answers_, {})) take(answer);
}

void RequestWay::choose(GroupId group, SessionId session, RequestNumber number) {
  group_ = group;
  session_ = session;
  number_ = number;
  hop_at_ = last_at_;
  const auto kept = std::exchange(remembered_, {});
  for (const auto& published : kept)
    if (published.group == group_) mine(published);
}

void RequestWay::on_batch(const Seen& seen, const wire::Batch& batch, bool within_entries) {
  Published published;
  published.within_entries = within_entries;
  published.group = seen.group;
  published.ref = batch.ref;
  published.hop = {Hop::Kind::batch, seen.at, seen.number, {true, seen.from}, receiver_of(seen), ""};
  for (const auto& request : requests_of(batch)) {
    ++published.requests;
    if (request.kind != wire::RequestKind::command) continue;
    published.commands.emplace_back(request.session, request.number);
    offer_with_command({seen.group, request.session, request.number}, request.body);
  }
  if (known()) {
    if (published.group == group_) mine(published);
    return;
  }
  // Without a tap of the client lane, a request begins with its batch.
  const auto wanted =
      std::find(published.commands.begin(), published.commands.end(), std::pair{request_.session, request_.number});
  const bool asked = !request_.next && wanted != published.commands.end();
  const bool any = request_.next && !tapped_ && seen.at - first_at_ > kTapWait && !published.commands.empty();
  if ((asked || any) && (!picks_ || picks_(seen))) {
    const auto [session, number] = asked ? *wanted : published.commands.front();
    remembered_.push_back(published);
    return choose(seen.group, session, number);
  }
  remembered_.push_back(std::move(published));
  if (remembered_.size() > kBatches) remembered_.pop_front();
}

void RequestWay::mine(const Published& published) {
  const auto at = std::find(published.commands.begin(), published.commands.end(), std::pair{session_, number_});
  if (at == published.commands.end() && !batches_.contains(published.ref)) return;
  batches_.insert(published.ref);
  if (!published.within_entries) {
    auto hop = published.hop;
    hop.again = !published_.insert(published.ref).second;
    hop.text = "batch " + shown_batch(published.ref, names_) + " with " + std::to_string(published.requests) +
               (published.requests == 1 ? " request" : " requests");
    add(std::move(hop));
  }
  if (const auto known = orders_.find({published.group, published.ref}); known != orders_.end()) ordered(known->second);
}

void RequestWay::on_order(const Seen& seen, const wire::Order& order) {
  auto slot = order.previous;
  for (const auto& entry : order.entries) {
    ++slot;
    if (entry.config) ring_[seen.group] = {entry.config->voters.begin(), entry.config->voters.end()};
    for (const auto& ref : entry.batches) on_place(seen, ref, order.term, slot);
  }
  on_commit(seen, order.commit);
}

void RequestWay::on_entries(const Seen& seen, const wire::Entries& entries) {
  if (entries.recovery) return;  // to a candidate, from a log that may not stay
  auto slot = entries.previous;
  for (const auto& [entry, payloads] : entries.entries) {
    ++slot;
    if (entry.config) ring_[seen.group] = {entry.config->voters.begin(), entry.config->voters.end()};
    for (std::size_t i = 0; i < entry.batches.size(); ++i) {
      const auto& ref = entry.batches[i];
      const bool is_new = !orders_.contains({seen.group, ref});
      if (is_new && i < payloads.size()) on_batch(seen, {ref, payloads[i]}, true);
      on_place(seen, ref, entries.term, slot);
    }
  }
  on_commit(seen, entries.commit);
}

void RequestWay::on_place(const Seen& seen, const wire::BatchRef& ref, const wire::Term& term, Slot slot) {
  Ordered one{{Hop::Kind::order,
               seen.at,
               seen.number,
               {true, seen.from},
               receiver_of(seen),
               "ordered at index " + print(slot) + ", term " + shown_term(term, names_)},
              term,
              slot};
  if (seen.group == group_ && batches_.contains(ref)) ordered(one);
  if (orders_.insert_or_assign({seen.group, ref}, std::move(one)).second)
    orders_in_order_.emplace_back(seen.group, ref);
  if (orders_.size() > kBatches) {
    orders_.erase(orders_in_order_.front());
    orders_in_order_.pop_front();
  }
}

void RequestWay::ordered(const Ordered& ordered) {
  const Uid receiver = ordered.hop.to.uid;
  if (slot_ && ordered.slot == *slot_ && ordered.term == term_) {
    if (carried_by_leader() && receiver && brought_to_.insert(receiver).second) add(ordered.hop);
    return;
  }
  if (slot_ && ordered.term < term_) return;
  auto hop = ordered.hop;
  hop.again = slot_.has_value();
  slot_ = ordered.slot;
  term_ = ordered.term;
  voters_.clear();
  voters_ = known_voters();
  acked_.clear();
  brought_to_.clear();
  if (receiver) brought_to_.insert(receiver);
  committed_ = false;
  add(std::move(hop));
  // Of other nodes, some may have been heard before it.
  std::vector<std::pair<WallTime, Uid>> early;
  for (const auto& [member, last] : acks_)
    if (member.first == group_) early.emplace_back(last.at, member.second);
  std::sort(early.begin(), early.end());
  for (const auto& [at, member] : early) count_ack(member);
}

void RequestWay::on_ack(const Seen& seen, const wire::Ack& ack) {
  acks_[{seen.group, seen.from}] = {seen.at, seen.number, receiver_of(seen), ack.term, ack.durable};
  if (acks_.size() > kBatches) acks_.erase(acks_.begin());
  if (seen.group != group_ || !slot_) return;
  count_ack(seen.from);
  on_commit(seen, ack.applied);
}

void RequestWay::count_ack(Uid member) {
  const auto known = acks_.find({group_, member});
  if (known == acks_.end() || acked_.contains(member)) return;
  const auto& last = known->second;
  if (last.term < term_ || last.durable < *slot_) return;
  const auto voters = known_voters();
  const bool counts = voters.empty() || voters.contains(member);
  acked_[member] = counts;
  add({Hop::Kind::ack,
       last.at,
       last.number,
       {true, member},
       last.to,
       "ack " + print(last.durable) + (counts ? "" : " (not a voter)")});
  const auto count = acks_that_count();
  const auto all = voters.empty() ? count_that_ack() : voters.size();
  if (committed_ || 2 * count <= all) return;
  committed_ = true;
  add({Hop::Kind::commit,
       last.at,
       last.number,
       {true, member},
       {},
       "committed by " + std::to_string(count) + " of " + std::to_string(all) +
           (voters.empty() ? " replicas" : " voters")});
}

// The voters of a group are told in tokens and configurations. Before one was seen, the directory's word counts, and
// without that, whoever acks.
std::set<Uid> RequestWay::known_voters() const {
  if (!voters_.empty()) return voters_;
  if (const auto ring = ring_.find(group_); ring != ring_.end() && !ring->second.empty()) return ring->second;
  const auto told = names_.voters_at(group_, hop_at_);
  return {told.begin(), told.end()};
}
std::set<Uid> RequestWay::missing_acks() const {
  if (!slot_) return {};
  auto voters = known_voters();
  if (voters.empty())
    for (const auto& [member, last] : acks_)
      if (member.first == group_) voters.insert(member.second);
  std::erase_if(voters,
                [this](Uid voter) { return acked_.contains(voter) || (carried_by_leader() && voter == term_.uid); });
  return voters;
}
std::size_t RequestWay::count_that_ack() const {
  return static_cast<std::size_t>(std::count_if(acks_.begin(), acks_.end(), [&](const auto& item) {
    return item.first.first == group_ && last_at_ - item.second.at < kAcksStill;
  }));
}
std::size_t RequestWay::acks_that_count() const {
  return static_cast<std::size_t>(
      std::count_if(acked_.begin(), acked_.end(), [](const auto& member) { return member.second; }));
}

void RequestWay::count_own_log(const Seen& seen) {
  if (!carried_by_leader() || acked_.contains(term_.uid)) return;
  const auto voters = known_voters();
  const auto count = acks_that_count();
  const auto all = voters.empty() ? brought_to_.size() + 1 : voters.size();
  acked_[term_.uid] = true;
  if (committed_ || 2 * (count + 1) <= all) return;
  committed_ = true;
  add({Hop::Kind::commit,
       seen.at,
       seen.number,
       {true, term_.uid},
       {},
       "committed by " + std::to_string(count) + " of " + std::to_string(all) + " voters and the leader"});
}

void RequestWay::on_commit(const Seen& seen, Slot commit) {
  if (seen.group != group_ || !slot_ || commit < *slot_) return;
  count_own_log(seen);
  if (announced_) return;
  announced_ = true;
  add({Hop::Kind::announced,
       seen.at,
       seen.number,
       {true, seen.from},
       receiver_of(seen),
       "announces the commit in " + carrier_of_commit(seen)});
}

void RequestWay::add(Hop hop) {
  hop_at_ = std::max(hop_at_, hop.at);
  if (hops_.size() >= kHops) return;
  const auto place =
      std::upper_bound(hops_.begin(), hops_.end(), hop, [](const Hop& a, const Hop& b) { return a.at < b.at; });
  hops_.insert(place, std::move(hop));
}

std::vector<Hop> RequestWay::hops() const {
  auto hops = hops_;
  const auto call = follow_from(hops, Hop::Kind::call, {});
  const auto batch = follow_from(hops, Hop::Kind::batch, call);
  const auto order = follow_from(hops, Hop::Kind::order, batch ? batch : call);
  follow_own_copies(hops);
  follow_from(hops, Hop::Kind::ack, order);
  const auto commit = follow_from(hops, Hop::Kind::commit, order);
  for (const auto last : {Hop::Kind::announced, Hop::Kind::answer}) {
    follow_from(hops, last, order);
    follow_from(hops, last, commit, kCommitReordered);
  }
  // The kinds are in the order of cause and effect; all acks that made the commit stand before it.
  std::stable_sort(hops.begin(), hops.end(),
                   [](const Hop& a, const Hop& b) { return a.at < b.at || (a.at == b.at && a.kind < b.kind); });
  return hops;
}

bool RequestWay::seen_hop(Hop::Kind kind) const {
  return std::any_of(hops_.begin(), hops_.end(), [kind](const Hop& hop) { return hop.kind == kind; });
}

void RequestWay::tick(WallTime now) {
  if (done_ || !known()) return;
  const auto still = now - hop_at_;
  const auto voters = known_voters();
  const bool all = answered_ && announced_ && acks_that_count() >= (voters.empty() ? count_that_ack() : voters.size());
  const bool awaits_ack = std::ranges::any_of(missing_acks(), [&](Uid voter) {
    const auto last = acks_.find({group_, voter});
    return last != acks_.end() && now - last->second.at < kAcksStill;
  });
  done_ = all || (answered_ && still > (awaits_ack ? kSlowAckWait : kAcksAfterAnswer)) || still > patience_;
}

const Hop* RequestWay::answer_in(const std::vector<Hop>& hops) {
  const auto answer = std::find_if(hops.begin(), hops.end(), [](const Hop& hop) { return hop.settles; });
  return answer == hops.end() ? nullptr : &*answer;
}

std::vector<std::string> RequestWay::not_seen() const {
  std::vector<std::string> out;
  const auto lacks = [&](Hop::Kind kind, const char* what) {
    if (!seen_hop(kind)) out.emplace_back(what);
  };
  lacks(Hop::Kind::call, "the client's request");
  const bool of_leader = std::any_of(batches_.begin(), batches_.end(),
                                     [this](const wire::BatchRef& ref) { return ref.publisher == term_.uid; });
  if (!carried_by_leader() || !of_leader) lacks(Hop::Kind::batch, "its batch");  // the leader sends itself none
  lacks(Hop::Kind::order, "its log entry");
  lacks(Hop::Kind::commit, "acks from a quorum");
  lacks(Hop::Kind::answer, "the response");
  std::vector<std::string> late;
  for (const Uid voter : missing_acks()) late.push_back("an ack from " + names_.node(voter));
  std::sort(late.begin(), late.end(), cli::counts_before);
  out.insert(out.end(), late.begin(), late.end());
  return out;
}

}  // namespace gavel::sniffer
