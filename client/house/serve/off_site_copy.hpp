// Copies the latest backup with restic and with machine.backup-command, whichever machine took that backup. Each of the
// two is retried until it succeeds.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

bool has_off_site_copy(const House& house);
/// Whether a copy has work to do, and the delay after its failed attempt is over.
bool is_off_site_copy_due(const House& house, WallTime now);
/// Runs the copies that are due, or all after a new backup, and updates their findings. Hold the lock of the backups.
/// Returns false if it cannot record an outcome, so that the copy stays due.
bool copy_off_site(const House& house, bool has_new_backup);
/// Ends the delays, because a restart usually follows a correction.
void resume_off_site_copy(const House& house);

}  // namespace gavel::serve
