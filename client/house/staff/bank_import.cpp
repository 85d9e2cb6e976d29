#include "client/house/staff/bank_import.hpp"

#include "client/house/office/bank/book_index.hpp"
#include "client/house/office/bank/kept_lines.hpp"
#include "client/house/office/bank/stored_layouts.hpp"
#include "client/house/staff/bank_accounts.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "client/house/staff/closing.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/payouts.hpp"
#include "common/requests/people.hpp"
#include "common/requests/transfers.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<void> add_lines_and_runs(cli::Cluster& cluster, bank::LedgerView& books) {
  const auto level = cluster.level();
  if (!level) return cli::fail(level.error());
  books.explains_debits = has(*level, Feature::explained_debits);
  auto lines = read_statement_lines(cluster, false);
  if (!lines) return cli::fail(lines.error());
  books.lines = *std::move(lines);
  auto runs = read_run_headers(cluster);
  if (!runs) return cli::fail(runs.error());
  books.runs = *std::move(runs);
  for (payouts::PayoutRun& run : books.runs) {
    if (run.state == payouts::RunState::confirmed) continue;
    auto whole = cluster.call(payouts::AskPayoutRun{run.run});
    if (!whole) return cli::fail(whole.error());
    run = *std::move(whole);
  }
  return {};
}

cli::ClusterResult<void> send_lines_to_keep(cli::Cluster& cluster, std::vector<ledger::KeepBankLines> commands,
                                            std::uint64_t last, const StepProgress& progress) {
  std::size_t done = 0;
  for (ledger::KeepBankLines& command : commands) {
    command.last = last;
    const auto kept = cluster.call(command);
    if (!kept) return cli::fail(kept.error());
    last = kept->last;
    in_step(progress, "storing the lines")(++done, commands.size());
  }
  return {};
}

/// The people who have lots in a sale that is not archived.
cli::ClusterResult<std::set<people::PersonId>> current_sellers(cli::Cluster& cluster) {
  const auto sales = cluster.current_sales();
  if (!sales) return cli::fail(sales.error());
  std::set<people::PersonId> ids;
  for (const directory::Sale& listed : *sales) {
    if (listed.archived) continue;
    const auto parties = cli::RemoteSale(cluster, listed).parties();
    if (!parties) return cli::fail(parties.error());
    for (const SaleParty& one : *parties)
      if (one.paddle == 0 && one.key.person != 0) ids.insert(one.key.person);
  }
  return ids;
}

cli::ClusterResult<void> read_payees(cli::Cluster& cluster, const std::set<ledger::Amount>& debited,
                                     bank::LedgerView& books) {
  auto ids = books.explains_debits ? current_sellers(cluster) : std::set<people::PersonId>();
  if (!ids) return cli::fail(ids.error());
  if (const auto added = add_consignors(cluster, *ids, books); !added) return cli::fail(added.error());
  const bank::BookIndex index(books);
  const auto is_debited = [&debited](const ledger::BankRecord& one) { return debited.contains(one.amount.minor); };
  for (const ledger::Statement& one : books.documents)
    if (one.document.kind == ledger::DocumentKind::settlement &&
        (ledger::balance_of(one) > 0 || std::ranges::any_of(index.records_on({one.document.number}), is_debited)))
      ids->insert(ledger::recipient_of(one.document).person);
  ids->erase(0);
  const auto accounts = read_bank_accounts(cluster, *ids);
  if (!accounts) return cli::fail(accounts.error());
  for (const auto& [person, stored] : *accounts) books.holders[person] = stored.bank_account.holder;
  return {};
}

}  // namespace

cli::ClusterResult<std::optional<Currency>> currency_before_billing(cli::Cluster& cluster) {
  std::set<Currency> currencies;
  const auto defaults = cluster.call(ledger::AskDefaultTerms{});
  if (!defaults) return cli::fail(defaults.error());
  if (const auto& terms = defaults->terms) currencies.insert(terms->limit.currency);
  const auto sales = cluster.current_sales();
  if (!sales) return cli::fail(sales.error());
  for (const directory::Sale& listed : *sales) {
    const auto view = cli::RemoteSale(cluster, listed).view();
    // A sale that does not respond may have any currency. It must not stop a file that names its own.
    if (view) currencies.insert(view->terms.limit.currency);
    if (!view || currencies.size() > 1) return std::optional<Currency>();
  }
  if (!currencies.empty()) return std::optional(*currencies.begin());
  const auto rules = cluster.house_rules();
  if (!rules) return cli::fail(rules.error());
  return std::optional(rules->limit.currency);
}

cli::ClusterResult<std::vector<payouts::PayoutRun>> read_run_headers(cli::Cluster& cluster) {
  auto runs =
      cli::read_pages(cluster, payouts::AskPayoutRuns{}, &payouts::AskPayoutRuns::before, &payouts::PayoutRuns::runs);
  if (runs) std::ranges::reverse(*runs);
  return runs;
}

cli::ClusterResult<std::vector<ledger::BankLayout>> read_bank_layouts(cli::Cluster& cluster) {
  return cli::read_pages(cluster, ledger::AskBankLayouts{}, &ledger::AskBankLayouts::after,
                         &ledger::StoredBankLayouts::layouts);
}

cli::ClusterResult<bank::LedgerView> read_ledger_view(cli::Cluster& cluster) {
  // The documents come first, so that the later lists cover all of their payments.
  auto issued = cli::read_statements(cluster, {});
  if (!issued) return cli::fail(issued.error());
  auto transfers = cli::read_pages(cluster, ledger::AskTransfers{}, &ledger::AskTransfers::after,
                                   &ledger::TransferredPayments::payments);
  if (!transfers) return cli::fail(transfers.error());
  auto known =
      cli::read_pages(cluster, ledger::AskBankLines{}, &ledger::AskBankLines::after, &ledger::KnownBankLines::lines);
  if (!known) return cli::fail(known.error());
  bank::LedgerView books{*std::move(issued), *std::move(transfers), *std::move(known)};
  auto layouts = read_bank_layouts(cluster);
  if (!layouts) return cli::fail(layouts.error());
  books.layouts = *std::move(layouts);
  auto closed = closed_period(cluster);
  if (!closed) return cli::fail(closed.error());
  books.closed = *std::move(closed);
  if (const auto added = add_lines_and_runs(cluster, books); !added) return cli::fail(added.error());
  if (!books.documents.empty()) return books;
  const auto currency = currency_before_billing(cluster);
  if (!currency) return cli::fail(currency.error());
  books.usual_currency = *currency;
  return books;
}

bank::StatementFile read_bank_file(BytesView bytes, const bank::ReadOptions& options, const bank::LedgerView& books) {
  return bank::read_statement_file(bytes, options, bank::facts_of(books, bus::wall_now()));
}

cli::ClusterResult<void> add_consignors(cli::Cluster& cluster, const std::set<people::PersonId>& ids,
                                        bank::LedgerView& books) {
  if (ids.empty()) return {};
  std::vector<people::PersonRef> refs;
  for (const people::PersonId id : ids) refs.push_back({id});
  const auto found = cli::find_people(cluster, refs);
  if (!found) return cli::fail(found.error());
  for (const people::Person& one : *found)
    if (one.id != 0 && one.state != people::State::deleted)
      books.consignors[one.id] = {.person = one.id, .name = one.details.name, .company = one.details.company};
  return {};
}

cli::ClusterResult<void> add_account_holders(cli::Cluster& cluster, const bank::StatementFile& file,
                                             bank::LedgerView& books) {
  std::set<ledger::Amount> debited;
  for (const bank::Line& line : file.lines)
    if (line.amount.minor < 0) debited.insert(line.amount.minor);
  if (debited.empty()) return {};
  auto read = read_payees(cluster, debited, books);
  if (!read)
    read.error().message = "cannot read the consignors' names and account holders: " + read.error().message +
                           ". A debit that fits nothing may be a payout to one of them, so import the file again "
                           "before you dismiss or pay anything";
  return read;
}

Result<std::vector<bank::Proposal>> preview_bank_lines(const bank::StatementFile& file, const bank::LedgerView& books,
                                                       const bank::Assignments& assignments) {
  auto proposals = bank::match_lines(file.lines, books, assignments);
  if (proposals) bank::compare_with_kept_lines(*proposals, books);
  return proposals;
}

cli::ClusterResult<void> keep_bank_lines(cli::Cluster& cluster, bank::LedgerView& books,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress) {
  // Each conflict means that a colleague's import has stored lines, which may be the same transfers.
  constexpr int kMaxConflicts = 20;
  bank::compare_with_kept_lines(proposals, books);
  for (int conflicts = 0; std::ranges::any_of(proposals, &bank::Proposal::is_new); ++conflicts) {
    auto sent = send_lines_to_keep(cluster, bank::lines_to_keep(proposals),
                                   books.lines.empty() ? 0 : books.lines.back().id, progress);
    if (!sent && (sent.error().code != "edit_conflict"_code || conflicts == kMaxConflicts)) {
      sent.error().message += ". Import the file again to store its open lines. No line is booked twice";
      return sent;
    }
    auto lines = read_statement_lines(cluster, false);
    if (!lines) return cli::fail(lines.error());
    books.lines = *std::move(lines);
    bank::compare_with_kept_lines(proposals, books);
    if (sent) break;
  }
  return {};
}

wire::Doubts balance_doubts(const bank::StatementFile& file) {
  wire::Doubts doubts;
  for (const bank::AccountStatement& one : file.statements) {
    const std::int64_t difference = one.difference().value_or(0);
    if (difference == 0) continue;
    const auto money = [&one](std::int64_t minor) { return format(Money{minor, one.currency}); };
    doubts.push_back(
        wire::make_doubt("balances_disagree"_code,
                         phrase("the opening balance plus the lines differs from the closing balance by {0} (from {1} "
                                "to {2}), so the file may be incomplete",
                                money(difference), money(one.opening.value_or(0)),
                                money(one.closing.value_or(0)) + (one.account.empty() ? "" : ", " + one.account))));
  }
  return doubts;
}

cli::ClusterResult<void> book_bank_lines(cli::Cluster& cluster, const bank::StatementFile& file,
                                         const std::vector<bank::Batch>& batches,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress) {
  if (const auto answers = cluster.resolve(balance_doubts(file)); !answers) return cli::fail(answers.error());
  std::size_t done = 0;
  for (const bank::Batch& batch : batches) {
    auto reply = cluster.call(batch.command);
    if (!reply) {
      if (done > 0 || reply.error().kind == cli::ErrorKind::unknown)
        reply.error().message += ". Import the file again to book the rest. No line is booked twice";
      return cli::fail(reply.error());
    }
    for (const std::size_t i : batch.proposals)
      proposals[i].status = proposals[i].recorded.empty() ? bank::Status::booked : bank::Status::linked;
    for (const ledger::RefusedBankLine& refused : reply->refused) {
      bank::Proposal& proposal = proposals[batch.proposals.at(refused.index)];
      if (refused.code == "bank_line_known") {
        proposal = {proposal.line, bank::Status::imported};
      } else {
        proposal.status = bank::Status::refused;
        proposal.refusal = cli::harmless(refused.message);
      }
    }
    in_step(progress, "booking the payments")(++done, batches.size());
  }
  return {};
}

cli::ClusterResult<bool> store_bank_layout(cli::Cluster& cluster, bank::StatementFile& file,
                                           const std::vector<bank::Proposal>& results) {
  auto layout = bank::layout_to_store(file, results);
  if (!layout) return false;
  if (auto stored = cluster.call(ledger::StoreBankLayout{*layout}); !stored) {
    stored.error().message.insert(0, "could not store your answers for this bank's next file: ");
    return cli::fail(stored.error());
  }
  ++layout->revision;
  file.stored_layout = std::move(layout);
  return true;
}

}  // namespace gavel::staff
