// Runs restic 0.14 or later. Each snapshot that Gavel writes contains one backup.
#pragma once

#include "client/serve/restic_snapshots.hpp"

namespace gavel::serve {

/// Failures never quote restic's output or the repository, which may contain a password. The log has the output.
struct Restic {
  Words environment;    ///< NAME=VALUE. It names the repository, the password and the keys.
  Words options = {};   ///< For every command.
  Duration limit = {};  ///< For each command. Zero is no limit.

  /// Runs a command, in `folder` if there is one.
  void run(const Words& arguments, const fs::path& folder = {}) const;
  /// Returns nothing if restic finds no repository. With `may_be_new`, that error is not logged.
  std::optional<ResticSnapshots> snapshots(bool may_be_new = false) const;
};

}  // namespace gavel::serve
