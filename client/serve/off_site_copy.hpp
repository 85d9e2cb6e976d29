// Runs machine.backup-command until it has succeeded for the latest backup, whichever machine took that backup.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

/// Whether the latest backup is not copied yet, and the delay after a failed attempt is over.
bool is_off_site_copy_due(const House& house, WallTime now);
/// Copies the latest backup, and updates the finding. Hold the lock of the backups. Returns false if it cannot record
/// the outcome, so that the copy stays due.
bool copy_off_site(const House& house);
/// Ends the delay, because a restart usually follows a correction.
void resume_off_site_copy(const House& house);

}  // namespace gavel::serve
