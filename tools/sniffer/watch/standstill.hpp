// Finds groups that commit nothing although requests wait. That breaks no invariant, so it is not a violation.
// Every unanswered call counts: a command, a linearizable read or a new session. Local reads never wait.
// A call stops counting when its group commits or its gateway falls silent. Bounded to the oldest kCalls calls.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "tools/sniffer/message/names.hpp"
#include "tools/sniffer/message/seen.hpp"

namespace gavel::sniffer {

struct Standstill {
  WallTime at;
  GroupId group;
  std::string text;
};

class StandstillWatch {
 public:
  /// Every message: whoever sends any is there.
  void on_seen(const Seen& seen);
  /// Messages of this node were missed, an answer perhaps among them.
  void missed(Uid node);
  /// Nothing was seen for a while: all patience begins anew.
  void start_anew(WallTime now);
  /// Messages of any node may have been missed.
  void forget_calls() { calls_.clear(); }
  /// Call this for each group as time passes. Returns whether the group has stood still for `patience`.
  /// `has_backlog`: its log has uncommitted entries, which shows a standstill even after the clients have given up.
  bool look(const Names& names, GroupId group, Slot commit, WallTime now, Duration patience, bool has_backlog = false);
  /// Those that began since this was last asked; each is told once.
  std::vector<Standstill> take() { return std::exchange(found_, {}); }

 private:
  static constexpr std::size_t kCalls = 4096;
  static constexpr std::size_t kNodes = 1024;
  static constexpr std::size_t kGroups = 1024;
  /// A node's tap has something to say ten times a second.
  static constexpr Duration kHeard = std::chrono::seconds(1);
  /// A client can vanish without a Bye, so a call expires this long after the patience has run out.
  static constexpr Duration kAbandoned = std::chrono::seconds(15);

  using CallKey = std::tuple<ClientId, std::uint64_t, Uid>;
  struct Waiting {
    GroupId group;
    WallTime since;
  };
  struct Progress {
    Slot commit;
    WallTime at;
    bool told = false;
    std::optional<WallTime> backlog_since = {};
  };
  bool is_heard(Uid node, WallTime now) const;

  std::map<CallKey, Waiting> calls_;
  std::map<GroupId, Progress> progress_;
  std::map<Uid, WallTime> heard_;
  std::vector<Standstill> found_;
};

}  // namespace gavel::sniffer
