#include "client/staff/bank_lines.hpp"

#include <algorithm>

#include "client/office/bank/book_index.hpp"
#include "client/office/books/ledger_books.hpp"
#include "client/remote/pages.hpp"
#include "client/staff/bank_import.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<ledger::StatementLine>> read_statement_lines(cli::Cluster& cluster, bool only_open) {
  return cli::empty_before_upgrade(cli::read_pages(cluster, ledger::AskStatementLines{.only_open = only_open},
                                                   &ledger::AskStatementLines::after, &ledger::StatementLines::lines));
}

cli::ClusterResult<bank::LedgerView> read_view_for_open_lines(cli::Cluster& cluster) {
  const auto first = cli::empty_before_upgrade(cluster.call(ledger::AskStatementLines{.only_open = true}));
  if (!first) return cli::fail(first.error());
  if (first->lines.empty()) return bank::LedgerView();
  return read_ledger_view(cluster);
}

cli::ClusterResult<bank::LinePlan> plan_bank_line(cli::Cluster& cluster, const bank::LineChoice& choice) {
  const auto books = read_ledger_view(cluster);
  if (!books) return cli::fail(books.error());
  auto plan = bank::plan_open_line(*books, choice);
  if (plan) return *std::move(plan);
  const Error& error = plan.error();
  const cli::ErrorKind kind = error.code == ErrorCode::not_found ? cli::ErrorKind::not_found : cli::ErrorKind::rejected;
  return cli::fail(error.refusal, kind, error.message);
}

cli::ClusterResult<void> book_planned_line(cli::Cluster& cluster, const bank::LinePlan& plan) {
  if (plan.booking)
    if (const auto done = cluster.call(*plan.booking); !done) return cli::fail(done.error());
  if (plan.confirmation)
    if (const auto done = cluster.call(*plan.confirmation); !done) return cli::fail(done.error());
  if (!plan.payment) return {};
  const auto reply = cluster.call(*plan.payment);
  if (!reply) return cli::fail(reply.error());
  if (reply->refused.empty()) return {};
  cli::ClusterResult<void> refused = cli::fail(cli::ErrorKind::rejected, cli::harmless(reply->refused.front().message));
  refused.error().code = reply->refused.front().code;
  return refused;
}

cli::ClusterResult<std::vector<ledger::StatementLine>> lines_to_dismiss(cli::Cluster& cluster,
                                                                        const std::vector<std::uint64_t>& ids,
                                                                        const std::string& before) {
  if (ids.empty() == before.empty())
    return cli::fail(cli::ErrorKind::misused,
                     "specify either the lines to dismiss, or the day before which to dismiss all");
  if (const auto valid = office::check_period({.to = before}); !valid)
    return cli::fail(cli::ErrorKind::misused, valid.error().message);
  const auto lines = read_statement_lines(cluster, ids.empty());
  if (!lines) return cli::fail(lines.error());
  std::set<std::uint64_t> missing(ids.begin(), ids.end());
  std::vector<ledger::StatementLine> chosen;
  for (const ledger::StatementLine& line : *lines) {
    if ((missing.erase(line.id) == 0 && line.day >= before) || line.state == ledger::BankLineState::dismissed) continue;
    if (line.state != ledger::BankLineState::open)
      return cli::fail("bank_line_closed"_code, cli::ErrorKind::rejected,
                       "nothing was dismissed, because bank line " + std::to_string(line.id) + " is no longer open");
    chosen.push_back(line);
  }
  if (missing.empty()) return chosen;
  return cli::fail("unknown_bank_line"_code, cli::ErrorKind::not_found,
                   "nothing was dismissed, because there is no bank line " + std::to_string(*missing.begin()));
}

cli::ClusterResult<void> dismiss_bank_lines(cli::Cluster& cluster, const std::vector<ledger::StatementLine>& lines) {
  ledger::DismissBankLines command;
  for (const ledger::StatementLine& line : lines) {
    command.lines.push_back(line.id);
    if (command.lines.size() < ledger::kMaxLineItems && &line != &lines.back()) continue;
    if (const auto done = cluster.call(command); !done) return cli::fail(done.error());
    command.lines.clear();
  }
  return {};
}

cli::ClusterResult<std::vector<ledger::StatementLine>> read_closed_debits(cli::Cluster& cluster) {
  const auto books = read_ledger_view(cluster);
  if (!books) return cli::fail(books.error());
  const bank::BookIndex index(*books);
  const auto is_reversed = [&records = index.records()](ledger::TransferId id) {
    return records.contains(id) && records.at(id).reversed_by != 0;
  };
  std::vector<ledger::StatementLine> closed;
  std::copy_if(books->lines.rbegin(), books->lines.rend(), std::back_inserter(closed), [&](const auto& line) {
    return line.amount.minor < 0 && line.state != ledger::BankLineState::open && line.duplicate_of == 0 &&
           std::ranges::all_of(line.transfers, is_reversed);
  });
  std::ranges::stable_sort(closed, std::greater(), &ledger::StatementLine::day);
  return closed;
}

std::string debited_lots_warning(cli::Cluster& cluster, const std::string& sale, std::vector<std::string> lots) {
  if (lots.empty()) return {};
  const auto debited = cli::empty_before_upgrade(cluster.call(ledger::AskDebitedLots{sale}));
  // A buyer is waiting, so a failure stops no release.
  if (!debited) return "cannot check for returned payments: " + debited.error().message;
  std::erase_if(lots, [&debited](const std::string& lot) { return std::ranges::count(debited->lots, lot) == 0; });
  if (lots.empty()) return {};
  return "an open debit on a bank statement may take back the payment for lot " + cli::joined(lots, ", lot ") +
         ". Ask an admin to check it";
}

}  // namespace gavel::staff
