#include "node/core/metrics.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <map>
#include <utility>
#include <vector>

#include "common/base/print.hpp"
#include "common/hosting/exposition.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/finding_codes.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/core/integrity_metrics.hpp"
#include "node/core/mail_watch.hpp"
#include "node/core/services.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/public_name.hpp"

namespace gavel::host {
namespace {

struct Row {
  wire::GroupStatus status;
  std::string name;
  std::string id;
};

const char* role_of(const wire::GroupStatus& group, Uid self) {
  if (group.observer) return "observer";
  switch (group.role) {
    case wire::Role::leader:
      return "leader";
    case wire::Role::candidate:
    case wire::Role::recovering:
      return "candidate";
    case wire::Role::follower:
      break;
  }
  return group.config.is_learner(self) ? "learner" : "follower";
}

const wire::MemberStatus* member_of(const wire::GroupStatus& group, Uid uid) {
  const auto at = std::find_if(group.members.begin(), group.members.end(),
                               [uid](const wire::MemberStatus& member) { return member.uid == uid; });
  return at == group.members.end() ? nullptr : &*at;
}

std::uint64_t voters_heard(const wire::GroupStatus& group) {
  return static_cast<std::uint64_t>(
      std::count_if(group.members.begin(), group.members.end(),
                    [](const wire::MemberStatus& member) { return member.voter && member.heard; }));
}

/// How far this node is behind its leader, by the leader's last ack that it heard.
std::uint64_t slots_behind(Slot leader, Slot own) { return leader > own ? leader.since(own) : 0; }

void write_groups(Exposition& out, const Node& node, Now now) {
  std::vector<Row> rows;
  const auto groups = node.groups();
  for (const GroupId group : groups) {
    if (rows.size() >= kMostGroupsTold) break;
    rows.push_back({node.replica(group)->status(now.at), public_name(node.directory(), group, node.name_of(group)),
                    std::to_string(group.value)});
  }
  out.gauge("gavel_groups", "Replicas on this node, including observers.");
  out.sample(static_cast<std::uint64_t>(groups.size()));

  const Uid self = node.setup().self.uid;
  out.gauge("gavel_group_role", "Always 1. The role label is this node's role in the group.");
  for (const auto& row : rows)
    out.sample(std::uint64_t{1}, {{"group", row.name}, {"group_id", row.id}, {"role", role_of(row.status, self)}});

  using Number = std::function<std::uint64_t(const wire::GroupStatus&)>;
  const auto each = [&](const char* name, const char* help, const Number& number) {
    out.gauge(name, help);
    for (const auto& row : rows) out.sample(number(row.status), {{"group", row.name}, {"group_id", row.id}});
  };
  each("gavel_group_is_leader", "1 if this node is the group's leader.",
       [](const auto& group) { return group.role == wire::Role::leader ? 1U : 0U; });
  each("gavel_group_has_leader", "1 if this node receives heartbeats from the group's leader.",
       [](const auto& group) { return group.leader ? 1U : 0U; });
  each("gavel_group_term_round", "Round number of this node's current term.",
       [](const auto& group) { return group.promised.round; });
  each("gavel_group_last_slot", "Last index in this node's log.", [](const auto& group) { return group.last.value; });
  each("gavel_group_commit_slot", "Highest log index that this node knows to be committed.",
       [](const auto& group) { return group.commit.value; });
  each("gavel_group_applied_slot", "Highest log index that this node has applied.",
       [](const auto& group) { return group.applied.value; });
  each("gavel_group_first_slot", "First index in this node's log. The snapshot covers earlier entries.",
       [](const auto& group) { return group.first.value; });
  each("gavel_group_voters", "Voting members of the group.",
       [](const auto& group) { return group.config.voters.size(); });
  each("gavel_group_learners", "Non-voting members of the group.",
       [](const auto& group) { return group.config.learners.size(); });
  each("gavel_group_voters_heard", "Voters that sent a heartbeat within the election timeout, including this node.",
       voters_heard);

  const auto lag = [&](const char* name, const char* help, auto wire::MemberStatus::*place) {
    out.gauge(name, help);
    for (const auto& row : rows) {
      const auto* leader = member_of(row.status, row.status.leader);
      if (!leader) continue;
      const Slot own = place == &wire::MemberStatus::applied ? row.status.applied : row.status.last;
      out.sample(slots_behind(leader->*place, own), {{"group", row.name}, {"group_id", row.id}});
    }
  };
  lag("gavel_group_log_lag_slots", "Log entries that the leader has stored and this node has not.",
      &wire::MemberStatus::durable);
  lag("gavel_group_applied_lag_slots", "Log entries that the leader has applied and this node has not.",
      &wire::MemberStatus::applied);
}

void write_backups(Exposition& out, const Node& node, Now now) {
  const auto* directory = node.directory();
  const WallTime last = directory ? directory->state().last_backup : WallTime{};
  // Without a backup, the time is 0 and the age is decades, so that an alert on the age fires.
  out.gauge("gavel_backup_last_success_timestamp_seconds", "When the last complete, verified backup finished.");
  out.sample(static_cast<std::uint64_t>(last.micros / 1'000'000));
  out.gauge("gavel_backup_age_seconds", "Time since the last complete, verified backup finished.");
  out.sample(in_seconds(std::max(node.time(now.at).value_or(now.wall) - last, Duration())));
}

void write_order(Exposition& out, const MetricCounts& counts) {
  using order::NoteKind;
  struct Counted {
    NoteKind kind;
    const char* name;
    const char* help;
  };
  static constexpr std::array kCounted{
      Counted{NoteKind::elected, "gavel_elections_won_total", "Elections that this node won, in all its groups."},
      Counted{NoteKind::candidate, "gavel_candidacies_total", "Elections that this node started."},
      Counted{NoteKind::election_failed, "gavel_elections_failed_total", "Elections that this node started and lost."},
      Counted{NoteKind::suspected, "gavel_suspicions_total",
              "Times that this node suspected a leader or a ring neighbour of having failed."},
      Counted{NoteKind::stalled, "gavel_stalls_total", "Times that a leader sent heartbeats but no new log entries."},
      Counted{NoteKind::stepped_down, "gavel_step_downs_total",
              "Times that this node stepped down as leader, excluding leadership transfers."},
      Counted{NoteKind::handing_over, "gavel_handovers_begun_total", "Leadership transfers that this node started."},
      Counted{NoteKind::handed_over, "gavel_handovers_asked_total", "Leadership transfers to this node."},
      Counted{NoteKind::snapshot_made, "gavel_snapshots_made_total", "Snapshots that this node created."},
      Counted{NoteKind::snapshot_installed, "gavel_snapshots_installed_total", "Snapshots installed from other nodes."},
      Counted{NoteKind::repaired, "gavel_states_retaken_total",
              "Times that this node replaced a diverged state with another replica's."},
      Counted{NoteKind::cut, "gavel_log_cuts_total",
              "Times that this node truncated log entries that conflicted with a new leader's."},
      Counted{NoteKind::diverged, "gavel_divergences_total",
              "Times that this node's state diverged from other replicas."},
  };
  for (const auto& counted : kCounted) {
    out.counter(counted.name, counted.help);
    out.sample(counts.of(counted.kind));
  }
  out.counter("gavel_repairs_total", "Retransmission requests that this node sent, by kind of missing data.");
  out.sample(counts.missed_batches, {{"what", "batches"}});
  out.sample(counts.missed_entries, {{"what", "entries"}});
  out.sample(counts.missed_snapshots, {{"what", "snapshot"}});
  out.histogram("gavel_commit_seconds", "Time from appending a log entry to committing it, measured on the leader.");
  out.sample(counts.commit);
}

std::string label_of(std::string_view words) {
  std::string out(words);
  std::replace(out.begin(), out.end(), ' ', '_');
  return out;
}

void write_clients(Exposition& out, const Node& node, const wire::StatusReport& overview, const Surroundings& around) {
  const auto& counters = node.counters();
  const auto& counts = counters.metrics;
  out.gauge("gavel_clients", "Clients connected to this node.");
  out.sample(std::uint64_t{overview.clients});
  out.gauge("gavel_clients_room", "Maximum number of clients on this node.");
  out.sample(std::uint64_t{overview.room});
  out.gauge("gavel_client_connections", "Open connections on the client port, including unidentified ones.");
  out.sample(around.connections);
  out.counter("gavel_clients_welcomed_total", "Clients that this node accepted.");
  out.sample(counters.clients_welcomed);
  out.counter("gavel_clients_gone_total", "Clients that this node refused, redirected or lost, by reason.");
  out.sample(counters.clients_refused, {{"reason", "refused"}});
  out.sample(counters.clients_lost, {{"reason", "lost"}});
  out.sample(counters.clients_idle, {{"reason", "idle"}});
  out.sample(counters.clients_sent_on, {{"reason", "sent_on"}});

  out.counter("gavel_calls_total", "Client requests: commands, reads and session openings.");
  out.sample(counters.calls);
  out.counter("gavel_answers_total", "Responses to client requests, including rejections.");
  out.sample(counters.answers);
  out.counter("gavel_calls_busy_total", "Requests answered with busy, which the client retries.");
  out.sample(counters.calls_busy);
  out.counter("gavel_calls_refused_total", "Requests rejected by a permission check or a rate limit.");
  out.sample(counters.calls_forbidden, {{"reason", "forbidden"}});
  out.sample(counters.calls_limited, {{"reason", "rate"}});
  out.counter("gavel_frames_unread_total", "Frames discarded because a client far exceeded its rate limit.");
  out.sample(counters.frames_unread);
  out.counter("gavel_calls_attached_total", "Commands that a client resent while they were in flight.");
  out.sample(counters.calls_attached);
  out.counter("gavel_calls_lost_total", "Requests whose replica was removed before it responded.");
  out.sample(counters.calls_lost);
  out.counter("gavel_commands_total", "Commands submitted through this node, by outcome.");
  for (const auto status : {wire::AnswerStatus::ok, wire::AnswerStatus::expired, wire::AnswerStatus::stale,
                            wire::AnswerStatus::busy, wire::AnswerStatus::lost})
    out.sample(counts.commands.at(static_cast<std::size_t>(status)), {{"status", wire::shown(status)}});
  out.histogram("gavel_command_seconds", "Time from receiving a command to responding, for executed commands.");
  out.sample(counts.command);
  out.counter("gavel_bids_total",
              "Auction bids received through this node, by verdict. Each bid is counted on one node only.");
  for (std::size_t i = 0; i < auction::kVerdicts; ++i) {
    const auto verdict = static_cast<auction::Verdict>(i);
    if (verdict == auction::Verdict::unknown_auction || verdict == auction::Verdict::busy) continue;  // nobody's reply
    out.sample(counts.judged(static_cast<std::uint16_t>(ServiceKind::auction), static_cast<std::uint8_t>(i)),
               {{"verdict", label_of(words_for(verdict))}});
  }
  out.counter("gavel_sale_bids_total", "Bids on sale lots, counted in the same way as gavel_bids_total.");
  for (std::uint8_t i = 0; is_known(sale::Verdict{i}); ++i)
    out.sample(counts.judged(static_cast<std::uint16_t>(ServiceKind::sale), i),
               {{"verdict", label_of(words_for(sale::Verdict{i}))}});
  out.counter("gavel_pushes_total", "Events pushed to watchers.");
  out.sample(counters.pushes);
  out.counter("gavel_push_gaps_total", "Times that a watcher missed events and had to reload the state.");
  out.sample(counters.push_gaps);
}

void write_queues(Exposition& out, const Node::Queues& queues, const Surroundings& around) {
  const auto gauge = [&](const char* name, const char* help, std::uint64_t value) {
    out.gauge(name, help);
    out.sample(value);
  };
  gauge("gavel_calls_waiting", "Client requests in flight.", queues.calls);
  gauge("gavel_watches", "Active watches, summed over all clients.", queues.watches);
  gauge("gavel_disk_tickets_waiting", "Disk writes that replicas are waiting for.", queues.disk_tickets);
  gauge("gavel_disk_writes_unsubmitted", "Disk writes held back because the storage queue is full.",
        around.unsubmitted);
  gauge("gavel_storage_queue_batches", "Write batches in the storage queue.", around.storage_batches);
  gauge("gavel_storage_queue_bytes", "Bytes of records waiting for the next disk sync.", around.storage_bytes);
}

void write_traffic(Exposition& out, const Counters& counters, const Surroundings& around) {
  const auto counter = [&](const char* name, const char* help, std::uint64_t value) {
    out.counter(name, help);
    out.sample(value);
  };
  counter("gavel_received_frames_total", "Frames received from nodes and clients.", counters.frames_in);
  counter("gavel_received_bytes_total", "Bytes received from nodes and clients.", counters.bytes_in);
  counter("gavel_sent_frames_total", "Frames sent to nodes and clients. A published frame is counted once.",
          counters.frames_out);
  counter("gavel_sent_bytes_total", "Bytes sent to nodes and clients.", counters.bytes_out);
  counter("gavel_published_frames_total", "Frames published, including copies for the sniffer.", around.published);
  counter("gavel_beacons_total", "Beacons received from other nodes.", counters.beacons);
  counter("gavel_peers_lost_total", "Times that the transport reported another node's process as dead.",
          counters.peers_lost);
  out.gauge("gavel_tap_open", "1 while a sniffer listens to this node's unicast traffic.");
  out.sample(std::uint64_t{around.tapped ? 1U : 0U});
  out.counter("gavel_dropped_frames_total", "Frames dropped on sending or receiving, by reason.");
  out.sample(around.unsent_peer, {{"reason", "unsent_peer"}});
  out.sample(around.unsent_client, {{"reason", "unsent_client"}});
  out.sample(around.wrong_frames, {{"reason", "wrong_frames"}});
  out.sample(counters.refused_malformed, {{"reason", "malformed"}});
  out.sample(counters.refused_version, {{"reason", "version"}});
  out.sample(counters.refused_cluster, {{"reason", "cluster"}});
  out.sample(counters.refused_kind, {{"reason", "unknown_kind"}});
  out.sample(counters.refused_own_uid, {{"reason", "own_uid"}});
  out.sample(counters.refused_behind, {{"reason", "program"}});
  out.sample(counters.refused_strangers, {{"reason", "stranger"}});
  out.sample(counters.for_unhosted_group, {{"reason", "unhosted_group"}});
}

void write_disk(Exposition& out, const Counters& counters, const Surroundings& around) {
  out.counter("gavel_disk_writes_total", "Records that replicas submitted for writing.");
  out.sample(counters.disk_writes);
  out.counter("gavel_disk_written_bytes_total", "Bytes written to the log, in whole blocks.");
  out.sample(around.bytes_written);
  out.histogram("gavel_disk_sync_seconds", "Duration of a disk sync. One sync covers all groups with pending writes.");
  out.sample(around.syncs);
  out.gauge("gavel_disk_free_bytes", "Free space on the data directory's file system.");
  out.sample(around.disk_free);
  out.gauge("gavel_disk_size_bytes", "Total size of the data directory's file system.");
  out.sample(around.disk_size);
}

}  // namespace

std::string metrics(const Node& node, Now now, const Surroundings& around) {
  Exposition out;
  const auto overview = node.overview(now);
  const auto& setup = node.setup();
  out.gauge("gavel_build_info", "Always 1. The labels identify the node and its version.");
  out.sample(std::uint64_t{1}, {{"version", setup.version},
                                {"cluster", setup.cluster},
                                {"node", setup.name},
                                {"uid", hex(setup.self.uid.value)}});
  out.gauge("gavel_up", "1 if this node can serve new clients. If 0, /health gives the reason.");
  out.sample(std::uint64_t{node.ailment(now).empty() ? 1U : 0U});
  out.gauge("gavel_uptime_seconds", "Time since the node started.");
  out.sample(in_seconds(overview.uptime));
  out.gauge("gavel_alarms", "Alarms that gavel status shows.");
  out.sample(static_cast<std::uint64_t>(overview.alarms.size()));
  out.gauge("gavel_alarm", "Alarms of this node, by code.");
  std::map<std::string, std::uint64_t> alarms{{wire::finding::kDiskFailed, 0}, {wire::finding::kDiskStalled, 0}};
  for (const auto& alarm : overview.coded_alarms)
    if (!alarm.notice) ++alarms[alarm.code];
  for (const auto& [code, count] : alarms) out.sample(count, {{"code", code}});
  write_groups(out, node, now);
  write_order(out, node.counters().metrics);
  write_integrity(out, node);
  write_mail(out, node, now);
  write_clients(out, node, overview, around);
  write_queues(out, node.queues(), around);
  write_traffic(out, node.counters(), around);
  write_disk(out, node.counters(), around);
  out.counter("gavel_log_lines_dropped_total", "Log lines dropped because stderr was not read in time.");
  out.sample(around.log_lines_dropped);
  write_backups(out, node, now);
  return out.take();
}

}  // namespace gavel::host
