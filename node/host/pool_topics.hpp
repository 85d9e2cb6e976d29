// Maps the audiences of the metadata group's pool to PUB/SUB topics (WIRE.md). A subscription is a prefix, and the
// publisher filters, so a node pays only for the messages that it needs.
#pragma once

#include "node/host/node_effects.hpp"

namespace gavel::host {

Topic topic_for(GroupId group, const order::Multicast& multicast, Uid sender);
/// Switches between all of the metadata group's messages and those that a quiet learner needs.
void narrow_subscription(bool quiet, NodeEffects& effects);
/// Starts or ends the subscription to every heartbeat that this node sends in the metadata group.
void subscribe_to_partner(Uid partner, bool wanted, NodeEffects& effects);

}  // namespace gavel::host
