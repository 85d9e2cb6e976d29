#include "client/house/staff/closing.hpp"

#include "client/house/office/books/booking_days.hpp"
#include "client/house/staff/ledger_pages.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {

cli::ClusterResult<ledger::ClosedPeriod> closed_period(cli::Cluster& cluster) {
  const auto stored = cluster.call(ledger::AskClosingDate{});
  if (!stored) return cli::fail(stored.error());
  return stored->closed;
}

cli::ClusterResult<ledger::ClosedPeriod> close_books(cli::Cluster& cluster, const std::string& last_day,
                                                     const std::optional<std::string>& seen) {
  ledger::SetClosingDate command{.seen = seen};
  if (!last_day.empty()) {
    const auto rules = cluster.house_rules();
    if (!rules) return cli::fail(rules.error());
    std::set<std::string> zones;
    const auto read = for_each_ledger_page(cluster, {}, [&zones](const office::Statements& page) {
      for (const ledger::Statement& one : page) zones.insert(one.document.zone);
    });
    if (!read) return cli::fail(read.error());
    if (zones.empty() || !rules->zone.empty()) zones.insert(rules->zone);
    const auto period = office::period_through(last_day, zones);
    if (!period) return cli::fail(period.error().refusal, cli::ErrorKind::misused, period.error().message);
    command.closed = *period;
  }
  if (const auto done = cluster.call(command); !done) return cli::fail(done.error());
  return command.closed;
}

}  // namespace gavel::staff
