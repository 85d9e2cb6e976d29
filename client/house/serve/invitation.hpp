// The secret file with which another machine joins a house.
#pragma once

#include "client/house/serve/house.hpp"

namespace gavel::serve {

struct Invitation {
  std::string cluster_key;  ///< The text of the key file.
  Words nodes;              ///< HOST:PORT
  Config config;
  Words omitted = {};  ///< The names of the inviting machine's own settings. They are not in the file.
};

/// Reads the nodes from the running house. require_store_for_machines() explains `store_is_shared`.
Invitation invite_to(const House& house, bool store_is_shared);
void write_invitation(const fs::path& file, const Invitation& invitation);
Invitation read_invitation(const fs::path& file);

}  // namespace gavel::serve
