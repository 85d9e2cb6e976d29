// Copies backups to machine.restic-repository, which it initializes, and prunes and checks daily.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

inline constexpr const char* kKeepResticSecrets =
    "keep the restic repository's address, password and keys away from this machine, for example in a password "
    "manager. Without them, you cannot restore the off-site copy";

/// Fails if the settings are incomplete, or restic is not installed. It does not contact the repository.
void check_restic_settings(const House& house);
/// Whether this machine has opened the repository before.
bool is_restic_set_up(const House& house);
/// Whether the backup named `latest` is not copied yet, or the daily work is due.
bool is_restic_copy_due(const House& house, const std::string& latest);
/// Runs `back_up`, whose copy then ends a conflict with another cluster in favour of this one. Fails without that copy.
void claim_restic_repository(const House& house, const std::function<void()>& back_up);
/// Clears the findings about the contents of a repository that the settings no longer name.
void clear_outdated_restic_findings(const House& house);
/// Holds the mail of all machines if the repository shows that a restored copy has replaced this house. It changes
/// nothing in the repository, and fails if that or the cluster is unreachable.
void check_for_replacement(const House& house);
/// Does the work that is due. Hold the lock of the backups.
void copy_with_restic(const House& house, const std::string& latest);

}  // namespace gavel::serve
