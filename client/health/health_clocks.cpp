#include "client/health/health_clocks.hpp"

#include <algorithm>

#include "client/print/rows.hpp"

namespace gavel::cli {
namespace {

/// The nodes use the same tolerance.
constexpr Duration kClockTolerance = 1s;

bool reports_clock(const NodeAnswer& one) { return one.report && one.report->time != WallTime{}; }

}  // namespace

bool ClockAgreement::differs_from_cluster() const { return std::chrono::abs(offset) > kClockTolerance; }

std::string ClockAgreement::describe() const {
  const auto seconds = std::chrono::round<std::chrono::seconds>(std::chrono::abs(offset)).count();
  return "the cluster's time is " + std::to_string(seconds) + (offset > Duration{} ? " s behind" : " s ahead of") +
         (names.size() == 1 ? " the system clock of " : " the system clocks of ") + joined(names);
}

std::optional<ClockAgreement> clock_agreement(const Sight& sight, const GroupView& metadata) {
  std::vector<Duration> offsets;
  for (const NodeAnswer& one : sight.nodes)
    if (reports_clock(one) && metadata.config.is_voter(one.node.uid)) offsets.push_back(one.report->clock_offset);
  std::ranges::sort(offsets);
  const std::size_t majority = metadata.majority();
  for (std::size_t first = 0; first + majority <= offsets.size(); ++first) {
    if (offsets[first + majority - 1] - offsets[first] > kClockTolerance) continue;
    ClockAgreement agreement;
    // The cluster's time moves only as far as the nearest of these clocks.
    agreement.offset = std::clamp(Duration{}, offsets[first], offsets[first + majority - 1]);
    for (const NodeAnswer& one : sight.nodes) {
      if (!reports_clock(one) || std::chrono::abs(one.report->clock_offset - agreement.offset) > kClockTolerance)
        continue;
      agreement.nodes.push_back(one.node.uid);
      agreement.names.push_back(one.node.name);
    }
    return agreement;
  }
  return {};
}

}  // namespace gavel::cli
