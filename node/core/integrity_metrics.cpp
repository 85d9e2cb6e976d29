#include "node/core/integrity_metrics.hpp"

#include "common/hosting/exposition.hpp"
#include "node/core/node.hpp"

namespace gavel::host {

void write_integrity(Exposition& out, const Node& node) {
  const auto& counts = node.counters().metrics.integrity;
  std::uint64_t repairing = 0;
  for (const GroupId group : node.groups()) repairing += node.replica(group)->retakes_state() ? 1U : 0U;
  out.gauge("gavel_replicas_repairing", "Replicas that have stopped serving until they have fetched the state again.");
  out.sample(repairing);
  out.counter("gavel_corruptions_total", "Times that this node found a corrupt or unusable replica, or a corrupt log.");
  out.sample(counts.replica_corruptions, {{"kind", "replica"}});
  out.sample(counts.log_corruptions, {{"kind", "log"}});
  out.counter("gavel_corruptions_repaired_total", "Times that this node repaired a replica or its log.");
  out.sample(counts.replica_repairs, {{"kind", "replica"}});
  out.sample(counts.log_repairs, {{"kind", "log"}});
  out.counter("gavel_scrubbed_bytes_total", "Bytes that background scrubbing has read and verified.");
  out.sample(counts.database_bytes_scrubbed, {{"kind", "database"}});
  out.sample(counts.log_bytes_scrubbed, {{"kind", "log"}});

  const auto each_database = [&](const char* name, const char* help, auto IntegrityCounts::Database::*value) {
    out.gauge(name, help);
    for (const auto& [group, database] : counts.databases)
      out.sample(std::uint64_t{database.*value},
                 {{"group", node.name_of(group)}, {"group_id", std::to_string(group.value)}});
  };
  each_database("gavel_database_wal_bytes", "Size of the write-ahead log of the group's SQLite database.",
                &IntegrityCounts::Database::wal_bytes);
  each_database("gavel_database_wal_blocked", "1 while another program's read transaction makes that log grow.",
                &IntegrityCounts::Database::wal_blocked);
}

}  // namespace gavel::host
