// What operators ask of a node: to lead a group no more, to err on purpose, to hand out its state or take some, to log
// more. It answers; whoever has the connection sends that.
#pragma once

#include "common/wire/client_messages.hpp"
#include "node/host/backup_export.hpp"
#include "node/host/cluster_clock.hpp"
#include "node/host/faults.hpp"
#include "node/host/group_recovery.hpp"
#include "node/host/group_restore.hpp"
#include "node/host/placement.hpp"

namespace gavel::gateway {

class Operations {
 public:
  Operations(const host::NodeSetup& setup, host::Replicas& replicas, const host::Placement& placement,
             host::Faults& faults, host::BackupExport& backup_export, host::GroupRestore& group_restore,
             host::GroupRecovery& group_recovery)
      : setup_(setup),
        replicas_(replicas),
        placement_(placement),
        faults_(faults),
        backup_export_(backup_export),
        group_restore_(group_restore),
        group_recovery_(group_recovery) {}

  wire::Operated on(Now now, BytesView asker, const wire::TransferLead& transfer, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::SyncTime& request, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::SetFaults& faults, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::RecoverGroup& request, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::RestorePiece& piece, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::SetLogLevel& wish, host::NodeEffects& effects);
  wire::Operated on(Now now, BytesView asker, const wire::ReportMissingFont& report, host::NodeEffects& effects);
  /// `level` is the client's feature level, which determines the snapshots that it can read.
  wire::BackupPiece backup(Now now, ClientId client, Level level, const wire::BackupQuery& query);
  /// The client is alive, so it may still be receiving a piece of its backup.
  void keep_backup(Now now, ClientId client);

  /// The text of the current ReportMissingFont, or an empty string.
  std::string missing_font(TimePoint now) const { return now < missing_font_until_ ? missing_font_ : std::string(); }

  /// Must be called before the first request.
  void attach(host::ClusterClock& clock) { clock_ = &clock; }

 private:
  host::ClusterClock* clock_ = nullptr;
  const host::NodeSetup& setup_;
  host::Replicas& replicas_;
  const host::Placement& placement_;
  host::Faults& faults_;
  host::BackupExport& backup_export_;
  host::GroupRestore& group_restore_;
  host::GroupRecovery& group_recovery_;
  std::string missing_font_;
  TimePoint missing_font_until_ = kLongAgo;
};

}  // namespace gavel::gateway
