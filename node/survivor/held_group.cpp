#include "node/survivor/held_group.hpp"

#include <algorithm>
#include <filesystem>
#include <map>
#include <utility>

#include "common/base/print.hpp"
#include "common/hosting/records.hpp"
#include "common/order/applier.hpp"
#include "common/order/log.hpp"
#include "common/wire/codec.hpp"
#include "node/core/database_check.hpp"
#include "node/core/services.hpp"
#include "node/host/database_machine.hpp"

namespace gavel::survivor {
namespace {

namespace fs = std::filesystem;

/// A replica's state as it goes from slot to slot, without a replica: nobody leads, and nobody is asked.
class Replay {
 public:
  Replay(wire::SnapshotRecord snapshot, std::unique_ptr<order::StateMachine> machine)
      : at_(std::move(snapshot)), applier_(options_, std::move(machine)), committed_(at_.slot) {
    derived_ = {at_.config, at_.slot, at_.view, {}};
    for (const auto& mark : at_.last_ordered) derived_.last_ordered[mark.publisher] = mark;
  }

  Result<void> begin() { return applier_.restore(at_.state); }

  void apply(const wire::FullEntry& full) {
    const auto& entry = full.entry;
    at_.slot = at_.slot.next();
    at_.term = entry.term;
    at_.stamp = entry.stamp;
    derived_.follow(at_.slot, entry);
    std::optional<GroupView> view;
    if (entry.kind == wire::EntryKind::view || entry.kind == wire::EntryKind::config)
      view = {entry.term.uid, derived_.config.voters, order::outage_of_view(entry)};
    events_.clear();
    applier_.apply(at_.slot, full, {}, view ? &*view : nullptr, events_);
    for (const auto& ref : entry.batches) follow(ref);
  }

  wire::SnapshotRecord snapshot() const {
    auto made = at_;
    made.config = derived_.config;
    made.view = derived_.view;
    made.last_ordered.clear();
    for (const auto& [publisher, mark] : derived_.last_ordered) made.last_ordered.push_back(mark);
    made.state = applier_.snapshot();
    return made;
  }
  Slot committed() const { return committed_; }
  /// A copy of the state machine's file, which is whole. Null if it has none.
  Result<std::shared_ptr<const order::StateCopy>> database(const std::function<void()>& wait) {
    auto* const file = applier_.file();
    if (file == nullptr) return nullptr;
    auto copy = file->copy();
    while (copy && !copy->failed() && !copy->extent()) wait();
    if (!copy || copy->failed() || file->failed()) return fail("its database cannot be read or copied");
    return copy;
  }

 private:
  /// A publisher has only so many batches on their way: when it sent this one, it had applied the one so many before.
  void follow(const wire::BatchRef& ref) {
    on_their_way_[ref] = at_.slot;
    if (ref.number.value <= options_.batches_in_flight) return;
    auto applied = ref;
    applied.number.value -= options_.batches_in_flight;
    if (const auto found = on_their_way_.extract(applied)) committed_ = std::max(committed_, found.mapped());
  }

  const order::Options options_;
  wire::SnapshotRecord at_;
  order::Derived derived_;
  order::Applier applier_;
  std::vector<order::Happened> events_;  // nobody watches
  Slot committed_;
  std::map<wire::BatchRef, Slot> on_their_way_;
};

}  // namespace

bool is_database(const store::Recovered& kept) {
  const auto recovered = hosting::recovered_from(kept);
  if (!recovered || !recovered->snapshot) return false;
  const auto machine = host::all_services().blank(recovered->snapshot->service, {});
  return machine && machine->file() != nullptr;
}

Result<void> copy_database(GroupId group, const std::string& from, const std::string& to) {
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(from, error)) {
    const auto name = entry.path().filename();
    // The third of SQLite's files is of the processes that had it open.
    if (!name.string().starts_with(host::database_name(group) + ".") || name.extension() == ".db-shm") continue;
    fs::copy_file(entry.path(), fs::path(to) / name, fs::copy_options::overwrite_existing, error);
    if (error) return fail(entry.path().string() + ": cannot be copied to " + to + ": " + error.message());
  }
  if (error) return fail(from + ": cannot be read: " + error.message());
  return {};
}

Result<std::optional<HeldGroup>> held_group(GroupId group, const store::Recovered& kept, const Databases& databases) {
  auto recovered = hosting::recovered_from(kept);
  if (!recovered) return tl::unexpected<Error>(recovered.error());
  if (!recovered->snapshot) return std::nullopt;
  auto held = replay(group, {*std::move(recovered->snapshot), std::move(recovered->entries)}, databases);
  if (!held) return tl::unexpected<Error>(held.error());
  held->committed = std::max(held->committed, kept.committed);
  return *std::move(held);
}

Result<HeldGroup> replay(GroupId group, wire::ReplicaLog log, const Databases& databases) {
  auto machine = host::all_services().blank(log.applied.service, {group, databases.directory});
  if (!machine)
    return fail("it is the state of service " + std::to_string(log.applied.service) +
                ", which this version does not support");
  Replay state(std::move(log.applied), std::move(machine));
  if (auto begun = state.begin(); !begun) return tl::unexpected<Error>(begun.error());
  for (const auto& entry : log.tail) {
    if (entry.payloads.size() != entry.entry.batches.size()) return fail("an entry in its log has no payload");
    state.apply(entry);
  }
  auto database = state.database(databases.wait);
  if (!database) return tl::unexpected<Error>(database.error());
  const auto snapshot = state.snapshot();
  return HeldGroup{{group, snapshot.slot, share(wire::encode(snapshot)), *database ? (*database)->extent()->size : 0},
                   *database,
                   state.committed()};
}

std::string database_path(GroupId group, const std::string& directory) {
  return (fs::path(directory) / (host::database_name(group) + ".1.db")).string();
}

Result<void> check_copy(const wire::ArchivedGroup& group, const std::string& path) {
  const auto snapshot = wire::snapshot_in(group);
  if (!snapshot) return tl::unexpected<Error>(snapshot.error());
  return host::check_database(*snapshot, path);
}

}  // namespace gavel::survivor
