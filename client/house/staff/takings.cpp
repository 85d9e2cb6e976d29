#include "client/house/staff/takings.hpp"

#include <set>

#include "client/house/office/books/reports.hpp"
#include "client/print/zones.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/requests/office_queries.hpp"
#include "common/requests/transfers.hpp"

namespace gavel::staff {
namespace {

using CashiersByPayment = std::map<std::uint64_t, std::string>;

/// Skips the pages that have none of the payments.
cli::ClusterResult<CashiersByPayment> cashiers_of(cli::Cluster& cluster, const std::set<std::uint64_t>& payments) {
  CashiersByPayment cashiers;
  for (auto next = payments.upper_bound(0); next != payments.end();) {
    const auto page = cluster.call(ledger::AskTransfers{*next - 1});
    if (!page) return cli::fail(page.error());
    for (const ledger::TransferredPayment& row : page->payments)
      if (payments.contains(row.payment)) cashiers[row.payment] = row.recorded_by;
    next = page->next == 0 ? payments.end() : payments.upper_bound(page->next);
  }
  return cashiers;
}

/// The payment row that each reversal undoes.
using ReversedPayments = std::map<std::uint64_t, std::uint64_t>;

/// A reversal counts for the cashier who took the money, even if that was before the period.
cli::ClusterResult<office::Book> takings_by_cashier(cli::Cluster& cluster, const office::Journal& journal,
                                                    CashiersByPayment cashiers, const ReversedPayments& reversed) {
  std::set<std::uint64_t> earlier;
  for (const auto& [reversal, payment] : reversed)
    if (!cashiers.contains(payment)) earlier.insert(payment);
  auto found = cashiers_of(cluster, earlier);
  if (!found) return cli::fail(found.error());
  cashiers.merge(*found);
  for (const auto& [reversal, payment] : reversed) cashiers[reversal] = cashiers[payment];
  return office::takings_report(journal, cashiers);
}

std::optional<WallTime> start_of_utc_day(const std::string& day) {
  const auto start = cli::parse_time(day + " 00:00", "UTC");
  if (!start || office::day_of(*start, "UTC") != day) return {};
  return *start;
}

/// Each document has its own time zone, so the query covers the period in every zone.
ledger::AskDatedPayments payments_around(const office::Period& period) {
  constexpr std::chrono::hours kLargestOffset{15};
  const auto first = start_of_utc_day(period.from);
  const auto last = start_of_utc_day(period.to);
  return {.after = {.time = first ? *first + -kLargestOffset : WallTime{INT64_MIN}},
          .before = last ? *last + std::chrono::days(1) + kLargestOffset : WallTime{INT64_MAX}};
}

}  // namespace

cli::ClusterResult<office::Book> read_takings(cli::Cluster& cluster, const office::Period& period,
                                              const std::string& cashier) {
  office::Journal journal;
  CashiersByPayment cashiers;
  ReversedPayments reversed;
  ledger::AskDatedPayments ask = payments_around(period);
  ask.cashier = cashier;
  for (bool more = true; more;) {
    const auto page = cluster.call(ask);
    if (!page) return cli::fail(page.error());
    for (const ledger::DatedPayment& one : page->payments) {
      // A document without lines has only the journal rows of its payments.
      ledger::Statement statement{.payments = {one.payment}};
      statement.document.kind = one.kind;
      statement.document.currency = one.currency;
      statement.document.zone = one.zone;
      for (ledger::JournalRow& row : office::journal_in({statement}, period))
        if (ledger::is_money(row.account)) journal.push_back(std::move(row));
      cashiers[one.payment.id] = one.recorded_by;
      // The ledger has already attributed one cashier's reversals.
      if (const auto undone = ledger::classify(one.payment).reverses; undone && cashier.empty())
        reversed[one.payment.id] = *undone;
    }
    more = cli::turn_page(ask.after, page->next);
  }
  return takings_by_cashier(cluster, journal, std::move(cashiers), reversed);
}

cli::ClusterResult<CashiersByPayment> read_cashiers(cli::Cluster& cluster, const office::Statements& statements) {
  std::set<std::uint64_t> payments;
  for (const ledger::Statement& one : statements)
    for (const ledger::Payment& payment : one.payments) payments.insert(payment.id);
  return cashiers_of(cluster, payments);
}

}  // namespace gavel::staff
