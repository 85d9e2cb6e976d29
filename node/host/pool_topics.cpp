#include "node/host/pool_topics.hpp"

#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

Topic pool_topic(order::Lane lane) { return topic_of(kDirectoryGroup, lane) + '*' + static_cast<char>(lane); }

/// The node's ID is encoded like a group's.
Topic sender_topic(GroupId group, Uid sender) {
  return topic_of(group, order::Lane::beat) + '@' + topic_of(GroupId{sender.value}, order::Lane::beat);
}

}  // namespace

Topic topic_for(GroupId group, const order::Multicast& multicast, Uid sender) {
  switch (multicast.audience) {
    case order::Audience::pool:
      return pool_topic(multicast.lane);
    case order::Audience::voters:
      return sender_topic(group, sender);
    case order::Audience::partners:
      return sender_topic({}, sender);  // The voters subscribe to everything that starts with the group's ID.
    case order::Audience::group:
      break;
  }
  return topic_of(group, multicast.lane);
}

void narrow_subscription(bool quiet, NodeEffects& effects) {
  using order::Lane;
  if (cluster::broken(cluster::Mistake::spares_receive_all)) return;
  // The new subscription starts before the old one ends, so that no message is lost.
  if (!quiet) effects.subscriptions.push_back({topic_prefix(kDirectoryGroup), true});
  for (const Lane lane : {Lane::batch, Lane::order})
    effects.subscriptions.push_back({topic_of(kDirectoryGroup, lane), quiet});
  for (const Lane lane : {Lane::ack, Lane::beat}) effects.subscriptions.push_back({pool_topic(lane), quiet});
  if (quiet) effects.subscriptions.push_back({topic_prefix(kDirectoryGroup), false});
}

void subscribe_to_partner(Uid partner, bool wanted, NodeEffects& effects) {
  for (const GroupId group : {kDirectoryGroup, GroupId{}})
    effects.subscriptions.push_back({sender_topic(group, partner), wanted});
}

}  // namespace gavel::host
