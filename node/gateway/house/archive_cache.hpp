// Serves the reads of archived sales whose replicas have retired. A worker thread loads a sale into its usual state
// machine, which applies the same privacy rules as a replica. Sales stay loaded while they are in use and fit a
// budget of memory.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <vector>

#include "node/host/archive_task.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class ArchiveCache {
 public:
  /// The memory for the loaded sales. It has room for 100 sales of 500 lots.
  static constexpr std::size_t kMaxBytes = std::size_t{192} << 20U;

  /// A call in `Calls` that waits for its sale.
  struct Read {
    order::SubmitId id;
    wire::Call call;
    bool may_forward = false;  ///< Other nodes are asked if this one cannot load the sale.
    TimePoint since = {};
  };
  struct Finished {
    Read read;
    std::optional<order::Answered> answer = {};  ///< Absent if this node cannot load the sale.
  };
  struct Found {
    const host::OpenedArchive* archive = nullptr;
    bool failed = false;  ///< If neither is set, the sale is being loaded.
  };

  ArchiveCache(const host::NodeSetup& setup, const host::Placement& placement) : setup_(setup), placement_(placement) {}

  /// Null unless the group is that of an archived sale, and the cluster's feature level lets nodes read archives.
  const directory::Sale* archived_sale(GroupId group) const;
  /// The photograph on the sale's card, or null. A list of sales shows it without loading them.
  const Photo* cover_of(GroupId group) const;
  /// Starts to load the sale if that is necessary.
  Found find(TimePoint at, GroupId group, host::NodeEffects& effects);

  bool has_room() const { return waiting_.size() < kMaxWaiting; }
  /// Returns nothing if the read must wait. It then comes back from run().
  std::optional<Finished> take(Read read, host::NodeEffects& effects);
  /// Returns false if the result belongs to another part of the gateway.
  bool on_result(TimePoint at, const host::FileResult& result, host::NodeEffects& effects);
  /// Call it after each result, and now and then.
  std::vector<Finished> run(TimePoint at, host::NodeEffects& effects);

 private:
  static constexpr std::size_t kMaxLoads = 2;  ///< This leaves worker threads for photographs.
  static constexpr std::size_t kMaxWaiting = 1'024;
  static constexpr Duration kKeepUnused = 60s;
  static constexpr Duration kKeepFailure = 2s;
  static constexpr Duration kMaxWait = 30s;
  /// The ID of a FileTask is this bit plus the group.
  static constexpr std::uint64_t kTaskBit = std::uint64_t{1} << 62U;

  struct Entry {
    std::shared_ptr<const host::OpenedArchive> archive = {};  ///< Null while it loads, and after a failure.
    TimePoint expires = kNever;                               ///< kNever while it loads.
  };

  /// Moves from `read` if it returns a value.
  std::optional<Finished> try_read(TimePoint at, Read& read, host::NodeEffects& effects);
  Bytes answer_from_card(const wire::Call& call) const;
  void make_room(std::size_t bytes);

  const host::NodeSetup& setup_;
  const host::Placement& placement_;
  std::map<GroupId, Entry> entries_;
  std::size_t loads_ = 0;
  std::vector<Read> waiting_;
};

}  // namespace gavel::gateway
