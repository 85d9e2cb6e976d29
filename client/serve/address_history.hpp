// Decides whether the public address was lost with a machine. It reads no network and no clock.
#pragma once

#include <cstdint>
#include <optional>

#include "common/base/time.hpp"

namespace gavel::serve {

enum class AddressState : std::uint8_t {
  works,
  silent,
  unclear,  ///< A bot filter, a proxy or this machine's resolver has failed the request. Bidders may still get through.
};

class AddressHistory {
 public:
  /// For an outage that began before this process started.
  void resume_outage(TimePoint now) {
    machine_lost_at_ = worked_at_ = now;
    state_ = AddressState::silent;
  }

  void note_machines(TimePoint now, bool is_any_unreachable) {
    machine_lost_at_ = is_any_unreachable ? std::optional(machine_lost_at_.value_or(now)) : std::nullopt;
  }

  void note_address(TimePoint now, AddressState state) {
    state_ = state;
    if (state == AddressState::works) worked_at_ = now;
  }

  /// Whether a machine is unreachable, and the address has worked just before that or since.
  bool is_at_risk() const { return machine_lost_at_ && worked_at_ && *worked_at_ + kJustBefore >= *machine_lost_at_; }
  bool is_lost() const { return is_at_risk() && state_ == AddressState::silent; }

 private:
  static constexpr Duration kJustBefore = 30s;

  std::optional<TimePoint> machine_lost_at_;
  std::optional<TimePoint> worked_at_;
  AddressState state_ = AddressState::unclear;
};

}  // namespace gavel::serve
