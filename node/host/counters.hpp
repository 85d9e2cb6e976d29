// What a node counts, for its status and its metrics: every refusal of bytes from outside costs one of these, and
// nothing else.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "common/base/histogram.hpp"
#include "common/order/effects.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::host {

inline constexpr std::size_t kNoteKinds = static_cast<std::size_t>(order::NoteKind::storage_failed) + 1;
inline constexpr std::size_t kAnswerStatuses = static_cast<std::size_t>(wire::AnswerStatus::needs_log_in) + 1;

/// What the metrics report about corruption and databases. IntegrityWatch keeps it current.
struct IntegrityCounts {
  struct Database {
    std::string path;
    std::uint64_t wal_bytes = 0;
    bool wal_blocked = false;
    std::uint64_t scrubbed_bytes = 0;
  };
  std::map<GroupId, Database> databases;
  std::uint64_t replica_corruptions = 0;
  std::uint64_t replica_repairs = 0;
  std::uint64_t log_corruptions = 0;
  std::uint64_t log_repairs = 0;
  std::uint64_t database_bytes_scrubbed = 0;
  std::uint64_t log_bytes_scrubbed = 0;
};

/// What the metrics tell besides: what the core said (by kind), how commands were judged, how long commits and commands
/// took. To count costs a few increments.
struct MetricCounts {
  std::array<std::uint64_t, kNoteKinds> notes{};
  // Requests of this node for what it missed.
  std::uint64_t missed_batches = 0;
  std::uint64_t missed_entries = 0;
  std::uint64_t missed_snapshots = 0;  ///< pieces of one
  /// Commands that came in through this node and were judged, by service and verdict (ServiceMachine::verdict_of), each
  /// when it was judged for the first time: sent again, it counts no more, here or elsewhere. So the sum over all nodes
  /// is that of all commands.
  std::map<std::pair<std::uint16_t, std::uint8_t>, std::uint64_t> verdicts;
  std::array<std::uint64_t, kAnswerStatuses> commands{};  ///< of clients that were submitted here, by status
  Histogram command;                                      ///< from the client's frame to the answer; status ok only
  Histogram commit;                                       ///< of slots that a leader appended here, until committed
  IntegrityCounts integrity;

  void count(const order::Note& note) { ++notes[static_cast<std::size_t>(note.kind)]; }
  void count(const order::Unicast& unicast);
  std::uint64_t of(order::NoteKind kind) const { return notes[static_cast<std::size_t>(kind)]; }
  std::uint64_t judged(std::uint16_t service, std::uint8_t verdict) const {
    const auto at = verdicts.find({service, verdict});
    return at == verdicts.end() ? 0 : at->second;
  }
};

/// When this leader appended the slots that are not committed yet.
class CommitTimes {
 public:
  /// The slots after `before`, up to `last`.
  void appended(TimePoint at, Slot before, Slot last);
  /// Everything up to `commit` is committed.
  void committed(TimePoint at, Slot commit, Histogram& histogram);
  /// Another leads now, or what was appended is cut.
  void clear() { waiting_.clear(); }

 private:
  static constexpr std::size_t kMost = 1024;  ///< more are not timed

  struct Waiting {
    Slot before;
    Slot last;
    TimePoint at;
  };
  std::deque<Waiting> waiting_;
};

// clang-format off
#define GAVEL_NODE_COUNTERS(X)                                                            \
  X(frames_in) X(bytes_in) X(frames_out) X(bytes_out)                                     \
  X(refused_malformed) X(refused_version) X(refused_cluster) X(refused_kind)              \
  X(refused_own_uid) X(refused_behind) X(refused_strangers) X(for_unhosted_group) X(beacons) X(peers_lost) X(disk_writes)        \
  X(clients_welcomed) X(clients_refused) X(clients_lost) X(clients_idle) X(clients_sent_on) \
  X(calls) X(calls_busy) X(calls_attached) X(calls_lost) X(answers) X(pushes) X(push_gaps) \
  X(proposals) X(observers_started) X(observers_dropped) X(calls_forbidden) X(calls_limited) X(frames_unread)
// clang-format on

struct Counters {
#define X(name) std::uint64_t name = 0;
  GAVEL_NODE_COUNTERS(X)
#undef X
  MetricCounts metrics;

  void count(wire::RefusalKind kind) {
    switch (kind) {
      case wire::RefusalKind::malformed:
        ++refused_malformed;
        return;
      case wire::RefusalKind::version:
        ++refused_version;
        return;
      case wire::RefusalKind::cluster:
        ++refused_cluster;
        return;
      case wire::RefusalKind::unknown_kind:
        ++refused_kind;
        return;
    }
  }
  void count_in(BytesView frame) {
    ++frames_in;
    bytes_in += frame.size();
  }
  void count_out(BytesView frame) {
    ++frames_out;
    bytes_out += frame.size();
  }
  std::vector<wire::Counter> list() const {
    return {
#define X(name) {#name, name},
        GAVEL_NODE_COUNTERS(X)
#undef X
    };
  }
};

}  // namespace gavel::host
