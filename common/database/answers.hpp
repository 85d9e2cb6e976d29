// The table gavel_answers, which stores the outcome of each command that is still in the log.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "common/base/digest.hpp"
#include "common/base/level.hpp"
#include "common/base/service_event.hpp"
#include "common/wire/fields.hpp"

namespace SQLite {
class Statement;
}

namespace gavel::database {

/// A state of the file, as a snapshot names it: after the last command of a slot. {0, 0}: nothing was applied yet.
struct Place {
  Slot slot;
  Digest digest;
  GAVEL_FIELDS(slot, digest);
  bool operator==(const Place&) const = default;
};

/// What came of a command.
struct Outcome {
  Bytes reply;
  Events events;
  Digest digest;  ///< of the state after it
};

/// Reads a log index and a digest from two adjacent columns.
Place place_of(const SQLite::Statement& row, int column);

/// The value of the column `events` for command `number` of a log entry. From level 3 on, it has a checksum of the
/// whole row, and may include the outcomes of the commands just before it, which are moved out of `earlier`.
Bytes events_column(Slot slot, std::uint64_t number, const Outcome& outcome, std::span<Outcome> earlier, Level level);
/// Reads the columns slot, digest, number, reply and events. The last outcome is that of command `number`. Returns
/// nothing if the row is corrupt.
std::vector<Outcome> outcomes_of(const SQLite::Statement& row);

}  // namespace gavel::database
