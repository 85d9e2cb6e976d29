#include "node/directory/directory_service.hpp"

#include <algorithm>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/house/sale/terms.hpp"
#include "common/text/house/photo_rules.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/directory/archives.hpp"
#include "node/directory/deployment.hpp"
#include "node/directory/directory_checks.hpp"
#include "node/directory/directory_staff.hpp"
#include "node/directory/legacy/released_words.hpp"
#include "node/services/edit_conflict.hpp"
#include "node/services/file_setting.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

using cluster::broken;
using cluster::Mistake;
using directory::Answer;
using directory::Done;
using directory::ItemState;
using directory::Refusal;
using directory::Refused;
using directory::Reply;
using directory::Which;

void push(Events& events, const directory::Event& event) { events.push_back({wire::encode_any(event)}); }

directory::Sale for_clients(directory::Sale sale) {
  sale.terms.clear();
  return sale;
}

template <wire::Fielded T>
bool same(const T& a, const T& b) {
  return wire::encode(a) == wire::encode(b);
}

std::string settings_version(const DirectoryState& state) {
  const Bytes settings =
      wire::encode(state.profile) + wire::encode(state.rules) + std::to_string(state.archive_after.count());
  return std::to_string(digest_of(settings).value);
}

}  // namespace

Bytes DirectoryService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  if (context.level > (state_.rises.empty() ? kFirstLevel : state_.rises.back().level)) {
    state_.rises.push_back({context.level, state_.groups});
    ++general_changes_;
    state_.count_seats();
    if (drops_lost_members(state_)) staff(events);  // A member may have been lost before the upgrade.
  }
  Bytes reply = wire::encode_any(execute(context, command, events));
  sale_index_.reset();
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

Reply DirectoryService::execute(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<directory::Command>(bytes, context.level);
  if (!command)
    return Refused{Refusal::malformed, worded(released::kMalformedMetadataCommand, "invalid metadata command: {0}",
                                              {command.error().message})};
  // What has a session comes from a client; nodes propose without one.
  if (context.session && !clients_may(*command))
    return Refused{Refusal::not_for_clients,
                   worded(released::kNotForClients, "only nodes can send this command to the metadata group")};
  if (!std::holds_alternative<directory::AddItem>(*command) &&
      !std::holds_alternative<directory::StartAuction>(*command) &&
      !std::holds_alternative<directory::AuctionLed>(*command))
    ++general_changes_;
  return std::visit([&](const auto& one) { return on(context, one, events); }, *command);
}

// ---- nodes ------------------------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& context, const directory::RegisterNode& node, Events& events) {
  if (auto objection = check_node(state_, node)) return *objection;
  const auto at = state_.nodes.find(node.uid);
  const auto* known = at == state_.nodes.end() ? nullptr : &at->second;
  if (known && node.incarnation < known->incarnation) return Done{false};
  // Others have taken the seats of one that was lost: it begins anew, behind them.
  const bool anew = !known || known->life == directory::Life::lost;
  const directory::NodeRecord record{node.uid,
                                     node.incarnation,
                                     node.name,
                                     node.endpoints,
                                     node.slots,
                                     auctions_served_by(state_, node.uid),
                                     node.version,
                                     node.room,
                                     directory::Life::up,
                                     {},
                                     known && known->draining && !broken(Mistake::forgets_drain),
                                     anew ? state_.joined + 1 : known->joined};
  if (known && same(*known, record) && state_.placement.domain_of(node.uid) == node.domain) return Done{false};
  state_.joined = std::max(state_.joined, record.joined);
  state_.nodes[node.uid] = record;
  state_.set_domain(node.uid, node.domain);
  push(events, directory::NodeChanged{record, true});
  if (anew && context.level >= 2 && !broken(Mistake::keeps_forerunner)) give_up_forerunners(context, record, events);
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& context, const directory::NodeState& seen, Events& events) {
  const auto known = state_.nodes.find(seen.uid);
  if (known == state_.nodes.end()) return Refused{Refusal::unknown_node, "there is no such node"};
  auto& node = known->second;
  if (node.incarnation != seen.incarnation || node.life == seen.life) return Done{false};
  if (node.life == directory::Life::lost) {
    if (seen.life == directory::Life::down) return Done{false};  // it is that already, and more
    node.joined = ++state_.joined;
  }
  node.life = seen.life;
  if (seen.life == directory::Life::up)
    node.down_since = {};
  else if (!node.down_since.micros)
    node.down_since = context.time;
  push(events, directory::NodeChanged{node, true});
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::LeaveNode& leave, Events& events) {
  if (!state_.nodes.contains(leave.uid)) return Done{false};
  forget(leave.uid, events);
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::DrainNode& drain, Events& events) {
  const auto known = state_.nodes.find(drain.uid);
  if (known == state_.nodes.end()) return Refused{Refusal::unknown_node, "there is no such node"};
  auto& node = known->second;
  if (node.draining == drain.draining) return Done{false};
  node.draining = drain.draining;
  push(events, directory::NodeChanged{node, true});
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::RemoveNode& remove, Events& events) {
  if (auto objection = check_removal(state_, remove)) return *objection;
  forget(remove.uid, events);
  staff(events);
  for (const auto& id : shrink(state_, remove.uid)) push(events, directory::AuctionChanged{state_.auctions.at(id)});
  // A smaller group may call for a different placement.
  if (!state_.placement.domains.empty() || drops_lost_members(state_)) staff(events);
  return Done{true};
}

/// One process listens at an address. Who was there before is lost at once, so that the newcomer takes its seats, and
/// does not get further ones beside them.
void DirectoryService::give_up_forerunners(const Context& context, const directory::NodeRecord& newcomer,
                                           Events& events) {
  for (auto& [uid, node] : state_.nodes) {
    if (uid == newcomer.uid || node.endpoints != newcomer.endpoints || node.life == directory::Life::lost) continue;
    node.life = directory::Life::lost;
    if (!node.down_since.micros) node.down_since = context.time;
    push(events, directory::NodeChanged{node, true});
  }
}

void DirectoryService::forget(Uid uid, Events& events) {
  state_.set_domain(uid, {});
  auto gone = state_.nodes.extract(uid);
  gone.mapped().life = directory::Life::lost;
  push(events, directory::NodeChanged{std::move(gone.mapped()), false});
}

void DirectoryService::staff(Events& events) {
  state_.count_seats();
  for (const auto& id : gavel::staff(state_)) push(events, directory::AuctionChanged{state_.auctions.at(id)});
}

// ---- items ------------------------------------------------------------------------------------------------------

std::string DirectoryService::next_lot() {
  std::string id;
  do {
    id = "lot-" + std::to_string(++state_.lots);
  } while (state_.items.contains(id) || state_.sales.contains(id));
  return id;
}

Reply DirectoryService::on(const Context& /*context*/, const directory::AddItem& add, Events& events) {
  if (auto objection = check_item(state_, add)) return *objection;
  if (state_.items.size() >= directory::kMaxItems && !state_.forget_first_sold())
    return Refused{Refusal::limit_exceeded,
                   worded(released::kTooManyItems,
                          "cannot add the item: the cluster has reached its limit of {0} unsold items; sell some first",
                          {directory::kMaxItems})};
  const std::string id = add.id.empty() ? next_lot() : add.id;
  const directory::Item item{id, add.title, add.seller, add.start_price, add.increment, ItemState::on_offer, 0};
  state_.items.emplace(id, item);
  push(events, directory::ItemChanged{item});
  return directory::ItemAdded{id};
}

// ---- auctions ---------------------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& context, const directory::StartAuction& start, Events& events) {
  if (auto objection = check_start(state_, start)) return *objection;
  const auto end = check_end(context, start);
  if (end.objection) return *end.objection;
  const auto members = pick_members(state_);
  // The trade.py of 1.0.0 and 1.1.0 recognizes this refusal by the words "free slot".
  if (members.empty())
    return Refused{
        Refusal::no_free_node,
        worded(released::kNoCapacity,
               "cannot start the auction: no running node has a free slot; wait until an auction ends, or add a node")};

  if (state_.auctions.size() >= directory::kMaxAuctions && !state_.forget_first_ended())
    return Refused{
        Refusal::limit_exceeded,
        worded(released::kTooManyAuctions,
               "cannot start the auction: the cluster has reached its limit of {0} auctions; wait until one ends",
               {directory::kMaxAuctions})};

  auto& item = state_.items.at(start.item);
  item.state = ItemState::running;
  const std::string id = auction_id(item.id, ++item.runs);
  directory::Auction auction;
  auction.id = id;
  auction.group = GroupId{++state_.groups};
  auction.terms = {
      id,           item.id, item.title, item.seller, auction::Kind::english, item.start_price, item.increment,
      context.time, end.at};
  auction.genesis = members;
  auction.members = members;
  auction.active = members.back();
  auction.starter = start.starter;
  auction.order = start.order;
  state_.open(auction);
  push(events, directory::ItemChanged{item});
  push(events, directory::AuctionChanged{auction});
  return directory::AuctionStarted{auction, client_endpoints(state_, auction), failures_survived(members.size()),
                                   safety_of(members.size())};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::AuctionClosed& closed, Events& events) {
  const auto known = state_.auctions.find(closed.auction);
  if (known == state_.auctions.end())
    return Refused{Refusal::unknown_auction, "there is no auction " + quoted(closed.auction)};
  auto& auction = known->second;
  if (closed.group && closed.group != auction.group) return Done{false};
  if (auction.outcome) {
    if (same(*auction.outcome, closed.outcome)) return Done{false};
    return Refused{Refusal::conflict,
                   worded(released::kConflictingResult,
                          "auction {0} has already ended with a different result, which is final", {auction.id})};
  }
  state_.close(auction, closed.outcome);
  auto& item = state_.items.at(auction.terms.item);
  item.state = closed.outcome.winner && !broken(Mistake::forgets_sold) ? ItemState::sold : ItemState::unsold;
  push(events, directory::ItemChanged{item});
  push(events, directory::AuctionChanged{auction});
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::AuctionLed& led, Events& events) {
  const auto known = state_.auctions.find(led.auction);
  if (known == state_.auctions.end())
    return Refused{Refusal::unknown_auction, "there is no auction " + quoted(led.auction)};
  auto& auction = known->second;
  if (led.group && led.group != auction.group) return Done{false};
  // Its group's configuration follows behind: who has no seat any more may still lead it for a while.
  const auto served = [&](const std::vector<Uid>& uids) {
    return std::binary_search(uids.begin(), uids.end(), led.active);
  };
  if (!state_.nodes.contains(led.active) && !served(auction.members) && !served(auction.genesis))
    return Refused{Refusal::unknown_node,
                   worded(released::kNeverAReplica, "that node never hosted a replica of auction {0}", {auction.id})};
  if (auction.outcome || led.since <= auction.active_since) return Done{false};
  auction.active = led.active;
  auction.active_since = led.since;
  push(events, directory::AuctionChanged{auction});
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::RestoreAuction& restore, Events& events) {
  if (auto objection = check_restoration(state_, restore)) return *objection;
  if (const auto sale = state_.sales.find(restore.auction); sale != state_.sales.end()) {
    if (std::exchange(sale->second.archived, std::nullopt)) sale->second.terms = restore.terms;
    reseat(state_, sale->second, restore.uid);
  } else {
    reseat(state_, restore.auction, restore.uid);
    push(events, directory::AuctionChanged{state_.auctions.at(restore.auction)});
  }
  staff(events);
  return Done{true};
}

// ---- sales ------------------------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& context, const directory::AddSale& add, Events& /*events*/) {
  const auto terms = sale::read_terms(add.terms, context.level);
  if (!terms) return Refused{Refusal::bad_text, terms.error().message};
  if (auto objection = check_sale(state_, terms->sale)) return *objection;
  if (auto objection = check_replicas(add.replicas)) return *objection;
  const auto members = pick_members_of_sale(state_, add.replicas);
  if (members.empty())
    return Refused{Refusal::no_free_node,
                   worded(released::kNoNodeForSale,
                          "cannot create the sale: all nodes are down or drained; start or undrain a node")};
  const directory::Sale added{terms->sale, GroupId{++state_.groups}, add.terms, members, members, false, context.time};
  state_.add(added, context.level);
  state_.set_replicas(added.id, add.replicas);
  if (add.draft) state_.drafts.insert(added.id);
  return directory::Sales{{for_clients(added)}};
}

Reply DirectoryService::on(const Context& context, const directory::SaleArchived& archived, Events& /*events*/) {
  const auto* known = sale_of(state_, archived.group);
  if (!known || known->archived) return Done{false};
  auto& sale = state_.sales.at(known->id);
  sale.archived = context.time;
  sale.terms.clear();
  state_.set_replicas(sale.id, 0);
  return Done{true};
}

Reply DirectoryService::on(const Context& context, const directory::RecordArchive& record, Events& /*events*/) {
  return record_archive(state_, record.archive, !context.session);
}

Reply DirectoryService::on(const Context& /*context*/, const directory::SetArchiving& set, Events& /*events*/) {
  if (!set.seen.empty() && set.seen != settings_version(state_)) return Refused{Refusal::conflict, kEditConflict};
  if (set.after < Duration() || set.after > directory::kMaxArchiveDelay)
    return Refused{Refusal::bad_time, "the time until a sale is archived must be between 0 (never) and 3650 days"};
  return Done{std::exchange(state_.archive_after, set.after) != set.after};
}

// ---- the number of replicas -------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& /*context*/, const directory::SetReplicas& set, Events& events) {
  if (auto objection = check_replicas(set.replicas)) return *objection;
  if (std::exchange(state_.placement.replicas, set.replicas) == set.replicas) return Done{false};
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::SetSaleReplicas& set, Events& events) {
  if (auto objection = check_replicas(set.replicas)) return *objection;
  const auto sale = state_.sales.find(set.sale);
  if (sale == state_.sales.end()) return Refused{Refusal::unknown_auction, "there is no sale " + quoted(set.sale)};
  if (sale->second.archived)
    return Refused{Refusal::conflict, "cannot change the replicas of sale " + set.sale + ": it is archived"};
  const auto before = state_.placement.sales;
  state_.set_replicas(set.sale, set.replicas);
  if (state_.placement.sales == before) return Done{false};
  staff(events);
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::PublishSale& publish, Events& /*events*/) {
  if (!state_.sales.contains(publish.sale))
    return Refused{Refusal::unknown_auction, "there is no sale " + quoted(publish.sale)};
  return Done{state_.drafts.erase(publish.sale) > 0};
}

Reply DirectoryService::on(const Context& context, const directory::SetHouseProfile& set, Events& /*events*/) {
  if (!set.seen.empty() && set.seen != settings_version(state_)) return Refused{Refusal::conflict, kEditConflict};
  auto profile = changed_profile(state_.profile, set, context.time);
  if (!profile) return Refused{Refusal::bad_text, profile.error().message};
  const bool changed = *profile != state_.profile;
  state_.profile = *std::move(profile);
  return Done{changed};
}

// ---- standing services ------------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& context, const directory::OpenStanding& open, Events& events) {
  const auto* const service = standing_named(open.name);
  if (service == nullptr || context.level < service->since)
    return Refused{Refusal::unknown_service,
                   worded(released::kUnknownBuiltInGroup,
                          "there is no built-in group {0} at the cluster's feature level", {quoted(open.name)})};
  if (const auto known = state_.standing.find(open.name); known != state_.standing.end())
    return directory::StandingOpened{known->second};
  auto founders = voters_wanted();
  std::erase_if(founders, [this](Uid uid) { return !state_.nodes.at(uid).is_fit(); });
  if (founders.empty())
    return Refused{
        Refusal::no_free_node,
        worded(released::kNoNodeForGroup,
               "cannot create group {0}: all nodes are down or drained; start or undrain a node", {open.name})};
  directory::StandingGroup standing{open.name, service->kind, GroupId{++state_.groups}, std::move(founders), false};
  standing.order = service->order;
  state_.standing.emplace(standing.name, standing);
  push(events, directory::StandingChanged{standing});
  return directory::StandingOpened{standing};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::IdentifyCluster& identity, Events& /*events*/) {
  if (state_.cluster || !identity.cluster) return Done{false};
  state_.cluster = identity.cluster;
  return Done{true};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::SetHouseRules& set, Events& /*events*/) {
  if (!set.seen.empty() && set.seen != settings_version(state_)) return Refused{Refusal::conflict, kEditConflict};
  if (set.limit && (set.limit->minor < 0 || set.limit->minor > auction::kMaxAmount))
    return Refused{Refusal::bad_price,
                   worded(released::kInvalidClusterLimit, "the bidding limit must be between 0 (no limit) and {0}",
                          {format({auction::kMaxAmount, set.limit->currency})})};
  if (set.zone && !is_plain_text(*set.zone, 0, sale::kMaxName))
    return Refused{Refusal::bad_text,
                   worded(released::kInvalidZone, "invalid time zone; use a name such as Europe/Berlin")};
  auto& rules = state_.rules;
  rules = {set.accounts_required.value_or(rules.accounts_required),
           set.bidders_approved.value_or(rules.bidders_approved), set.limit.value_or(rules.limit),
           set.zone.value_or(rules.zone)};
  return directory::HouseRulesNow{rules};
}

Reply DirectoryService::on(const Context& /*context*/, const directory::SetFileStore& set, Events& /*events*/) {
  return files::change(state_.file_store, set);
}

Reply DirectoryService::on(const Context& /*context*/, const directory::ReportMachine& report, Events& /*events*/) {
  return record_machine(state_, report.machine);
}

Reply DirectoryService::on(const Context& /*context*/, const directory::SetPaymentHost& set, Events& /*events*/) {
  return set_payment_host(state_, set.host);
}

// ---- questions --------------------------------------------------------------------------------------------------

namespace {

Answer answer(const DirectoryState& state, const directory::AskNodes& /*ask*/) {
  directory::Nodes nodes;
  for (const auto& [uid, node] : state.nodes) nodes.nodes.push_back(node);
  return nodes;
}

Answer answer(const DirectoryState& state, const directory::AskItems& ask) {
  directory::Items page;
  for (auto at = state.items.lower_bound(ask.from); at != state.items.end(); ++at) {
    if (page.items.size() == directory::kPage) {
      page.next = at->first;
      break;
    }
    page.items.push_back(at->second);
  }
  return page;
}

/// The next auctions of a kind, from an id on, in either of the state's sorted containers.
template <class At, class End, class Get>
directory::Auctions page_of(At at, End end, Get&& get) {
  directory::Auctions page;
  for (; at != end; ++at) {
    const directory::Auction* auction = get(*at);
    if (!auction) continue;
    if (page.auctions.size() == directory::kPage) {
      page.next = auction->id;
      break;
    }
    page.auctions.push_back(*auction);
  }
  return page;
}

Answer answer(const DirectoryState& state, const directory::AskAuctions& ask) {
  if (ask.which == Which::running)
    return page_of(state.running.lower_bound(ask.from), state.running.end(),
                   [&](const std::string& id) { return &state.auctions.at(id); });
  return page_of(state.auctions.lower_bound(ask.from), state.auctions.end(),
                 [&](const auto& entry) -> const directory::Auction* {
                   return ask.which == Which::all || entry.second.outcome ? &entry.second : nullptr;
                 });
}

Answer answer(const DirectoryState& state, const directory::AskAuction& ask) {
  if (const auto* auction = find_auction(state, ask.auction))
    return directory::AuctionAnswer{*auction, client_endpoints(state, *auction)};
  if (state.sales.contains(ask.auction) && !state.drafts.contains(ask.auction))
    return Refused{Refusal::unknown_auction,
                   ask.auction + " is a sale, not an auction; name one of its lots, such as " + ask.auction + "/12A"};
  if (state.items.contains(ask.auction))
    return Refused{Refusal::unknown_auction, "the auction of item " + ask.auction + " has not been started"};
  return Refused{Refusal::unknown_auction, "there is no auction " + quoted(ask.auction)};
}

Answer answer(const DirectoryService& service, const directory::AskSales& ask) {
  const DirectoryState& state = service.state();
  directory::Sales found;
  const auto add = [&](const directory::Sale& sale) {
    const bool is_draft = state.drafts.contains(sale.id);
    if (is_draft ? ask.staff_level == 0 : ask.without_cards && summary_of(state, sale.group) != nullptr) return;
    found.sales.push_back(for_clients(sale));
    if (is_draft && ask.staff_level >= directory::PublishSale::kSince) found.drafts.push_back(sale.id);
  };
  if (!ask.sale.empty()) {
    if (const auto named = state.sales.find(ask.sale); named != state.sales.end()) add(named->second);
  } else if (ask.without_cards) {
    for (const std::string& id : service.sale_index().without_card) add(state.sales.at(id));
  } else {
    for (const auto& [id, sale] : state.sales) add(sale);
  }
  return found;
}

Answer answer(const DirectoryService& service, const directory::AskArchives& ask) {
  return list_archives(service.state(), service.sale_index(), ask);
}

Answer answer(const DirectoryState& state, const directory::AskArchiving& /*ask*/) {
  return directory::ArchivingNow{state.archive_after};
}

Answer answer(const DirectoryState& state, const directory::AskSettingsVersion& /*ask*/) {
  return directory::SettingsVersion{settings_version(state)};
}

Answer answer(const DirectoryState& state, const directory::AskHouseProfile& /*ask*/) {
  return directory::HouseProfileNow{state.profile};
}

Answer answer(const DirectoryState& state, const directory::AskHouseRules& /*ask*/) {
  return directory::HouseRulesNow{state.rules};
}

Answer answer(const DirectoryState& state, const directory::AskPlacement& /*ask*/) {
  return directory::PlacementNow{state.placement};
}

Answer answer(const DirectoryState& state, const directory::AskFileStore& /*ask*/) {
  return files::without_secret(state.file_store);
}

Answer answer(const DirectoryState& state, const directory::AskDeployment& /*ask*/) {
  return directory::DeploymentNow{current_deployment(state), state.last_backup};
}

/// A gateway responds to these itself once it has the metadata (gateway/sale_lists.hpp).
template <class Ask>
requires std::same_as<Ask, directory::AskSaleSummaries> || std::same_as<Ask, directory::AskOwnSales> Answer
answer(const DirectoryState& /*state*/, const Ask& /*ask*/) {
  return Refused{Refusal::unknown_node, "this node cannot read across sales yet; query each sale instead"};
}

Answer answer(const DirectoryState& state, const directory::AskStanding& /*ask*/) {
  directory::Standing standing;
  for (const auto& [name, group] : state.standing) standing.groups.push_back(group);
  return standing;
}

template <class Ask>
Answer answer(const DirectoryService& service, const Ask& ask) {
  return answer(service.state(), ask);
}

}  // namespace

const SaleIndex& DirectoryService::sale_index() const {
  return sale_index_ ? *sale_index_ : sale_index_.emplace(index_sales(state_));
}

Bytes DirectoryService::query(BytesView question) const {
  const auto asked = wire::decode_any<directory::Question>(question);
  if (!asked)
    return wire::encode_any(Answer{Refused{Refusal::malformed, "invalid metadata query: " + asked.error().message}});
  return wire::encode_any(std::visit([this](const auto& one) { return answer(*this, one); }, *asked));
}

// ---- backups ----------------------------------------------------------------------------------------------------

Reply DirectoryService::on(const Context& context, const directory::RecordBackup& /*backup*/, Events& /*events*/) {
  state_.last_backup = context.time;
  return Done{true};
}

void DirectoryService::skip_group_numbers() { state_.groups += kGroupsSkipped; }

std::vector<std::string> DirectoryService::found_anew(Uid self, const std::set<GroupId>& groups, ClusterId cluster) {
  std::vector<std::string> put_back;
  state_.nodes.clear();
  state_.placement.domains.clear();
  state_.placement.voters.clear();
  state_.cluster = cluster;
  state_.seats = 0;
  skip_group_numbers();
  state_.deployment = {};
  state_.file_store = {};  // The original cluster may still use its store, and a clean-up here would remove its files.
  const auto running = state_.running;
  for (const auto& id : running) {
    auto& auction = state_.auctions.at(id);
    if (groups.contains(auction.group)) {
      auction.genesis = auction.members = {self};
      auction.active = self;
      auction.active_since = {};
      auction.restored = true;
      continue;
    }
    auto& item = state_.items.at(auction.terms.item);
    item.state = ItemState::on_offer;
    put_back.push_back(item.id);
    state_.running.erase(id);
    state_.by_group.erase(auction.group);
    state_.auctions.erase(id);
  }
  std::erase_if(state_.standing, [&](const auto& entry) { return !groups.contains(entry.second.group); });
  for (auto& [name, standing] : state_.standing) {
    standing.genesis = {self};
    standing.restored = true;
  }
  std::erase_if(state_.sales,
                [&](const auto& entry) { return !entry.second.archived && !groups.contains(entry.second.group); });
  std::erase_if(state_.drafts, [&](const std::string& id) { return !state_.sales.contains(id); });
  std::erase_if(state_.sale_by_group, [&](const auto& entry) { return !state_.sales.contains(entry.second); });
  std::erase_if(state_.placement.sales, [&](const auto& one) { return !state_.sales.contains(one.sale); });
  for (auto& [id, sale] : state_.sales) {
    if (sale.archived) continue;
    sale.genesis = sale.members = {self};
    sale.restored = true;
  }
  sale_index_.reset();
  digest_ = digest_of(digest_, "founded anew");
  return put_back;
}

// ---- snapshots --------------------------------------------------------------------------------------------------

Bytes DirectoryService::snapshot() const {
  Bytes snapshot;
  append_record(snapshot, wire::encode(SnapshotHead{digest_}));
  state_.append_to(snapshot);
  return snapshot;
}

Result<void> DirectoryService::restore(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  auto state = DirectoryState::read_from(reader);
  if (!state) return tl::unexpected<Error>(state.error());
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  state_ = *std::move(state);
  ++general_changes_;
  sale_index_.reset();
  digest_ = head->digest;
  return {};
}

}  // namespace gavel
