// Snapshots on their way, in pieces, to a member that is too far behind (PROTOCOL.md §8). The receiver pulls piece
// after piece; the sender keeps the snapshot that it is serving even if it makes a newer one meanwhile. Where the state
// machine has a file, a copy of that follows the snapshot, and passes through neither side's memory as a whole.
#pragma once

#include <memory>
#include <optional>

#include "common/order/core.hpp"

namespace gavel::order {

/// A replica accepts no larger snapshot. A state machine's file does not count.
inline constexpr std::uint64_t kMaxSnapshotBytes = 4ULL << 30U;

class Transfer {
 public:
  explicit Transfer(Core& core) : core_(core), ask_(core.alarms) {}

  // ---- sender
  /// Sends the first piece of the present snapshot; nothing while the file that belongs to it is being copied.
  void offer(Uid to, bool recovery);
  void on_fetch(Uid from, const wire::SnapshotFetch& fetch);
  /// Drops the snapshot and the copy that are being sent.
  void stop_serving();

  // ---- receiver
  struct Whole {
    wire::SnapshotRecord snapshot;
    Rope encoded;
  };
  /// Takes a piece and asks for the next; the snapshot when it was the last one. Whether it is wanted is the caller's
  /// check.
  std::optional<Whole> on_chunk(Uid from, const wire::SnapshotChunk& chunk);
  /// Whether a transfer from `from` made progress lately.
  bool receiving(Uid from) const;
  bool receiving() const { return arriving_ && receiving(arriving_->from); }
  void on_time();

 private:
  /// Sees that what is served is the log's present snapshot, or a state from which the log goes on. False: not yet.
  bool prepare();
  bool prepare_copy(StateFile& file);
  void send_piece(Uid to, std::uint64_t offset, bool recovery);
  void ask_next();
  /// Nothing while the file is not safe yet: then the last piece is asked for once more.
  std::optional<Digest> digest_of_arrived() const;
  bool take(const wire::SnapshotChunk& chunk);

  struct Serving {
    Slot slot;
    Digest digest;
    Rope bytes;
    std::shared_ptr<const StateCopy> copy;  ///< of the state machine's file; null if it has none
    std::uint64_t file = 0;                 ///< its size
    TimePoint used;
    bool offered = false;  ///< its first piece was sent
  };
  struct Arriving {
    Uid from;
    wire::Term term;
    Slot slot;
    std::uint64_t size = 0;
    Digest digest;
    bool recovery = false;
    std::uint64_t file = 0;
    TimePoint progress;
    TimePoint began = progress;
    std::uint64_t got = 0;      ///< the next piece begins here; the last one comes again until the file is safe
    std::uint64_t in_file = 0;  ///< the file has so much
    Bytes bytes = {};           ///< the snapshot itself
    std::optional<wire::SnapshotRecord> snapshot = {};

    std::uint64_t record() const { return size - file; }
  };

  Core& core_;
  std::optional<Serving> serving_;
  std::optional<Arriving> arriving_;
  Alarm ask_;  ///< for the next piece again
  RetryInterval fetches_{core_.options.fetch_interval};
  std::uint64_t abandoned_ = 0;  ///< Transfers that timed out since the last complete one.
};

}  // namespace gavel::order
