// The gateway's part in the file store. It checks what a file belongs to, issues receipts and permits, and
// hands the work on the store to other threads as FileTasks. No request to a group ever waits for it.
#pragma once

#include <map>
#include <optional>

#include "common/hosting/gathered.hpp"
#include "common/wire/stored_file.hpp"
#include "node/gateway/clients.hpp"
#include "node/gateway/guard.hpp"
#include "node/gateway/house/archive_cache.hpp"
#include "node/gateway/house/default_store.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class FileRequests {
 public:
  /// Tasks in progress and results that wait to be fetched. This also bounds the process's queue.
  static constexpr std::size_t kMaxTasks = 64;
  static constexpr std::size_t kMaxTasksOfClient = 8;

  FileRequests(const host::NodeSetup& setup, const host::Replicas& replicas, host::Placement& placement, Guard& guard,
               Gathered& gathered, StaffLog& staff_log, ArchiveCache& archives)
      : setup_(setup),
        replicas_(replicas),
        placement_(placement),
        guard_(guard),
        gathered_(gathered),
        staff_log_(staff_log),
        archives_(archives),
        default_store_(setup, placement, gathered) {}

  static bool is_request(const wire::Call& call);
  /// Responds to a request that the guard has allowed, now or later.
  void take(Now now, BytesView routing_id, const Client& client, wire::Call& call, host::NodeEffects& effects);
  void on_result(Now now, host::FileResult result);
  /// The response to a command if one of its receipts was not issued for this cluster's store.
  std::optional<wire::Answer> check_receipts(Now now, const wire::Call& call);
  void run(Now now, host::NodeEffects& effects);

  DefaultStore& default_store() { return default_store_; }
  /// Whether this node may be about to give the cluster its store, as it does after a restore.
  bool is_setting_up() const;

 private:
  class Decision;
  struct Task {
    ClientId client;
    Digest request;
    TimePoint since;  ///< When the client last asked, or the result arrived.
    Bytes routing_id = {};
    std::optional<std::uint64_t> call = {};  ///< The call that waits for a response.
    Bytes on_success = {};                   ///< Replaces a response of Done.
    std::optional<Bytes> result = {};
    std::optional<StaffLog::Entry> log_entry = {};
  };

  /// Null while the cluster's feature level is too low.
  const files::Setting* setting() const;
  void add_peers(host::FileTask& task) const;
  void respond(BytesView routing_id, std::uint64_t call, Bytes body);

  const host::NodeSetup& setup_;
  const host::Replicas& replicas_;
  host::Placement& placement_;
  Guard& guard_;
  Gathered& gathered_;
  StaffLog& staff_log_;
  ArchiveCache& archives_;
  std::map<std::uint64_t, Task> tasks_;
  std::uint64_t last_task_ = 0;
  DefaultStore default_store_;
};

}  // namespace gavel::gateway
