#include "node/gateway/operations.hpp"

#include <utility>

#include "common/base/print.hpp"
#include "common/wire/log_levels.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

std::string name_of(const DirectoryService* directory, Uid uid) {
  if (directory)
    if (const auto it = directory->nodes().find(uid); it != directory->nodes().end()) return it->second.name;
  return "node " + hex(uid.value);
}

/// The core knows nodes by their uids only.
std::string with_names(const DirectoryService* directory, std::string text) {
  if (!directory) return text;
  for (const auto& [uid, node] : directory->nodes()) {
    const std::string as_told = "n" + hex(uid.value);
    if (const auto at = text.find(as_told); at != std::string::npos) text.replace(at, as_told.size(), node.name);
  }
  return text;
}

}  // namespace

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::TransferLead& transfer,
                              host::NodeEffects& effects) {
  const auto* directory = placement_.directory();
  const auto operated = [&](bool done, std::string message) {
    return wire::Operated{transfer.id, done, std::move(message)};
  };
  const auto* hosted = replicas_.find(transfer.group);
  if (!hosted || hosted->observer) return operated(false, "this node has no replica of group " + print(transfer.group));
  if (!hosted->replica->leads()) {
    const Uid leader = hosted->replica->leader(now.at);
    return operated(false, "this node is not the leader; " + (leader ? "the leader is " + name_of(directory, leader)
                                                                     : std::string("the group has no leader now")));
  }
  const std::string name = name_of(directory, transfer.to);
  if (transfer.to == setup_.self.uid) return operated(true, name + " is already the leader");
  if (auto objection = hosted->replica->transfer_objection(transfer.to, now.at); !objection.empty())
    return operated(false, with_names(directory, std::move(objection)));
  replicas_.step(now, transfer.group, order::TransferTo{transfer.to}, effects);
  return operated(true, "transferring leadership to " + name);
}

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::SyncTime& request, host::NodeEffects& effects) {
  if (!clock_->synchronize(now.at)) return {request.id, false, "this node is not the leader of the metadata group"};
  effects.notes.push_back({{}, {}, "an operator asked to correct the cluster's time to the system clocks"});
  return {request.id, true, {}};
}

wire::Operated Operations::on(Now /*now*/, BytesView /*asker*/, const wire::SetFaults& faults,
                              host::NodeEffects& effects) {
  auto objection = faults_.apply(faults, effects);
  const bool done = objection.empty();
  return {faults.id, done, done ? faults_.summary() : std::move(objection)};
}

wire::BackupPiece Operations::backup(Now now, BytesView asker, Level level, const wire::BackupQuery& query) {
  return backup_export_.piece(now, asker, query, level);
}

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::RecoverGroup& request,
                              host::NodeEffects& effects) {
  return group_recovery_.begin(now, request, effects);
}

wire::Operated Operations::on(Now now, BytesView asker, const wire::RestorePiece& piece,
                              host::NodeEffects& /*effects*/) {
  return group_restore_.take(now, asker, piece);
}

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::SetLogLevel& wish, host::NodeEffects& effects) {
  const auto level = log_level_of(wish.level);
  if (level) replicas_.set_log_level(now, *level, effects);
  return {wish.id, level.has_value(),
          level ? "log level: " + wish.level
                : "unknown log level '" + wish.level + "'; the levels are " + std::string(kLogLevelList)};
}

}  // namespace gavel::gateway
