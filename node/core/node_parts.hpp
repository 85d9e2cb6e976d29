// What a node consists of, in the order in which the parts stand on each other, and how an event goes through them:
// first into the part that it concerns, then its answers and changes to whoever waits for them, then upkeep if it is
// due. Private to Node.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "common/wire/envelope.hpp"
#include "node/core/node.hpp"
#include "node/core/services.hpp"
#include "node/gateway/gateway.hpp"
#include "node/host/backup_export.hpp"
#include "node/host/backup_import.hpp"
#include "node/host/cluster_clock.hpp"
#include "node/host/date_check.hpp"
#include "node/host/delay_meter.hpp"
#include "node/host/erasure.hpp"
#include "node/host/faults.hpp"
#include "node/host/group_recovery.hpp"
#include "node/host/group_restore.hpp"
#include "node/host/group_standstills.hpp"
#include "node/host/integrity_watch.hpp"
#include "node/host/leader_tasks.hpp"
#include "node/host/node_deaths.hpp"
#include "node/host/outboxes.hpp"
#include "node/host/registration.hpp"
#include "node/host/rest_watch.hpp"
#include "node/host/restart_check.hpp"
#include "node/host/startup.hpp"
#include "node/host/upgrades.hpp"

namespace gavel::host {

struct Node::Parts {
  Parts(NodeSetup s, Now now)
      : setup(std::move(s)),
        started(now.at),
        replicas(setup, counters),
        mesh(setup, counters),
        clock(setup, mesh, now, [this](TimePoint at, const auto& time) { return date_check.accepts(at, time); }),
        restart_check(setup, replicas, mesh),
        placement(setup, replicas, counters),
        proposals(replicas, counters),
        registration(setup, replicas, proposals),
        faults(setup.allow_faults, setup.seed ^ 0xfa0175),
        leader_tasks(setup, replicas, mesh, faults, proposals),
        outboxes(setup, replicas, proposals, job_forwarding, job_sources),
        node_deaths(mesh),
        upgrades(setup, replicas, mesh, proposals),
        backup_export(replicas),
        group_standstills(replicas, setup.options.suspicion),
        group_restore(setup, mesh, replicas, placement, proposals),
        gateway(setup, replicas, placement, mesh, counters, faults, backup_export, group_restore, group_recovery,
                [this](Now at) { return report(at); }) {
    gateway.attach(clock);
  }

  void on_refused(const wire::Refusal& refusal, NodeEffects& effects);
  /// Its program cannot follow what this cluster agreed on: what it says would be taken for another thing, and it is
  /// said so once.
  bool refuses_program_of(Uid uid, NodeEffects& effects);
  std::string words_for_program_of(Uid uid) const;
  void on_opened(Now now, const wire::Opened& opened, NodeEffects& effects);
  /// What clients of other nodes ask, or are answered.
  void on_passed(Now now, const wire::Opened& opened, NodeEffects& effects);
  void on_datagram(Now now, const wire::Opened& opened, NodeEffects& effects);
  /// Frames that an injected fault held back.
  void hear_late(Now now, NodeEffects& effects);
  /// Between a node that starts again and the others; false: it is another message.
  bool on_return(Now now, const wire::Member& from, const wire::Discovery& message, NodeEffects& effects);
  void on_discovery(Now now, const wire::Discovery& message, Uid unicast_from, NodeEffects& effects);
  void found_cluster(Now now, NodeEffects& effects);
  void belong_to(Now now, ClusterId cluster, NodeEffects& effects);
  /// Everything here is of a life of the cluster that is over: this node begins anew.
  void leave_former_life(GroupId group, NodeEffects& effects);
  void settle(Now now, NodeEffects& effects);
  void deliver(Now now, NodeEffects& effects);
  void keep_up(Now now, NodeEffects& effects);
  void keep_pool(Now now, NodeEffects& effects);
  /// This node is a spare without clients, so it needs upkeep less often.
  bool has_no_work() const;
  void keep_time(Now now, NodeEffects& effects);
  /// It must not go on, nor be started again, from these data.
  void leave_as_copy(std::string why, NodeEffects& effects);
  void leave_if_unwanted(const DirectoryService& directory, NodeEffects& effects);
  void check_drained(Now now, NodeEffects& effects);
  bool others_lead(TimePoint at) const;
  void keep_alarms(const NodeEffects& effects);
  bool member() const;
  std::string name_of(GroupId group) const;
  wire::StatusReport report(Now now) const;
  wire::StatusReport overview(Now now) const;
  std::vector<wire::Alarm> current_alarms(Now now) const;
  Company company(Now now) const;

  const NodeSetup setup;
  const TimePoint started;
  Counters counters;
  Replicas replicas;
  RestWatch rest_watch{setup, replicas};
  Erasure erasure{replicas};
  IntegrityWatch integrity_watch{setup, replicas, counters, [this](GroupId group) { return name_of(group); }};
  Mesh mesh;
  DateCheck date_check{setup};
  ClusterClock clock;
  RestartCheck restart_check;
  Placement placement;
  Proposals proposals;
  Registration registration;
  Startup startup{setup, replicas};
  Faults faults;
  LeaderTasks leader_tasks;
  JobForwarding job_forwarding{setup, replicas, proposals, counters};
  Outboxes outboxes;
  NodeDeaths node_deaths;
  DelayMeter delay_meter{setup, replicas, mesh};
  Upgrades upgrades;
  BackupExport backup_export;
  GroupStandstills group_standstills;
  GroupRestore group_restore;
  GroupRecovery group_recovery{setup, replicas};
  gateway::Gateway gateway;

  ClusterId kept_cluster = setup.belongs_to;  ///< that the node is known to belong to after a restart
  bool knows_no_cluster = false;              ///< its data are of a release that gave clusters no identity
  RestoredCluster restored;                   ///< what the cluster is founded from; nothing: from nothing
  std::vector<GroupId> leftovers;             ///< of a founding that was cut short
  TimePoint found_at = kNever;                ///< a founder still looks round
  TimePoint kept_up_until = kLongAgo;
  TimePoint upkeep_wakes_at = kLongAgo;
  bool directory_changed = true;
  bool upkeep_slowed = false;
  std::uint32_t load_told = 0;
  TimePoint drain_until = kNever;
  bool exiting = false;
  std::vector<wire::Alarm> alarms;
  std::set<std::string> refused_versions;
  std::set<Uid> refused_behind;  ///< nodes whose programs are too old for this cluster
};

}  // namespace gavel::host
