// A member's own commands and queries. They run in the order in which the program made them, and each command runs
// once, whatever happens to leaders (PROTOCOL.md §7). This code has no sockets and reads no clock.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/base/result.hpp"
#include "common/group/session_pool.hpp"
#include "common/order/effects.hpp"

namespace gavel::group {

/// Is called once, with the state machine's reply or an error.
using Then = std::function<void(Result<Bytes> reply)>;

enum class CallFailure : std::uint8_t {
  not_run,         ///< The call has had no effect and never will, so it is safe to repeat.
  outcome_unknown  ///< The command may have run, or may still run.
};
/// Classifies an error of a command, a query or Host::post.
CallFailure failure_of(const Error& error);

/// Every Host keeps at least this many replies in a session, and has at most this many commands pending in one. A
/// snapshot from any member therefore has the replies to all pending commands that it covers.
inline constexpr std::uint64_t kSessionWindow = 64;

class Calls {
 public:
  /// Uses one session with up to `window` calls in flight.
  explicit Calls(std::uint64_t window) : window_(window) {}
  /// Uses as many sessions as are safe with these options.
  static Calls for_host(const order::Options& options);

  void command(Bytes body, Then then) { call(wire::RequestKind::command, std::move(body), std::move(then), kNever); }
  void query(Bytes question, Then then) {
    call(wire::RequestKind::query, std::move(question), std::move(then), kNever);
  }
  void call(wire::RequestKind kind, Bytes body, Then then, TimePoint deadline);

  /// Fails the calls whose deadline has passed.
  void on_time(TimePoint now);
  TimePoint next_deadline() const { return deadlines_.empty() ? kNever : deadlines_.begin()->first; }

  /// Returns the requests to submit now. Record the replica's answers before you call it again.
  std::vector<order::Submission> take();
  /// Accepts an answer without running a callback.
  void record(order::Answered answer);
  /// Records an answer, and runs the callbacks that it makes due.
  void answered(order::Answered answer);
  /// The commands in flight may have run without an answer, for example in entries that a snapshot has replaced. If
  /// their session has expired, they fail instead of moving to a new one.
  void covered();

  /// Runs the callbacks that are due. If one throws, the others remain due.
  void deliver();
  bool has_due() const { return !due_.empty(); }

  /// Runs `function`. The calls that it makes are *awaited*, as are those with a deadline, and those that the callback
  /// of an awaited call makes.
  void run_awaited(const std::function<void()>& function);
  /// Ends all awaited calls, and runs only their callbacks. Returns whether there were any.
  bool abandon(const std::string& why);

  /// The calls whose callback has not run yet.
  std::size_t open() const { return waiting_.size() + in_flight_.size() - given_up_ + due_.size(); }

  // Earlier names, which programs may use.
  void tell_refused() { deliver(); }
  bool has_refused() const { return has_due(); }

 private:
  struct Call {
    wire::RequestKind kind;
    Bytes body;
    Then then;  ///< Empty once the call has ended for its caller.
    TimePoint deadline = kNever;
    bool awaited = false;
    SessionPool::Ticket ticket = {};
    bool covered = false;  ///< It may have taken effect without an answer.
    std::optional<wire::AnswerStatus> status = {};
    Bytes reply = {};
  };
  struct Due {
    Then then;
    Result<Bytes> reply;
    bool awaited = false;
  };
  using ById = std::map<std::uint64_t, Call>;

  void open_sessions(std::vector<order::Submission>& out);
  void deliver_first(std::size_t count);
  void retire(ById::node_type node);
  void give_up(std::uint64_t id, const std::string& why);
  void end(std::uint64_t id, Call& call, Result<Bytes> reply);

  const std::uint64_t window_;
  std::size_t most_sessions_ = 1;
  Duration longest_idle_ = order::Options{}.session_ttl / 2;
  SessionPool sessions_{window_};
  std::size_t opening_ = 0;
  TimePoint now_{};

  std::uint64_t last_ = 0;
  ById waiting_;
  ById in_flight_;
  std::size_t waiting_bytes_ = 0;
  std::size_t bytes_in_flight_ = 0;
  std::size_t given_up_ = 0;  ///< Calls in flight that have no callback any more.
  bool draining_ = false;     ///< A call was refused, so nothing is submitted until all in flight are back.
  std::set<std::pair<TimePoint, std::uint64_t>> deadlines_;
  std::deque<Due> due_;
  bool awaiting_ = false;
};

}  // namespace gavel::group
