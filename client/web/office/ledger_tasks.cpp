// Issues and lists invoices and settlements, and offers the example tax tables.
#include <set>

#include "client/house/office/books/booking_days.hpp"
#include "client/house/office/books/ledger_books.hpp"
#include "client/house/office/books/tax_tables.hpp"
#include "client/house/office/recipient_name.hpp"
#include "client/house/staff/billing.hpp"
#include "client/house/staff/lot_owners.hpp"
#include "client/house/staff/open_runs.hpp"
#include "client/house/staff/shop_settlements.hpp"
#include "client/house/staff/uninvoiced.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/web/office/tasks.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::web {
namespace {

struct DocumentsIssued {
  bool issued = false;  ///< False if nothing was due.
  GAVEL_FIELDS(issued);
};
struct SettlementsIssued {
  bool issued = false;
  std::vector<staff::UnconfirmedVat> unconfirmed_vat = {};
  GAVEL_FIELDS(issued, unconfirmed_vat);
};
struct BillingRequest {
  bool reissue = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(reissue, despite);
};
struct SettlementRequest {
  std::string consignor = {};
  bool paid_only = false;
  bool net = false;
  bool reissue = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(consignor, paid_only, net, reissue, despite);
};
struct ShopSettlementRequest {
  wire::Despite despite = {};
  GAVEL_FIELDS(despite);
};

DocumentsIssued bill_sale(TaskCall& call, const BillingRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  return {!must(staff::bill_sale(call.cluster, sale, {.reissue = request.reissue})).empty()};
}

SettlementsIssued summarize_settling(const staff::Statements& issued) {
  return {.issued = !issued.empty(), .unconfirmed_vat = staff::unconfirmed_vat_in(issued)};
}

SettlementsIssued settle_sale(TaskCall& call, const SettlementRequest& request) {
  cli::RemoteSale sale = call.open_sale();
  const staff::SettleRequest settle{request.consignor, request.paid_only, request.net, false, request.reissue};
  return summarize_settling(must(staff::settle_sale(call.cluster, sale, settle)).settlements);
}

staff::AssignedLots assign_lot_owner(TaskCall& call, const staff::OwnerAssignment& request) {
  cli::RemoteSale sale = call.open_sale();
  return must(staff::assign_owner(call.cluster, sale, request));
}

SettlementsIssued settle_shop_sales(TaskCall& call, const ShopSettlementRequest& /*request*/) {
  return summarize_settling(must(staff::settle_shop(call.cluster, {})));
}

consigned::ProceedsPage open_shop_proceeds(TaskCall& call, const NoFields& /*none*/) {
  staff::ShopProceeds proceeds = must(staff::shop_proceeds(call.cluster, {}));
  must(staff::name_owners(call.cluster, proceeds));
  return {std::move(proceeds)};
}

struct UninvoicedScope {
  std::optional<std::string> sale = {};
  GAVEL_FIELDS(sale);
};
struct UninvoicedSales {
  std::vector<staff::UninvoicedSale> sales = {};
  GAVEL_FIELDS(sales);
};

UninvoicedSales list_uninvoiced_sales(TaskCall& call, const UninvoicedScope& scope) {
  return {must(staff::uninvoiced_sales(call.cluster, scope.sale))};
}

struct InvoicedDonation {
  std::uint64_t id = 0;
  sale::Amount amount = 0;
  GAVEL_FIELDS(id, amount);
};
struct ClassifiedPayment {
  ledger::PaymentKind kind = ledger::PaymentKind::recorded;
  std::string counterpart = {};
  bool reversible = false;
  GAVEL_FIELDS(kind, counterpart, reversible);
};
constexpr const char* kWaitsForRun = "An open payout run that must end before this settlement can be paid, or 0";

/// A document without its lines.
struct DocumentSummary {
  std::string number = {};
  ledger::DocumentKind kind = ledger::DocumentKind::invoice;
  std::string sale = {};
  std::string recipient = {};
  sale::Paddle paddle = 0;
  WallTime issued = {};
  WallTime due = {};
  Money total = {};
  Money balance = {};
  std::vector<ledger::Payment> payments = {};
  std::vector<std::string> lots = {};  ///< The lots that it bills, settles or cancels.
  std::vector<InvoicedDonation> donations = {};
  std::string zone = {};  ///< The time zone in which the document prints its dates.
  bool overdue = false;
  std::string sale_day = {};
  std::vector<ClassifiedPayment> payment_kinds = {};
  std::uint64_t payout_run = 0;
  std::uint64_t waits_for_run = 0;
  GAVEL_FIELDS(number, kind, sale, recipient, paddle, issued, due, total, balance, payments, lots, donations, zone,
               overdue, sale_day, payment_kinds, payout_run, waits_for_run);
  static constexpr FieldNote kNotes[]{{"donations", "The pledges and donations of an invoice that are not credited"},
                                      {"sale_day", "A payment before this day probably has a wrong date"},
                                      {"payment_kinds", "One entry for each of `payments`"},
                                      {"payout_run", "The open payout run that is paying this settlement, or 0"},
                                      {"waits_for_run", kWaitsForRun}};
};
struct DocumentSummaries {
  std::vector<DocumentSummary> documents = {};
  GAVEL_FIELDS(documents);
};

ClassifiedPayment classified_payment(const ledger::Statement& statement, const ledger::Payment& payment) {
  const ledger::PaymentFacts facts = ledger::classify(payment);
  return {
      .kind = facts.kind, .counterpart = facts.counterpart, .reversible = ledger::is_reversible(statement, payment)};
}

DocumentSummaries without_lines(TaskCall& call, const std::vector<ledger::Statement>& statements) {
  staff::OpenRuns runs = must(staff::open_runs_of(call.cluster, statements));
  std::set<std::pair<ledger::DocumentId, std::uint64_t>> credited;
  for (const ledger::Statement& one : statements)
    for (const ledger::Line& line : one.document.lines)
      if (line.kind == ledger::LineKind::donation) credited.emplace(one.document.corrects, line.extra);
  DocumentSummaries all;
  for (const ledger::Statement& one : statements) {
    const ledger::Document& document = one.document;
    all.documents.push_back({document.number, document.kind, document.sale, office::recipient_name(document.party),
                             document.paddle, document.issued, document.due,
                             Money{ledger::total_of(document), document.currency},
                             Money{ledger::balance_of(one), document.currency}, one.payments});
    all.documents.back().zone = document.zone;
    all.documents.back().payout_run = runs.paying[document.number];
    all.documents.back().waits_for_run = runs.blocking[document.number];
    all.documents.back().overdue = office::is_overdue(one, bus::wall_now());
    all.documents.back().sale_day = office::sale_day_of(document);
    for (const ledger::Payment& payment : one.payments)
      all.documents.back().payment_kinds.push_back(classified_payment(one, payment));
    for (const ledger::Line& line : document.lines) {
      if (line.kind == ledger::LineKind::lot) all.documents.back().lots.push_back(line.lot);
      if (line.kind == ledger::LineKind::donation && document.kind == ledger::DocumentKind::invoice &&
          !credited.contains({document.id, line.extra}))
        all.documents.back().donations.push_back({line.extra, line.total()});
    }
  }
  return all;
}

DocumentSummaries summaries_of(TaskCall& call, const ledger::AskDocuments& filter) {
  return without_lines(call, must(cli::read_statements(call.cluster, filter)));
}

DocumentSummaries documents_of_sale(TaskCall& call, const NoFields& /*none*/) {
  return summaries_of(call, {.sale = call.open_sale().id()});
}

DocumentSummaries documents_of_shop(TaskCall& call, const NoFields& /*none*/) {
  return summaries_of(call, {.sale = ""});
}

/// This includes archived sales.
DocumentSummaries open_documents(TaskCall& call, const NoFields& /*none*/) {
  return without_lines(call, must(call.books.open_documents(call.cluster)));
}

DocumentSummaries documents_of_person(TaskCall& call, const NoFields& /*none*/) {
  const std::uint64_t person = number_in(call.named.at("person")).value_or(0);
  if (person == 0) throw TaskFailure(cli::ErrorKind::misused, "invalid person: expected a person's ID");
  return summaries_of(call, {.person = person});
}

struct DocumentStatus {
  std::uint64_t payout_run = 0;
  std::uint64_t waits_for_run = 0;
  std::vector<std::string> lots_to_invoice_again = {};
  GAVEL_FIELDS(payout_run, waits_for_run, lots_to_invoice_again);
  static constexpr FieldNote kNotes[]{
      {"payout_run", "The open payout run that is paying this settlement, or 0"},
      {"waits_for_run", kWaitsForRun},
      {"lots_to_invoice_again", "If there are any, this invoice's payments wait for its replacement"}};
};

DocumentStatus status_of_document(TaskCall& call, const NoFields& /*none*/) {
  const ledger::Statement one = must(cli::find_statement(call.cluster, call.named.at("number")));
  staff::OpenRuns runs = must(staff::open_runs_of(call.cluster, {one}));
  return {.payout_run = runs.paying[one.document.number],
          .waits_for_run = runs.blocking[one.document.number],
          .lots_to_invoice_again = staff::lots_to_invoice_again(call.cluster, one)};
}

ledger::TaxTable tax_example(TaskCall& call, const NoFields& /*none*/) {
  auto table = office::example_tax_table(call.named.at("country"));
  if (!table) throw TaskFailure(cli::ErrorKind::not_found, "there is no such example; use de, uk or us");
  return *std::move(table);
}

}  // namespace

void add_ledger_tasks(Routes& routes) {
  routes.push_back(task<bill_sale>("POST", "/api/sales/{sale}/bill", Access::admin,
                                   "Issue the invoices and credit notes that are due"));
  routes.push_back(
      task<settle_sale>("POST", "/api/sales/{sale}/settle", Access::admin, "Issue the settlements that are due"));
  routes.push_back(task<assign_lot_owner>("POST", "/api/sales/{sale}/owners", Access::admin,
                                          "Set the owner of sold lots that have no seller"));
  routes.push_back(task<documents_of_sale>("GET", "/api/sales/{sale}/documents", Access::admin,
                                           "List a sale's invoices, credit notes and settlements"));
  routes.push_back(task<settle_shop_sales>("POST", "/api/ledger/shop/settle", Access::admin,
                                           "Settle what the shop has sold for others"));
  routes.push_back(task<open_shop_proceeds>("GET", "/api/ledger/shop/proceeds", Access::admin,
                                            "List the shop's sales that are not settled yet"));
  routes.push_back(task<documents_of_shop>("GET", "/api/ledger/shop/documents", Access::admin,
                                           "List the shop's invoices, credit notes and settlements"));
  routes.push_back(task<open_documents>("GET", "/api/ledger/open-documents", Access::admin,
                                        "List all invoices and settlements that have a balance"));
  routes.push_back(
      task<list_uninvoiced_sales>("GET", "/api/ledger/uninvoiced", Access::admin,
                                  "Add up what is sold or pledged but not invoiced, in all sales or one `sale`"));
  routes.push_back(task<documents_of_person>("GET", "/api/people/{person}/documents", Access::admin,
                                             "List a person's invoices and settlements"));
  routes.push_back(task<status_of_document>("GET", "/api/ledger/documents/{number}/status", Access::admin,
                                            "Check whether a document is in a payout run, or awaits its replacement"));
  routes.push_back(task<tax_example>("GET", "/api/ledger/tax-examples/{country}", Access::admin,
                                     "Get the example tax table for de, uk or us"));
}

}  // namespace gavel::web
