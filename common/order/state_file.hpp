// What a state machine keeps in a file of its own, beside the log: a database. Its snapshots hold no state then, but
// say which state of the file they mean; so the log is cut only up to where the file would outlive a power cut, and
// repeats what a crash took from it. A member far behind is sent a copy of the file (PROTOCOL.md §8).
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/digest.hpp"
#include "common/base/ids.hpp"

namespace gavel::order {

/// A file as it was at one slot, on its way to others, while the machine goes on.
class StateCopy {
 public:
  virtual ~StateCopy() = default;

  struct Extent {
    std::uint64_t size = 0;
    Digest digest;
  };
  /// Nothing while the copy is still being made.
  virtual std::optional<Extent> extent() const = 0;
  /// It could not be made: another one may.
  virtual bool failed() const { return false; }
  /// Fewer bytes than `length` only at the end.
  virtual Bytes read(std::uint64_t offset, std::size_t length) const = 0;
};

class StateFile {
 public:
  virtual ~StateFile() = default;

  /// It can be read or written no more: nothing that was applied since counts, and the state is taken from others.
  virtual bool failed() const = 0;
  /// Describes the corruption that made the file fail. Empty if it has not failed, or failed for another reason.
  virtual std::string corruption() const { return {}; }
  /// Makes the file fail, because the state in it differs from that of the other replicas.
  virtual void discard() {}
  /// Begins to make everything that was applied so far outlive a power cut, and returns at once.
  virtual void keep() = 0;
  /// Whether what keep() began is done.
  virtual bool kept() const = 0;
  /// The log begins after `slot` for good: nothing up to there is ever applied again.
  virtual void forget(Slot slot) = 0;

  /// Of the present state. Null if the file cannot be copied now.
  virtual std::shared_ptr<const StateCopy> copy() = 0;
  /// The same, even if the file is ahead of the applied state, as it is after a restart until the group has a leader.
  virtual std::shared_ptr<const StateCopy> copy_ahead() { return copy(); }
  /// A piece of another replica's copy; one at offset 0 begins anew. restore() takes the copy that is complete then.
  virtual void receive(std::uint64_t offset, BytesView piece) = 0;
  /// Of what was received so far, once it would outlive a power cut: begins to see to that when it is first asked. 0:
  /// it cannot be kept.
  virtual std::optional<Digest> received() = 0;
};

}  // namespace gavel::order
