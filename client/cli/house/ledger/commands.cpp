#include "client/cli/house/ledger/commands.hpp"

#include <algorithm>
#include <utility>

#include "client/cli/house/ledger/advances.hpp"
#include "client/cli/house/ledger/balances.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/house/office/books/books.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/open_runs.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/text.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::cli {

std::vector<std::string> typed_list(const TypedWords& typed, const char* name) {
  return sheet::split_at(typed[name], "\n");
}

sale::Paddle typed_paddle(const TypedWords& typed, const char* name) {
  const auto paddle = static_cast<sale::Paddle>(typed.number(name));
  if (paddle == 0 && typed.has(name)) fail_with(Exit::usage, std::string(name) + ": paddle numbers start at 1");
  return paddle;
}

ledger::Party buyer_with(OpenedSale& opened, sale::Paddle paddle) {
  const auto page = need(opened.sale.call(sale::AskBidders{paddle})).bidders;
  if (page.empty() || page.front().paddle != paddle)
    fail_with(Exit::not_found, opened.id() + " has no paddle " + std::to_string(paddle) +
                                   ". List the paddles with gavel sale bidders " + opened.id());
  return {.person = page.front().person, .account = page.front().name, .key = page.front().party};
}

std::vector<ledger::Statement> documents_of_buyer(Context& context, ledger::AskDocuments filter) {
  Cluster& cluster = context.cluster();
  auto found = need(read_statements(cluster, filter));
  if (!filter.sale || filter.paddle == 0 || filter.person != 0) return found;
  const sale::Paddle paddle = std::exchange(filter.paddle, 0);
  if (!found.empty()) {
    filter.person = found.back().document.party.key.person;
  } else {
    const auto page = need(need(RemoteSale::open(cluster, *filter.sale)).call(sale::AskBidders{paddle})).bidders;
    if (!page.empty() && page.front().paddle == paddle) filter.person = page.front().party.person;
  }
  if (filter.person == 0) return found;
  for (ledger::Statement& one : need(read_statements(cluster, filter)))
    if (one.document.paddle != 0 && one.document.paddle != paddle) found.push_back(std::move(one));
  std::ranges::sort(found, {}, [](const ledger::Statement& one) { return one.document.id; });
  return found;
}

std::set<sale::Paddle> typed_invoice_paddles(Context& context, const TypedWords& typed) {
  const ledger::AskDocuments filter{.sale = typed["SALE"], .paddle = typed_paddle(typed, "--paddle")};
  if (filter.paddle == 0) return {};
  std::set<sale::Paddle> paddles{filter.paddle};
  for (const ledger::Statement& one : documents_of_buyer(context, filter)) paddles.insert(one.document.paddle);
  return paddles;
}

ledger::Party consignor_named(Context& context, OpenedSale& opened, const std::string& name) {
  const auto lots = need(opened.sale.catalogue());
  for (const std::string& wanted : {name, std::string(people::kPersonPrefix) + name})
    for (const sale::LotEntry& lot : lots)
      if (office::seller_key(lot.terms.seller) == office::seller_key(wanted))
        return {.person = people::id_in(lot.terms.seller), .account = lot.terms.seller};
  // The lots may name an ID that was merged.
  if (const auto id = std::max(people::id_in(name), people::id_in(std::string(people::kPersonPrefix) + name));
      id != 0) {
    people::Person person = find_person(context.cluster(), {id}).value_or(people::Person{id});
    person.merged_ids.push_back(person.id);
    for (const sale::LotEntry& lot : lots)
      if (std::ranges::count(person.merged_ids, people::id_in(lot.terms.seller)) > 0)
        return {.person = people::id_in(lot.terms.seller), .account = lot.terms.seller};
  }
  fail_with(Exit::not_found, "no lot of " + opened.id() + " has the seller " + gavel::quoted(name) +
                                 ". List the sellers with gavel sale export " + opened.id() + " settlements");
}

WallTime typed_date(const TypedWords& typed, const ledger::Document& document) {
  if (!typed.has("--date")) return {};
  const auto noon = parse_time(typed["--date"] + (document.zone.empty() ? " 12:00 +00:00" : " 12:00"), document.zone);
  if (!noon) fail_with(Exit::usage, "--date: " + gavel::quoted(typed["--date"]) + " is not a date such as 2026-12-20");
  return *noon;
}

void add_document_rows(Context& context, Section& section, const std::vector<ledger::Statement>& statements,
                       Row (*row_of)(const ledger::Statement&)) {
  auto runs = need(staff::open_runs_of(context.cluster(), statements));
  if (!runs.paying.empty()) section.columns.push_back({.key = "payout_run", .heading = "PAYOUT RUN"});
  if (!runs.blocking.empty()) section.columns.push_back({.key = "waits_for_run", .heading = "WAITS FOR RUN"});
  for (const ledger::Statement& one : statements) {
    section.rows.push_back(row_of(one));
    section.rows.back().update(office::SaleRow()
                                   .number("payout_run", runs.paying[one.document.number])
                                   .number("waits_for_run", runs.blocking[one.document.number])
                                   .row);
  }
}

SaleCommand& takes_payment(SaleCommand& command, const char* about_refund) {
  command.takes("AMOUNT", "The amount paid (default: the open balance)")
      .needs("--by METHOD", "The payment method")
      .one_of({"bank", "cash", "terminal", "cheque"})
      .takes("--reference TEXT", "The reference of the bank, terminal or cheque. A document accepts each one once")
      .takes("--date DATE", "The day on which the money moved, such as 2026-12-20 (default: today)")
      .flag("--refund", about_refund);
  return takes_idempotency_key(command);
}

std::optional<ledger::Statement> record_typed_payment(Context& context, const TypedWords& typed,
                                                      const ledger::Statement& before, bool allow_excess) {
  const ledger::Document& document = before.document;
  const auto method = std::ranges::find(ledger::kMethodNames, typed["--by"]) - ledger::kMethodNames.begin();
  const bool is_payout = is_for_consignor(document.kind) && !typed.has("--refund");
  ledger::RecordPayment payment{document.number,
                                typed.amount("AMOUNT", document.currency),
                                typed.has("--refund"),
                                static_cast<ledger::Method>(method),
                                typed["--reference"],
                                allow_excess,
                                typed[kIdempotencyKey],
                                typed_date(typed, document),
                                is_payout && typed.has("--force")};
  mention_booked_key(context, typed, wire::encode_as<ledger::Command>(payment));
  need(context.cluster().call(payment, {Remedy::see_document, document.number}));
  mention_other_balances(context, document);
  auto now = find_statement(context.cluster(), document.number);
  if (now) return std::move(*now);
  std::cerr << "gavel: the payment is recorded. See the balance with gavel ledger show " << document.number << '\n';
  return std::nullopt;
}

void warn_about_drafts(Context& context, const std::vector<ledger::Statement>& issued) {
  std::vector<std::string> unaddressed;
  bool uses_table = false;
  bool lacks_issuer = false;
  for (const auto& [document, credited, payments] : issued) {
    const bool is_taxed =
        std::ranges::any_of(document.lines, [](const ledger::Line& line) { return !line.treatment.name.empty(); });
    if (document.corrects != 0 || !is_taxed) continue;
    uses_table = true;
    lacks_issuer = lacks_issuer || document.issuer.party.address.empty();
    if (!document.number.empty() && document.party.address.empty()) unaddressed.push_back(document.number);
  }
  if (!uses_table) return;
  if (lacks_issuer)
    std::cerr << "gavel: the documents do not show your address. Set it with gavel ledger house --address\n";
  if (!unaddressed.empty())
    std::cerr << "gavel: the recipient's address is missing on " << plural(unaddressed.size(), "document")
              << ", such as " << unaddressed.front()
              << ". Add it to the person, cancel the document with gavel ledger credit, and issue it again\n";
  if (const auto table = context.cluster().call(ledger::AskTaxTable{}); table && table->table.example)
    std::cerr << "gavel: the tax table is an example. After your accountant has checked it, run gavel ledger tax set "
                 "--checked\n";
}

void add_ledger_commands(args::Command& app, Context& context) {
  args::Command& ledger =
      SaleCommand::group(app, "ledger", "Manage tax, credit notes, settlements, payouts and pickups (mostly admin)",
                         "ledger tax use de\n"
                         "ledger list winter --open\n"
                         "ledger settle winter --net\n"
                         "ledger payout winter-S0001 --by bank");
  for (const auto add :
       {add_ledger_settings, add_ledger_entries, add_ledger_documents, add_ledger_settlements, add_ledger_pickup})
    add(ledger, context);
  add_ledger_balances(ledger, context);
  add_ledger_advances(ledger, context);
  add_ledger_cards(ledger, context);
  add_ledger_bank(ledger, context);
  add_ledger_payout_runs(ledger, context);
  add_document_commands(ledger, context);
  add_ledger_reports(ledger, context);
  add_ledger_accounts(ledger, context);
  add_ledger_closing(ledger, context);
}

}  // namespace gavel::cli
