// Opens the folder of a house, and fills it on the first run: as a new house, from an invitation or from a backup.
#pragma once

#include "client/serve/house.hpp"

namespace gavel::serve {

struct Opening {
  std::string folder;
  std::vector<std::pair<std::string, std::string>> settings;  ///< To be saved in house.toml.
  std::string invitation;
  bool restore = false;
  std::string backup;  ///< Empty for the house's own backups.
};

struct OpenHouse {
  House house;
  Descriptor lock;  ///< Empty if another gavel serve runs the house. Only its settings have been changed then.
};

/// Unless `may_be_running`, fails if another gavel serve uses the folder.
OpenHouse open_house(const Opening& opening, bool may_be_running);

}  // namespace gavel::serve
