// The log level of each kind of the protocol's notes.
#pragma once

#include "common/order/effects.hpp"
#include "common/wire/log_levels.hpp"

namespace gavel::hosting {

constexpr LogLevel note_level(order::NoteKind kind) {
  using order::NoteKind;
  switch (kind) {
    case NoteKind::ordered:
    case NoteKind::committed:
      return LogLevel::trace;
    case NoteKind::repaired:
    case NoteKind::cut:
    case NoteKind::snapshot_made:
      return LogLevel::debug;
    case NoteKind::diverged:
    case NoteKind::storage_failed:
      return LogLevel::error;
    default:
      return LogLevel::info;
  }
}

}  // namespace gavel::hosting
