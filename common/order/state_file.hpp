// The interface for a state machine that keeps its state in its own file, such as a database. A snapshot then only
// identifies a version of the file. So the log is truncated only as far as the file is durable, and replaying it
// restores what a crash has lost. A member that is far behind receives a copy of the file (PROTOCOL.md §8).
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

/// A copy of the file at one log index. It can be sent to other replicas while the state machine continues.
class StateCopy {
 public:
  virtual ~StateCopy() = default;

  struct Extent {
    std::uint64_t size = 0;
    Digest digest;
  };
  /// Returns nothing until the copy is complete.
  virtual std::optional<Extent> extent() const = 0;
  /// Whether copying failed. A new attempt may succeed.
  virtual bool failed() const { return false; }
  /// Returns fewer than `length` bytes only at the end of the file.
  virtual Bytes read(std::uint64_t offset, std::size_t length) const = 0;
};

class StateFile {
 public:
  virtual ~StateFile() = default;

  /// Whether the file can no longer be read or written. Everything applied since the failure is invalid, and the state
  /// must come from another replica.
  virtual bool failed() const = 0;
  /// Describes the corruption that made the file fail. Empty if it has not failed, or failed for another reason.
  virtual std::string corruption() const { return {}; }
  /// Makes the file fail, because the state in it differs from that of the other replicas.
  virtual void discard() {}
  /// Starts to make everything applied so far durable. It does not block.
  virtual void keep() = 0;
  /// Whether the work that keep() started has finished.
  virtual bool kept() const = 0;
  /// The log has been truncated, so no entry up to `slot` will be applied again.
  virtual void forget(Slot slot) = 0;

  /// Copies the current state. Returns null if the file cannot be copied now.
  virtual std::shared_ptr<const StateCopy> copy() = 0;
  /// The same, even if the file is ahead of the applied state, as it is after a restart until the group has a leader.
  virtual std::shared_ptr<const StateCopy> copy_ahead() { return copy(); }
  /// Stores a piece of another replica's copy. Offset 0 starts a new copy, and restore() installs the complete one.
  virtual void receive(std::uint64_t offset, BytesView piece) = 0;
  /// Returns the digest of the received bytes once they are durable, or 0 if they cannot be stored. The first call
  /// starts to sync them.
  virtual std::optional<Digest> received() = 0;
};

}  // namespace gavel::order
