#include "client/remote/replica_history.hpp"

#include "common/bus/clock.hpp"
#include "common/wire/services/auction_chain.hpp"

namespace gavel::cli {
namespace {

/// How the auction stands at the node, once that has applied everything up to `at_least` or the time is over.
ClusterResult<Told<auction::Summary>> ask_until(Connection& connection, GroupId group, Slot at_least,
                                                TimePoint deadline) {
  for (;;) {
    auto outcome = connection.local(group, wire::encode_as<auction::Question>(auction::AskShow{}));
    if (auto error = error_in(outcome)) return fail(*error);
    const wire::Decoded<auction::Answer> answer(outcome.body);
    const auto* summary = answer.get_if<auction::Summary>();
    if (summary == nullptr)
      return fail(ErrorKind::internal, answer ? unexpected_response(outcome.gateway_name)
                                              : undecodable_response(outcome.gateway_name, answer.error()));
    if (outcome.slot >= at_least || bus::steady_now() >= deadline)
      return Told<auction::Summary>{*summary, std::move(outcome)};
    connection.turn(bus::steady_now() + 20ms);
  }
}

}  // namespace

ReplicaHistory ask_history(const Settings& settings, const directory::NodeRecord& node,
                           const directory::Auction& auction, Slot at_least) {
  ReplicaHistory replica;
  Connection connection(settings_for_one_node(settings), node.endpoints.client);
  auto told = ask_until(connection, auction.group, at_least, bus::steady_now() + settings.timeout);
  if (!told) {
    replica.trouble = std::move(told.error());
    return replica;
  }
  replica.applied = told->outcome.slot;
  replica.outcome = std::move(told->value.outcome);
  auto bids = local_history(connection, auction.group);
  if (!bids) {
    replica.trouble = std::move(bids.error());
    return replica;
  }
  replica.bids = std::move(bids->value);
  const auto chain = auction::verify_chain(auction.terms, replica.bids, replica.outcome);
  if (replica.applied < at_least)
    replica.trouble = {ErrorKind::unavailable,
                       "the replica is behind: it has not applied log index " + std::to_string(at_least.value)};
  else if (!chain)
    replica.trouble = {ErrorKind::internal, chain.error().message};
  replica.corrupt = replica.applied >= at_least && !chain;
  return replica;
}

}  // namespace gavel::cli
