#include "node/directory/directory_checks.hpp"

#include <algorithm>

#include "common/house/sale/terms.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/directory/directory_staff.hpp"
#include "node/directory/legacy/released_words.hpp"

namespace gavel {
namespace {

using directory::Refusal;
using directory::Refused;

/// Auctions that one node may serve at most.
constexpr std::uint32_t kMaxSlots = 4096;

Refused refused(Refusal refusal, std::string message) { return {refusal, std::move(message)}; }

std::string text_rule(const std::string& what, std::string_view text, std::size_t max) {
  return worded(
      released::kInvalidText,
      "{0} is not a valid {1}; use 1 to {2} bytes of UTF-8, without control characters or a space at either end",
      {quoted(text), what, max});
}

Objection check_prices(const directory::AddItem& add) {
  const Money most{auction::kMaxAmount, add.start_price.currency};
  if (add.start_price.currency != add.increment.currency)
    return refused(Refusal::bad_price,
                   worded(released::kMixedCurrencies,
                          "the start price is in {0}, but the increment is in {1}; use the same currency for both",
                          {add.start_price.currency.code(), add.increment.currency.code()}));
  if (add.start_price.minor < 0 || add.start_price.minor > most.minor)
    return refused(Refusal::bad_price,
                   worded(released::kInvalidStartPrice, "invalid start price {0}; it must be between 0 and {1}",
                          {format(add.start_price), format(most)}));
  if (add.increment.minor < 1 || add.increment.minor > most.minor)
    return refused(Refusal::bad_price,
                   worded(released::kInvalidIncrement, "invalid increment {0}; it must be between {1} and {2}",
                          {format(add.increment), format({1, add.increment.currency}), format(most)}));
  return {};
}

std::string seconds(Duration duration) {
  const auto millis = std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
  std::string fraction = std::to_string(millis % 1000);
  fraction.insert(0, 3 - fraction.size(), '0');
  return std::to_string(millis / 1000) + "." + fraction + " s";
}

/// The first few by name, and how many more.
std::string listed(const std::vector<std::string>& names) {
  static constexpr std::size_t kMost = 5;
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kMost); ++i) text += (i == 0 ? "" : ", ") + names[i];
  return names.size() <= kMost ? text : text + " and " + std::to_string(names.size() - kMost) + " more auctions";
}

}  // namespace

Objection check_node(const DirectoryState& state, const directory::RegisterNode& node) {
  if (!node.uid || !node.incarnation)
    return refused(Refusal::bad_node, worded(released::kZeroUid, "a node's uid and incarnation must not be 0"));
  if (!is_plain_text(node.name, 1, directory::kMaxText))
    return refused(Refusal::bad_text, text_rule("node's name", node.name, directory::kMaxText));
  if (!is_plain_text(node.version, 0, directory::kMaxText))
    return refused(Refusal::bad_text, text_rule("version", node.version, directory::kMaxText));
  for (const auto* endpoint : {&node.endpoints.pub, &node.endpoints.peer, &node.endpoints.client})
    if (!is_plain_text(*endpoint, 1, directory::kMaxText))
      return refused(Refusal::bad_text, text_rule("endpoint", *endpoint, directory::kMaxText));
  if (!node.domain.empty() && !directory::is_domain_name(node.domain))
    return refused(Refusal::bad_text, quoted(node.domain) + " is not a valid failure domain; use 1 to " +
                                          std::to_string(directory::kMaxDomainName) +
                                          " letters, digits, dots, dashes or underscores");
  if (node.slots > kMaxSlots)
    return refused(Refusal::bad_node,
                   worded(released::kTooManySlots, "an auction capacity of {0} is too high; set --slots to at most {1}",
                          {node.slots, kMaxSlots}));
  if (!state.nodes.contains(node.uid) && state.nodes.size() >= directory::kMaxNodes)
    return refused(
        Refusal::limit_exceeded,
        worded(released::kTooManyNodes, "the cluster has reached its limit of {0} nodes; remove a node first",
               {directory::kMaxNodes}));
  return {};
}

Objection check_replicas(std::uint32_t replicas) {
  if (directory::is_replica_choice(replicas)) return {};
  return refused(Refusal::limit_exceeded,
                 "invalid number of replicas (" + std::to_string(replicas) + "); use 3, 5 or 7");
}

Objection check_item(const DirectoryState& state, const directory::AddItem& add) {
  if (!add.id.empty() && !is_item_id(add.id))
    return refused(Refusal::bad_id, worded(released::kInvalidItemId,
                                           "{0} is not a valid item ID; use 1 to {1} lower-case letters and digits "
                                           "with single dashes between them, such as lot-7",
                                           {quoted(add.id), directory::kMaxItemId}));
  if (add.id == "directory" || standing_service(add.id) || state.sales.contains(add.id))
    return refused(Refusal::bad_id,
                   worded(released::kItemIdTaken,
                          "the ID {0} is already used by a sale or a built-in group; choose another ID", {add.id}));
  if (state.items.contains(add.id))
    return refused(Refusal::duplicate,
                   worded(released::kItemExists, "item {0} already exists; choose another ID", {add.id}));
  if (!is_user_text(add.title, 1, directory::kMaxText))
    return refused(Refusal::bad_text, text_rule("title", add.title, directory::kMaxText));
  if (!is_user_text(add.seller, 1, auction::kMaxName))
    return refused(Refusal::bad_text, text_rule("seller's name", add.seller, auction::kMaxName));
  return check_prices(add);
}

static Objection check_room_for_sale(const DirectoryState& state) {
  const auto kept = std::ranges::count_if(state.sales, [](const auto& entry) { return !entry.second.archived; });
  if (static_cast<std::size_t>(kept) < directory::kMaxSales) return {};
  return refused(
      Refusal::limit_exceeded,
      worded(released::kTooManySales, "the cluster has reached its limit of {0} sales; archive a settled sale first",
             {directory::kMaxSales}));
}

Objection check_sale(const DirectoryState& state, const std::string& id) {
  if (!is_item_id(id))
    return refused(Refusal::bad_id, worded(released::kInvalidSaleId,
                                           "{0} is not a valid sale ID; use 1 to {1} lower-case letters and digits "
                                           "with single dashes between them, such as winter-26",
                                           {gavel::quoted(id), directory::kMaxItemId}));
  if (state.sales.contains(id))
    return refused(
        Refusal::duplicate,
        state.sales.at(id).archived
            ? worded(released::kSaleArchived, "sale {0} already exists in the archive; choose another ID", {id})
            : worded(released::kSaleExists, "sale {0} already exists; choose another ID", {id}));
  if (id == "directory" || id == "shop" || standing_service(id) || state.items.contains(id))
    return refused(Refusal::bad_id,
                   worded(released::kSaleIdTaken,
                          "the ID {0} is already used by an item or a built-in group; choose another ID", {id}));
  if (state.sales.size() >= directory::kMaxStoredArchives)
    return refused(Refusal::limit_exceeded,
                   "the cluster has reached its limit of " + std::to_string(directory::kMaxStoredArchives) +
                       " sales, including archived ones; use another cluster for further sales");
  return check_room_for_sale(state);
}

Objection check_removal(const DirectoryState& state, const directory::RemoveNode& remove) {
  const auto node = state.nodes.find(remove.uid);
  if (node == state.nodes.end()) return refused(Refusal::unknown_node, "there is no such node");
  const std::string& name = node->second.name;
  if (node->second.life == directory::Life::up)
    return refused(
        Refusal::still_up,
        worded(released::kNodeStillUp,
               "cannot remove node {0}: it is still up; drain it, stop it, and try again when it is down", {name}));
  const auto kept = remove.shrink ? std::vector<std::string>() : seats_nobody_takes(state, remove.uid);
  if (kept.empty()) return {};
  return refused(Refusal::would_shrink,
                 worded(released::kWouldShrink,
                        "cannot remove node {0}: no other node has capacity for its replicas of {1}; add a node, wait "
                        "until an auction ends, or use --shrink to continue with fewer replicas",
                        {name, listed(kept)}));
}

Objection check_restoration(const DirectoryState& state, const directory::RestoreAuction& restore) {
  if (const auto sale = state.sales.find(restore.auction); sale != state.sales.end()) {
    const auto node = state.nodes.find(restore.uid);
    if (node == state.nodes.end() || !node->second.is_fit())
      return refused(Refusal::bad_node,
                     worded(released::kRestoreSaleOnUnfitNode,
                            "cannot restore the sale on that node; choose a node that is up and not drained"));
    const auto terms = sale::read_terms(restore.terms);
    const bool reopens = terms && terms->sale == sale->first;
    if ((sale->second.archived && !reopens) || sale->second.group != restore.former)
      return refused(Refusal::conflict,
                     worded(released::kRestoreMovedSale,
                            "cannot restore sale {0}: it is archived, or has already been restored into another group",
                            {sale->first}));
    return sale->second.archived ? check_room_for_sale(state) : Objection();
  }
  const auto known = state.auctions.find(restore.auction);
  if (known == state.auctions.end())
    return refused(Refusal::unknown_auction, "there is no auction " + quoted(restore.auction));
  const auto& auction = known->second;
  if (auction.outcome)
    return refused(Refusal::conflict,
                   worded(released::kRestoreEndedAuction,
                          "cannot restore auction {0}: it has ended, and its result is final", {auction.id}));
  if (auction.group != restore.former)
    return refused(Refusal::conflict, worded(released::kRestoreMovedAuction,
                                             "cannot restore auction {0}: it now runs in group {1}, not in group {2}; "
                                             "check whether it has already been restored",
                                             {auction.id, auction.group.value, restore.former.value}));
  const auto node = state.nodes.find(restore.uid);
  if (node == state.nodes.end()) return refused(Refusal::unknown_node, "there is no such node");
  const auto& record = node->second;
  if (!record.is_fit())
    return refused(
        Refusal::bad_node,
        worded(released::kRestoreOnUnfitNode,
               "cannot restore the auction on node {0}, which is {1}; choose a node that is up and not drained",
               {record.name, record.draining ? "draining" : words_for(record.life)}));
  const bool seated = std::binary_search(auction.members.begin(), auction.members.end(), restore.uid);
  if (!seated && record.used >= record.slots)
    return refused(Refusal::no_free_node,
                   worded(released::kRestoreOnFullNode,
                          "node {0} has no capacity for another auction; choose another node", {record.name}));
  return {};
}

End check_end(const Context& context, const directory::StartAuction& start) {
  std::int64_t length = start.duration.count();
  if (start.end && __builtin_sub_overflow(start.end->micros, context.time.micros, &length)) length = -1;
  if (Duration(length) >= directory::kMinAuction && Duration(length) <= directory::kMaxAuction)
    return {context.time + Duration(length), {}};
  const std::string found = start.end && length <= 0 ? worded(released::kEndInPast, "its end is in the past")
                                                     : seconds(Duration(std::max(length, std::int64_t{0})));
  return {{},
          refused(Refusal::bad_time, worded(released::kInvalidDuration,
                                            "invalid auction duration ({0}); it must be between {1} and {3} days",
                                            {found, seconds(directory::kMinAuction), seconds(directory::kMaxAuction),
                                             directory::kMaxAuction / std::chrono::hours(24)}))};
}

Objection check_start(const DirectoryState& state, const directory::StartAuction& start) {
  if (!is_user_text(start.starter, 0, auction::kMaxName))
    return refused(Refusal::bad_text, text_rule("starter's name", start.starter, auction::kMaxName));
  const auto item = state.items.find(start.item);
  if (item == state.items.end()) return refused(Refusal::unknown_item, "there is no item " + quoted(start.item));
  if (item->second.state == directory::ItemState::running || item->second.state == directory::ItemState::sold)
    return refused(Refusal::not_on_offer,
                   worded(released::kNotOnOffer, "cannot start the auction: item {0} is already {1}",
                          {start.item, words_for(item->second.state)}));
  return {};
}

std::uint32_t failures_survived(std::size_t members) {
  return members == 0 ? 0 : static_cast<std::uint32_t>((members - 1) / 2);
}

std::string safety_of(std::size_t members) {
  const auto survived = failures_survived(members);
  if (members == 1)
    return worded(
        released::kSafetyOfOne,
        "1 node: no fault tolerance; the auction pauses while the node is down, and is lost if its disk fails");
  if (members == 2)
    return worded(released::kSafetyOfTwo,
                  "2 nodes: every bid is on both disks, but the auction pauses while either node is down");
  if (survived == 1)
    return worded(released::kSafetyOfThree, "{0} nodes: the auction tolerates one node failure", {members});
  return worded(released::kSafetyOfMany, "{0} nodes: the auction tolerates {1} node failures", {members, survived});
}

}  // namespace gavel
