// One node of a group world: its process (a replica, while it is up), its disk, its clock, and what the checkers
// remember of it from the step before.
#pragma once

#include <map>
#include <memory>
#include <optional>

#include "common/order/admission.hpp"
#include "tests/sim/checkers/node_log.hpp"
#include "tests/sim/clients.hpp"
#include "tests/sim/disk.hpp"
#include "tests/sim/ledger_file.hpp"
#include "tests/sim/network.hpp"

namespace gavel::sim {

/// What the checkers compare a step with.
struct Remembered {
  NodeLog log;
  Slot commit;
  wire::Term led;  ///< the term it led in, if it led
  wire::Config config;
  bool repairing = false;  ///< It had stopped serving until it has fetched the state again.
  bool corrupt = false;
};

/// What a data directory holds: the group's log, and what the node knows of its own lives.
struct DiskCopy {
  Disk::Contents contents;
  std::uint64_t starts = 0;
  Lives took_part;
};

struct SimNode {
  Index index = 0;
  Uid uid;
  bool exists = false;  ///< it has been started once
  bool gone = false;    ///< its disk was lost: it never comes back under this uid
  bool up = false;
  bool observer = false;  ///< it runs (or would run) as a gateway that is no member
  bool draining = false;
  /// What becomes of its replica when the node is no member any more: it follows on, in no configuration, and may be
  /// called back; or it goes, and the node is a mere gateway.
  bool keeps_replica = true;
  std::uint32_t rank = 0;
  Incarnation incarnation;
  std::unique_ptr<order::Replica> replica;
  Ledger* ledger = nullptr;  ///< The replica's state machine, while the node is up.

  // Of a node that asks when it starts again.
  std::uint64_t starts = 0;
  Lives took_part;
  std::optional<order::Admission> admission;
  bool forked = false;     ///< it was put back on an older copy of its disk, once
  bool put_back = false;   ///< ... and has not taken part since
  bool lacks = false;      ///< ... that lacks something it had said
  bool told = false;       ///< ... and heard that from somebody since it started
  bool abandoned = false;  ///< its disk is of another history, which the checkers do not know

  Disk disk;
  LedgerFile file;  ///< beside the log, if the plan gives ledgers one
  LedgerFile seen;  ///< the same of an observer, which keeps nothing
  bool syncing = false;
  bool disk_failed = false;
  bool memory_only = false;  ///< it was told so, and writes no more
  TimePoint slow_until = kLongAgo;
  TimeRange extra_sync;  ///< A lasting delay of each sync.

  TimePoint paused_until = kLongAgo;
  Duration skew{};  ///< of its wall clock
  TimePoint tick_at = kNever;

  struct Origin {
    std::size_t client = 0;
    CallId call = 0;
  };
  std::map<order::SubmitId, Origin> submitted;
  Executions executions;  ///< of the step at hand
  Remembered before;

  wire::Member self() const { return {uid, incarnation}; }
};

}  // namespace gavel::sim
