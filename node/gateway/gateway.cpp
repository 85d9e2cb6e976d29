#include "node/gateway/gateway.hpp"

#include <utility>

#include "node/host/node_setup.hpp"

namespace gavel::gateway {

Gateway::Gateway(const host::NodeSetup& setup, host::Replicas& replicas, host::Placement& placement,
                 const host::Mesh& mesh, host::Counters& counters, host::Faults& faults,
                 host::BackupExport& backup_export, host::GroupRestore& group_restore,
                 host::GroupRecovery& group_recovery, Report report)
    : setup_(setup),
      replicas_(replicas),
      placement_(placement),
      mesh_(mesh),
      counters_(counters),
      unavailability_(setup, replicas, placement, mesh),
      operations_(setup, replicas, placement, faults, backup_export, group_restore, group_recovery),
      report_(std::move(report)),
      front_({setup.cluster, {}, setup.self.uid, setup.self.incarnation}, setup.seed ^ 0xca115),
      passing_(setup, placement, mesh),
      log_ins_(replicas, placement, passing_, front_.gathered),
      guard_(setup, replicas, placement, log_ins_, parties_, counters),
      desk_(replicas, placement, log_ins_) {}

Client* Gateway::find(BytesView routing_id) {
  auto* client = front_.clients.find(routing_id);
  return client ? client : nodes_.find(routing_id);
}

void Gateway::run(Now now, host::NodeEffects& effects) {
  if (placement_.settled(now.at)) led_ = now.at;
  end_watches(effects);
  if (now.at >= next_report_) {
    next_report_ = now.at + kDelayReportInterval;
    greet_again(now, effects);
    report_delays(now, effects);
  }
  passing_.run(now.at);
  accounts_watch_.run(
      now, {.all_down = site_reports_.all_down(now.at), .has_web_server = site_reports_.has_web_server(now.at)},
      effects);
  ledger_.tick();
  finish_lists(sale_lists_.run(now.at));
  staff_log_.run(now, effects);
  guard_.run(now, front_.clients, effects);
  files_.run(now, effects);
  archiver_.run(now, effects);
  serve_archives(now, effects);
  nodes_.forget_idle(now.at);
  for (const GroupId group : front_.watches.groups()) placement_.reach(now, group, effects);
  counters_.clients_idle += front_.forget_idle(now.at);
  own().leaving ? send_away(now, kSentAwayAtOnce, effects) : even_out(now, effects);
}

}  // namespace gavel::gateway
