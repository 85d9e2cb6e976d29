// What a stopped node held, read from its data directory instead of asked of the cluster: history, verify and backup
// with --data-dir. Its log does not say what of its end was committed, so all of it is taken, and how much that is
// said.
#pragma once

#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "client/cli/backup/archive_file.hpp"
#include "client/print/output.hpp"
#include "common/order/state_file.hpp"

namespace gavel::cli {

/// A temporary directory within another one.
struct Scratch : store::TemporaryDirectory {
  /// Throws Failure{internal}.
  explicit Scratch(const std::string& within) : TemporaryDirectory(scratch_in(within)) {}
};

using DatabaseCopies = std::map<GroupId, std::shared_ptr<const order::StateCopy>>;

struct Survivor {
  std::string directory;
  std::unique_ptr<Scratch> scratch;  ///< where the node's databases were copied to; null: they were left out
  DatabaseCopies databases;
  wire::Archive archive;              ///< every group whose state is there
  std::vector<UnpackedGroup> groups;  ///< the same, taken apart
  std::map<GroupId, Slot> committed;
  std::map<GroupId, std::string> unread;  ///< why a group is not among them
  std::set<GroupId> corrupt;  ///< The unread groups that cannot be read, as opposed to those that never arrived.
  std::string copy_failure;   ///< Why a database could not be copied to `scratch`. This is no sign of corruption.

  const UnpackedGroup* directory_group() const;
  /// Returns the reason why this group is not in `groups`.
  std::string why_missing(GroupId group) const;
  /// Auctions that ran, as the node's directory has it, and are not among the groups: each with why, and who has it.
  std::map<std::string, std::string> missing_auctions() const;
  /// The id of the auction that is meant, of those that the node knew; otherwise what was typed.
  std::string auction_called(const std::string& typed) const;
  /// Accepted bids of which the log does not prove that they were committed.
  std::size_t unsure_bids(const UnpackedGroup& group) const;
};

/// `scratch`: where there is room for copies of its databases, to which its log is applied; empty: they are left out.
/// Throws Failure: usage if a node runs on it, not_found if it is none, internal if it is damaged.
Survivor read_survivor(const std::string& directory, const std::string& scratch = {});

/// A row a group, with what is certain of it.
Section section_of(const Survivor& survivor);
/// What an auction's last bids are worth, as a sentence.
std::string doubt_about(const Survivor& survivor, const UnpackedGroup& auction);
/// The same for all that is in a section.
std::string doubt();

/// Says of each group whether it holds. Throws Failure{internal} if one does not.
void verify_survivor(Output output, const std::string& directory);

}  // namespace gavel::cli
