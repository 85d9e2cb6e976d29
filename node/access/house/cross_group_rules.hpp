// The rules for a command to one group that depend on the state of another. The gateway reads that state, and then
// completes or refuses the command, so that the outcome is the same for every client. An effect on another group is a
// job of the outbox instead.
#pragma once

#include <cstdint>

#include "node/access/house/party_attribution.hpp"
#include "node/directory/directory_state.hpp"

namespace gavel::access {

/// Whether a rule applies to this command. It is cheap for a bid that a bidder places.
bool has_cross_group_rule(std::uint64_t kind, BytesView body, const customers::SessionNow* log_in,
                          const directory::HouseRules& rules);

enum class IfSaleIsSilent : std::uint8_t { wait, proceed };

struct OtherGroups {
  const DirectoryState& metadata;
  PartyLookup recent;  ///< May read this node's replica.
  PartyLookup latest;  ///< A linearizable read.
  SaleLookup in_sale;
  /// Has an open sale pass its latest results to the ledger. Returns false while the command must wait for that.
  std::function<bool(GroupId sale, IfSaleIsSilent)> pass_results;
  Level level = kLevel;  ///< The cluster's.
};

/// For a command to `group`. Call it after identify_parties().
Identification apply_cross_group_rules(Bytes& body, GroupId group, const OtherGroups& others);

}  // namespace gavel::access
