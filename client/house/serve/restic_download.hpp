// Downloads a backup from the repository that restic's environment variables name. It writes nothing there.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

/// After --restore, it precedes a snapshot's ID.
inline constexpr std::string_view kResticPrefix = "restic:";
inline constexpr const char* kLatestResticBackup = "restic:latest";
inline constexpr const char* kDownloadFolder = "downloaded";

bool environment_names_repository();
/// `source` starts with kResticPrefix. Returns a place for find_backup(). It removes restic's variables from this
/// process, so that the house's programs do not inherit them.
fs::path download_backup(const House& house, const std::string& source);
/// Call it after the restore. The settings and the key stay, because the log tells the operator to copy from them.
void discard_downloaded_data(const House& house);

}  // namespace gavel::serve
