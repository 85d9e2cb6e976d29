// The majority clock on a member of a library's group. The group's leader keeps the time.
#pragma once

#include <optional>
#include <string>

#include "common/bus/sleep_meter.hpp"
#include "common/group/attendance.hpp"
#include "common/hosting/majority_clock.hpp"

namespace gavel::group {

class MemberClock {
 public:
  /// `name` is the group's.
  MemberClock(std::string name, const wire::Member& self, const Attendance& attendance, Attendance::Log log);

  /// The group's time. While it is unknown, the replica does not lead, and continues from its last entry's time.
  Now now();
  /// Starts to find out the time, which is not before the replica's last entry.
  void begin(const order::Replica& replica, bus::Bus& bus);
  /// Does what is due. Call it after begin(), by next_deadline().
  void run(const order::Replica& replica, bus::Bus& bus);
  TimePoint next_deadline() const { return run_at_; }
  /// Handles the clock's own messages, and ignores others.
  void hear(const wire::Member& from, const wire::Discovery& message, bus::Bus& bus);

 private:
  std::vector<Uid> voters(const order::Replica& replica) const;
  void log_changes();

  const hosting::MajorityClock::Setup setup_;
  const Attendance& attendance_;
  const Attendance::Log log_;
  std::optional<hosting::MajorityClock> clock_;  ///< It is never empty. begin() replaces it.
  bus::SleepMeter sleep_;
  TimePoint run_at_ = kNever;
  bool warned_ = false;
};

}  // namespace gavel::group
