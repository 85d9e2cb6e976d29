// Which services a node can run, and how a machine of each is made. The program says so when it starts a node; the host
// itself knows the directory alone, by which it places groups.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <string>

#include "node/host/service_machine.hpp"

namespace gavel::host {

/// For whom a machine is made, so that its service can have a file of its own.
struct MachineSetup {
  GroupId group;
  /// The node's data directory, shared with everything else there: a file's name has the group's number in it. Empty:
  /// nothing is to be kept on the disk, as by who observes a group, only reads a state, or is simulated.
  std::string directory;
  Duration scrub_interval{};  ///< The pause between two passes that verify such a file. 0 turns them off.
};

class Catalogue {
 public:
  using Machine = std::unique_ptr<ServiceMachine>;

  /// How machines of one service are made. What a file holds from before is of no account: the node's log is what
  /// counts, and a machine that goes on from it is made blank, told the last snapshot (`restore`) and every entry
  /// since.
  struct Entry {
    std::function<Machine(const MachineSetup& setup)> blank;
    /// With the terms of a new group, as the directory has them. Null: a new group begins with a blank machine.
    std::function<Machine(const MachineSetup& setup, BytesView terms)> founded;
    /// The group has left this node for good, and its machine is gone: so is its file to be. Null: it has none.
    std::function<void(const MachineSetup& setup)> clear_away;
  };

  Catalogue();
  void add(ServiceKind kind, Entry entry);
  template <Service S>
  void add(ServiceKind kind) {
    add(kind, {[kind](const MachineSetup&) { return std::make_unique<MachineOf<S>>(kind); }, {}, {}});
  }

  /// Its replicas keep their state in files of their own, which may be larger than what fits into memory.
  bool keeps_files(ServiceKind kind) const;
  /// For who is brought a state. Null if there is no such service.
  Machine blank(std::uint16_t kind, const MachineSetup& setup) const;
  Machine blank(ServiceKind kind, const MachineSetup& setup) const {
    return blank(static_cast<std::uint16_t>(kind), setup);
  }
  /// For a founder of a new group. The service is one that there is.
  Machine founded(ServiceKind kind, const MachineSetup& setup, BytesView terms) const;
  /// For a group of which only the disk knows: what it runs, its first snapshot will say. The catalogue outlives it.
  Machine unknown(MachineSetup setup) const;
  /// Whatever service the group ran.
  void clear_away(const MachineSetup& setup) const;

 private:
  std::map<std::uint16_t, Entry> entries_;
};

/// The directory of a new cluster.
std::unique_ptr<ServiceMachine> directory_machine(ClusterId cluster, const Bytes& setup_token = {},
                                                  bool accounts_required = false);

}  // namespace gavel::host
