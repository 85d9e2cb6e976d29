#include "node/host/backup_import.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "common/base/check.hpp"
#include "common/base/print.hpp"
#include "common/hosting/restore.hpp"
#include "common/order/applier.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/restored_slots.hpp"
#include "node/host/listed_group.hpp"

namespace gavel::host {
namespace {

/// A group's snapshot, taken apart and known to be readable.
struct Opened {
  wire::SnapshotRecord snapshot;
  order::AppliedState state;
};

/// Sessions and their kept replies are the most of it.
constexpr wire::Limits kFromOutside{1U << 20U, 1U << 24U};

constexpr std::uint64_t kMostBatches = std::uint64_t{1} << 48U;
/// The year 2300, which no system clock can reach. The restoring machine's clock says nothing about a backup.
constexpr WallTime kLastStamp{10'413'792'000'000'000};

template <class T>
bool is_ascending(const std::vector<T>& all) {  // and none twice
  return std::adjacent_find(all.begin(), all.end(), [](const T& a, const T& b) { return !(a < b); }) == all.end();
}

bool is_sound(const wire::Config& config) {
  const auto learns = [&](Uid uid) { return config.is_learner(uid); };
  return !config.voters.empty() && config.voters.front() && is_ascending(config.voters) &&
         is_ascending(config.learners) && std::none_of(config.voters.begin(), config.voters.end(), learns);
}

bool is_sound(const wire::SnapshotRecord& snapshot, const order::SessionList& list) {
  std::set<SessionId> ids;
  WallTime last;
  for (const auto& session : list.sessions) {
    const bool of_the_past = session.used >= last && session.used <= snapshot.stamp &&
                             session.id < order::Sessions::id_at(snapshot.slot.next(), 0);
    const bool replies = std::all_of(session.replies.begin(), session.replies.end(), [&](const auto& reply) {
      return reply.number <= session.highest && reply.slot <= snapshot.slot;
    });
    if (!of_the_past || !replies || !ids.insert(session.id).second) return false;
    last = session.used;
  }
  return true;
}

/// What the core relies on, and bytes from outside may not keep to.
bool is_sound(const wire::SnapshotRecord& snapshot) {
  const auto& marks = snapshot.last_ordered;
  const auto out_of_order = [](const auto& a, const auto& b) { return a.publisher >= b.publisher; };
  return hosting::can_skip_ahead(snapshot) && snapshot.view.slot <= snapshot.slot &&
         snapshot.view.term <= snapshot.term && snapshot.stamp >= WallTime{} && snapshot.stamp < kLastStamp &&
         std::adjacent_find(marks.begin(), marks.end(), out_of_order) == marks.end() &&
         std::all_of(marks.begin(), marks.end(), [](const auto& mark) { return mark.number.value < kMostBatches; }) &&
         is_sound(snapshot.config);
}

/// This program cannot tell whether the data of a newer level is intact, so this check comes before all others.
Result<void> refuse_newer_level(const wire::SnapshotRecord& snapshot) {
  if (!wire::Document::parse(*snapshot.state.joined(), kFromOutside)) return {};
  return hosting::check_level(hosting::level_of(snapshot), "upgrade the nodes, then retry");
}

Result<Opened> open(const Catalogue& services, wire::SnapshotRecord snapshot, ServiceKind kind) {
  if (snapshot.service != static_cast<std::uint16_t>(kind)) return fail("it belongs to another service");
  if (!is_sound(snapshot)) return fail("its parts are inconsistent");
  if (auto form = wire::Document::parse(*snapshot.state.joined(), kFromOutside); !form)
    return tl::unexpected<Error>(form.error());
  auto state = wire::decode<order::AppliedState>(*snapshot.state.joined());
  if (!state) return tl::unexpected<Error>(state.error());
  if (!is_sound(snapshot, state->sessions)) return fail("its sessions are inconsistent");
  if (state->level < kFirstLevel) return fail("it has no feature level");
  const auto machine = services.blank(snapshot.service, {});
  if (machine->keeps_file()) return Opened{std::move(snapshot), *std::move(state)};  // which is elsewhere
  if (auto restored = machine->restore(*state->machine.joined()); !restored)
    return tl::unexpected<Error>(restored.error());
  return Opened{std::move(snapshot), *std::move(state)};
}

Result<Opened> open(const Catalogue& services, const wire::ArchivedGroup& group, ServiceKind kind) {
  auto snapshot = wire::snapshot_in(group);
  if (!snapshot) return tl::unexpected<Error>(snapshot.error());
  if (const auto known = refuse_newer_level(*snapshot); !known) return tl::unexpected<Error>(known.error());
  auto opened = open(services, *std::move(snapshot), kind);
  if (!opened) return fail("is corrupt: the state of group " + print(group.group) + ": " + opened.error().message);
  return opened;
}

/// What a service gave out after the backup, such as invoice numbers, must not be given out again.
/// A hold must apply from the group's first entry, so an older backup moves to `level` here.
void mark_restored(const Catalogue& services, Opened& opened, std::uint64_t identity, WallTime now, Level level) {
  if (opened.snapshot.service == static_cast<std::uint16_t>(ServiceKind::people))
    opened.state.level = std::max(opened.state.level, level);
  const auto machine = services.blank(opened.snapshot.service, {});
  if (machine->keeps_file()) return;
  const auto readable = machine->restore(*opened.state.machine.joined());
  GAVEL_CHECK(readable, "what was read once can be read again");
  const bool reopened = has(level, Feature::restored_auctions) &&
                        machine->reopen_overdue(opened.snapshot.slot, opened.snapshot.stamp, now);
  if (!machine->mark_restored(identity, opened.snapshot.slot, now) && !reopened) return;
  opened.state.level = std::max({opened.state.level, kMarksRestores, level});
  if (has(opened.state.level, Feature::restore_warnings))
    machine->note_backup(opened.snapshot.slot, opened.snapshot.stamp);
  if (has(opened.state.level, Feature::restore_holds)) machine->hold_overdue(opened.snapshot.slot, now);
  if (has(opened.state.level, Feature::released_lots)) machine->await_release(opened.snapshot.slot, now);
  opened.state.machine = machine->snapshot();
}

/// With this node as its only voter.
RestoredGroup alone(GroupId group, Opened opened, Uid self, WallTime now) {
  const Slot filed = opened.snapshot.slot;
  if (opened.snapshot.service == static_cast<std::uint16_t>(ServiceKind::people) && filed < kRestoredPeopleSlot)
    opened.snapshot.slot.value += kRestoredPeopleSlot.value;
  opened.snapshot.config = {{self}, {}};
  // The founder may come from an image of its machine, and have started less often than the backup remembers.
  std::erase_if(opened.snapshot.last_ordered, [self](const auto& mark) { return mark.publisher == self; });
  opened.snapshot.state = wire::encode_shared(opened.state);
  return {group, hosting::skipped_ahead(std::move(opened.snapshot), now), filed};
}

}  // namespace

Result<HandedOverGroup> restored_group(const Catalogue& services, ServiceKind kind, BytesView state, Uid self,
                                       WallTime now, std::optional<std::uint64_t> identity, Level cluster_level) {
  if (const auto form = wire::Document::parse(state, kFromOutside); !form)
    return fail("is corrupt: " + form.error().message);
  auto snapshot = wire::decode<wire::SnapshotRecord>(state);
  if (!snapshot) return fail("is corrupt: " + snapshot.error().message);
  if (const auto known = refuse_newer_level(*snapshot); !known) return tl::unexpected<Error>(known.error());
  auto opened = open(services, *std::move(snapshot), kind);
  if (!opened) return fail("is corrupt: " + opened.error().message);
  const auto machine = services.blank(opened->snapshot.service, {});
  const auto readable = machine->restore(*opened->state.machine.joined());
  GAVEL_CHECK(readable, "what was read once can be read again");
  if (identity) mark_restored(services, *opened, *identity, now, cluster_level);
  const auto summary = machine->archive_summary({});
  if (summary && has(cluster_level, Feature::stored_archives)) {
    const auto marked = machine->restore(*opened->state.machine.joined());
    GAVEL_CHECK(marked, "a state that was just written can be read");
    machine->reopen(opened->snapshot.slot, now);
    opened->state.machine = machine->snapshot();
  }
  auto voters = opened->snapshot.config.voters;
  // No batch of before is on its way to a new group; and nobody's life is an old one for having started less often
  // since.
  opened->snapshot.last_ordered.clear();
  for (auto& owner : opened->snapshot.view.rotation) owner.incarnation = {};
  return HandedOverGroup{machine->terms(), machine->title(), alone({}, *std::move(opened), self, now),
                         std::move(voters), summary ? summary->card.archived : WallTime()};
}

Result<RestoredCluster> restored_cluster(const Catalogue& services, const wire::Archive& archive, Uid self,
                                         ClusterId cluster, WallTime now, Level node_level) {
  const auto* kept = archive.find(kDirectoryGroup);
  if (!kept)
    return fail("has no cluster metadata. Restore a cluster from a full backup, not from the archive of one auction");
  auto opened = open(services, *kept, ServiceKind::directory);
  if (!opened) return tl::unexpected<Error>(opened.error());
  DirectoryService directory;
  if (auto read = directory.restore(*opened->state.machine.joined()); !read)
    return fail("is corrupt: the cluster metadata: " + read.error().message);

  // The cluster's time never goes back, so it continues from a backup that is ahead of this machine's clock.
  const WallTime cluster_time = std::max(now, opened->snapshot.stamp);
  RestoredCluster out;
  std::set<GroupId> kept_groups;
  for (const auto& group : archive.groups) {
    if (group.group == kDirectoryGroup) continue;
    const auto listed = listed_group(directory, group.group);
    if (!listed || listed->ended) continue;  // it ended, or the directory's state is from before it began
    if (group.database == 0 && services.blank(listed->service, {})->keeps_file()) {
      out.notes.push_back(listed->title + " is not restored: its database is not in the backup");
      continue;
    }
    auto opened_group = open(services, group, listed->service);
    if (!opened_group) return tl::unexpected<Error>(opened_group.error());
    mark_restored(services, *opened_group, cluster.value, cluster_time, node_level);
    kept_groups.insert(group.group);
    out.groups.push_back(alone(group.group, *std::move(opened_group), self, now));
    out.notes.push_back((listed->service == ServiceKind::auction ? "auction " : "") + listed->title +
                        " is restored at log index " + print(group.slot) + " of the backup");
  }
  if (opened->state.level >= directory::IdentifyCluster::kSince) out.cluster = cluster;
  for (const auto& [id, sale] : directory.state().sales)
    if (!sale.archived && !kept_groups.contains(sale.group))
      out.notes.push_back("sale " + id + " is not restored: it is not in the backup");
  for (const auto& item : directory.found_anew(self, kept_groups, out.cluster))
    out.notes.push_back("item " + item + " is on offer again: its auction ran, but is not in the backup");
  opened->state.machine = directory.snapshot();
  out.groups.push_back(alone(kDirectoryGroup, *std::move(opened), self, now));
  return out;
}

}  // namespace gavel::host
