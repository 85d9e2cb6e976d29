// gavel cluster sync-time: corrects the cluster's time to the nodes' system clocks without waiting for auctions to end.
#include <iostream>

#include "client/cli/commands.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/health/health_clocks.hpp"
#include "common/base/features.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

struct ClockReading {
  ClockAgreement clocks;
  std::string leader_endpoint;
};

ClockReading read_clocks(Context& context) {
  const Sight sight = need(look_around(context.cluster()));
  const auto groups = groups_in(sight);
  const GroupView& metadata = groups.front();
  ClockReading reading;
  for (const NodeAnswer& one : sight.nodes) {
    if (!one.report) continue;
    if (one.node.uid == metadata.leader)
      reading.leader_endpoint = one.reached_at.empty() ? one.node.endpoints.client : one.reached_at;
  }
  if (reading.leader_endpoint.empty())
    fail_with(Exit::no_quorum,
              "cannot correct the cluster's time: the metadata group has no leader; run: gavel health");
  const auto clocks = clock_agreement(sight, metadata);
  if (!clocks)
    fail_with(Exit::rejected,
              "cannot correct the cluster's time: no majority of the nodes' system clocks agree with each other; "
              "synchronize them with NTP first");
  reading.clocks = *clocks;
  return reading;
}

void request_correction(Context& context, const ClockReading& reading) {
  Connection leader(context.settings, reading.leader_endpoint);
  const auto outcome = need(checked(leader.sync_time()));
  const auto operated = wire::decode<wire::Operated>(outcome.body);
  if (!operated) fail_with(Exit::internal, undecodable_response(outcome.gateway_name, operated.error()));
  if (!operated->done)
    fail_with(Exit::no_quorum, "cannot correct the cluster's time: " + harmless(operated->message) + "; try again");
}

/// The request is repeated, because a new leader knows nothing of it.
void correct_time(Context& context, ClockReading reading) {
  constexpr Duration kProgressInterval = 10s;
  TimePoint progress_at = bus::steady_now() + kProgressInterval;
  for (; reading.clocks.differs_from_cluster(); reading = read_clocks(context)) {
    request_correction(context, reading);
    if (bus::steady_now() >= progress_at) {
      std::cerr << "gavel: waiting: " << harmless(reading.clocks.describe()) << '\n';
      progress_at += kProgressInterval;
    }
    for (const TimePoint next = bus::steady_now() + 2s; bus::steady_now() < next;) {
      if (interrupted()) fail_with(Exit::interrupted, "");
      context.cluster().connection().turn(next);
    }
  }
}

void sync_time(Context& context) {
  const ClockReading reading = read_clocks(context);
  const bool needed = reading.clocks.differs_from_cluster();
  if (needed) {
    const bool forwards = reading.clocks.offset > Duration{};
    std::cerr << "gavel: " << harmless(reading.clocks.describe()) << '\n';
    const bool extends =
        reading.clocks.offset < std::chrono::days(365) || has(need(context.cluster().level()), Feature::long_outages);
    const std::string overdue = extends ? "be extended, as after an outage" : "close immediately";
    confirm(context, forwards
                         ? "Lots whose announced closing time has passed will " + overdue + ".\nmove the time forward?"
                         : "This takes twice as long as the offset.\nrun the time at half speed until it is right?");
    correct_time(context, reading);
  }
  const auto offset = std::chrono::duration_cast<std::chrono::milliseconds>(reading.clocks.offset).count();
  context.output().record({{"corrected", needed}, {"offset_ms", offset}},
                          needed ? "the cluster's time now matches the system clocks"
                                 : "the cluster's time already matches the system clocks");
}

}  // namespace

void add_sync_time_command(args::Command& cluster, Context& context) {
  auto* command =
      cluster.add_subcommand("sync-time",
                             "Correct the cluster's time to the nodes' system clocks\n\n"
                             "Examples:\n"
                             "  gavel cluster sync-time\n"
                             "  gavel cluster sync-time --yes\n\n"
                             "While an auction is open, the cluster follows a change of most system clocks\n"
                             "by only 3.6 seconds an hour. Run this command after you have corrected them.\n"
                             "A time that is behind jumps forward, which extends overdue lots as an outage\n"
                             "does. A time that is ahead runs at half speed until it is right, and the\n"
                             "command waits for that.");
  command->callback(context.deferred([&context] { sync_time(context); }));
}

}  // namespace gavel::cli
