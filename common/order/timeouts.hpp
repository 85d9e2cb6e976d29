// Time limits that adapt to slow disks and slow links (PROTOCOL.md §4, "Time limits"). Safety does not depend on them.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/order/options.hpp"

namespace gavel::order {

/// Doubles `base` that many times, but at most `cap` times.
constexpr Duration doubled(Duration base, std::uint64_t times, std::uint64_t cap) {
  return base * (std::int64_t{1} << std::min(times, cap));
}

/// The limits of elections. They double with each round in which no leader commits, so all members back off together.
class Timeouts {
 public:
  explicit Timeouts(const Options& options) : options_(options) {}

  /// `round` is that of the last entry on disk.
  void started(std::uint64_t round, TimePoint now) {
    committed_round_ = round;
    promised_at_ = now;
  }
  void promised(TimePoint now) {
    promised_at_ = now;
    committed_at_ = kNever;
  }
  void promise_took(Duration time) { sync_ = time; }
  /// The leader of the promised term has committed an entry.
  void committed(std::uint64_t round, TimePoint now) {
    committed_round_ = round;
    committed_at_ = std::min(committed_at_, now);
  }

  /// How long the latest promise took to write.
  Duration sync() const { return sync_; }
  /// The cap of all limits.
  Duration longest() const { return 64 * options_.election_timeout; }
  /// How long a member waits for an election in `round` that it can see running.
  Duration election(std::uint64_t round) const {
    return std::min(doubled(4 * options_.election_timeout, failed_before(round), 4) + 2 * sync_, longest());
  }
  /// How long a member waits for the acknowledgement of a token of `round`.
  Duration hop(std::uint64_t round) const { return doubled(options_.hop_timeout, failed_before(round), 5); }
  /// How long a batch may wait to be ordered. That takes round trips, as the last election did.
  Duration stall() const { return options_.stall + 2 * std::min(last_election(), options_.stall); }
  /// The term has served for twice as long as its election took, so another election cannot starve the clients.
  bool has_served(TimePoint now) const {
    return committed_at_ != kNever && now - committed_at_ >= 2 * std::min(last_election(), longest());
  }

 private:
  std::uint64_t failed_before(std::uint64_t round) const { return round - std::min(round, committed_round_ + 1); }
  Duration last_election() const { return committed_at_ == kNever ? Duration{} : committed_at_ - promised_at_; }

  const Options& options_;
  std::uint64_t committed_round_ = 0;
  TimePoint promised_at_;
  TimePoint committed_at_ = kNever;
  Duration sync_{};
};

/// The time until a request is repeated. It doubles with each repetition, and otherwise follows the round trip, so that
/// a slow link does not fill up with copies of one large response.
class RetryInterval {
 public:
  explicit RetryInterval(Duration least) : least_(least), interval_(least) {}

  /// A request leaves now. Returns when to repeat it.
  TimePoint sent(TimePoint now) {
    if (unanswered_++ > 0) set(2 * interval_);
    sent_at_ = now;
    return now + interval_;
  }
  /// After a repetition, the response could belong to either request, so it does not measure the round trip.
  void answered(TimePoint now) {
    if (unanswered_ == 1) set(2 * (now - sent_at_));
    unanswered_ = 0;
  }
  void reset() { *this = RetryInterval(least_); }

 private:
  void set(Duration interval) { interval_ = std::clamp(interval, least_, 64 * least_); }

  Duration least_;
  Duration interval_;
  TimePoint sent_at_;
  std::uint64_t unanswered_ = 0;
};

}  // namespace gavel::order
