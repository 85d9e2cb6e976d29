// Decides whether the public address was lost with a machine. It reads no network and no clock.
#pragma once

#include <cstdint>
#include <optional>
#include <utility>

#include "common/base/time.hpp"

namespace gavel::serve {

enum class AddressState : std::uint8_t {
  works,
  silent,   ///< It does not respond, or its web server is cut off from the cluster.
  unclear,  ///< A bot filter, a proxy or this machine's resolver has failed the request. Bidders may still get through.
};

class AddressHistory {
 public:
  void note_machines(TimePoint now, std::size_t unreachable) {
    // A lost machine can seem to be back for a moment, as it does to a restarted metadata leader.
    if (is_lost()) trust(now);
    if (unreachable > std::exchange(unreachable_, unreachable)) machine_lost_at_ = now;
    if (unreachable == 0) machine_lost_at_.reset();
  }

  void note_address(TimePoint now, AddressState state) {
    state_ = state;
    if (state != AddressState::works) return;
    trust(now);
    if (machine_lost_at_ && now >= *machine_lost_at_ + kIndependentAfter) machine_lost_at_.reset();
  }

  /// Only a quorum can mark a machine as unreachable, so the trust does not lapse while this machine has none.
  void note_no_quorum(TimePoint now) {
    if (is_trust_lapsing(now)) trust(now);
  }
  bool is_trust_lapsing(TimePoint now) const {
    return is_trusted(now) && state_ != AddressState::works && !is_at_risk();
  }

  /// The address is trusted while it works or is lost with a machine, and just afterwards.
  void trust(TimePoint now) { trusted_until_ = now + kJustBefore; }
  bool is_trusted(TimePoint now) const { return now <= trusted_until_; }

  /// Whether an unreachable machine would explain a silent address.
  bool is_at_risk() const { return machine_lost_at_ && is_trusted(*machine_lost_at_); }
  bool is_lost() const { return is_at_risk() && state_ == AddressState::silent; }

 private:
  static constexpr Duration kJustBefore = 30s;
  /// A web server can outlive its node for a while. An address that works after this long does not need that machine.
  static constexpr Duration kIndependentAfter = 1h;

  std::size_t unreachable_ = 0;
  std::optional<TimePoint> machine_lost_at_;
  TimePoint trusted_until_ = kLongAgo;
  AddressState state_ = AddressState::unclear;
};

}  // namespace gavel::serve
