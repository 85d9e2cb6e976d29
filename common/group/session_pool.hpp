// The sessions under which one member submits its commands. Several sessions allow more commands in flight than one
// session keeps replies.
//
// If a command finds its session expired, no later command may run, or it would overtake that one. A group always
// drops its least recently used session first. The pool therefore moves on only to a session that was last used before
// every session with pending commands: if one of those has expired, so has this one.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::group {

class SessionPool {
 public:
  struct Ticket {
    SessionId session;
    RequestNumber number;
  };

  /// Each session has at most `window` commands pending.
  explicit SessionPool(std::uint64_t window) : window_(window) {}

  std::size_t size() const { return sessions_.size(); }
  void opened(SessionId id);
  /// Numbers the next command, or returns nothing if it must wait.
  std::optional<Ticket> acquire(TimePoint now);
  /// Call these two in the order of the log.
  void applied(const Ticket& ticket);
  void expired(SessionId id);
  /// Call this for every ticket, in the order of acquire().
  void release(const Ticket& ticket);
  void drop_idle(TimePoint now, Duration longest);

 private:
  struct Session {
    SessionId id;
    TimePoint used = kNever;  ///< A new session gets its time at the next drop_idle().
    RequestNumber acquired = {};
    RequestNumber applied = {};
    std::uint64_t pending = 0;
  };
  std::vector<Session>::iterator find(SessionId id);

  std::uint64_t window_;
  std::vector<Session> sessions_;  ///< The most recently applied comes first.
  SessionId current_;
};

}  // namespace gavel::group
