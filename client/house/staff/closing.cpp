#include "client/house/staff/closing.hpp"

#include "client/house/office/books/booking_days.hpp"
#include "client/house/staff/ledger_pages.hpp"
#include "client/house/staff/open_work.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<wire::Doubts> closing_doubts(cli::Cluster& cluster, const std::string& before,
                                                const std::string& after) {
  if (after == before) return wire::Doubts();
  if (after > before) return open_work(cluster, after).map(open_work_doubts);
  return wire::Doubts{wire::make_doubt(
      "reopens_period"_code,
      after.empty()
          ? phrase("the books are closed through {0}, and this reopens all days, so their totals can change", before)
          : phrase("the books are closed through {0}, and this reopens the days after {1}, so their totals can change",
                   before, after))};
}

}  // namespace

cli::ClusterResult<ledger::ClosedPeriod> closed_period(cli::Cluster& cluster) {
  const auto stored = cluster.call(ledger::AskClosingDate{});
  if (!stored) return cli::fail(stored.error());
  return stored->closed;
}

cli::ClusterResult<ledger::ClosedPeriod> close_books(cli::Cluster& cluster, const std::string& last_day,
                                                     const std::optional<std::string>& seen) {
  const auto before = closed_period(cluster);
  if (!before) return cli::fail(before.error());
  ledger::SetClosingDate command{.seen = seen.value_or(before->last_day)};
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
  // The ledger refuses an outdated command, and a day that has not ended. Those raise no doubt.
  if (command.seen == before->last_day && command.closed.end <= bus::wall_now()) {
    const auto doubts = closing_doubts(cluster, before->last_day, last_day);
    if (!doubts) return cli::fail(doubts.error());
    if (const auto answers = cluster.resolve(*doubts); !answers) return cli::fail(answers.error());
  }
  if (const auto done = cluster.call(command); !done) return cli::fail(done.error());
  return command.closed;
}

}  // namespace gavel::staff
