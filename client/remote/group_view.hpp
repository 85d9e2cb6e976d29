// A group as its members' reports show it: who leads, who serves it, how far each is, and how it heals.
#pragma once

#include <string>
#include <vector>

#include "client/print/names.hpp"
#include "client/remote/node_answers.hpp"

namespace gavel::cli {

/// How a line of healing() begins if no node can take over a replica.
inline constexpr const char* kNoSpareNodeStep = "no node has capacity to replace ";
/// The last line of healing() when no node reports that it is the group's leader.
inline constexpr const char* kNoLeaderStep = "waiting for a leader";

/// What that node says of its own replica of the group; null if it has none or is silent.
const wire::GroupStatus* own_word(const NodeAnswer& one, GroupId group);
/// The same, and null if it only observes.
const wire::GroupStatus* serving(const NodeAnswer& one, GroupId group);
/// What the leader says: of those who say that they lead, the one in the highest term. Null if nobody does.
const wire::GroupStatus* leaders_word(const std::vector<NodeAnswer>& nodes, GroupId group, Uid* leader = nullptr);

/// "leader", "candidate", "recovering", "follower", "learner", "unlisted" or "observer".
std::string role_of(const wire::GroupStatus& group, Uid node);

/// What is still to happen until the group's configuration is what the directory wants; empty when nothing is.
/// One line each: "moving a replica from n2 to n5: copying the data, 63 %".
std::vector<std::string> healing(const directory::Auction& auction, const wire::GroupStatus* word,
                                 const std::vector<directory::NodeRecord>& nodes);
std::vector<std::string> healing(const std::vector<Uid>& members, const wire::GroupStatus* word,
                                 const std::vector<directory::NodeRecord>& nodes);

}  // namespace gavel::cli
