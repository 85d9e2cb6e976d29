// The stable codes of health findings and node alarms. Each has a section in tools/docs/how-to/troubleshooting.md.
// Never rename or reuse a code.
#pragma once

namespace gavel::wire::finding {

// Groups
inline constexpr const char* kNoLeader = "no_leader";
inline constexpr const char* kNoQuorum = "no_quorum";
inline constexpr const char* kQuorumLost = "quorum_lost";
inline constexpr const char* kReplicasLost = "replicas_lost";
inline constexpr const char* kStalled = "stalled";
inline constexpr const char* kLeaderSlow = "leader_slow";
inline constexpr const char* kReplicaLag = "replica_lag";
inline constexpr const char* kReplicaMoving = "replica_moving";
inline constexpr const char* kNoSpareNode = "no_spare_node";
inline constexpr const char* kTooFewReplicas = "too_few_replicas";
inline constexpr const char* kDomainRisk = "domain_risk";
inline constexpr const char* kNoFailureDomain = "no_failure_domain";

// Nodes
inline constexpr const char* kNoResponse = "no_response";
inline constexpr const char* kNodeDown = "node_down";
inline constexpr const char* kNodeHung = "node_hung";
inline constexpr const char* kNodeReplaced = "node_replaced";
inline constexpr const char* kNodeRemoved = "node_removed";
inline constexpr const char* kDuplicateName = "duplicate_name";
inline constexpr const char* kDraining = "draining";
inline constexpr const char* kTooFewNodes = "too_few_nodes";
inline constexpr const char* kMixedVersions = "mixed_versions";
inline constexpr const char* kVersionTooOld = "version_too_old";
inline constexpr const char* kRestartWaiting = "restart_waiting";
inline constexpr const char* kFaultsInjected = "faults_injected";
/// An alarm of a node that is too old to send codes.
inline constexpr const char* kAlarm = "alarm";

// Disks and data
inline constexpr const char* kDiskSlow = "disk_slow";
inline constexpr const char* kDiskStalled = "disk_stalled";
inline constexpr const char* kDiskFailed = "disk_failed";
inline constexpr const char* kDiskSpaceLow = "disk_space_low";
inline constexpr const char* kDataDirectoryMissing = "data_directory_missing";
inline constexpr const char* kLogWarning = "log_warning";
inline constexpr const char* kReplicaCorrupt = "replica_corrupt";
inline constexpr const char* kReplicaDiverged = "replica_diverged";
inline constexpr const char* kCorruptionRepaired = "corruption_repaired";
inline constexpr const char* kWalLarge = "wal_large";
inline constexpr const char* kStaleData = "stale_data";
inline constexpr const char* kHistoryConflict = "history_conflict";
inline constexpr const char* kDuplicateNode = "duplicate_node";
inline constexpr const char* kFileStoreUnreadable = "file_store_unreadable";
inline constexpr const char* kFileStoreUnwritable = "file_store_unwritable";
inline constexpr const char* kFileStoreLocal = "file_store_local";

// Network
inline constexpr const char* kIsolated = "isolated";
inline constexpr const char* kAddressUnreachable = "address_unreachable";
inline constexpr const char* kHeartbeatsMissing = "heartbeats_missing";
inline constexpr const char* kForeignCluster = "foreign_cluster";
inline constexpr const char* kKeyMismatch = "key_mismatch";
inline constexpr const char* kNoKey = "no_key";
inline constexpr const char* kConnectionLimit = "connection_limit";

// Clocks
inline constexpr const char* kClockOffset = "clock_offset";
inline constexpr const char* kClockUnconfirmed = "clock_unconfirmed";
inline constexpr const char* kClusterTimeOffset = "cluster_time_offset";

// E-mail
inline constexpr const char* kMailBacklog = "mail_backlog";
inline constexpr const char* kMailFailed = "mail_failed";
inline constexpr const char* kMailPaused = "mail_paused";
inline constexpr const char* kFontMissing = "font_missing";

// Web servers
inline constexpr const char* kNoWebServer = "no_web_server";

// Restores
inline constexpr const char* kSaleHeld = "sale_held";
inline constexpr const char* kMailHeld = "mail_held";
inline constexpr const char* kHouseReplaced = "house_replaced";

// Payments
inline constexpr const char* kPaymentsPending = "payments_pending";
inline constexpr const char* kNoPaymentService = "no_payment_service";
inline constexpr const char* kRefundFailed = "refund_failed";
inline constexpr const char* kPaymentProvider = "payment_provider";
inline constexpr const char* kPaymentDisputed = "payment_disputed";
inline constexpr const char* kPaymentFlagged = "payment_flagged";
inline constexpr const char* kDocumentUnbalanced = "document_unbalanced";

// Readiness for production
inline constexpr const char* kAccountsOptional = "accounts_optional";
inline constexpr const char* kPaymentsSimulated = "payments_simulated";
inline constexpr const char* kMailNotSent = "mail_not_sent";
inline constexpr const char* kBackupOld = "backup_old";
inline constexpr const char* kOneUser = "one_user";

}  // namespace gavel::wire::finding
