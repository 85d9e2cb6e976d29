#include "node/host/registration.hpp"

#include "node/host/node_setup.hpp"

namespace gavel::host {

void Registration::run(Now now, const DirectoryService& directory, NodeEffects& effects) {
  was_registered_ = was_registered_ || registered(directory);
  // (Who was removed since comes back in another life, if at all.)
  // A node with a label first waits for the feature level, so that it never gets replicas as a node without a label.
  const bool waits = !setup_.failure_domain.empty() && replicas_.find(kDirectoryGroup)->replica->blank();
  if (!was_registered_ && !waits) register_with(now, setup_.slots, effects);
  update_domain(now, directory, effects);
  set_rank(now, directory, effects);
  if (replicas_.storage_failed()) give_up_seats(now, directory, effects);
  retire_former_selves(now, directory, effects);
}

const directory::NodeRecord* Registration::own_record(const DirectoryService& directory) const {
  const auto own = directory.nodes().find(setup_.self.uid);
  return own == directory.nodes().end() ? nullptr : &own->second;
}

bool Registration::registered(const DirectoryService& directory) const {
  const auto* own = own_record(directory);
  return own && own->incarnation >= setup_.self.incarnation;
}

bool Registration::removed(const DirectoryService& directory) const {
  return was_registered_ && !own_record(directory);
}

bool Registration::outdated(const DirectoryService& directory) const {
  const auto* own = own_record(directory);
  return own && own->incarnation > setup_.self.incarnation;
}

bool Registration::draining(const DirectoryService& directory) const {
  const auto* own = own_record(directory);
  return own && own->draining;
}

void Registration::register_with(Now now, std::uint32_t slots, NodeEffects& effects) {
  proposals_.tell_directory(
      now, Proposals::About::self, 0,
      directory::RegisterNode{setup_.self.uid, setup_.self.incarnation, setup_.name, setup_.endpoints, slots,
                              setup_.version, setup_.room, std::string(domain_to_register())},
      effects);
}

/// Data from before labels cannot record one, and its level rises only after every node has registered.
std::string_view Registration::domain_to_register() const {
  const bool can = replicas_.find(kDirectoryGroup)->replica->level() >= directory::kPlacementSince;
  return can ? std::string_view(setup_.failure_domain) : std::string_view();
}

/// During an upgrade, the node registers before the metadata group can record its label.
void Registration::update_domain(Now now, const DirectoryService& directory, NodeEffects& effects) {
  if (!registered(directory) || replicas_.storage_failed()) return;
  if (directory.state().placement.domain_of(setup_.self.uid) != domain_to_register())
    register_with(now, own_record(directory)->slots, effects);
}

void Registration::retire_former_selves(Now now, const DirectoryService& directory, NodeEffects& effects) {
  if (!registered(directory)) return;
  for (const Uid former : setup_.retired)
    if (directory.nodes().contains(former) && former != setup_.self.uid)
      proposals_.tell_directory(now, Proposals::About::retired, former.value, directory::LeaveNode{former}, effects);
}

/// A node that can keep nothing is of no use to any group: in this life it has no slots.
void Registration::give_up_seats(Now now, const DirectoryService& directory, NodeEffects& effects) {
  if (registered(directory) && own_record(directory)->slots != 0) register_with(now, 0, effects);
}

/// In the directory's group an idle node ranks before a busy one: the idle node manager.
void Registration::set_rank(Now now, const DirectoryService& directory, NodeEffects& effects) {
  const auto* own = own_record(directory);
  const std::uint32_t rank = own && own->used == 0 ? 1 : 0;
  if (rank == rank_) return;
  rank_ = rank;
  replicas_.step(now, kDirectoryGroup, order::SetRank{rank}, effects);
}

}  // namespace gavel::host
