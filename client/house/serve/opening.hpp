// Opens the folder of a house, and fills it on the first run: as a new house, from an invitation or from a backup.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

struct Opening {
  std::string folder;
  std::vector<std::pair<std::string, std::string>> settings;  ///< To be saved in house.toml.
  std::string invitation;
  bool restore = false;
  std::string backup;     ///< A path or restic:ID. Empty for the house's own backups, or else restic's latest.
  bool check = false;     ///< The house will not be started, so it may be running.
  bool rehearse = false;  ///< The restore uses default settings, so that it reaches nothing of the real house.
  bool allow_plaintext = false;
  bool trust_clock = false;
};

struct OpenHouse {
  House house;
  Descriptor lock;  ///< Empty if another gavel serve runs the house. Only its settings have been changed then.
};

/// Unless `opening.check`, fails if another gavel serve uses the folder.
OpenHouse open_house(const Opening& opening);

}  // namespace gavel::serve
