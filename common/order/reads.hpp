// Serves linearizable queries outside the log (PROTOCOL.md §3.6).
//
// The replica asks a quorum for their promises and last indexes, applies the log that far, and then evaluates the
// query. The leader's index alone would not do, because rotating owners commit entries that the leader has not seen.
// In doubt, the waiting reads move into the log. No clock decides whether a read is fresh.
//
// Every request in the publisher is older than every waiting read, so requests take effect in the order of submission.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <optional>
#include <vector>

#include "common/order/alarm.hpp"
#include "common/order/events.hpp"

namespace gavel::order {

struct Core;

/// Small queries can have large responses. Beyond this many bytes for one round or batch, the rest get `busy`.
inline constexpr std::size_t kMaxQueryResponseBytes = std::size_t{16} << 20U;

class Reads {
 public:
  explicit Reads(Core& core);

  /// Queues a read. Any other request goes to the publisher, behind the reads that were waiting.
  void submit(Submission submission);
  /// The reads and the publisher share the limits of one queue.
  bool full() const;
  std::size_t waiting() const { return waiting_.size(); }

  void on_request(const wire::Member& from, const wire::ReadIndex& request);
  void on_reply(Uid from, const wire::ReadIndexReply& reply);
  /// Starts a round, serves the reads that are ready, or moves them into the log. Call it between two entries.
  void advance();

 private:
  struct Read {
    Submission submission;
    Slot index;  ///< How far the log must be applied. Set when the read's round has its quorum.
  };
  /// The state in which the waiting reads were queued. Replies prove nothing about another state.
  struct Basis {
    wire::Term promised;
    Slot config_slot;
    std::vector<Uid> voters;
  };
  struct Round {
    std::uint64_t number = 0;
    std::size_t reads = 0;  ///< 0 if no round is running.
    std::vector<Uid> replied;
    Slot highest;
  };

  bool can_bypass_log() const;
  bool basis_holds() const;
  /// What this replica reports to a round. Empty if it must not count towards a quorum.
  std::optional<Slot> own_index() const;
  void start_round();
  void count(Uid voter, Slot last);
  void serve();
  bool waits_for_empty_entries() const;
  void move_into_log();
  void publish(Submission submission);
  void refuse(SubmitId id);

  Core& core_;
  /// In order: the reads that have their index, those of the running round, and those for the next round.
  std::deque<Read> waiting_;
  std::size_t indexed_ = 0;
  std::size_t bytes_ = 0;
  Basis basis_;
  Round round_;
  Alarm round_timeout_;
  TimePoint suspended_until_ = kLongAgo;  ///< After a timeout, reads use the log until then.
};

}  // namespace gavel::order
