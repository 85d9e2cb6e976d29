// The folder of a house. No stored path points into it, except the file store's, which the agent corrects after a move.
#pragma once

#include "client/house/serve/config.hpp"
#include "client/print/settings.hpp"
#include "common/keys/key.hpp"

namespace gavel::serve {

struct House {
  fs::path root;
  Config config = {};
  std::string run_folder = "run";
  bool allow_plaintext = false;  ///< From the command line. It is not saved.

  // Only the user who starts gavel serve can read these.
  fs::path settings_file() const { return root / "house.toml"; }
  fs::path keys() const { return root / "keys"; }
  /// The nodes through which this machine joined, one on each line.
  fs::path peers_file() const { return root / "peers"; }
  /// Exists until the cluster has been created. It contains the path of the backup to restore, if there is one.
  fs::path bootstrap_file() const { return root / "bootstrap"; }

  /// Has a copy of each secret for the one user who needs it. Every start rewrites it.
  fs::path run() const { return root / run_folder; }

  // These belong to the node's user.
  fs::path data() const { return root / "data"; }
  fs::path node_data() const { return data() / "node"; }
  fs::path backups() const { return root / config["backups.folder"]; }

  /// The node writes its card once its first state is durable.
  bool node_has_started() const { return fs::exists(node_data() / "node.json"); }
  bool has_secret(const char* name) const { return fs::exists(keys() / name); }
  Words peers() const;
  /// The user for "node", "web", "mail" or "caddy". Nothing if all programs run as the current user.
  std::optional<User> user(const std::string& role) const;

  /// These two read from run().
  keys::Key cluster_key() const;
  cli::Settings operator_settings() const;
};

/// The house with the settings of its latest start, for the agent and for commands beside a running gavel serve.
House started_house(const std::string& folder);

}  // namespace gavel::serve
