#include "node/host/placement.hpp"

#include <algorithm>
#include <utility>

#include "common/base/print.hpp"
#include "common/wire/archive.hpp"
#include "node/directory/archives.hpp"
#include "node/host/group_recovery.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

using cluster::broken;
using cluster::Mistake;

bool saw_the_end(const Hosted& hosted) {
  return !hosted.replica->blank() && (hosted.machine().ending(hosted.group) || broken(Mistake::archives_anything));
}

/// False if half of the group's members are lost.
bool keeps_quorum(const DirectoryService& metadata, const ListedGroup& listed) {
  const auto remaining = std::ranges::count_if(listed.members, [&nodes = metadata.nodes()](Uid uid) {
    const auto node = nodes.find(uid);
    return node != nodes.end() && node->second.life != directory::Life::lost;
  });
  return 2 * static_cast<std::size_t>(remaining) > listed.members.size();
}

}  // namespace

const DirectoryService* Placement::directory() const {
  const auto* hosted = replicas_.find(kDirectoryGroup);
  return hosted ? service_in<DirectoryService>(hosted->replica->machine()) : nullptr;
}

bool Placement::current() {
  const auto* hosted = replicas_.find(kDirectoryGroup);
  if (hosted && is_fenced(*hosted->replica)) return current_ = false;
  if (hosted && !current_) {
    const auto& replica = *hosted->replica;
    // (What nobody else has may be cut off the log, and is not waited for then.)
    current_ = replica.commit() >= std::min(hosted->kept, replica.last()) || broken(Mistake::acts_on_the_past);
  }
  return current_;
}

bool Placement::given_up(GroupId group) const {
  const auto* known = directory();
  return known && is_given_up(*known, group);
}

bool Placement::settled(TimePoint at) const {
  const auto* hosted = replicas_.find(kDirectoryGroup);
  return hosted && !hosted->replica->blank() && hosted->replica->leader(at);
}

bool Placement::caught_up(TimePoint at) {
  if (!settled(at) || !current()) return false;
  const auto& replica = *replicas_.find(kDirectoryGroup)->replica;
  return replica.commit() >= replica.heard_of();
}

bool Placement::keeps_archives() const {
  return setup_.runs_file_tasks && directory() != nullptr &&
         has(replicas_.find(kDirectoryGroup)->replica->level(), Feature::stored_archives);
}

bool Placement::reads_from_archive(TimePoint at, GroupId group) const {
  if (!keeps_archives() || summary_of(directory()->state(), group) == nullptr) return false;
  const auto* hosted = replicas_.find(group);
  return hosted == nullptr || !hosted->serves() || !hosted->replica->leader(at);
}

Placement::Reach Placement::reach(Now now, GroupId group, NodeEffects& effects) {
  auto* hosted = replicas_.find(group);
  if (hosted) hosted->used = now.at;
  if (hosted && group != kDirectoryGroup && is_fenced(*hosted->replica)) return Reach::not_yet;
  if (hosted && (hosted->observer || !hosted->replica->blank())) return Reach::here;
  const auto* known = directory();
  const auto listed = known ? listed_group(*known, group) : std::nullopt;
  const bool stays = listed && setup_.services.keeps_files(listed->service);
  if (hosted) return stays && listed->members.size() > 1 ? Reach::elsewhere : Reach::not_yet;
  if (!listed) return settled(now.at) ? Reach::unknown : Reach::not_yet;
  if (is_retired(now, *listed)) return Reach::unknown;
  if (listed->belongs_to(setup_.self.uid)) return Reach::not_yet;
  if (stays) return Reach::elsewhere;
  observe(now, *listed, effects);
  return Reach::here;
}

void Placement::observe(Now now, const ListedGroup& listed, NodeEffects& effects) {
  auto machine = setup_.services.blank(listed.service, {listed.group, {}});
  replicas_.start_observer(now, listed.group, std::move(machine), effects);
  effects.notes.push_back({listed.group, {}, "observing " + listed.title + " for a client"});
}

bool Placement::concerns_all_groups() {
  const auto* known = directory();
  if (known == nullptr || !last_checked_) return true;
  return std::exchange(general_changes_, known->general_changes()) != known->general_changes();
}

std::vector<GroupId> Placement::run(Now now, const std::function<bool(GroupId)>& in_use, NodeEffects& effects) {
  std::vector<GroupId> gone;
  if (const auto* known = directory()) {
    if (current())
      start_what_is_new(now, *known, gone, effects);
    else
      last_checked_.reset();
    stop_what_is_old(now, *known, in_use, gone, effects);
  }
  return gone;
}

/// If this upkeep skips idle groups, the only groups that can lack a replica are those of new auctions.
std::vector<GroupId> Placement::groups_to_check(const DirectoryService& directory) {
  const auto checked = std::exchange(last_checked_, directory.state().groups);
  if (!checked || replicas_.all_in_upkeep()) return groups_of(directory, setup_.self.uid);
  std::vector<GroupId> groups;
  for (GroupId group{*checked + 1}; group.value <= directory.state().groups; ++group.value)
    if (const auto listed = listed_group(directory, group); listed && listed->belongs_to(setup_.self.uid))
      groups.push_back(group);
  return groups;
}

void Placement::start_what_is_new(Now now, const DirectoryService& directory, std::vector<GroupId>& gone,
                                  NodeEffects& effects) {
  for (const GroupId group : groups_to_check(directory)) {
    const auto* hosted = replicas_.find(group);
    if (hosted && !hosted->observer) continue;
    const auto listed = listed_group(directory, group);
    // (What goes on from a backup is founded by who holds its state: group_restore.hpp.)
    if (listed->restored && listed->is_founded_by(setup_.self.uid)) continue;
    if (hosted) gone.push_back(group);
    take_seat(now, *listed, effects);
  }
}

void Placement::take_seat(Now now, const ListedGroup& listed, NodeEffects& effects) {
  const auto machine_setup = setup_.machine_of(listed.group);
  // The log has nothing of this group: a file of its number is a former cluster's.
  setup_.services.clear_away(machine_setup);
  if (!listed.is_founded_by(setup_.self.uid)) {
    replicas_.start_member(now, listed.group, {}, setup_.services.blank(listed.service, machine_setup), effects);
    effects.notes.push_back({listed.group, {}, "adding a replica of " + listed.title + ", waiting for its state"});
    return;
  }
  const bool wrong = broken(listed.standing ? Mistake::founds_with_voters : Mistake::founds_with_members);
  const auto& founders = wrong ? listed.members : listed.founders;
  replicas_.found(now, listed.group, {founders, {}}, listed.level,
                  setup_.services.founded(listed.service, machine_setup, listed.terms), effects, listed.begins,
                  listed.order);
  effects.notes.push_back(
      {listed.group, {}, "hosting " + listed.title + " as one of " + std::to_string(founders.size()) + " replicas"});
}

void Placement::stop_what_is_old(Now now, const DirectoryService& directory, const std::function<bool(GroupId)>& in_use,
                                 std::vector<GroupId>& gone, NodeEffects& effects) {
  std::vector<GroupId> old;
  for (const auto& [group, hosted] : replicas_.in_upkeep()) {
    if (group == kDirectoryGroup) continue;
    const auto listed = listed_group(directory, group);
    if (!listed && current() && is_given_up(directory, group)) {
      old.push_back(group);
      continue;
    }
    const bool wiped = broken(Mistake::wipes_unseated) && listed && !listed->standing && !listed->ended &&
                       !hosted.observer && !listed->belongs_to(setup_.self.uid);
    if ((listed && is_retired(now, *listed) && may_go(now, *listed, hosted)) || wiped)
      old.push_back(group);
    else if (hosted.observer && !in_use(group) && now.at > hosted.used + setup_.observer_idle)
      old.push_back(group);
  }
  bool durable_went = false;
  for (const GroupId group : old) {
    // An archive keeps the disk busy, and all groups' acks wait for it: one at a time.
    const bool durable = !replicas_.find(group)->observer;
    if (durable && std::exchange(durable_went, true)) continue;
    deserted_.erase(group);
    counters_.observers_dropped += durable ? 0 : 1;
    const auto listed = listed_group(directory, group);
    if (!listed && durable)
      set_aside(now, group, effects);
    else if (listed && is_retired(now, *listed))
      retire(now, *listed, effects);
    else
      replicas_.stop(group, effects);
    effects.notes.push_back({group, {}, "removed this node's replica"});
    gone.push_back(group);
  }
}

/// A durable replica that saw the end leaves an archive behind; one that did not has nothing that others have not.
void Placement::retire(Now now, const ListedGroup& listed, NodeEffects& effects) {
  const auto& hosted = *replicas_.find(listed.group);
  if (hosted.observer || !saw_the_end(hosted)) return replicas_.stop(listed.group, effects);
  archive(now, hosted, listed.title + ".gavel", effects);
}

/// Of a group that was given up, what this node holds may be all that there is of its last bids.
void Placement::set_aside(Now now, GroupId group, NodeEffects& effects) {
  const auto& hosted = *replicas_.find(group);
  if (hosted.replica->blank() || hosted.machine().title().empty()) return replicas_.stop(group, effects);
  hosted.replica->apply_all(now);  // after a restart nothing is applied before somebody leads, and nobody will
  const std::string title = hosted.machine().title();
  const std::string name = title + ".group-" + print(group) + ".gavel";
  effects.notes.push_back({group,
                           {},
                           "group " + print(group) + " of auction " + title +
                               " was replaced by a restore from a backup; this node's data for it, up to log index " +
                               print(hosted.replica->commit()) + ", is in archive/" + name,
                           {},
                           true});
  archive(now, hosted, name, effects);
}

void Placement::archive(Now now, const Hosted& hosted, const std::string& name, NodeEffects& effects) {
  const auto snapshot = hosted.replica->snapshot();
  const GroupId group = hosted.group;
  const wire::Archive kept{setup_.cluster, now.wall, {{group, snapshot.slot, share(wire::encode(snapshot))}}};
  replicas_.retire(group, name, wire::pack(kept), effects);
}

/// A durable replica that has just been started knows its log, and not yet what of it is decided: before it goes
/// without an archive, it waits long enough for its group to tell, if there is still enough of it.
bool Placement::may_go(Now now, const ListedGroup& listed, const Hosted& hosted) {
  static constexpr int kEnoughSuspicions = 100;
  static constexpr int kSilentSuspicions = 10;
  if (awaits_store(listed, hosted)) return false;
  // After a restart, a lot's move can be in the part of the log that is not applied yet.
  const bool may_change =
      listed.service == ServiceKind::sale && keeps_archives() && saw_the_end(hosted) &&
      (hosted.machine().has_unfinished_moves() || hosted.replica->commit() < hosted.replica->last()) &&
      keeps_quorum(*directory(), listed);
  if (hosted.observer || (saw_the_end(hosted) && !may_change)) return true;
  if (!is_deserted(now, listed, hosted))
    deserted_.erase(listed.group);
  else if (now.at >
           deserted_.try_emplace(listed.group, now.at).first->second + kSilentSuspicions * setup_.options.suspicion)
    return true;
  const Duration patience = std::max(setup_.retain_closed, kEnoughSuspicions * setup_.options.suspicion);
  return !may_change && now.at > hosted.since + patience;
}

/// So many who served the group at its end are up, and say nothing in its group, that the rest is no majority: those
/// have let go of it, with its archive.
bool Placement::is_deserted(Now now, const ListedGroup& listed, const Hosted& hosted) const {
  if (!settled(now.at) || hosted.replica->leader(now.at)) return false;
  const auto members = hosted.replica->status(now.at).members;
  const auto is_gone = [&](Uid uid) {
    const auto node = directory()->nodes().find(uid);
    const bool up = node != directory()->nodes().end() && node->second.life == directory::Life::up;
    return up && uid != setup_.self.uid && std::none_of(members.begin(), members.end(), [&](const auto& member) {
             return member.uid == uid && member.heard;
           });
  };
  const auto gone = std::count_if(listed.members.begin(), listed.members.end(), is_gone);
  return 2 * static_cast<std::size_t>(gone) >= listed.members.size();
}

/// A sale's replica stays until a verified copy has its moves, unless the others have retired and it cannot make one.
bool Placement::awaits_store(const ListedGroup& listed, const Hosted& hosted) const {
  if (listed.service != ServiceKind::sale || hosted.observer || hosted.replica->blank() || !keeps_archives())
    return false;
  if (broken(Mistake::retires_unstored)) return false;
  const DirectoryState& metadata = directory()->state();
  const auto stored = metadata.archives.find(listed.group);
  if (stored == metadata.archives.end()) return true;
  return saw_the_end(hosted) &&
         (!stored->second.summary || stored->second.revision < hosted.machine().archive_revision());
}

bool Placement::is_retired(Now now, const ListedGroup& listed) const {
  if (!listed.ended) return false;
  const bool is_due = now.wall - *listed.ended > setup_.retain_closed || !listed.recent;
  if (listed.service != ServiceKind::sale || !keeps_archives() || broken(Mistake::retires_unstored)) return is_due;
  const bool has_quorum = keeps_quorum(*directory(), listed);
  // Nothing replaces the replicas of an archived sale, and a restored cluster has none. The stored copy serves instead.
  const auto& archives = directory()->state().archives;
  if (const auto stored = archives.find(listed.group); stored != archives.end())
    return (is_due && !stored->second.is_outdated()) || !has_quorum;
  // The replicas wait for the store, so other nodes can observe them. Those of an older sale may be gone already.
  return is_due && !(has_quorum && has(listed.level, Feature::stored_archives));
}

}  // namespace gavel::host
