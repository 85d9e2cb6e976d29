#include "client/house/staff/open_work.hpp"

#include "client/house/office/books/ledger_books.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/house/staff/bank_lines.hpp"

namespace gavel::staff {

cli::ClusterResult<OpenWork> open_work(cli::Cluster& cluster, const std::string& last_day) {
  const auto lines = read_statement_lines(cluster, true);
  if (!lines) return cli::fail(lines.error());
  if (last_day.empty() || !office::check_period({.to = last_day}))
    return cli::fail(cli::ErrorKind::misused, "invalid last day: write it like 2026-12-31");
  std::map<std::pair<Currency, bool>, OpenBankTotal> totals;
  for (const ledger::StatementLine& line : *lines) {
    if (line.day > last_day) continue;
    OpenBankTotal& total = totals[{line.amount.currency, line.amount.minor > 0}];
    total = {total.count + 1, {total.amount.minor + line.amount.minor, line.amount.currency}};
  }
  OpenWork work;
  for (const auto& [kind, total] : totals) work.bank_lines.push_back(total);
  const auto runs = read_run_headers(cluster);
  if (!runs) return cli::fail(runs.error());
  for (const payouts::PayoutRun& run : *runs)
    if (run.state == payouts::RunState::open && run.day <= last_day)
      work.payout_runs.push_back({run.run, run.day, run.total});
  auto sales = uninvoiced_sales(cluster, {});
  if (!sales) return cli::fail(sales.error());
  work.uninvoiced = *std::move(sales);
  return work;
}

wire::Doubts open_work_doubts(const OpenWork& work) {
  wire::Doubts doubts;
  const auto add = [&doubts](const Phrase& words) { doubts.push_back(wire::make_doubt("open_work"_code, words)); };
  for (const OpenBankTotal& open : work.bank_lines)
    add(open.count == 1 ? phrase("the period has 1 open bank line of {0}", format(open.amount))
                        : phrase("the period has {0} open bank lines of {1}", open.count, format(open.amount)));
  for (const UnconfirmedRun& run : work.payout_runs)
    add(phrase("payout run {0} of {1} on {2} is not confirmed", run.run, format(run.total), run.day));
  for (const UninvoicedSale& one : work.uninvoiced)
    add(one.problem.empty() ? phrase("{0} of sale {1} is not invoiced", format(one.amount), one.sale)
                            : phrase("cannot check whether sale {0} is invoiced", one.sale));
  return doubts;
}

}  // namespace gavel::staff
