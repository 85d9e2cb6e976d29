// A cluster of a few nodes in a small world, and what its users do.
#pragma once

#include <algorithm>
#include <catch2/catch.hpp>
#include <functional>
#include <string>
#include <vector>

#include "tests/unit/node/host/host_small_world.hpp"

namespace gavel::host {

bool all_are_voters(SmallWorld& world, std::vector<std::uint64_t> uids);

/// So many nodes, all voters of the directory and all registered.
void found(SmallWorld& world, std::uint64_t nodes, const std::function<void(NodeSetup&)>& change = {});
inline void found_three(SmallWorld& world) { found(world, 3); }
/// A cluster of three nodes from `first` on, which find each other by their addresses alone.
void found_apart(SmallWorld& world, std::uint64_t first);

wire::Call command(GroupId group, SessionId session, std::uint64_t number, Bytes body);

wire::Call asking(GroupId group, wire::CallKind kind, Bytes body);

Bytes bid_of(std::int64_t amount);

/// Puts an item on offer and starts its auction, through the gateway of this node.
directory::Auction start_auction(SmallWorld& world, std::uint64_t uid, Duration length, std::string item = "lot-7");

auction::BidReply verdict_of(const wire::Answer& answer);

/// The directory's record of an auction, as that node has it.
const directory::Auction& record_of(SmallWorld& world, std::uint64_t uid, GroupId group);

}  // namespace gavel::host
