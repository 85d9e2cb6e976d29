// Gives a cluster without a file store its default one, a directory beside the first node's data. That node adopts a
// directory that a restore has left there, or creates one for the first upload, and proposes it to the metadata group.
#pragma once

#include <limits>
#include <optional>
#include <utility>

#include "common/hosting/gathered.hpp"
#include "node/gateway/request_ids.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class DefaultStore {
 public:
  /// The ID of its FileTask. It runs one at a time.
  static constexpr std::uint64_t kTask = std::numeric_limits<std::uint64_t>::max();

  DefaultStore(const host::NodeSetup& setup, host::Placement& placement, Gathered& gathered)
      : setup_(setup), placement_(placement), gathered_(gathered) {}

  /// Whether this node joined before all others that are up.
  bool is_first_node() const;
  /// Whether this node may be about to propose a store.
  bool is_pending() const { return !tried_to_adopt_ || working_ || to_propose_; }
  void create(host::NodeEffects& effects) { start(host::FileTask::Kind::create_default, effects); }
  void on_result(Bytes response);
  /// Returns the refusal of the last attempt, once. It is empty if the attempt did not fail.
  Bytes take_failure() { return std::exchange(failure_, {}); }

  bool has_work() const { return !tried_to_adopt_ || to_propose_; }
  void run(Now now, const files::Setting& setting, host::NodeEffects& effects);

 private:
  void start(host::FileTask::Kind kind, host::NodeEffects& effects);

  const host::NodeSetup& setup_;
  host::Placement& placement_;
  Gathered& gathered_;
  bool tried_to_adopt_ = false;
  bool working_ = false;
  Bytes failure_;
  std::optional<files::Location> to_propose_;  ///< Until the metadata group has a store.
  TimePoint proposed_ = kLongAgo;
};

}  // namespace gavel::gateway
