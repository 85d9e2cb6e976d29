#include "client/remote/cluster_view.hpp"

#include <algorithm>
#include <set>

#include "client/remote/auction_ids.hpp"
#include "client/remote/placement.hpp"
#include "common/wire/remembered_names.hpp"
#include "common/wire/standstill.hpp"

namespace gavel::cli {
namespace {

std::string title_in(const Sight& sight, GroupId group) {
  if (group == kDirectoryGroup) return "directory";
  if (const auto open = sight.standing.find(group); open != sight.standing.end()) return open->second.name;
  if (const auto sale = sight.sales.find(group); sale != sight.sales.end()) return sale->second.id;
  const auto at = sight.auctions.find(group);
  return at == sight.auctions.end() ? "group " + std::to_string(group.value) : at->second.id;
}

const wire::MemberStatus* entry_of(const wire::GroupStatus* word, Uid uid) {
  if (word == nullptr) return nullptr;
  const auto at =
      std::find_if(word->members.begin(), word->members.end(), [&](const auto& member) { return member.uid == uid; });
  return at == word->members.end() ? nullptr : &*at;
}

/// Members of `config` that answered, with what they say.
std::vector<std::pair<Uid, const wire::GroupStatus*>> words_of_voters(const Sight& sight, const GroupView& view) {
  std::vector<std::pair<Uid, const wire::GroupStatus*>> words;
  for (const NodeAnswer& one : sight.nodes) {
    const auto* word = serving(one, view.id);
    if (word != nullptr && view.config.is_voter(one.node.uid)) words.emplace_back(one.node.uid, word);
  }
  return words;
}

bool most_do_not_hear(const Sight& sight, const GroupView& view, Uid uid) {
  std::size_t said = 0;
  std::size_t deaf = 0;
  for (const auto& [from, word] : words_of_voters(sight, view)) {
    const auto* entry = entry_of(word, uid);
    if (from == uid || entry == nullptr) continue;
    ++said;
    if (!entry->heard) ++deaf;
  }
  return 2 * deaf > said;
}

/// Whom a majority of the voters follow although it says nothing itself.
Uid followed_by_most(const Sight& sight, const GroupView& view) {
  std::map<Uid, std::size_t> followers;
  for (const auto& [from, word] : words_of_voters(sight, view))
    if (word->leader) ++followers[word->leader];
  for (const auto& [leader, count] : followers)
    if (2 * (count + 1) > view.config.voters.size()) return leader;
  return {};
}

/// Of a question put to the group through this node: whether it was answered; nothing if none was put.
std::optional<bool> probe_through(const Sight& sight, GroupId group, Uid node) {
  const auto probes = sight.probes.find(group);
  if (probes == sight.probes.end()) return {};
  const auto probe = probes->second.find(node);
  return probe == probes->second.end() ? std::nullopt : std::optional(probe->second);
}

bool says_standstill(const NodeAnswer& one, const std::string& title) {
  return one.report && std::any_of(one.report->alarms.begin(), one.report->alarms.end(),
                                   [&](const std::string& alarm) { return wire::tells_of_standstill(alarm, title); });
}

/// One node whose clients wait may be the only one that gets no answers, unless it leads.
bool stands_still(const Sight& sight, const GroupView& view) {
  if (const auto probes = sight.probes.find(view.id); probes != sight.probes.end())
    return std::none_of(probes->second.begin(), probes->second.end(), [](const auto& probe) { return probe.second; });
  std::size_t said = 0;
  for (const NodeAnswer& one : sight.nodes)
    if (says_standstill(one, view.title)) said += one.node.uid == view.leader ? 2 : 1;
  return said >= 2;
}

std::string deafness_of(const Sight& sight, const GroupView& view, const MemberView& member, const Names& names) {
  if (member.own == nullptr || !member.is_voter || member.is_leader || view.stands_still) return {};
  if (view.leader && member.own->leader != view.leader)
    return "receives no heartbeats from the leader, " + names.of(view.leader);
  return probe_through(sight, view.id, member.uid) == false ? "cannot commit requests, although other replicas can"
                                                            : "";
}

std::uint64_t missing(Slot of, Slot has) { return of > has ? of.value - has.value : 0; }

MemberView member_in(const Sight& sight, const GroupView& view, Uid uid, const Names& names) {
  MemberView member;
  member.uid = uid;
  member.name = names.of(uid);
  member.is_voter = view.config.is_voter(uid);
  member.is_learner = view.config.is_learner(uid);
  member.is_leader = view.leader && view.leader == uid;
  for (const NodeAnswer& one : sight.nodes)
    if (one.node.uid == uid && one.report) member.own = own_word(one, view.id);
  member.role = member.own != nullptr ? role_of(*member.own, uid) : "silent";
  const auto* entry = entry_of(view.word, uid);
  if (entry != nullptr && !entry->heard)
    member.suspicion = "not heard by the leader";
  else if (view.config.is_member(uid) && most_do_not_hear(sight, view, uid))
    member.suspicion = "not heard by most members";
  member.deafness = deafness_of(sight, view, member, names);
  if (view.word == nullptr) return member;
  if (member.own != nullptr)
    member.lag = missing(view.word->commit, member.own->applied);
  else if (entry != nullptr && entry->heard && entry->applied.value > 0)
    member.lag = missing(view.word->commit, entry->applied);
  if (entry != nullptr && entry->durable.value > 0) member.durable_lag = missing(view.word->last, entry->durable);
  return member;
}

GroupView group_in(const Sight& sight, GroupId id, const Names& names,
                   const std::vector<directory::NodeRecord>& records) {
  GroupView view;
  view.id = id;
  view.title = title_in(sight, id);
  const auto auction = sight.auctions.find(id);
  if (auction != sight.auctions.end()) view.auction = &auction->second;
  if (const auto open = sight.standing.find(id); open != sight.standing.end()) view.standing = &open->second;
  if (const auto sale = sight.sales.find(id); sale != sight.sales.end()) view.sale = &sale->second;
  view.ended = (view.auction != nullptr && view.auction->outcome) || (view.sale != nullptr && view.sale->archived);
  view.word = leaders_word(sight.nodes, id, &view.leader);
  const wire::GroupStatus* newest = view.word;
  for (const NodeAnswer& one : sight.nodes) {
    const auto* own = serving(one, id);
    if (view.word != nullptr || own == nullptr || own->config.voters.empty()) continue;
    if (newest == nullptr || own->last > newest->last) newest = own;
  }
  if (newest != nullptr)
    view.config = newest->config;
  else if (view.auction != nullptr)
    view.config.voters = view.auction->members;
  else if (view.sale != nullptr)
    view.config.voters = view.sale->members;
  else if (view.standing != nullptr)
    view.config.voters = view.standing->genesis;
  if (view.word == nullptr) view.leader = followed_by_most(sight, view);
  view.stands_still = !view.ended && stands_still(sight, view);
  for (const auto* list : {&view.config.voters, &view.config.learners})
    for (const Uid uid : *list) view.members.push_back(member_in(sight, view, uid, names));
  for (const NodeAnswer& one : sight.nodes)
    if (own_word(one, id) != nullptr && !view.config.is_member(one.node.uid))
      view.members.push_back(member_in(sight, view, one.node.uid, names));
  for (const MemberView& member : view.members) {
    if (!member.is_voter) continue;
    const auto* entry = entry_of(view.word, member.uid);
    if (view.word != nullptr ? entry != nullptr && entry->heard : member.has_data() || member.is_leader) ++view.heard;
  }
  if (view.auction != nullptr) view.healing = healing(*view.auction, view.word, records);
  if (view.sale != nullptr && !view.ended) view.healing = healing(view.sale->members, view.word, records);
  return view;
}

}  // namespace

bool Sight::any_answer() const {
  return std::any_of(nodes.begin(), nodes.end(), [](const NodeAnswer& one) { return one.report.has_value(); });
}

Names names_in(const Sight& sight) {
  Names names;
  for (const NodeAnswer& one : sight.nodes) {
    if (!one.report) continue;
    for (const wire::Counter& counter : one.report->counters)
      if (counter.name.starts_with(wire::kPeerUidCounter))
        names.learn(Uid{counter.value}, counter.name.substr(wire::kPeerUidCounter.size()));
  }
  for (const NodeAnswer& one : sight.nodes)
    if (one.node.uid) names.learn(one.node.uid, one.node.name);
  return names;
}

std::vector<GroupView> groups_in(const Sight& sight) {
  std::set<GroupId> ids{kDirectoryGroup};
  for (const NodeAnswer& one : sight.nodes)
    if (one.report)
      for (const auto& group : one.report->groups) ids.insert(group.group);
  for (const auto& [id, auction] : sight.auctions)
    if (!auction.outcome) ids.insert(id);
  for (const auto& [id, open] : sight.standing) ids.insert(id);
  for (const auto& [id, sale] : sight.sales)
    if (!sale.archived) ids.insert(id);
  const Names names = names_in(sight);
  std::vector<directory::NodeRecord> records;
  for (const NodeAnswer& one : sight.nodes) records.push_back(one.node);
  std::vector<GroupView> groups;
  for (const GroupId id : ids) groups.push_back(group_in(sight, id, names, records));
  return groups;
}

const GroupView* group_called(const std::vector<GroupView>& groups, const std::string& typed) {
  std::set<std::string> auctions;
  for (const GroupView& group : groups)
    if (group.auction != nullptr) auctions.insert(group.auction->id);
  const std::string title = auction_meant(typed, auctions).value_or(typed);
  const auto at = std::find_if(groups.begin(), groups.end(), [&](const auto& group) { return group.title == title; });
  return at == groups.end() ? nullptr : &*at;
}

namespace {

/// What the gateway has of the directory: into `known` and `sight` as far as it comes.
ClusterResult<void> read_directory(Cluster& cluster, std::vector<directory::NodeRecord>& known, Sight& sight) {
  auto nodes = cluster.nodes();
  if (!nodes) return fail(nodes.error());
  if (!nodes->empty()) known = *std::move(nodes);
  auto auctions = cluster.auctions_near();
  if (!auctions) return fail(auctions.error());
  sight.auctions = *std::move(auctions);
  auto standing = cluster.standing_near();
  if (!standing) return fail(standing.error());
  for (auto& open : *standing) sight.standing[open.group] = std::move(open);
  const auto sales = cluster.current_sales(true);
  if (!sales && sales.error().kind == ErrorKind::interrupted) return fail(sales.error());
  if (sales) sight.sales.clear();
  for (const auto& sale : sales.value_or(std::vector<directory::Sale>())) sight.sales[sale.group] = sale;
  auto placement = placement_near(cluster);
  if (!placement) return fail(placement.error());
  sight.placement = *std::move(placement);
  return {};
}

/// The replicas of an archived sale remain for a while after the list of current sales has dropped it.
void add_archived_sales(Cluster& cluster, Sight& sight) {
  std::set<GroupId> unnamed;
  for (const NodeAnswer& one : sight.nodes)
    if (one.report)
      for (const auto& hosted : one.report->groups) unnamed.insert(hosted.group);
  std::erase_if(unnamed, [&sight](GroupId id) {
    return id == kDirectoryGroup || sight.sales.contains(id) || sight.standing.contains(id) ||
           sight.auctions.contains(id);
  });
  if (unnamed.empty()) return;
  for (const auto& sale : cluster.sales_near().value_or(std::vector<directory::Sale>()))
    if (unnamed.contains(sale.group)) sight.sales[sale.group] = sale;
}

}  // namespace

ClusterResult<Sight> look_around(Cluster& cluster, const Sight* before) {
  Sight sight;
  std::vector<directory::NodeRecord> known;
  if (before != nullptr)
    for (const NodeAnswer& one : before->nodes) known.push_back(one.node);
  if (before != nullptr) sight.sales = before->sales;
  const auto read = read_directory(cluster, known, sight);
  if (!read && read.error().kind == ErrorKind::interrupted) return fail(read.error());
  // A node that responds without metadata explains why itself, so that error has no remedy.
  const bool somebody_is_there =
      read || !known.empty() || read.error().kind == ErrorKind::not_found ||
      (read.error().kind == ErrorKind::unavailable && read.error().help.remedy == Remedy::none);
  // A node that waits to join cannot list the cluster, but it names the members that it hears.
  if (!somebody_is_there && read.error().help.remedy != Remedy::try_later) return fail(read.error());
  if (sight.standing.empty() && before != nullptr) sight.standing = before->standing;
  if (sight.auctions.empty() && before != nullptr) sight.auctions = before->auctions;
  sight.nodes = ask_nodes(cluster, std::move(known));
  if (read) add_archived_sales(cluster, sight);
  const auto responded = [](const NodeAnswer& one) { return one.report.has_value(); };
  if (!std::ranges::all_of(sight.nodes, responded) || leaders_word(sight.nodes, kDirectoryGroup) == nullptr) {
    sight.joining = ask_elsewhere(cluster, sight.nodes);
    find_hung_nodes(cluster.settings(), sight.nodes);
  }
  if (interrupted()) return fail(ErrorKind::interrupted, "");
  const auto is_member = [](const NodeAnswer& one) { return one.report && !is_joining(one); };
  if (!somebody_is_there && std::ranges::none_of(sight.nodes, is_member)) return fail(read.error());
  return sight;
}

}  // namespace gavel::cli
