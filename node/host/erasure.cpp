#include "node/host/erasure.hpp"

#include "node/host/database_machine.hpp"

namespace gavel::host {
namespace {

const DatabaseMachine* machine_that_erases(const Hosted& hosted) {
  if (hosted.observer) return nullptr;
  const auto* machine = database_machine_of(hosted.machine());
  return machine != nullptr && machine->erases() ? machine : nullptr;
}

}  // namespace

void Erasure::run(Now now, NodeEffects& effects) {
  for (const auto& [group, hosted] : replicas_.in_upkeep())
    if (const auto* machine = machine_that_erases(hosted)) {
      groups_.try_emplace(group);
      if (machine->kind() == static_cast<std::uint16_t>(ServiceKind::people)) people_ = group;
    }
  for (auto entry = groups_.begin(); entry != groups_.end();) {
    if (const Hosted* hosted = replicas_.find(entry->first)) {
      advance(now, *hosted, entry->second, effects);
      ++entry;
    } else {
      // This node will not learn of later deletions, so it erases all that the people group has left in the log.
      if (entry->first == people_) replicas_.purge_log(effects);
      entry = groups_.erase(entry);
    }
  }
}

void Erasure::advance(Now now, const Hosted& hosted, Progress& progress, NodeEffects& effects) {
  const auto* machine = machine_that_erases(hosted);
  if (machine == nullptr || !hosted.serves() || progress.life != hosted.life) {
    progress = {};
    progress.life = hosted.life;
    return;
  }
  if (!progress.pass) {
    if (now.at < progress.next) return;
    progress.next = now.at + std::chrono::seconds(1);
    const std::uint64_t deletions = machine->deletions();
    if (deletions <= progress.erased) return;
    progress.pass = Pass{deletions, hosted.replica->commit()};
  }
  const Pass pass = *progress.pass;
  replicas_.step(now, hosted.group, order::TakeSnapshot{pass.slot}, effects);
  if (!machine->erase_before(pass.slot)) return;
  replicas_.purge_log(effects);
  effects.notes.push_back({hosted.group, {}, "erased the data of deleted people from the database"});
  progress = {hosted.life, pass.deletions, now.at + kInterval, {}};
}

}  // namespace gavel::host
