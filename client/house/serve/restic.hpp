// Runs restic 0.14 or later. Each snapshot that Gavel writes contains one backup.
#pragma once

#include "client/house/serve/restic_snapshots.hpp"

namespace gavel::serve {

/// Failures never quote restic's output or the repository, which may contain a password. The log has the output.
struct Restic {
  Words environment;    ///< NAME=VALUE. It names the repository, the password and the keys.
  Words options = {};   ///< For every command.
  Duration limit = {};  ///< For each command. Zero is no limit.

  /// Runs a command, in `folder` if there is one.
  void run(const Words& arguments, const fs::path& folder = {}) const;
  /// Call it before any other command, because it gives up after a minute, and those may retry for 15. Returns false if
  /// restic finds no repository. With `may_be_new`, that error is not logged.
  bool open(bool may_be_new = false) const;
  ResticSnapshots snapshots() const;
};

}  // namespace gavel::serve
