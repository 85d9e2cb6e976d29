#include "node/host/listed_group.hpp"

#include <algorithm>
#include <utility>

#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

using cluster::broken;
using cluster::Mistake;

bool contains(const std::vector<Uid>& uids, Uid uid) { return std::binary_search(uids.begin(), uids.end(), uid); }

ListedGroup listed(const DirectoryService& directory, const directory::Auction& auction) {
  ListedGroup out;
  out.group = auction.group;
  out.service = ServiceKind::auction;
  out.title = auction.id;
  out.terms = wire::encode(auction.terms);
  out.founders = auction.genesis;
  out.members = auction.members;
  out.begins = auction.terms.start;
  out.order = auction.order;
  out.level = directory.state().level_of_new(auction.group);
  out.restored = auction.restored;
  if (auction.outcome) out.ended = auction.outcome->closed_at;
  out.recent = !auction.outcome || directory.state().is_recent(auction);
  out.led_since = auction.active_since;
  return out;
}

ListedGroup listed(const DirectoryService& directory, const directory::StandingGroup& standing) {
  ListedGroup out;
  out.group = standing.group;
  out.service = standing.service;
  out.title = standing.name;
  out.founders = standing.genesis;
  out.members = directory.voters_wanted();
  out.order = standing.order;
  out.level = directory.state().level_of_new(standing.group);
  out.standing = true;
  out.restored = standing.restored;
  return out;
}

ListedGroup listed(const DirectoryService& directory, const directory::Sale& sale) {
  ListedGroup out;
  out.group = sale.group;
  out.service = ServiceKind::sale;
  out.title = sale.id;
  out.terms = sale.terms;
  out.founders = sale.genesis;
  out.members = sale.members;
  out.begins = sale.added;
  out.level = directory.state().level_of_new(sale.group);
  out.restored = sale.restored;
  out.ended = sale.archived;
  return out;
}

bool is_founded_late_by(const directory::Auction& auction, Uid uid) {
  return contains(auction.genesis, uid) &&
         !(broken(Mistake::late_founder_stays_away) && !contains(auction.members, uid));
}

}  // namespace

bool ListedGroup::is_founded_by(Uid uid) const { return contains(founders, uid); }

bool ListedGroup::belongs_to(Uid uid) const { return !ended && (contains(members, uid) || contains(founders, uid)); }

std::optional<ListedGroup> listed_group(const DirectoryService& directory, GroupId group) {
  if (const auto* standing = directory.standing_of(group)) return listed(directory, *standing);
  if (const auto* auction = directory.auction_of(group)) return listed(directory, *auction);
  if (const auto* sale = sale_of(directory.state(), group)) return listed(directory, *sale);
  return {};
}

std::optional<ListedGroup> listed_group(const DirectoryService& directory, const std::string& title) {
  const auto auction = directory.auctions().find(title);
  if (auction != directory.auctions().end()) return listed(directory, auction->second);
  const auto standing = directory.state().standing.find(title);
  if (standing != directory.state().standing.end()) return listed(directory, standing->second);
  const auto sale = directory.state().sales.find(title);
  if (sale != directory.state().sales.end()) return listed(directory, sale->second);
  return {};
}

std::vector<GroupId> groups_of(const DirectoryService& directory, Uid uid) {
  std::vector<GroupId> out;
  for (const auto& id : directory.running()) {
    const auto& auction = directory.auctions().at(id);
    if (contains(auction.members, uid) || is_founded_late_by(auction, uid)) out.push_back(auction.group);
  }
  for (const auto& [id, sale] : directory.state().sales)
    if (!sale.archived && (contains(sale.members, uid) || contains(sale.genesis, uid))) out.push_back(sale.group);
  const auto& standing = directory.state().standing;
  const bool votes = !standing.empty() && contains(directory.voters_wanted(), uid);
  for (const auto& [name, group] : standing)
    if (votes || contains(group.genesis, uid)) out.push_back(group.group);
  return out;
}

bool is_given_up(const DirectoryService& directory, GroupId group) {
  return group != kDirectoryGroup && group.value <= directory.state().groups && !directory.auction_of(group) &&
         !directory.standing_of(group) && !sale_of(directory.state(), group);
}

bool anything_ends(const DirectoryService& directory) {
  return !directory.running().empty() ||
         std::ranges::any_of(directory.state().sales, [](const auto& entry) { return !entry.second.archived; });
}

directory::Command leadership(const ListedGroup& listed, Uid leader, Slot since) {
  return directory::AuctionLed{listed.title, leader, since, listed.group};
}

}  // namespace gavel::host
