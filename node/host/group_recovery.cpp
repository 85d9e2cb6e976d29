#include "node/host/group_recovery.hpp"

#include <algorithm>
#include <optional>
#include <variant>

#include "common/base/check.hpp"
#include "common/base/digest.hpp"
#include "common/base/print.hpp"
#include "common/hosting/records.hpp"
#include "common/order/applier.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/recovery.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/database_machine.hpp"
#include "node/host/node_setup.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

/// The ordering protocol ignores a message with a round from here on, because its sender must be broken.
constexpr std::uint64_t kImplausibleRound = std::uint64_t{1} << 48U;

wire::Term highest_term_in(const wire::OrderMessage& any) {
  return std::visit(
      [](const auto& message) {
        wire::Term highest;
        if constexpr (requires { message.term; }) highest = std::max(highest, message.term);
        if constexpr (requires { message.promised; }) highest = std::max(highest, message.promised);
        if constexpr (requires { message.heard_promise; }) highest = std::max(highest, message.heard_promise);
        return highest;
      },
      any);
}

/// Keeps the service from reusing anything that it may have issued in the entries that are lost, such as invoice
/// numbers and group numbers. The group also moves to this program's feature level: an older program could not be
/// fenced, so it must not take part again.
Rope marked_as_recovered(const NodeSetup& setup, const Hosted& hosted, const wire::SnapshotRecord& snapshot,
                         WallTime now, bool lossless) {
  auto state = wire::decode<order::AppliedState>(*snapshot.state.joined());
  GAVEL_CHECK(state, "a replica can read its own snapshot");
  state->level = std::max(state->level, setup.level);
  if (hosted.group == kDirectoryGroup) {
    DirectoryService directory;
    const auto read = directory.restore(*state->machine.joined());
    GAVEL_CHECK(read, "the metadata group can read its own snapshot");
    directory.skip_group_numbers();
    state->machine = directory.snapshot();
  } else if (const auto* shop = dynamic_cast<const DatabaseMachine*>(hosted.machine().inner())) {
    // After a crash, the database can hold committed entries that the log lacks. The group continues after them.
    if (const auto last = database::place_in(shop->condition().path)) state->machine = wire::encode(*last);
  } else {
    const auto machine = setup.services.blank(snapshot.service, {});
    const auto read = machine->restore(*state->machine.joined());
    GAVEL_CHECK(read, "a service can read its own snapshot");
    const auto identity = digest_of(std::to_string(setup.seed) + " " + std::to_string(now.micros)).value;
    if (!lossless && has(state->level, Feature::released_lots)) machine->await_release(snapshot.slot, now);
    if (machine->mark_restored(identity, snapshot.slot, now)) state->machine = machine->snapshot();
  }
  return wire::encode_shared(*state);
}

}  // namespace

bool is_fenced(const order::Replica& replica) {
  return !replica.blank() && wire::recovered_since(replica.last_term(), replica.promised());
}

// ---- the survivor -----------------------------------------------------------------------------------------------

wire::Operated GroupRecovery::begin(Now now, const wire::RecoverGroup& request, NodeEffects& effects) {
  auto* hosted = replicas_.find(request.group);
  const bool finished = hosted && hosted->replica->last_term().uid == setup_.self.uid &&
                        wire::recovered_since(request.last_term, hosted->replica->last_term());
  if (finished || waiting_.contains(request.group)) return {request.id, true, {}};
  if (auto why = objection(now, request); !why.empty()) return {request.id, false, std::move(why)};

  auto& replica = *replicas_.find(request.group)->replica;
  replica.hold();  // Other replicas must not learn that the rest of the log now counts as committed.
  if (!cluster::broken(cluster::Mistake::recovers_applied_only)) replica.apply_all(now);
  if (auto* file = replica.file()) file->keep();
  waiting_.emplace(request.group, Waiting{replicas_.find(request.group)->life, request.lossless});
  run(now, effects);
  return {request.id, true, {}};
}

std::string GroupRecovery::objection(Now now, const wire::RecoverGroup& request) const {
  const auto* hosted = replicas_.find(request.group);
  if (!hosted || hosted->replica->blank()) return "this node has no replica of the group";
  const auto& replica = *hosted->replica;
  if (replicas_.storage_failed()) return "this node's disk has failed; repair the disk and restart the node";
  if (!hosted->serves()) return "this node's replica is corrupt";
  if (replica.leader(now.at)) return "the group has a leader again, so it needs no recovery";
  if (replica.last_term() != request.last_term || replica.last() != request.last)
    return "this node's log has changed since the plan was made; run the command again";
  return {};
}

void GroupRecovery::run(Now now, NodeEffects& effects) {
  for (auto at = waiting_.begin(); at != waiting_.end();) {
    const auto [group, waiting] = *at;
    auto* hosted = replicas_.find(group);
    const bool is_same = hosted && hosted->life == waiting.life;
    const auto* file = is_same ? hosted->replica->file() : nullptr;
    const bool failed = file && file->failed();
    // The snapshot replaces the log, so the database must hold everything first.
    if (file && !failed && !file->kept()) {
      ++at;
      continue;
    }
    at = waiting_.erase(at);
    if (failed)
      effects.notes.push_back(
          {group, {}, "cannot recover the group: its database failed. Repair the disk and restart the node", {}, true});
    else if (is_same)
      finish(now, group, waiting.lossless, effects);
  }
}

void GroupRecovery::finish(Now now, GroupId group, bool lossless, NodeEffects& effects) {
  const auto& replica = *replicas_.find(group)->replica;
  const Uid self = setup_.self.uid;
  auto snapshot = replica.snapshot();
  const Slot last = snapshot.slot;
  snapshot.state = marked_as_recovered(setup_, *replicas_.find(group), snapshot, now.wall, lossless);
  snapshot.slot = wire::slot_of_recovery(last, now.wall - snapshot.stamp);
  snapshot.term = {wire::round_of_recovery(replica.promised(), now.wall), self};
  snapshot.config = {{self}, {}};
  effects.notes.push_back({group,
                           {},
                           "an operator has recovered the group from this node's log, up to index " + print(last) +
                               "; it continues at index " + print(snapshot.slot) + " with this node as its only voter",
                           {},
                           true});
  // The time without a quorum counts as an outage, so lots that would have closed during it are extended.
  const WallTime served = replica.served();
  order::Recovered recovered;
  recovered.promised = snapshot.term;
  recovered.snapshot = std::move(snapshot);
  replicas_.restart_from({now.at, served, now.sure}, group, std::move(recovered), {}, effects);
  auto& restarted = *replicas_.find(group);
  restarted.history.restart(restarted.replica->base());  // Watchers learn of the gap, and read the state again.
  restarted_.push_back(group);
}

// ---- the other replicas -----------------------------------------------------------------------------------------

bool GroupRecovery::admits(Now now, GroupId group, Uid from, const wire::OrderMessage& message, NodeEffects& effects) {
  const wire::Term term = highest_term_in(message);
  if (term.round < wire::kRecoveryRounds) return true;
  if (const auto* beat = std::get_if<wire::Beat>(&message))
    fence(now, group, from, beat->promised, beat->last, effects);
  const auto* hosted = replicas_.find(group);
  return !hosted || hosted->replica->blank() || !wire::recovered_since(hosted->replica->promised(), term);
}

void GroupRecovery::on_remembered(Now now, Uid from, const wire::Remembered& answer, NodeEffects& effects) {
  for (const auto& known : answer.groups) fence(now, known.group, from, known.last_term, known.last, effects);
}

void GroupRecovery::fence(Now now, GroupId group, Uid from, const wire::Term& term, Slot last, NodeEffects& effects) {
  auto* hosted = replicas_.find(group);
  if (!hosted || hosted->replica->blank() || cluster::broken(cluster::Mistake::fences_nobody)) return;
  auto& replica = *hosted->replica;
  const bool is_evidence = last.value >= wire::kRecoverySlots && term.round < kImplausibleRound;
  if (!is_evidence || !wire::recovered_since(replica.promised(), term)) return;
  restarted_.push_back(group);
  if (hosted->observer) return replicas_.stop(group, effects);

  replica.apply_all(now);
  hosted->machine().write_out();
  auto snapshot = replica.snapshot();
  std::string note = "the group was recovered from another replica, which replaces this node's";
  std::vector<store::Operation> first;
  if (!hosted->machine().keeps_file() && !replica.retakes_state()) {
    // The archive may hold acknowledged requests that the survivor never received.
    const std::string title = hosted->machine().title();
    const std::string name =
        (title.empty() ? "group-" + print(group) : title) + ".index-" + print(snapshot.slot) + ".gavel";
    const wire::Archive archive{setup_.cluster, now.wall, {{group, snapshot.slot, share(wire::encode(snapshot))}}};
    first.push_back(hosting::operation_for_retirement(group, name, wire::pack(archive)));
    note += "; this node's data, up to log index " + print(snapshot.slot) + ", is in archive/" + name;
  }
  first.push_back(hosting::operation_for_removal(group));
  effects.notes.push_back({group, {}, std::move(note), {}, true});

  // The replica keeps its state until the snapshot arrives, in case the survivor fails first. It gets a snapshot only
  // if its log ends before the new history begins, which a history from a competing recovery may not do.
  if (!wire::recovered_since(snapshot.slot, last)) snapshot.slot = Slot{1};
  snapshot.config = {{from}, {}};
  snapshot.view = {};
  order::Recovered recovered;
  recovered.promised = term;
  recovered.snapshot = std::move(snapshot);
  replicas_.restart_from(now, group, std::move(recovered), std::move(first), effects);
}

}  // namespace gavel::host
