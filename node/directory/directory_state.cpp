#include "node/directory/directory_state.hpp"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <tuple>
#include <utility>

#include "common/base/check.hpp"
#include "common/house/sale/terms.hpp"
#include "common/text/text.hpp"
#include "node/services/file_setting.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

constexpr Level kSeatsSince = 2;

struct StateHeader {
  std::uint64_t nodes = 0;
  std::uint64_t items = 0;
  std::uint64_t auctions = 0;
  std::uint64_t standing = 0;
  std::uint64_t joined = 0;
  std::uint64_t lots = 0;
  std::uint64_t groups = 0;
  std::vector<LevelRise> rises;
  ClusterId cluster;
  std::uint32_t seats = 0;
  directory::HouseRules rules;
  std::uint64_t sales = 0;
  directory::Placement placement = {};
  WallTime last_backup = {};
  files::Setting file_store = {};
  directory::HouseProfile profile = {};
  std::vector<std::string> drafts = {};
  Bytes setup_token = {};
  directory::Deployment deployment = {};
  std::uint64_t archives = 0;
  Duration archive_after = {};
  GAVEL_FIELDS(nodes, items, auctions, standing, joined, lots, groups, rises, cluster, seats, rules, sales, placement,
               last_backup, file_store, profile, drafts, setup_token, deployment, archives, archive_after);
  static constexpr std::size_t fields_at(Level level) {
    return level < 2 ? 7 : level < 3 ? 12 : !has(level, Feature::deployments) ? 18 : 21;
  }
};

template <class Key, class T>
void append_all(Bytes& snapshot, const std::map<Key, T>& records) {
  for (const auto& [key, record] : records) append_record(snapshot, wire::encode(record));
}

/// Reads `count` records into a map by the given member; nothing but ascending keys is taken.
template <class Key, class T>
Result<void> read_all(RecordReader& reader, std::uint64_t count, Key T::*key, std::map<Key, T>& into) {
  for (std::uint64_t i = 0; i < count; ++i) {
    auto record = reader.next_as<T>();
    if (!record) return tl::unexpected<Error>(record.error());
    if (!into.empty() && !(into.rbegin()->first < (*record).*key))
      return fail("the snapshot's records are out of order");
    Key at = (*record).*key;
    into.emplace_hint(into.end(), std::move(at), *std::move(record));
  }
  return {};
}

/// Ascending, none twice.
bool is_ordered(const std::vector<Uid>& uids) {
  return std::adjacent_find(uids.begin(), uids.end(), [](Uid a, Uid b) { return !(a < b); }) == uids.end();
}

/// Within their limits, and somebody has each kind of seat.
template <class AuctionOrSale>
bool has_sound_seats(const AuctionOrSale& served) {
  for (const auto* seats : {&served.genesis, &served.members})
    if (seats->empty() || seats->size() > directory::kMaxVoters || !is_ordered(*seats)) return false;
  return true;
}

/// Its id is one that the directory gives, and so is good as a file's name.
bool is_run_of(const directory::Auction& auction, const directory::Item& item) {
  if (!is_item_id(item.id) || auction.terms.auction != auction.id || item.runs == 0) return false;
  std::uint32_t run = 1;
  if (auction.id.size() > item.id.size()) {
    const char* end = auction.id.data() + auction.id.size();
    std::from_chars(auction.id.data() + item.id.size() + 1, end, run);
  }
  return run <= item.runs && auction_id(item.id, run) == auction.id;
}

/// Each auction is a run of an item that is there, in a group of its own that was given out; and an item runs exactly
/// while one of its auctions does.
bool are_sound(const DirectoryState& state) {
  std::map<std::string, int> running;
  for (const auto& [id, auction] : state.auctions) {
    const auto item = state.items.find(auction.terms.item);
    if (item == state.items.end() || !is_run_of(auction, item->second) || !has_sound_seats(auction)) return false;
    if (auction.group <= kDirectoryGroup || auction.group.value > state.groups) return false;
    running[item->first] += auction.outcome ? 0 : 1;
  }
  return state.by_group.size() == state.auctions.size() &&
         std::all_of(state.items.begin(), state.items.end(), [&](const auto& entry) {
           return running[entry.first] == (entry.second.state == directory::ItemState::running ? 1 : 0);
         });
}

/// Each is the service of its name, in a group of its own.
bool are_sound(const DirectoryState& state, const std::map<std::string, directory::StandingGroup>& standing) {
  std::set<GroupId> groups;
  return std::all_of(standing.begin(), standing.end(), [&](const auto& entry) {
    const auto& one = entry.second;
    return standing_service(one.name) == one.service && one.group > kDirectoryGroup &&
           one.group.value <= state.groups && !state.by_group.contains(one.group) && groups.insert(one.group).second &&
           !one.genesis.empty() && one.genesis.size() <= directory::kMaxVoters && is_ordered(one.genesis);
  });
}

bool is_sound(const DirectoryState& state, const directory::Sale& one) {
  const bool own_group = one.group > kDirectoryGroup && one.group.value <= state.groups &&
                         sale_of(state, one.group) == &one && !auction_of(state, one.group) &&
                         !standing_of(state, one.group);
  return own_group && is_item_id(one.id) && !state.items.contains(one.id) && has_sound_seats(one) &&
         (one.archived || sale::read_terms(one.terms));
}

/// The lists are in order, and name only nodes and sales that exist.
bool is_sound(const DirectoryState& state, const directory::Placement& placement) {
  Uid previous_node;
  for (const auto& [uid, domain] : placement.domains)
    if (uid <= std::exchange(previous_node, uid) || !state.nodes.contains(uid) || !directory::is_domain_name(domain))
      return false;
  std::string previous_sale;
  for (const auto& [sale, replicas] : placement.sales)
    if (sale <= std::exchange(previous_sale, sale) || !state.sales.contains(sale) || replicas == 0 ||
        !directory::is_replica_choice(replicas))
      return false;
  return directory::is_replica_choice(placement.replicas) && placement.voters.size() <= directory::kMaxVoters &&
         is_ordered(placement.voters) &&
         std::ranges::all_of(placement.voters, [&](Uid uid) { return state.nodes.contains(uid); });
}

/// What the service relies on, and a snapshot from outside may not keep to.
bool is_consistent(const DirectoryState& state) {
  std::set<std::uint64_t> joined;
  for (const auto& [uid, node] : state.nodes)
    if (node.joined == 0 || node.joined > state.joined || !joined.insert(node.joined).second ||
        node.used != auctions_served_by(state, uid))
      return false;
  for (const auto& [id, one] : state.sales)
    if (!is_sound(state, one)) return false;
  return are_sound(state) && are_sound(state, state.standing) && is_sound(state, state.placement) &&
         files::is_valid(state.file_store);
}

/// The founders without a seat. Only snapshots name them: releases that ask for it take no founder who is neither a
/// member nor among these.
std::vector<Uid> replaced_in(const directory::Auction& auction) {
  std::vector<Uid> replaced;
  std::set_difference(auction.genesis.begin(), auction.genesis.end(), auction.members.begin(), auction.members.end(),
                      std::back_inserter(replaced));
  return replaced;
}

void append_auctions(Bytes& snapshot, const std::map<std::string, directory::Auction>& auctions) {
  for (const auto& [id, auction] : auctions) {
    auto replaced = replaced_in(auction);
    if (replaced.empty()) {
      append_record(snapshot, wire::encode(auction));
      continue;
    }
    auto written = auction;
    written.replaced = std::move(replaced);
    append_record(snapshot, wire::encode(written));
  }
}

}  // namespace

void DirectoryState::append_to(Bytes& snapshot) const {
  append_record(snapshot, wire::encode(StateHeader{nodes.size(),
                                                   items.size(),
                                                   auctions.size(),
                                                   standing.size(),
                                                   joined,
                                                   lots,
                                                   groups,
                                                   rises,
                                                   cluster,
                                                   seats,
                                                   rules,
                                                   sales.size(),
                                                   placement,
                                                   last_backup,
                                                   file_store,
                                                   profile,
                                                   std::vector(drafts.begin(), drafts.end()),
                                                   setup_token,
                                                   deployment,
                                                   archives.size(),
                                                   archive_after}));
  append_all(snapshot, nodes);
  append_all(snapshot, items);
  append_auctions(snapshot, auctions);
  append_all(snapshot, standing);
  append_all(snapshot, sales);
  append_all(snapshot, archives);
}

Result<DirectoryState> DirectoryState::read_from(RecordReader& reader) {
  const auto header = reader.next_as<StateHeader>();
  if (!header) return tl::unexpected<Error>(header.error());
  if (header->nodes > directory::kMaxNodes || header->items > directory::kMaxItems ||
      header->auctions > directory::kMaxAuctions || header->standing > kStandingServices.size() ||
      header->sales > directory::kMaxStoredArchives || header->archives > directory::kMaxStoredArchives)
    return fail("the snapshot exceeds the limits of the metadata group");
  Result<DirectoryState> state{DirectoryState{}};
  state->joined = header->joined;
  state->lots = header->lots;
  state->groups = header->groups;
  state->rises = header->rises;
  state->cluster = header->cluster;
  state->seats = header->seats;
  state->rules = header->rules;
  state->placement = header->placement;
  state->last_backup = header->last_backup;
  state->file_store = header->file_store;
  state->profile = header->profile;
  state->deployment = header->deployment;
  state->archive_after = std::clamp(header->archive_after, Duration(), directory::kMaxArchiveDelay);
  state->drafts = {header->drafts.begin(), header->drafts.end()};
  state->setup_token = header->setup_token;
  auto read = read_all(reader, header->nodes, &directory::NodeRecord::uid, state->nodes);
  if (read) read = read_all(reader, header->items, &directory::Item::id, state->items);
  if (read) read = read_all(reader, header->auctions, &directory::Auction::id, state->auctions);
  if (read) read = read_all(reader, header->standing, &directory::StandingGroup::name, state->standing);
  if (read) read = read_all(reader, header->sales, &directory::Sale::id, state->sales);
  if (read) read = read_all(reader, header->archives, &directory::StoredArchive::group, state->archives);
  if (!read) return tl::unexpected<Error>(read.error());
  for (const auto& [id, one] : state->sales) state->sale_by_group.emplace(one.group, id);
  for (auto& [id, auction] : state->auctions) {
    auction.replaced.clear();
    state->by_group.emplace(auction.group, id);
    if (auction.outcome)
      state->ended.emplace(auction.outcome->closed_at, id);
    else
      state->running.insert(id);
  }
  if (!is_consistent(*state)) return fail("the snapshot's nodes, items and auctions are inconsistent");
  return state;
}

Level DirectoryState::level_of_new(GroupId group) const {
  Level level = kFirstLevel;
  for (const auto& rise : rises)
    if (group.value > rise.groups) level = rise.level;
  return level;
}

void DirectoryState::set_domain(Uid node, const std::string& domain) {
  auto& all = placement.domains;
  std::erase_if(all, [&](const auto& one) { return one.uid == node; });
  if (!domain.empty()) all.insert(std::ranges::lower_bound(all, node, {}, &directory::NodeDomain::uid), {node, domain});
}

void DirectoryState::set_replicas(const std::string& sale, std::uint32_t replicas) {
  auto& all = placement.sales;
  std::erase_if(all, [&](const auto& one) { return one.sale == sale; });
  if (replicas != 0)
    all.insert(std::ranges::lower_bound(all, sale, {}, &directory::SaleReplicas::sale), {sale, replicas});
}

void DirectoryState::open(const directory::Auction& auction) {
  for (const Uid uid : auction.members) ++nodes.at(uid).used;
  running.insert(auction.id);
  by_group.emplace(auction.group, auction.id);
  auctions.emplace(auction.id, auction);
}

void DirectoryState::close(directory::Auction& auction, const auction::Outcome& outcome) {
  for (const Uid uid : auction.members) {
    const auto node = nodes.find(uid);
    if (node == nodes.end() || cluster::broken(cluster::Mistake::keeps_slots)) continue;
    GAVEL_CHECK(node->second.used > 0, "a member of a running auction uses a slot");
    --node->second.used;
  }
  auction.outcome = outcome;
  running.erase(auction.id);
  ended.emplace(outcome.closed_at, auction.id);
}

void DirectoryState::add(const directory::Sale& sale, Level level) {
  if (!has(level, Feature::stored_archives) && sales.size() >= directory::kMaxSalesKnown) {
    const auto first = std::ranges::min_element(
        sales, {}, [](const auto& entry) { return entry.second.archived.value_or(WallTime{INT64_MAX}); });
    sale_by_group.erase(first->second.group);
    drafts.erase(first->first);
    sales.erase(first);
  }
  sale_by_group.emplace(sale.group, sale.id);
  sales.emplace(sale.id, sale);
}

bool DirectoryState::is_recent(const directory::Auction& auction) const {
  if (!auction.outcome) return false;
  std::size_t later = 0;
  for (auto at = ended.rbegin(); at != ended.rend() && later < directory::kRecentlyEnded; ++at, ++later)
    if (at->second == auction.id) return true;
  return false;
}

bool DirectoryState::forget_first_sold() {
  const auto sold = std::find_if(ended.begin(), ended.end(), [&](const auto& entry) {
    return items.at(auctions.at(entry.second).terms.item).state == directory::ItemState::sold;
  });
  if (sold == ended.end()) return false;
  const std::string item = auctions.at(sold->second).terms.item;
  for (auto at = auctions.begin(); at != auctions.end();) {
    const auto& auction = (at++)->second;
    if (auction.terms.item == item) forget(auction);
  }
  items.erase(item);
  return true;
}

bool DirectoryState::forget_first_ended() {
  if (ended.empty()) return false;
  const auto& first = auctions.at(ended.begin()->second);
  if (items.at(first.terms.item).state == directory::ItemState::sold) return forget_first_sold();
  forget(first);
  return true;
}

void DirectoryState::forget(const directory::Auction& auction) {
  ended.erase({auction.outcome->closed_at, auction.id});
  by_group.erase(auction.group);
  auctions.erase(std::string(auction.id));
}

void DirectoryState::count_seats() {
  if (level_of_new({groups + 1}) < kSeatsSince) return;
  const auto fit = std::count_if(nodes.begin(), nodes.end(), [](const auto& entry) { return entry.second.is_fit(); });
  const auto most = std::min(nodes.size(), directory::kMaxVoters);
  seats = std::min(std::max(seats, static_cast<std::uint32_t>(fit)), static_cast<std::uint32_t>(most));
}

std::vector<Uid> voters_wanted(const DirectoryState& state) {
  if (!state.placement.voters.empty()) return state.placement.voters;
  enum Reliance : std::uint8_t { reliable, leaving, lost };
  const auto reliance = [&](const directory::NodeRecord& node) {
    if (node.life == directory::Life::lost) return state.seats == 0 ? leaving : lost;
    return node.is_leaving() ? leaving : reliable;
  };
  std::vector<std::tuple<Reliance, std::uint64_t, Uid>> in_turn;
  for (const auto& [uid, node] : state.nodes) in_turn.emplace_back(reliance(node), node.joined, uid);
  std::sort(in_turn.begin(), in_turn.end());
  // Four survive no more failures than three do; two keep everything twice.
  const std::size_t needed = state.seats > 2 && state.seats % 2 == 0 ? state.seats - 1 : state.seats;
  const auto unreliable = std::partition_point(in_turn.begin(), in_turn.end(),
                                               [](const auto& one) { return std::get<Reliance>(one) == reliable; });
  const auto relied_upon = static_cast<std::size_t>(unreliable - in_turn.begin());
  const std::size_t wanted = state.seats == 0 ? in_turn.size() : std::max(relied_upon, needed);
  in_turn.resize(std::min({in_turn.size(), wanted, directory::kMaxVoters}));
  std::vector<Uid> voters;
  for (const auto& [how, joined, uid] : in_turn) voters.push_back(uid);
  std::sort(voters.begin(), voters.end());
  return voters;
}

std::uint32_t auctions_served_by(const DirectoryState& state, Uid uid) {
  return static_cast<std::uint32_t>(std::count_if(state.running.begin(), state.running.end(), [&](const auto& id) {
    const auto& members = state.auctions.at(id).members;
    return std::binary_search(members.begin(), members.end(), uid);
  }));
}

const directory::Auction* auction_of(const DirectoryState& state, GroupId group) {
  const auto id = state.by_group.find(group);
  return id == state.by_group.end() ? nullptr : &state.auctions.at(id->second);
}

const directory::StandingGroup* standing_of(const DirectoryState& state, GroupId group) {
  for (const auto& [name, standing] : state.standing)
    if (standing.group == group) return &standing;
  return nullptr;
}

const directory::Sale* sale_of(const DirectoryState& state, GroupId group) {
  const auto id = state.sale_by_group.find(group);
  return id == state.sale_by_group.end() ? nullptr : &state.sales.at(id->second);
}

const directory::Auction* find_auction(const DirectoryState& state, const std::string& id) {
  std::string wanted = id;
  if (const auto item = state.items.find(id); item != state.items.end()) {
    wanted = auction_id(id, std::max(item->second.runs, 1U));
  } else if (id.ends_with(".1")) {
    wanted.resize(wanted.size() - 2);
  }
  const auto at = state.auctions.find(wanted);
  return at == state.auctions.end() ? nullptr : &at->second;
}

std::string auction_id(const std::string& item, std::uint32_t run) {
  return run <= 1 ? item : item + "." + std::to_string(run);
}

std::vector<std::string> client_endpoints(const DirectoryState& state, const directory::Auction& auction) {
  std::vector<std::string> endpoints;
  for (const Uid uid : auction.members) {
    const auto node = state.nodes.find(uid);
    endpoints.push_back(node == state.nodes.end() ? std::string() : node->second.endpoints.client);
  }
  return endpoints;
}

}  // namespace gavel
