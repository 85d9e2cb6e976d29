#include "node/host/integrity_watch.hpp"

#include <algorithm>

#include "common/base/print.hpp"
#include "common/store/scrubber.hpp"
#include "common/wire/finding_codes.hpp"
#include "node/host/database_machine.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {
namespace {

constexpr Duration kRepairReportedFor = 1h;
constexpr Duration kFirstReopenDelay = 2s;
constexpr Duration kLongestReopenDelay = 300s;
/// A leader has an intact database, but needs time to copy it. It cannot if it waits for this replica to commit.
constexpr Duration kReopenDelayWithLeader = 30s;
constexpr const char* kReopenAdvice =
    "Reopening the database did not help, so the replica stays stopped and keeps its file. Start the other replicas, "
    "and check the disk. If no replica is intact, restore a backup";

Duration reopen_delay(unsigned attempts) {
  return std::min<Duration>(kFirstReopenDelay * (1 << std::min(attempts, 16U)), kLongestReopenDelay);
}

NodeNote warning(const std::string& text, const char* code) { return {{}, {}, wire::with_code(text, code), {}, true}; }

std::string blocked_wal_text(const IntegrityCounts::Database& database) {
  return "the write-ahead log of " + database.path + " has grown to " + std::to_string(database.wal_bytes >> 20U) +
         " MiB because another program, such as sqlite3, keeps a read transaction open. Find it with `fuser " +
         database.path + "` and close it. The file then shrinks by itself";
}

}  // namespace

IntegrityWatch::IntegrityWatch(const NodeSetup& setup, Replicas& replicas, Counters& counters, NameOf name_of)
    : setup_(setup),
      replicas_(replicas),
      counts_(counters.metrics.integrity),
      name_of_(std::move(name_of)),
      rejoining_(setup.log_was_corrupt) {
  if (rejoining_) ++counts_.log_corruptions;
}

void IntegrityWatch::run(Now now, NodeEffects& effects) {
  std::vector<GroupId> due;
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    watch_replica(now, hosted, effects);
    watch_database(now, hosted, effects);
    if (is_reopening_due(now, hosted)) due.push_back(group);
  }
  for (const GroupId group : due) reopen(now, group, effects);
  std::erase_if(outages_, [&](const auto& entry) {
    const Outage& outage = entry.second;
    return replicas_.find(entry.first) == nullptr || (!outage.stopped && now.at - outage.since > kLongestReopenDelay);
  });
  watch_log(now, effects);
  if (rejoining_) watch_rejoining(now, effects);
  std::erase_if(counts_.databases, [this](const auto& entry) { return replicas_.find(entry.first) == nullptr; });
  std::erase_if(repairs_, [&](const auto& entry) { return now.at - entry.second.at > kRepairReportedFor; });
}

bool IntegrityWatch::is_reopening_due(Now now, const Hosted& hosted) {
  const bool stopped = hosted.replica->retakes_state();
  if (!stopped && !outages_.contains(hosted.group)) return false;
  const auto* machine = database_machine_of(hosted.machine());
  if (machine == nullptr) return false;
  const auto condition = machine->condition();
  Outage& outage = outages_[hosted.group];
  if (outage.stopped != stopped || outage.copy_progress != condition.copy_progress)
    outage = {stopped, now.at, outage.attempts, condition.copy_progress};
  const Duration least = hosted.replica->leader(now.at) ? kReopenDelayWithLeader : Duration{};
  return stopped && condition.may_reopen && now.at - outage.since >= std::max(least, reopen_delay(outage.attempts));
}

void IntegrityWatch::reopen(Now now, GroupId group, NodeEffects& effects) {
  if (!replicas_.reopen(now, group, effects)) return;
  restarted_.push_back(group);
  const Hosted& hosted = *replicas_.find(group);
  Outage& outage = outages_.at(group);
  // The next run notices if the replica is still stopped, so the time that verification took is not part of the delay.
  outage = {false, now.at, outage.attempts + 1, 0};
  const std::string subject = "no other replica has sent a copy of " + label_of(group);
  if (hosted.replica->retakes_state())
    effects.notes.push_back(warning(subject + ". " + kReopenAdvice, wire::finding::kReplicaCorrupt));
  else if (database_machine_of(hosted.machine())->condition().rebuilt_because.empty())
    note_repair(now, group, subject + ", so this node has reopened its own database, which passed verification",
                effects);
}

void IntegrityWatch::watch_replica(Now now, const Hosted& hosted, NodeEffects& effects) {
  if (hosted.fault.empty() || hosted.replica->retakes_state() || hosted.replica->disputed()) return;
  auto& changed = *replicas_.find(hosted.group);
  changed.fault.clear();
  if (std::exchange(changed.repaired, false))
    note_repair(now, hosted.group,
                "the replica of " + label_of(hosted.group) + " was corrupt and has been replaced with a verified copy",
                effects);
}

void IntegrityWatch::watch_database(Now now, const Hosted& hosted, NodeEffects& effects) {
  const auto* machine = database_machine_of(hosted.machine());
  if (machine == nullptr) return;
  const auto condition = machine->condition();
  auto& known = counts_.databases[hosted.group];
  const bool was_blocked = known.wal_blocked;
  if (condition.scrubbed_bytes > known.scrubbed_bytes)
    counts_.database_bytes_scrubbed += condition.scrubbed_bytes - known.scrubbed_bytes;
  known = {condition.path, condition.wal_bytes, condition.wal_blocked, condition.scrubbed_bytes};
  if (known.wal_blocked && !was_blocked)
    effects.notes.push_back(warning(blocked_wal_text(known), wire::finding::kWalLarge));
  if (!known.wal_blocked && was_blocked)
    effects.notes.push_back({{}, {}, "no reader blocks the write-ahead log of " + known.path + " any more"});
  if (condition.rebuilt_because.empty() || !rebuilt_.insert(hosted.life).second) return;
  ++counts_.replica_corruptions;
  note_repair(now, hosted.group, condition.rebuilt_because + ". The node has rebuilt the database from its log",
              effects);
}

void IntegrityWatch::watch_log(Now now, NodeEffects& effects) {
  if (!setup_.log_scrubber) return;
  const auto status = setup_.log_scrubber->status();
  counts_.log_bytes_scrubbed = status.scrubbed_bytes;
  if (std::exchange(scrubber_findings_, status.corruptions) != status.corruptions) {
    ++counts_.log_corruptions;
    log_corruption_ = status.corruption;
    effects.notes.push_back(
        warning(log_corruption_ + "; rewriting the log from memory", wire::finding::kReplicaCorrupt));
    replicas_.rewrite_log(effects);
  } else if (status.corrupt_segment == 0 && !log_corruption_.empty()) {
    note_repair(now, {}, "the log has been rewritten because " + std::exchange(log_corruption_, {}), effects);
  }
}

void IntegrityWatch::watch_rejoining(Now now, NodeEffects& effects) {
  const auto* metadata = replicas_.find(kDirectoryGroup);
  if (metadata == nullptr || !metadata->replica->config().is_member(setup_.self.uid)) return;
  rejoining_ = false;
  note_repair(now, {}, "the log was corrupt at startup, so this node has joined again under a new uid", effects);
}

void IntegrityWatch::note_repair(Now now, GroupId group, const std::string& text, NodeEffects& effects) {
  ++(group ? counts_.replica_repairs : counts_.log_repairs);
  repairs_[group] = {now.at, text + ". Check this node's disk and memory"};
  effects.notes.push_back(warning(repairs_[group].text, wire::finding::kCorruptionRepaired));
}

std::string IntegrityWatch::label_of(GroupId group) const {
  const auto name = name_of_(group);
  return name.empty() ? "group " + print(group) : name;
}

void IntegrityWatch::add_alarms(std::vector<wire::Alarm>& alarms) const {
  for (const auto& [group, hosted] : replicas_.all()) {
    const bool stopped = hosted.replica->retakes_state();
    if (hosted.fault.empty() || !(stopped || hosted.replica->disputed())) continue;
    const auto outage = outages_.find(group);
    const bool reopened = stopped && outage != outages_.end() && outage->second.attempts > 0;
    alarms.push_back({stopped ? wire::finding::kReplicaCorrupt : wire::finding::kReplicaDiverged,
                      "the replica of " + label_of(group) + " is corrupt or cannot be stored: " + hosted.fault +
                          (reopened ? std::string(". ") + kReopenAdvice : ""),
                      name_of_(group)});
  }
  if (!log_corruption_.empty())
    alarms.push_back({wire::finding::kReplicaCorrupt,
                      log_corruption_ + ". The node is rewriting its log from memory; do not restart it meanwhile"});
  for (const auto& [group, database] : counts_.databases)
    if (database.wal_blocked) alarms.push_back({wire::finding::kWalLarge, blocked_wal_text(database), name_of_(group)});
  for (const auto& [group, repair] : repairs_)
    alarms.push_back({wire::finding::kCorruptionRepaired, repair.text, group ? name_of_(group) : std::string(), true});
}

}  // namespace gavel::host
