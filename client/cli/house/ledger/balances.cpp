#include "client/cli/house/ledger/balances.hpp"

#include <cstdlib>
#include <iostream>
#include <map>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/open_runs.hpp"
#include "client/house/staff/payout_checks.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/write_offs.hpp"
#include "common/requests/transfers.hpp"

namespace gavel::cli {
namespace {

using OpenDocuments = std::vector<ledger::OpenDocument>;

ClusterResult<OpenDocuments> read_customer_balance(Cluster& cluster, const ledger::AskBalance& ask) {
  return read_pages(cluster, ask, &ledger::AskBalance::after, &ledger::CustomerBalance::documents);
}

ClusterResult<staff::OpenRuns> runs_of_open_documents(Cluster& cluster, const OpenDocuments& open) {
  std::vector<ledger::Statement> settlements;
  for (const ledger::OpenDocument& one : open) {
    if (one.kind != ledger::DocumentKind::settlement) continue;
    auto statement = find_statement(cluster, one.number);
    if (!statement) return fail(statement.error());
    settlements.push_back(*std::move(statement));
  }
  return staff::open_runs_of(cluster, settlements);
}

std::string who_owes(sale::Amount owed, Currency currency) {
  return (owed < 0 ? "is owed " : "owes ") + format({std::abs(owed), currency});
}

std::string describe_offsets(const std::vector<ledger::TransferPart>& parts, Currency currency) {
  std::vector<std::string> words;
  for (const auto& part : parts) words.push_back(format({part.amount, currency}) + " on " + harmless(part.document));
  return joined(words);
}

ledger::TransferBooked book_offsets(Context& context, const ledger::OffsetBalances& command) {
  return need(context.cluster().call(command, {Remedy::see_document, command.document}));
}

void print_booked_documents(Context& context, const ledger::TransferBooked& booked, const std::string& summary) {
  if (context.output().for_people()) context.output().text(summary);
  Section section = sale_section("documents", "document type name total paid open state");
  std::vector<ledger::Statement> statements;
  for (const std::string& number : booked.documents)
    statements.push_back(need(find_statement(context.cluster(), number)));
  add_document_rows(context, section, statements, office::document_row);
  context.output().list(section);
}

void show_customer_balance(Context& context, const TypedWords& typed) {
  const std::array given{typed.has("DOCUMENT"), typed.has("--person"), typed.has("--login")};
  if (std::ranges::count(given, true) != 1) fail_with(Exit::usage, "specify one of DOCUMENT, --person and --login");
  const ledger::AskBalance ask{typed["DOCUMENT"], typed.number("--person"), typed["--login"]};
  if (typed.has("--person")) need(find_person(context.cluster(), {ask.person}));
  if (typed.has("DOCUMENT")) need(find_statement(context.cluster(), ask.document));
  Section section = sale_section("documents", "document type sale owes");
  std::map<Currency, sale::Amount> totals;
  const OpenDocuments open = need(read_customer_balance(context.cluster(), ask));
  auto runs = need(runs_of_open_documents(context.cluster(), open));
  if (!runs.paying.empty()) section.columns.push_back({.key = "payout_run", .heading = "PAYOUT RUN"});
  if (!runs.blocking.empty()) section.columns.push_back({.key = "waits_for_run", .heading = "WAITS FOR RUN"});
  for (const ledger::OpenDocument& one : open) {
    totals[one.currency] += one.owed;
    section.rows.push_back(SaleRow(one.currency)
                               .text("document", one.number)
                               .text("type", words_for(one.kind))
                               .text("sale", one.sale)
                               .money("owes", one.owed)
                               .number("payout_run", runs.paying[one.number])
                               .number("waits_for_run", runs.blocking[one.number])
                               .row);
  }
  Row all = Row::object();
  all["documents"] = section.rows;
  all["balances"] = Row::array();
  std::vector<std::string> words;
  for (const auto& [currency, owed] : totals) {
    all["balances"].push_back(SaleRow(currency).money("owes", owed).row);
    words.push_back(who_owes(owed, currency));
  }
  if (context.output().for_people() && !totals.empty()) context.output().list(section);
  context.output().record(all,
                          totals.empty() ? "this customer has no open documents" : "this customer " + joined(words));
}

void offset_customer_balances(Context& context, const TypedWords& typed) {
  const auto open_document = [&context](const std::string& number) {
    return ledger::as_open_document(need(find_statement(context.cluster(), number)));
  };
  ledger::OpenDocument own = open_document(typed["DOCUMENT"]);
  const OpenDocuments open = need(read_customer_balance(context.cluster(), {own.number}));
  OpenDocuments chosen;
  if (typed.has("AGAINST"))
    for (const std::string& number : typed_list(typed, "AGAINST")) chosen.push_back(open_document(number));
  const auto parts = ledger::possible_offsets(own, chosen.empty() ? open : chosen);
  if (parts.empty())
    fail_with(Exit::rejected,
              "there is nothing to offset " + own.number +
                  " against: that needs a debt and a credit in one currency. See gavel ledger balance " + own.number);
  const std::string what = "offset " + own.number + " against " + describe_offsets(parts, own.currency);
  for (const ledger::OpenDocument& one : open)
    if (is_for_consignor(one.kind) && one.owed < 0 &&
        (one.number == own.number || std::ranges::count(parts, one.number, &ledger::TransferPart::document) > 0))
      need(context.cluster().require_level(level_of(Feature::doubts)));  // This pays out a settlement.
  confirm(context, what + "?");
  print_booked_documents(context, book_offsets(context, {own.number, parts, typed[kIdempotencyKey]}), what);
}

/// Staff, and the cashier's desk of version 1.2.0, may have recorded one cheque separately on each invoice.
void mention_payments_with_reference(Context& context, const ledger::Document& document, const std::string& reference) {
  if (reference.empty() || document.paddle == 0) return;
  const auto invoices = read_statements(context.cluster(), {.sale = document.sale, .paddle = document.paddle});
  if (!invoices) return;
  for (const ledger::Statement& one : *invoices)
    for (const ledger::Payment& row : one.payments)
      if (row.reference == reference && !ledger::is_reversal(row) && !ledger::is_reversed(one, row))
        std::cerr << "gavel: " << one.document.number
                  << " has a separate payment with this reference, which is not reversed\n";
}

/// A reissued document has its money through offsets, so its payment is on an earlier one.
std::string describe_payment_to_reverse(Context& context, const ledger::ReverseTransfer& command) {
  std::vector<std::string> matches;
  std::vector<std::string> numbers{command.document};
  for (std::size_t i = 0; i < numbers.size() && matches.empty(); ++i) {
    const ledger::Statement one = need(find_statement(context.cluster(), numbers[i]));
    for (const ledger::Payment& row : one.payments) {
      const ledger::PaymentFacts facts = ledger::classify(row);
      if (facts.kind == ledger::PaymentKind::offset && row.amount > 0 &&
          std::ranges::count(numbers, facts.counterpart) == 0)
        numbers.push_back(facts.counterpart);
      if (ledger::is_reversible(one, row) && (command.payment == 0 || command.payment == row.id) &&
          (command.reference.empty() || command.reference == row.reference))
        matches.push_back(format({row.amount, one.document.currency}) + " (" + std::string(words_for(row.method)) +
                          ") on " + one.document.number);
    }
  }
  return harmless(matches.size() == 1 ? matches.front() : "a payment of " + command.document);
}

void reverse_transfer(Context& context, const TypedWords& typed) {
  const ledger::Document document = need(find_statement(context.cluster(), typed["DOCUMENT"])).document;
  const ledger::ReverseTransfer command{document.number, typed["--reference"], typed.number("--payment"),
                                        typed_date(typed, document), typed[kIdempotencyKey]};
  if (typed.has("--payment") && command.payment == 0) fail_with(Exit::usage, "--payment: IDs start at 1");
  if (needs_confirmation(context))
    confirm(context, "reverse " + describe_payment_to_reverse(context, command) +
                         ", and any part of that payment on other documents?");
  mention_booked_key(context, typed, wire::encode_as<ledger::TransferCommand>(command));
  const auto booked = need(context.cluster().call(command, {Remedy::see_document, document.number}));
  print_booked_documents(context, booked, "reversed " + format({std::abs(booked.amount), document.currency}));
  mention_payments_with_reference(context, document, command.reference);
}

}  // namespace

void mention_other_balances(Context& context, const ledger::Document& document) {
  constexpr std::size_t kMostMentioned = 5;
  const OpenDocuments open = read_customer_balance(context.cluster(), {document.number}).value_or(OpenDocuments());
  const auto runs = runs_of_open_documents(context.cluster(), open).value_or(staff::OpenRuns());
  const auto in_run = [&runs](const std::string& number) {
    if (runs.blocking.contains(number))
      return " (waits for payout run " + std::to_string(runs.blocking.at(number)) + ")";
    return runs.paying.contains(number) ? " (in payout run " + std::to_string(runs.paying.at(number)) + ")" : "";
  };
  std::vector<std::string> words;
  bool can_offset = false;
  for (const ledger::OpenDocument& one : open) {
    if (one.number == document.number)
      can_offset = !ledger::possible_offsets(one, open).empty();
    else if (words.size() <= kMostMentioned)
      words.push_back(words.size() == kMostMentioned
                          ? "and more"
                          : who_owes(one.owed, one.currency) + " on " + harmless(one.number) + in_run(one.number));
  }
  if (words.empty()) return;
  std::cerr << "gavel: the same customer " << joined(words)
            << (can_offset ? ". To offset the balances, run gavel ledger offset " : ". See gavel ledger balance ")
            << document.number << '\n';
}

bool offer_deduction(Context& context, const TypedWords& typed, const ledger::Statement& settlement) {
  const bool is_whole_payout = !typed.has("AMOUNT") && !typed.has("--refund") && !typed.has("--force");
  const bool is_asked = typed.has("--deduct");
  if (is_asked && !is_whole_payout)
    fail_with(Exit::usage, "--deduct pays out all that is left, so omit AMOUNT, --refund and --force");
  const ledger::OpenDocument own = ledger::as_open_document(settlement);
  if (!is_whole_payout || own.owed >= 0 || (!is_asked && !needs_confirmation(context))) return false;
  const OpenDocuments open = need(read_customer_balance(context.cluster(), {own.number}));
  const auto parts = ledger::possible_offsets(own, open);
  if (parts.empty()) return false;
  // A mistyped date or reference must fail before the deduction is booked.
  const WallTime date = typed_date(typed, settlement.document);
  const auto payout =
      ledger::booking_time(settlement.document, date, need(context.cluster().now())).and_then([&](WallTime time) {
        return ledger::payment_for(settlement, {.reference = typed["--reference"]}, time);
      });
  if (!payout) fail_with(Exit::rejected, payout.error().message);
  const std::string debts = describe_offsets(parts, own.currency);
  const std::string rest = format({-own.owed - ledger::sum_of(parts), own.currency});
  if (!is_asked && !agrees(context, "this consignor owes " + debts + "; deduct it, and pay out " + rest + "?"))
    return false;
  const std::string key = typed.has(kIdempotencyKey) ? typed[kIdempotencyKey] + "/deduction" : "";
  book_offsets(context, {.document = own.number, .against = parts, .idempotency_key = key, .date = date});
  std::cerr << "gavel: deducted " << debts << ", so the payout is " << rest << '\n';
  return true;
}

void add_ledger_balances(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, show_customer_balance, "balance", "Show what one customer owes or is owed in all sales",
              "ledger balance --person 17\nledger balance winter-0007")
      .takes("DOCUMENT", "Show the recipient of this invoice or settlement")
      .takes("--person ID", "Show this person")
      .takes("--login NAME", "Show the customer with this account");
  takes_idempotency_key(
      SaleCommand(ledger, context, offset_customer_balances, "offset",
                  "Set a customer's debts and credits against each other, also across sales",
                  "ledger offset spring-S0001\nledger offset spring-0002 winter-0007")
          .needs("DOCUMENT", "The number of an invoice or settlement that has a balance")
          .takes_many("AGAINST", "Use only these documents of the same customer (default: all, oldest first)"));
  takes_idempotency_key(
      SaleCommand(ledger, context, reverse_transfer, "reverse",
                  "Reverse a whole payment, refund or payout that bounced or was recorded by mistake",
                  "ledger reverse winter-0007 --reference 2026-1187\n"
                  "ledger reverse winter-0007 --payment 42 --date 2026-12-20")
          .needs("DOCUMENT", "The number of an invoice or settlement that it paid")
          .takes("--reference TEXT", "Choose the payment with this reference (default: the only payment)")
          .takes("--payment ID",
                 "Choose the payment with this ID. If several payments match, the command lists their IDs")
          .takes("--date DATE", "Book the reversal on this day, such as 2026-12-20 (default: today)"));
}

}  // namespace gavel::cli
