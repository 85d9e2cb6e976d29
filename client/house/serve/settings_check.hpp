// Finds out whether a house would start with its settings. It binds no port and opens no data, so the house may be
// running.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

struct SettingsProblem {
  std::string section;  ///< Of house.toml, such as "mail".
  std::string text;
};

/// Fails if the site would listen on a network without HTTPS, and this process was not told to allow that. gavel-web
/// would refuse too, but only after the node has started, and in terms of its own options.
Result<void> check_site_encryption(const House& house);
/// Runs each program's own validation, and checks each folder, as the user who will use it.
std::vector<SettingsProblem> check_settings(const House& house);
/// Names a plaintext site, the paths that the packaged service cannot use, the folders that do not exist, and the ports
/// that another program uses.
Words settings_warnings(const House& house, bool is_running);

/// Begins the name of the check's temporary folder in the house.
inline constexpr std::string_view kCheckFolderPrefix = ".check-";

}  // namespace gavel::serve
