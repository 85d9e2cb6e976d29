#include "node/host/date_check.hpp"

#include <chrono>
#include <utility>

#include "common/wire/finding_codes.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::host {
namespace {

/// A node that was away for longer than its peers receives the time from them within this period.
constexpr Duration kPeersTellTime = 1s;

/// A confirmation covers only this machine's clock, and not a later date on which the other voters agree.
bool is_own_date(const ClusterClock::Estimate& estimate) { return estimate.time <= estimate.machine + 24h; }

std::string utc_date_of(WallTime time) {
  const std::chrono::year_month_day date{
      std::chrono::sys_days(std::chrono::floor<std::chrono::days>(time - WallTime{}))};
  const auto two_digits = [](unsigned number) { return (number < 10 ? "-0" : "-") + std::to_string(number); };
  return std::to_string(static_cast<int>(date.year())) + two_digits(static_cast<unsigned>(date.month())) +
         two_digits(static_cast<unsigned>(date.day()));
}

}  // namespace

bool DateCheck::accepts(TimePoint now, const ClusterClock::Estimate& estimate) {
  if (estimate.downtime <= kUsualDowntime || !setup_.clock_is_confirmed) return true;
  if (is_own_date(estimate) && setup_.clock_is_confirmed()) return true;
  refused_ = estimate;
  refused_since_ = refused_since_.value_or(now);
  return false;
}

void DateCheck::run(TimePoint now, bool time_is_known, NodeEffects& effects) {
  const bool waits = !time_is_known && refused_since_ && now >= *refused_since_ + kPeersTellTime;
  if (std::exchange(waits_, waits) == waits) return;
  effects.notes.push_back({.group = {},
                           .kind = {},
                           .text = waits ? wire::with_code(trouble(), wire::finding::kClockUnconfirmed)
                                         : "resolved: the date is known, so this node continues",
                           .warns = waits});
}

std::string DateCheck::trouble() const {
  if (!waits_) return {};
  const std::string date = utc_date_of(refused_.time) + " (UTC), which is " +
                           std::to_string(std::chrono::round<std::chrono::days>(refused_.downtime).count()) +
                           " days after the node last ran";
  if (!is_own_date(refused_))
    return "this node waits, because the other nodes' clocks say " + date + ". Its own clock says " +
           utc_date_of(refused_.machine) + ". Correct the wrong clocks, or turn on NTP";
  return "this node waits, because the system clock is not synchronized and says " + date +
         ". If the date is wrong, correct the clock or turn on NTP. If it is right, restart with --trust-clock or "
         "GAVEL_TRUST_CLOCK=1";
}

}  // namespace gavel::host
