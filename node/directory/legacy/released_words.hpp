// The texts of version 1.0.0, which replicas must produce below feature level 3 (see common/text/wording.hpp).
// Never edit them: replica digests depend on every byte.
#pragma once

namespace gavel::released {

constexpr auto kInvalidText = "{0} is no {1}: 1 to {2} bytes of UTF-8, no control characters, no space at either end";
constexpr auto kMixedCurrencies = "the start price is in {0}, the increment in {1}; one currency for both";
constexpr auto kInvalidStartPrice = "a start price of {0}: from 0 to {1} is right";
constexpr auto kInvalidIncrement = "an increment of {0}: from {1} to {2} is right";
constexpr auto kZeroUid = "a node has a uid and an incarnation, not 0";
constexpr auto kTooManySlots = "{0} slots: at most {1}";
constexpr auto kTooManyNodes = "the cluster has {0} nodes, more it does not take";
constexpr auto kInvalidItemId =
    "{0} is no item id: 1 to {1} lower-case letters, digits and single dashes within, e.g. lot-7";
constexpr auto kItemIdTaken = "a group of the house is called {0} already: choose another id";
constexpr auto kItemExists = "there is an item {0} already";
constexpr auto kInvalidSaleId =
    "{0} is no id of a sale: 1 to {1} lower-case letters, digits and single dashes within, e.g. winter-26";
constexpr auto kSaleArchived = "there is a sale {0} in the archive";
constexpr auto kSaleExists = "there is a sale {0} already";
constexpr auto kSaleIdTaken = "an item or a group is called {0} already: choose another id";
constexpr auto kTooManySales = "a cluster keeps {0} sales at most: archive one that is settled";
constexpr auto kNodeStillUp = "node {0} is up: drain it, stop it, and remove it when it is down";
constexpr auto kWouldShrink =
    "no other node has a slot free for the seat of {0} in {1}: add a node, or wait until an auction ends; or say that "
    "they may go on with fewer members (--shrink)";
constexpr auto kRestoreSaleOnUnfitNode = "a node that is up and not drained takes a sale";
constexpr auto kRestoreMovedSale = "sale {0} is archived, or has another group by now";
constexpr auto kRestoreEndedAuction = "auction {0} has ended, and that is final";
constexpr auto kRestoreMovedAuction = "auction {0} runs in group {1}, not in group {2} (any more)";
constexpr auto kRestoreOnUnfitNode = "node {0} is {1}: a node that is up takes an auction";
constexpr auto kRestoreOnFullNode = "node {0} has no slot free";
constexpr auto kEndInPast = "an end that is past";
constexpr auto kInvalidDuration = "an auction of {0}: from {1} to {2} is right";
constexpr auto kNotOnOffer = "item {0} is {1}, not on offer";
constexpr auto kSafetyOfOne =
    "1 node: no failure is survived; while it is down the auction stands still, and with its disk the auction is lost";
constexpr auto kSafetyOfTwo =
    "2 nodes: no failure is survived without a pause; every bid is on both disks, and while either is down the auction "
    "stands still";
constexpr auto kSafetyOfThree = "{0} nodes: one failure is survived without a pause";
constexpr auto kSafetyOfMany = "{0} nodes: {1} failures are survived without a pause";
constexpr auto kNotForClients =
    "only nodes tell the directory this: clients may add items, start auctions and open services";
constexpr auto kTooManyItems = "the catalogue has {0} items that are not sold, more it does not take";
constexpr auto kNoCapacity = "no living node has a free slot for an auction; wait until one ends, or add a node";
constexpr auto kTooManyAuctions = "the directory keeps {0} auctions, more it does not take";
constexpr auto kConflictingResult = "auction {0} ended otherwise, and that is final";
constexpr auto kNeverAReplica = "that node never served auction {0}";
constexpr auto kNoNodeForSale = "no node is up and not drained that could serve a sale";
constexpr auto kUnknownBuiltInGroup = "there is no standing service {0}";
constexpr auto kNoNodeForGroup = "no node is up and not drained that could serve {0}";
constexpr auto kInvalidClusterLimit = "a limit is 0 (none) to {0}";
constexpr auto kInvalidZone = "that is no name of a time zone";
constexpr auto kMalformedMetadataCommand = "not a command to the directory: {0}";

}  // namespace gavel::released
