// What one member knows about its group. It comes from heartbeats, so it can be out of date.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "common/order/state_machine.hpp"

namespace gavel::group {

struct HostStatus {
  enum class Role : std::uint8_t {
    leader,
    follower,
    learner,  ///< It is catching up, and cannot vote yet.
    none      ///< It is on the list, but not known to be in the group.
  };
  struct Member {
    /// As on the list. A member that is no longer listed has its numeric address, or none if that is unknown.
    std::string address;
    Uid id = {};  ///< 0 until it has responded. A new data directory has a new ID.
    Role role = Role::none;
    bool alive = false;
    /// How many log entries it has applied fewer than the most advanced member. Without `is_lag_known`, all entries
    /// count, so that a silent member never seems to have caught up.
    std::uint64_t lag = 0;
    /// This member's own state is disputed or being replaced, or another's last digest differs from this one's.
    bool diverged = false;
    /// The newest version of the service that its program implements. 0 until it has responded.
    order::ServiceVersion newest_version = 0;
    /// False until it has reported an applied entry in this term.
    bool is_lag_known = false;
  };

  std::string leader;  ///< Its address, or empty if this member has no leader.
  bool leads = false;
  std::uint64_t term = 0;
  Slot applied;  ///< The last log index that this member has applied.
  std::vector<Member> members;
  order::ServiceVersion version = 0;  ///< The service's version at `applied`. 0 until this member has a state.
  /// If a member implements a newer version, the addresses of those that do not, or that are down.
  std::vector<std::string> version_held_back_by = {};
};

}  // namespace gavel::group
