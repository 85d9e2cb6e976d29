// Applies the settings under [files].
//
// Each machine applies a value of files.store only once. Machines with different values therefore do not compete, and
// a restart does not undo an operator's switch away from a lost store.
#pragma once

#include "client/house/serve/house.hpp"
#include "client/house/serve/supervisor.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::serve {

/// The name of the child process.
inline constexpr const char* kStoreMoveJob = "files";

/// The contents of the node's file for --s3-credentials. Empty if the settings have no access key.
std::string s3_credentials(const Config& config);

/// Throws Failure{rejected} while the store is a folder on this machine's disk. With `store_is_shared`, the operator
/// confirms that the other machines mount that folder. The default store is always refused.
void require_store_for_machines(const House& house, cli::Cluster& cluster, bool store_is_shared);

class StoreMove {
 public:
  StoreMove(const House& house, cli::Cluster& cluster, Supervisor& supervisor)
      : house_(house), cluster_(cluster), supervisor_(supervisor) {}

  /// Starts the move when it is due. One machine `goes_first`, so that two do not set up the store concurrently.
  void turn(bool goes_first);

 private:
  bool is_needed();
  Duration delay_of_this_machine();
  void start();

  const House& house_;
  cli::Cluster& cluster_;
  Supervisor& supervisor_;
  TimePoint check_at_ = kLongAgo;
  TimePoint own_turn_at_ = kNever;
  TimePoint retry_at_ = kLongAgo;
  Duration retry_delay_{};
};

}  // namespace gavel::serve
