#include "client/house/staff/bank_lines.hpp"

#include <algorithm>

#include "client/house/office/bank/book_index.hpp"
#include "client/house/office/bank/dismissed_debits.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<ledger::StatementLine>> read_statement_lines(cli::Cluster& cluster, bool only_open) {
  return cli::read_pages(cluster, ledger::AskStatementLines{.only_open = only_open}, &ledger::AskStatementLines::after,
                         &ledger::StatementLines::lines);
}

cli::ClusterResult<std::vector<payouts::DueSettlement>> read_due_summaries(cli::Cluster& cluster) {
  return cli::read_pages(cluster, payouts::AskDueSettlements{}, &payouts::AskDueSettlements::after,
                         &payouts::DueSettlements::settlements);
}

cli::ClusterResult<bank::LedgerView> read_view_for_open_lines(cli::Cluster& cluster) {
  const auto first = cluster.call(ledger::AskStatementLines{.only_open = true});
  if (!first) return cli::fail(first.error());
  if (first->lines.empty()) return bank::LedgerView();
  auto books = read_ledger_view(cluster);
  if (!books) return books;
  std::set<people::PersonId> ids;
  for (const ledger::StatementLine& line : books->lines)
    if (line.state == ledger::BankLineState::open) ids.insert(line.people.begin(), line.people.end());
  // The names are only shown, so the lines can do without them.
  if (!add_consignors(cluster, ids, *books)) books->consignors.clear();
  return books;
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

cli::ClusterResult<std::vector<ledger::StatementLine>> read_unexplained_debits(cli::Cluster& cluster) {
  const ledger::AskStatementLines ask{.only_open = true, .only_unexplained = true};
  return cli::read_pages(cluster, ask, &ledger::AskStatementLines::after, &ledger::StatementLines::lines);
}

cli::ClusterResult<Dismissal> plan_dismissal(cli::Cluster& cluster, const DismissalChoice& choice) {
  if (choice.ids.empty() == choice.before.empty())
    return cli::fail(cli::ErrorKind::misused,
                     "specify either the lines to dismiss, or the day before which to dismiss all");
  if (const auto valid = office::check_period({.to = choice.before}); !valid)
    return cli::fail(cli::ErrorKind::misused, valid.error().message);
  Dismissal dismissal{.by_name = choice.before.empty() && !choice.in_bulk};
  const auto lines = read_statement_lines(cluster, choice.ids.empty());
  if (!lines) return cli::fail(lines.error());
  const auto unexplained = dismissal.by_name ? std::vector<ledger::StatementLine>() : read_unexplained_debits(cluster);
  if (!unexplained) return cli::fail(unexplained.error());
  std::set<std::uint64_t> missing(choice.ids.begin(), choice.ids.end());
  for (const ledger::StatementLine& line : *lines) {
    if (missing.erase(line.id) == 0 && line.day >= choice.before) continue;
    if (line.state != ledger::BankLineState::open) {
      if (line.state == ledger::BankLineState::dismissed || !dismissal.by_name) continue;
      return cli::fail("bank_line_closed"_code, cli::ErrorKind::rejected,
                       "nothing was dismissed, because bank line " + std::to_string(line.id) + " is no longer open");
    }
    if (dismissal.by_name || line.amount.minor > 0 ||
        std::ranges::binary_search(*unexplained, line.id, {}, &ledger::StatementLine::id))
      dismissal.lines.push_back(line);
    else
      dismissal.skipped.push_back(line.id);
  }
  if (missing.empty()) return dismissal;
  return cli::fail("unknown_bank_line"_code, cli::ErrorKind::not_found,
                   "nothing was dismissed, because there is no bank line " + std::to_string(*missing.begin()));
}

cli::ClusterResult<void> dismiss_bank_lines(cli::Cluster& cluster, const Dismissal& dismissal) {
  ledger::DismissBankLines command{.by_name = dismissal.by_name};
  for (const ledger::StatementLine& line : dismissal.lines) {
    command.lines.push_back(line.id);
    if (command.lines.size() < ledger::kMaxLineItems && &line != &dismissal.lines.back()) continue;
    if (const auto done = cluster.call(command); !done) return cli::fail(done.error());
    command.lines.clear();
  }
  return {};
}

cli::ClusterResult<people::Person> mark_advance(cli::Cluster& cluster, std::uint64_t line,
                                                const people::PersonRef& person) {
  auto found = cli::find_person(cluster, person);
  if (!found) return found;
  if (const auto done = cluster.call(ledger::MarkAdvance{.line = line, .person = found->id}); !done)
    return cli::fail(done.error());
  return found;
}

cli::ClusterResult<std::vector<ReopenableDebit>> read_closed_debits(cli::Cluster& cluster) {
  const auto books = read_ledger_view(cluster);
  if (!books) return cli::fail(books.error());
  std::map<std::uint64_t, std::vector<std::string>> equals;
  for (const bank::EqualDebit& one : bank::equal_dismissed_debits(books->lines, books->documents))
    equals[one.debit->id].push_back(one.settlement);
  const bank::BookIndex index(*books);
  const auto is_reversed = [&records = index.records()](ledger::TransferId id) {
    return records.contains(id) && records.at(id).reversed_by != 0;
  };
  std::vector<ReopenableDebit> closed;
  for (auto line = books->lines.rbegin(); line != books->lines.rend(); ++line)
    if (line->amount.minor < 0 && line->state != ledger::BankLineState::open && line->duplicate_of == 0 &&
        std::ranges::all_of(line->transfers, is_reversed))
      closed.push_back({.line = *line, .equals = equals[line->id]});
  std::ranges::stable_sort(closed, std::greater(), [](const ReopenableDebit& one) { return one.line.day; });
  return closed;
}

std::string debited_lots_warning(cli::Cluster& cluster, const std::string& sale, std::vector<std::string> lots) {
  if (lots.empty()) return {};
  const auto debited = cluster.call(ledger::AskDebitedLots{sale});
  // A buyer is waiting, so a failure stops no release.
  if (!debited) return "cannot check for returned payments: " + debited.error().message;
  std::erase_if(lots, [&debited](const std::string& lot) { return std::ranges::count(debited->lots, lot) == 0; });
  if (lots.empty()) return {};
  return "an open debit on a bank statement may take back the payment for lot " + cli::joined(lots, ", lot ") +
         ". Ask an admin to check it";
}

}  // namespace gavel::staff
