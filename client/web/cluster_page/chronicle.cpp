#include "client/web/cluster_page/chronicle.hpp"

#include <algorithm>

#include "common/wire/describe.hpp"
#include "tools/sniffer/message/shown.hpp"

namespace gavel::web {
namespace {

/// A node is shown as dead after this much silence. A live one normally sends ten messages a second.
constexpr Duration kSilent = 500ms;
/// An upper bound for any practical heartbeat interval.
constexpr Duration kNoMember = 5s;

double in_ms(Duration time) { return static_cast<double>(time.count()) / 1000; }

}  // namespace

void Chronicle::show(const sniffer::Seen& seen) {
  if (seen.lane == sniffer::Lane::beacon) return;
  now_ = seen.at;
  if (names_.nodes().contains(seen.from)) heard_[seen.from] = seen.at;
  if (const auto* beat = seen.as<wire::Beat>(); beat && seen.group == kDirectoryGroup && heard_.contains(seen.from))
    pace_[seen.from] = std::clamp<Duration>(beat->rest, 0s, kNoMember);
  if (way_) way_->take(seen);
  if (const auto answered = groups_.find(account_.take(seen)); answered != groups_.end()) {
    Group& group = answered->second;
    group.active = seen.at;
    if (group.election.began() || group.elected) group.answers.push_back(seen.at);
  }
  if (!seen.group || seen.lane == sniffer::Lane::client ||
      (groups_.size() >= kMostGroups && !groups_.contains(seen.group)))
    return;
  Group& group = groups_.try_emplace(seen.group, names_, seen.group).first->second;
  group.heard = seen.at;
  if (group.election.is_followed_by(seen)) write_election(seen.group, group);
  const bool was_electing = group.election.began().has_value();
  group.election.take(seen);
  if (!was_electing && group.election.began()) group.before = picture_of(seen.group, group);
  tell_order_by(seen, group);
  if (const auto* beat = seen.as<wire::Beat>())
    group.members[seen.from] = {seen.at, beat->last, beat->hears,
                                beat->role == wire::Role::leader ? beat->promised : wire::Term{}};
  if (const auto* ack = seen.as<wire::Ack>()) {
    group.members[seen.from].last = ack->durable;
    group.members[seen.from].heard = seen.at;
  }
}

void Chronicle::tell_order_by(const sniffer::Seen& seen, Group& group) {
  constexpr std::size_t kWithoutATurn = 4;
  if (seen.as<wire::AskVote>() || (seen.as<wire::Ack>() && seen.lane == sniffer::Lane::unicast)) group.order = "raft";
  const auto* order = seen.as<wire::Order>();
  if (!order) return;
  if (seen.from != order->term.uid)
    group.order = "rotating";
  else if (++group.leaders_orders == kWithoutATurn && group.order.empty())
    group.order = "sequencer";
}

void Chronicle::tick(WallTime now) {
  now_ = now;
  std::erase_if(groups_, [now](const auto& each) { return now - each.second.heard > 10min; });
  for (auto& [id, group] : groups_) {
    group.election.tick(now);
    if (group.election.whole()) write_election(id, group);
    write_first_answer(group);
    // An isolated node can remain a candidate forever while the others accept bids, so this list must be trimmed.
    group.answers.erase(group.answers.begin(),
                        std::ranges::find_if(group.answers, [now](WallTime at) { return now - at < kAnswersKept; }));
  }
  follow_a_bid();
  if (now < moment_at_ || now - moment_at_ >= between_moments_) write_moment();
}

void Chronicle::add(const std::string& section, std::uint64_t number, std::uint64_t most, const Json& json) const {
  put_(section, std::to_string(number), text_of(json));
  if (number > most) put_(section, std::to_string(number - most), {});
}

// ---- moments ----------------------------------------------------------------------------------------------------

Json Chronicle::named(const std::vector<Uid>& uids) const {
  Json names = Json::array();
  for (const Uid uid : uids) names.push_back(names_.node(uid));
  return names;
}

Json Chronicle::nodes() const {
  const auto heard = [this](Uid uid) { return heard_.contains(uid) ? heard_.at(uid) : WallTime{}; };
  const auto pace = [this](Uid uid) { return pace_.contains(uid) ? pace_.at(uid) : Duration{}; };
  Json nodes = Json::array();
  for (const auto& [uid, name] : names_.nodes())
    // A node with a new disk has a new ID, so show only the ID that was seen last.
    if (std::ranges::max(names_.nodes_called(name), {}, heard) == uid)
      nodes.push_back({{"name", name}, {"alive", now_ - heard(uid) < kSilent + pace(uid)}});
  return nodes;
}

Json Chronicle::picture_of(GroupId id, const Group& group) const {
  const auto voters = names_.voters(id);
  wire::Term reign;
  Json members = Json::array();
  for (const auto& [uid, member] : group.members) {
    const bool votes = std::ranges::count(voters, uid) != 0;
    if (!votes && now_ - member.heard > kNoMember) continue;
    reign = std::max(reign, member.leads);
    if (!votes && !voters.empty()) continue;  // It does not count towards the quorum.
    members.push_back(
        {{"name", names_.node(uid)}, {"last", std::to_string(member.last.value)}, {"hears", named(member.hears)}});
  }
  return {{"name", names_.group(id)},
          {"leader", reign ? names_.node(reign.uid) : ""},
          {"order", group.order},
          {"members", members}};
}

void Chronicle::write_moment() {
  if (heard_.empty()) return;
  moment_at_ = now_;
  std::vector<GroupId> shown;
  for (const auto& [id, group] : groups_) shown.push_back(id);
  std::stable_sort(shown.begin(), shown.end(),
                   [this](GroupId a, GroupId b) { return groups_.at(a).active > groups_.at(b).active; });
  shown.resize(std::min(shown.size(), kShownGroups));
  Json groups = Json::array();
  for (const GroupId id : shown) groups.push_back(picture_of(id, groups_.at(id)));
  add("moments", ++moments_, kMostMoments,
      {{"time", now_.micros / 1000},
       {"nodes", nodes()},
       {"groups", groups},
       {"acknowledged", account_.acknowledged()},
       {"lost", sniffing_.lost()},
       {"doubled", account_.doubled()},
       {"violations", sniffing_.violations()},
       {"missed", sniffing_.missed()}});
}

// ---- elections --------------------------------------------------------------------------------------------------

void Chronicle::write_election(GroupId id, Group& group) {
  using Kind = sniffer::Told::Kind;
  const auto story = group.election.story();
  auto steps = group.election.steps();
  group.election.go_on();
  if (steps.size() < 2) return;
  // The old leader's last message shows when it died more precisely than its last heartbeat.
  if (auto& first = steps[0].step; steps[0].kind == Kind::last_beat && heard_[first.from.uid] <= steps[1].step.at)
    first.at = std::max(first.at, heard_[first.from.uid]);
  Elected elected{++elections_, steps.front().step.at, steps.back().step.at, {}};
  Json told = Json::array();
  for (const auto& one : steps) {
    if (one.kind == Kind::view) elected.viewed = one.step.at;
    told.push_back({{"kind", wire::shown(one.kind)},
                    {"ms", in_ms(one.step.at - elected.begun)},
                    {"from", names_.node(one.step.from.uid)},
                    {"to", one.step.to.uid ? names_.node(one.step.to.uid) : ""},
                    {"term", one.term ? sniffer::shown_term(one.term, names_) : ""},
                    {"candidate", one.term ? names_.node(one.term.uid) : ""},
                    {"promised", named(one.promised)},
                    {"label", one.step.label}});
  }
  std::vector<Uid> gone;
  for (const auto& actor : story.gone) gone.push_back(actor.uid);
  elected.json = {{"time", elected.begun.micros / 1000},
                  {"nodes", nodes()},
                  {"voters", named(story.ring)},
                  {"gone", named(gone)},
                  {"before", group.before},
                  {"after", picture_of(id, group)},
                  {"steps", told},
                  {"answered", nullptr}};
  add("elections", elected.number, kMostElections, elected.json);
  group.elected = std::move(elected);
}

void Chronicle::write_first_answer(Group& group) {
  if (!group.elected) return;
  Elected& elected = *group.elected;
  const auto first = std::ranges::lower_bound(group.answers, elected.viewed);
  if (first != group.answers.end()) {
    elected.json["answered"] = in_ms(*first - elected.begun);
    add("elections", elected.number, kMostElections, elected.json);
  } else if (now_ - elected.viewed < 1s) {
    return;
  }
  group.elected.reset();
  group.answers.clear();
}

// ---- a bid in flight --------------------------------------------------------------------------------------------

void Chronicle::follow_a_bid() {
  if (!way_ && (now_ < flown_at_ || now_ - flown_at_ > 5s)) way_.emplace(names_, sniffer::FollowRequest{}, 2s);
  if (!way_) return;
  way_->tick(now_);
  if (!way_->done()) return;
  const auto hops = way_->hops();
  // A frozen node's acknowledgements can reach the sniffer long after the response that they caused. Skip such bids.
  const auto* answer = sniffer::RequestWay::answer_in(hops);
  const auto commit = std::ranges::find(hops, sniffer::Hop::Kind::commit, &sniffer::Hop::kind);
  if (answer && commit != hops.end() && commit->at <= answer->at &&
      account_.is_bid(way_->group(), way_->session(), way_->number())) {
    Json told = Json::array();
    for (const auto& hop : hops)
      told.push_back({{"kind", name_of(hop.kind)},
                      {"ms", in_ms(hop.at - hops.front().at)},
                      {"node", names_.node((hop.from.node ? hop.from : hop.to).uid)}});
    put_("flight", {},
         text_of({{"group", names_.group(way_->group())},
                  {"slot", std::to_string(way_->slot().value_or(Slot{}).value)},
                  {"hops", told}}));
    flown_at_ = now_;
  }
  way_.reset();
}

}  // namespace gavel::web
