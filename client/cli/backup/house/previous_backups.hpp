// The earlier backups that keep their files in a folder. They spare a new backup from reading unchanged files.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::cli {

/// Each file is verified once in this time. With daily backups, damage is then found within a month.
inline constexpr Duration kFileCheckCycle = 28 * 24h;

/// Whether the file's turn falls after `since` and no later than `now`. Its hash decides its place in the cycle.
bool is_file_check_due(const files::Hash& hash, WallTime since, WallTime now);

class PreviousBackups {
 public:
  explicit PreviousBackups(std::vector<std::string> backups);

  /// Makes every file due in this backup.
  void check_all() { checked_ = {}; }

  /// Whether the latest backup's copy can stand in for the store's file without being read. That requires that both
  /// have this size, that neither was written since, and that the file's turn has not come.
  bool is_unchanged(const files::Hash& hash, std::uint64_t size, WallTime written) const;
  /// Links the latest backup's copy into the new `backup`. Returns false if it cannot.
  bool link_unchanged(const std::string& backup, const files::Hash& hash) const;

  std::set<files::Hash> hashes() const;
  std::optional<Bytes> intact_copy(const files::Hash& hash) const;
  /// Replaces and reports each copy that differs from `contents`. Returns the path of an intact copy, or nothing.
  std::optional<std::string> repair_copies(const files::Hash& hash, BytesView contents);
  /// Verifies a file that the new backup lacks, if its turn has come.
  void check_if_due(const files::Hash& hash);
  /// Makes the next backup verify this file too, so that its damage stays reported.
  void check_again(const files::Hash& hash) { still_damaged_.insert(hash); }

  /// Records in the new `backup` how far the rotation has come. Unless `is_complete`, the next one repeats this share.
  void record_check(const std::string& backup, bool is_complete) const;

 private:
  bool is_due(const files::Hash& hash) const;

  std::vector<std::string> backups_;
  WallTime started_;
  std::string latest_;  ///< Empty if no backup can be trusted.
  WallTime checked_;    ///< When `latest_` compared its files with the store.
  WallTime finished_;   ///< When `latest_` was written, by the clock of its file system.
  std::set<files::Hash> damaged_before_;
  std::set<files::Hash> still_damaged_;
};

}  // namespace gavel::cli
