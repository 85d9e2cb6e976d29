// The invariants of PROTOCOL.md §10 that one replica can check by itself in constant time. Replica::step checks them
// after every event, in release builds too. The simulator checks the invariants that compare several replicas.
#pragma once

#include "common/base/level.hpp"
#include "common/wire/order_types.hpp"

namespace gavel::order {

/// What the invariants need to know of a replica between two events.
struct Progress {
  Uid self;
  wire::Term promised;
  bool leads = false;
  /// It appends entries that peers send. A faulty peer must not be able to stop it through an assertion.
  bool takes_orders = false;
  /// The replica has given up its state, and may replace it with an older copy.
  bool diverged = false;
  Level level = kFirstLevel;
  Slot snapshot;
  Slot commit;
  Slot match;
  Slot last;
  /// The term of the last view in the log.
  wire::Term view;
};

/// The invariant that an event has broken, or null.
const char* broken_invariant(const Progress& before, const Progress& after);

}  // namespace gavel::order
