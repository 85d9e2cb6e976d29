// Moves a guest's access when staff replace a verified e-mail address. The reader of the old mailbox may have accepted
// an invitation, and a new address alone ends none of their logins.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/office/people/person_import.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::staff {

/// Only a guest is unlinked. Staff need their accounts, and a consignor can get no new invitation.
enum class AccountHolder : std::uint8_t { guest, staff, consignor };
std::string_view name_of_holder(AccountHolder holder);

/// A person whose account has a generated name, and whose verified address is about to be replaced or removed.
struct ChangedAddress {
  people::Person person = {};  ///< Before the change.
  AccountHolder holder = AccountHolder::guest;
  bool has_new_address = true;
};

/// Lists the people whom these changes concern. Telling the holders apart needs an admin's login and every sale. If
/// that fails, the call fails with `will_unlink` or `needs_upgrade`, and otherwise lists the people as guests.
cli::ClusterResult<std::vector<ChangedAddress>> find_changed_addresses(cli::Cluster& cluster,
                                                                       const std::vector<people::Put>& changes,
                                                                       bool will_unlink);

/// The same for an import. With `will_unlink`, it marks the guests' lines.
cli::ClusterResult<std::vector<ChangedAddress>> plan_changed_addresses(cli::Cluster& cluster, office::PeoplePlan& plan,
                                                                       bool will_unlink);

/// Answers the doubt about an old address's access. Call it only after the user has decided who stays linked.
void accept_old_access(cli::Cluster& cluster);

/// Says who keeps access to the record, and why. It advises no remedy.
Phrase describe_old_access(const ChangedAddress& changed);
/// Says how the person logs in if the account stays linked. A guest's password may be a random one that was discarded,
/// and Gavel cannot tell, so the advice to unlink has a condition.
Phrase describe_kept_login(const ChangedAddress& changed);

struct UnlinkingChange {
  std::string account = {};
  people::Put change = {};  ///< Its revision must be that of the record with this account.
};
/// Unlinks the accounts, and then saves the changes. In this order, an old account never sees the new address, and an
/// interruption leaves it without access.
cli::ClusterResult<void> unlink_and_save(cli::Cluster& cluster, const std::vector<UnlinkingChange>& changes);

/// Invites the person to the newest published sale in which they have a paddle. Accepting gives them all their paddles.
/// Returns that sale's ID, or an empty text if the person cannot be invited.
cli::ClusterResult<std::string> invite_to_latest_sale(cli::Cluster& cluster, people::PersonId id);

}  // namespace gavel::staff
