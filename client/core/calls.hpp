// The calls that are open, in the order in which they were made, and which of them are still to be sent. A call may be
// sent several times, through one gateway after another; its id on the wire says which attempt an answer belongs to.
// `uncertain` counts the sends of which nobody has said that they did nothing: while it is 0 a command has certainly
// not been executed.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "client/core/effects.hpp"
#include "client/core/round_trip.hpp"
#include "common/base/time.hpp"

namespace gavel::client {

struct Call {
  CallId id;
  wire::CallKind kind = wire::CallKind::query;
  /// To the gateway itself, not to a group: one of the questions and orders that client.hpp names.
  std::shared_ptr<wire::FromClient> operation;
  /// Made by the client itself (a session's opening): nobody hears of its completion.
  bool is_own = false;
  /// For whom it is made, who also keeps its session and number.
  std::shared_ptr<const wire::Visitor> visitor;
  GroupId group;
  Bytes body;
  TimePoint deadline = kNever;  ///< without the time on the network, which Calls::deadline() adds
  int connections = 0;          ///< new connections that it had to wait for

  SessionId session;
  RequestNumber number;

  bool in_flight = false;               ///< sent through the present gateway and not answered
  TimePoint attempt_deadline = kNever;  ///< while in flight
  TimePoint sent_at = kLongAgo;         ///< of the latest attempt
  TimePoint not_before = kLongAgo;      ///< while not in flight
  std::uint32_t sends = 0;
  std::uint32_t uncertain = 0;
  std::uint32_t slow_gateways = 0;  ///< How many gateways the client has left as too slow while this request waited.

  bool was_busy = false;             ///< the last word of a gateway
  bool is_delayed = false;           ///< `last_message` says why the request is still pending.
  TimePoint unknown_since = kNever;  ///< a gateway said first that it knows no such group
  std::string last_message;

  /// A session's request must be done once; everything else may be done any number of times.
  bool once() const { return kind == wire::CallKind::command && !operation; }
  bool lacks_number() const { return once() && !number && !visitor; }
  std::uint64_t wire_id() const { return (id.value << 8U) | (sends & 0xFFU); }
  bool is_latest(std::uint64_t wire_id) const { return wire_id == this->wire_id(); }
};

class Calls {
 public:
  /// To be sent.
  Call& add(Call&& call) {
    call.id = CallId{++last_};
    to_send_.push_back(call.id);
    lapses(deadline(call));
    return open_.emplace_hint(open_.end(), call.id, std::move(call))->second;
  }
  /// It is not under way any more, and is to be sent again.
  void send_again(Call& call) {
    if (!call.in_flight) return;
    call.in_flight = false;
    --in_flight_;
    to_send_.insert(std::upper_bound(to_send_.begin(), to_send_.end(), call.id), call.id);
  }
  void send_all_again() {
    for (auto& [id, call] : open_) send_again(call);
  }
  /// Passes each unsent call to `try_to_send` in order, including the calls that it adds. It returns true if it sent
  /// the call. A group's commands that still need a request number are tried only until one fails.
  template <class TryToSend>
  void send(TryToSend try_to_send) {
    for (auto& [group, commands] : unnumbered_) try_first(commands, 0);
    std::size_t kept = 0;
    for (std::size_t i = 0; i < to_send_.size(); ++i) {
      const CallId id = to_send_[i];
      Call& call = *find(id);
      const bool is_queued = call.lacks_number() && call.not_before == kLongAgo;
      call.in_flight = try_to_send(call);
      if (call.in_flight) {
        ++in_flight_;
        lapses(attempt_deadline(call));
        if (const auto queue = unnumbered_.find(call.group); is_queued && queue != unnumbered_.end())
          try_first(queue->second, i + 1);
      } else if (is_queued) {
        unnumbered_[call.group].insert(id);
      } else {
        to_send_[kept++] = id;
      }
    }
    to_send_.resize(kept);
    std::erase_if(unnumbered_, [](const auto& queue) { return queue.second.empty(); });
  }
  /// When a call that is to be sent again may go; kNever if none waits for that.
  TimePoint resend_at() const {
    TimePoint at = kNever;
    for (const CallId id : to_send_) {
      const TimePoint not_before = open_.at(id).not_before;
      if (not_before != kLongAgo) at = std::min(at, not_before);
    }
    return at;
  }

  /// A call's timeout is the time that the cluster gets. The time on the network is added to it.
  TimePoint deadline(const Call& call) const {
    const int exchange = call.sends == 0 ? kRoundTripsToRequest : kRoundTripsToRespond;
    return call.deadline + (call.connections * kRoundTripsToConnect + exchange) * round_trip_;
  }
  TimePoint attempt_deadline(const Call& call) const {
    return call.attempt_deadline + kRoundTripsToRespond * round_trip_;
  }
  /// Moves the deadlines of all calls, including those that are open.
  void set_round_trip(Duration round_trip) {
    if (std::exchange(round_trip_, round_trip) != round_trip) find_next_lapse();
  }

  /// No call lapses, nor an attempt of one, before this.
  TimePoint next_lapse() const { return open_.empty() ? kNever : next_lapse_; }
  /// What is due was dealt with.
  void find_next_lapse() {
    next_lapse_ = kNever;
    for (const auto& [id, call] : open_) {
      lapses(deadline(call));
      if (call.in_flight) lapses(attempt_deadline(call));
    }
  }
  void lapses(TimePoint at) { next_lapse_ = std::min(next_lapse_, at); }

  Call* find(CallId id) {
    const auto at = position(id);
    return at == open_.end() ? nullptr : &at->second;
  }
  Call* find_wire(std::uint64_t wire_id) { return find(CallId{wire_id >> 8U}); }
  void erase(CallId id) {
    const auto at = position(id);
    if (at == open_.end()) return;
    if (at->second.in_flight)
      --in_flight_;
    else if (const auto waits = std::lower_bound(to_send_.begin(), to_send_.end(), id);
             waits != to_send_.end() && *waits == id)
      to_send_.erase(waits);
    else
      unnumbered_[at->second.group].erase(id);
    open_.erase(at);
  }
  /// An id for a call that is completed before it is opened.
  CallId draw_id() { return CallId{++last_}; }

  std::size_t size() const { return open_.size(); }
  std::size_t in_flight() const { return in_flight_; }
  auto begin() { return open_.begin(); }
  auto end() { return open_.end(); }
  auto begin() const { return open_.begin(); }
  auto end() const { return open_.end(); }

 private:
  /// Moves a queue's first command to its place in `to_send_`, at or after the index `from`.
  void try_first(std::set<CallId>& commands, std::size_t from) {
    if (commands.empty()) return;
    const CallId id = commands.extract(commands.begin()).value();
    to_send_.insert(std::upper_bound(to_send_.begin() + static_cast<std::ptrdiff_t>(from), to_send_.end(), id), id);
  }
  /// A response is usually for the oldest call, and the newest one is usually sent next.
  std::map<CallId, Call>::iterator position(CallId id) {
    if (open_.empty() || open_.begin()->first == id) return open_.begin();
    const auto newest = std::prev(open_.end());
    return newest->first == id ? newest : open_.find(id);
  }

  std::map<CallId, Call> open_;
  // A call that is not in flight is in one of these two.
  std::vector<CallId> to_send_;                     ///< Ascending.
  std::map<GroupId, std::set<CallId>> unnumbered_;  ///< These wait for a session, or for room in its window.
  std::size_t in_flight_ = 0;
  TimePoint next_lapse_ = kNever;
  Duration round_trip_{};
  std::uint64_t last_ = 0;
};

}  // namespace gavel::client
