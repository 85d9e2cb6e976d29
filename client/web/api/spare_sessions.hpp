// Sessions that this server opened for bids without a Gavel-Request header. Opening one takes a round of consensus, so
// the next such bid of the same login reuses it. A session grants nothing: the node checks the login with every bid.
#pragma once

#include <unordered_map>

#include "common/wire/client_messages.hpp"

namespace gavel::web {

class SpareSessions {
 public:
  /// Far below the time after which the cluster expires a session.
  static constexpr Duration kMaxIdle = 30s;
  static constexpr std::size_t kMaxSessions = 20'000;

  /// Names the login and the group to which a session belongs.
  static Bytes key_of(const wire::VisitorCall& visit) {
    return std::to_string(visit.call.group.value).append(" ").append(visit.who.credential.secret);
  }

  /// Gives the call a session and its next number, if one is spare. No other call gets it until it is put back.
  bool take(TimePoint now, const Bytes& key, wire::Call& call) {
    const auto found = spares_.find(key);
    if (found == spares_.end()) return false;
    const Spare spare = found->second;
    spares_.erase(found);
    if (now >= spare.until) return false;
    call.session = spare.session;
    call.number = {spare.used.value + 1};
    return true;
  }

  /// Requires that the cluster has responded to the command with the number `used`.
  void put(TimePoint now, const Bytes& key, SessionId session, RequestNumber used) {
    if (now >= sweep_at_) {
      sweep_at_ = now + kMaxIdle;
      std::erase_if(spares_, [now](const auto& each) { return now >= each.second.until; });
    }
    if (spares_.size() < kMaxSessions) spares_.emplace(key, Spare{session, used, now + kMaxIdle});
  }

 private:
  struct Spare {
    SessionId session;
    RequestNumber used;
    TimePoint until;
  };

  std::unordered_multimap<Bytes, Spare> spares_;
  TimePoint sweep_at_ = kLongAgo;
};

}  // namespace gavel::web
