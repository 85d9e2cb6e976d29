// The service's face to the ordering protocol: bytes in, bytes out, deterministic. The protocol never looks inside.
#pragma once

#include <cstdint>

#include "common/base/bytes.hpp"
#include "common/base/group_view.hpp"
#include "common/base/ids.hpp"
#include "common/base/level.hpp"
#include "common/base/result.hpp"
#include "common/base/rope.hpp"
#include "common/base/service_event.hpp"
#include "common/base/time.hpp"
#include "common/order/state_file.hpp"

namespace gavel::order {

/// The version of a service's own rules and snapshot format. It is independent of Gavel's feature level.
using ServiceVersion = std::uint32_t;
/// The versions that one release of a service implements, both included.
struct ServiceVersions {
  ServiceVersion oldest = 1;
  ServiceVersion newest = 1;
};

/// Where and when a command is applied. The entry's time is the only time that a state machine knows.
struct CommandContext {
  Slot slot;
  WallTime time;
  SessionId session;     ///< 0 for a proposal
  RequestNumber number;  ///< 0 for a proposal
  /// Of the group at this place: what a command may say and bring about (common/base/level.hpp).
  Level level = kLevel;
  /// The service's version that is in force for this entry. A replay sees the same value.
  ServiceVersion version = 1;
};

class StateMachine {
 public:
  virtual ~StateMachine() = default;

  /// Which kind of service it is.
  virtual std::uint16_t kind() const = 0;
  /// A snapshot of this kind arrived; false: it is none of this machine's. One without a kind yet takes it on.
  virtual bool become(std::uint16_t kind) { return kind == this->kind(); }
  /// Applies a command; the reply is kept for the session. `events` are for those who watch, in order.
  virtual Bytes apply(const CommandContext& context, BytesView command, Events& events) = 0;
  /// From the context's slot on this is who serves the group. Most services need not know.
  virtual void on_view(const CommandContext& /*context*/, const GroupView& /*view*/, Events& /*events*/) {}
  /// A read at the present state.
  virtual Bytes query(BytesView question) const = 0;
  /// Made while everybody waits: pieces that are large and change no more are to be shared, not copied or made anew.
  virtual Rope snapshot() const = 0;
  virtual Result<void> restore(BytesView snapshot) = 0;
  /// Equal for equal states. Members compare it every second, and a slow one less often.
  virtual Digest digest() const = 0;
  /// Everything that can be applied for now was: whoever writes can write it in one go.
  virtual void settle() {}
  /// Null if the snapshots hold the whole state.
  virtual StateFile* file() { return nullptr; }
  /// A hint that this command comes soon. The state machine may load what it will need into the CPU's cache.
  virtual void prefetch(BytesView /*command*/) const {}
  /// Whether the service has deadlines that outages move. Its group then also declares outages between views.
  virtual bool handles_outages() const { return false; }
  /// The group has served no one for `length`, until the context's time. An outage that continues is reported again
  /// with its whole length. A negative length corrects the time: it had been set forward by that much in error.
  virtual void on_outage(const CommandContext& /*context*/, Duration /*length*/, Events& /*events*/) {}
  /// The versions that this release implements. The group rises to the newest one that every member has.
  virtual ServiceVersions service_versions() const { return {}; }
  /// The group's version from now on, which query(), snapshot() and digest() must follow. It is called before each
  /// restore() with the snapshot's version, and between two entries when the version rises, possibly by several.
  virtual void on_service_version(ServiceVersion /*version*/) {}
};

}  // namespace gavel::order
