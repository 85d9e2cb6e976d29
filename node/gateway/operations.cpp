#include "node/gateway/operations.hpp"

#include <utility>

#include "common/base/plain_text.hpp"
#include "common/base/print.hpp"
#include "common/wire/log_levels.hpp"
#include "node/directory/directory_service.hpp"
#include "node/host/node_names.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {
namespace {

std::string name_of(const DirectoryService* directory, Uid uid) {
  if (directory)
    if (const auto it = directory->nodes().find(uid); it != directory->nodes().end()) return it->second.name;
  return "node " + hex(uid.value);
}

std::string with_names(const DirectoryService* directory, const std::string& text) {
  return host::with_node_names(text, [directory](Uid uid) {
    return directory && directory->nodes().contains(uid) ? directory->nodes().at(uid).name : std::string();
  });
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
    return operated(false, with_names(directory, objection));
  replicas_.step(now, transfer.group, order::TransferTo{transfer.to}, effects);
  return operated(true, "transferring leadership to " + name);
}

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::SyncTime& request, host::NodeEffects& effects) {
  if (!clock_->synchronize(now.at)) return {request.id, false, "this node is not the metadata leader"};
  effects.notes.push_back({{}, {}, "an operator asked to correct the cluster's time to the system clocks"});
  return {request.id, true, {}};
}

wire::Operated Operations::on(Now /*now*/, BytesView /*asker*/, const wire::SetFaults& faults,
                              host::NodeEffects& effects) {
  auto objection = faults_.apply(faults, effects);
  const bool done = objection.empty();
  return {faults.id, done, done ? faults_.summary() : std::move(objection)};
}

void Operations::keep_backup(Now now, ClientId client) { backup_export_.keep(now, std::to_string(client.value)); }

wire::BackupPiece Operations::backup(Now now, ClientId client, Level level, const wire::BackupQuery& query) {
  const auto* hosted = query.offset == 0 ? replicas_.find(query.group) : nullptr;
  // A client verifies a backup with its own state machines, so it must know everything that the group can store.
  if (!hosted || !hosted->serves() || level >= hosted->replica->level())
    return backup_export_.piece(now, std::to_string(client.value), query);
  wire::BackupPiece refusal;
  refusal.id = query.id;
  refusal.group = query.group;
  refusal.bytes = share({});
  refusal.message =
      "this gavel program is too old to back up this cluster; upgrade it to the version that the nodes run";
  return refusal;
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

wire::Operated Operations::on(Now now, BytesView /*asker*/, const wire::ReportMissingFont& report,
                              host::NodeEffects& /*effects*/) {
  if (!is_plain_text(report.text, 0, wire::ReportMissingFont::kLongestText))
    return {report.id, false, "the report must be one line of at most 1000 bytes"};
  missing_font_ = report.text;
  missing_font_until_ = now.at + std::clamp(report.valid_for, Duration{}, wire::ReportMissingFont::kLongestValidity);
  return {report.id, true, {}};
}

}  // namespace gavel::gateway
