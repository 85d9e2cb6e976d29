// Tells the operator what a restore brings back, and what it does not.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// Logs the backup's path and age.
void report_chosen_backup(const fs::path& backup);
/// A restore keeps the settings and the key that the folder already has. This logs how they differ from the backup's,
/// apart from the settings in `chosen`. It logs no value, because values may be secret.
void report_kept_settings(const House& house, const fs::path& backup, const Words& chosen);
void report_kept_key(const House& house, const fs::path& backup);

}  // namespace gavel::serve
