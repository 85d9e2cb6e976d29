// ledger list, show, credit and summary.
#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/uninvoiced.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {
namespace {

constexpr const char* kDocumentColumns = "document type paddle name total paid open state corrects";

ledger::AskDocuments typed_scope(Context& context, const TypedWords& typed) {
  if (typed.has("SALE") && typed.has("--shop")) fail_with(Exit::usage, "specify either a sale or --shop");
  if (typed.has("SALE") && need(context.cluster().sales(typed["SALE"])).empty()) open_sale(context, typed["SALE"]);
  return typed.has("SALE") || typed.has("--shop") ? ledger::AskDocuments{.sale = typed["SALE"]}
                                                  : ledger::AskDocuments{};
}

bool is_refund_due(const ledger::Statement& statement) {
  return !is_for_consignor(statement.document.kind) && ledger::balance_of(statement) < 0;
}

void list_documents(Context& context, const TypedWords& typed) {
  if (typed.has("--paddle") && !typed.has("SALE"))
    fail_with(Exit::usage, "--paddle requires a sale, because each sale has its own paddles");
  ledger::AskDocuments filter = typed_scope(context, typed);
  filter.paddle = typed_paddle(typed, "--paddle");
  filter.person = typed.number("--person");
  Section section = sale_section("documents", kDocumentColumns, "no documents match");
  auto statements = documents_of_buyer(context, filter);
  if (std::ranges::any_of(statements, is_refund_due)) warn_of_lost_refunds(context);
  if (typed.has("--open"))
    std::erase_if(statements, [](const ledger::Statement& one) { return ledger::balance_of(one) == 0; });
  add_document_rows(context, section, statements, office::document_row);
  context.output().list(section);
}

void print_statement(Context& context, const ledger::Statement& statement) {
  const ledger::Document& document = statement.document;
  if (is_refund_due(statement)) warn_of_lost_refunds(context);
  Section lines = sale_section("lines", "type lot title amount premium tax total treatment");
  if (is_for_consignor(document.kind)) lines.columns[4].heading = "COMMISSION";
  for (const ledger::Line& line : document.lines) lines.rows.push_back(office::line_row(line, document.currency));
  Section payments = sale_section("payments", "time amount method state reference");
  for (const auto& payment : statement.payments)
    payments.rows.push_back(office::payment_row(payment, document.currency));
  Section head;
  add_document_rows(context, head, {statement}, office::document_row);
  Row& all = head.rows.front();
  all["lines"] = lines.rows;
  all["payments"] = payments.rows;
  if (!document.waiting.empty()) all["waiting_lots"] = document.waiting;
  if (document.issuer.charity && !is_for_consignor(document.kind))
    all.update(SaleRow(document.currency).money("deductible", ledger::charity_receipt_of(document).deductible).row);
  Output output = context.output();
  output.record(
      all,
      as_lines(all, std::string("document type corrects reason name paddle time total paid open state payout_run") +
                        (all.contains("deductible") ? " deductible" : "")));
  for (const Section* section : {&lines, &payments}) {
    if (!output.for_people() || section->rows.empty()) continue;
    std::cout << '\n';
    output.list(*section);
  }
  if (output.for_people() && !document.waiting.empty())
    output.text("\nsold lots left for a later settlement: " + harmless(joined(document.waiting)));
}

void show_document(Context& context, const TypedWords& typed) {
  print_statement(context, need(find_statement(context.cluster(), typed["DOCUMENT"])));
}

void credit_document(Context& context, const TypedWords& typed) {
  const ledger::Statement before = need(find_statement(context.cluster(), typed["DOCUMENT"]));
  const ledger::Document& original = before.document;
  const ledger::CorrectDocument correct{original.number, typed_list(typed, "LOT"),
                                        typed.amount("--amount", original.currency), typed["--reason"],
                                        typed[kIdempotencyKey]};
  if (typed.has("--amount") && correct.amount == 0) fail_with(Exit::usage, "--amount: the amount must be above 0");
  mention_booked_key(context, typed, wire::encode_as<ledger::OfficeCommand>(correct));
  const std::string number = need(context.cluster().call(correct, {Remedy::see_document, original.number})).document;
  const ledger::Statement issued = need(find_statement(context.cluster(), number));
  store_issued_files(context, {issued});
  print_statement(context, issued);
  if (original.sale.empty() && is_for_consignor(original.kind))
    std::cerr << "gavel: the next gavel ledger settle --shop issues the cancelled lines again\n";
  else if (original.sale.empty() && ledger::balance_of(need(find_statement(context.cluster(), original.number))) < 0)
    std::cerr << "gavel: to pay the buyer back, run gavel ledger card refund " << original.number << '\n';
  else if (!original.sale.empty() && correct.amount == 0)
    std::cerr << "gavel: the next " << (is_for_consignor(original.kind) ? "gavel ledger settle " : "gavel sale bill ")
              << original.sale
              << " issues the cancelled lines again. If a lot was returned or not paid for, run gavel lot cancel\n";
  if (correct.amount == 0 && ledger::written_off_of(before) > 0)
    std::cerr << "gavel: the write-off of " << format({ledger::written_off_of(before), original.currency})
              << " does not move to a new document. If that leaves a balance, run gavel ledger write-off again\n";
  if (correct.amount == 0 && correct.lots.empty() && original.kind == ledger::DocumentKind::invoice)
    for (const ledger::Line& line : original.lines)
      if (line.kind == ledger::LineKind::donation)
        std::cerr << "gavel: to keep the donation of " << format({line.total(), original.currency})
                  << " off the next invoice, run gavel sale pledges " << original.sale << " --cancel " << line.extra
                  << " --reason TEXT\n";
}

void write_off_balance(Context& context, const TypedWords& typed) {
  const ledger::Document document = need(find_statement(context.cluster(), typed["DOCUMENT"])).document;
  const ledger::WriteOff command{document.number,        typed.amount("AMOUNT", document.currency),
                                 typed["--reason"],      typed.has("--undo"),
                                 typed[kIdempotencyKey], typed_date(typed, document)};
  if (typed.has("AMOUNT") && command.amount == 0) fail_with(Exit::usage, "the amount must be above 0");
  mention_booked_key(context, typed, wire::encode_as<ledger::Command>(command));
  need(context.cluster().call(command, {Remedy::see_document, document.number}));
  const Row row = office::document_row(need(find_statement(context.cluster(), document.number)));
  context.output().record(row, cell(row["type"]) + " " + document.number + ": " + cell(row["written_off"]) +
                                   " is written off; the balance is " + cell(row["open"]));
}

void show_summary(Context& context, const TypedWords& typed) {
  Section section = sale_section("summary",
                                 "invoiced settled unsettled income tax royalties buyers_owe to_pay_out written_off "
                                 "to_refund to_reclaim uninvoiced",
                                 "there are no documents yet");
  const ledger::AskDocuments scope = typed_scope(context, typed);
  std::vector<ledger::Summary> summaries = ledger::summaries_of(need(read_statements(context.cluster(), scope)));
  if (std::ranges::any_of(summaries, [](const ledger::Summary& one) { return one.to_refund != 0; }))
    warn_of_lost_refunds(context);
  std::map<Currency, sale::Amount> uninvoiced;
  for (const staff::UninvoicedSale& one : need(staff::uninvoiced_sales(context.cluster(), scope.sale))) {
    if (!one.problem.empty()) {
      std::cerr << "gavel: warning: UNINVOICED omits the sale " << one.sale << ": " << harmless(one.problem) << '\n';
      continue;
    }
    uninvoiced[one.amount.currency] += one.amount.minor;
    if (std::ranges::count(summaries, one.amount.currency, &ledger::Summary::currency) == 0)
      summaries.emplace_back().currency = one.amount.currency;
  }
  for (const ledger::Summary& summary : summaries) {
    section.rows.push_back(office::summary_row(summary));
    section.rows.back().update(SaleRow(summary.currency).money("uninvoiced", uninvoiced[summary.currency]).row);
  }
  context.output().list(section);
}

}  // namespace

void add_ledger_documents(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, list_documents, "list", "List invoices, credit notes and settlements",
              "ledger list winter --paddle 218\nledger list --open")
      .takes("SALE", "List only this sale's documents")
      .flag("--shop", "List only the shop's documents")
      .takes("--paddle N", "List only this paddle's documents")
      .takes("--person ID", "List only this person's documents")
      .flag("--open", "List only documents with a balance");
  SaleCommand(ledger, context, show_document, "show", "Show a document with its lines and payments",
              "ledger show winter-0007")
      .needs("DOCUMENT", "The document's number, such as winter-0007");
  takes_idempotency_key(
      SaleCommand(ledger, context, credit_document, "credit", "Issue a credit note, or correct a settlement",
                  "ledger credit winter-0007 --reason \"Wrong address\"\n"
                  "ledger credit winter-0007 12A --amount 50 --reason \"Chipped in storage\"")
          .needs("DOCUMENT", "The number of the invoice or settlement")
          .takes_many("LOT", "Credit only these lots, or these line numbers of a shop invoice (default: all)")
          .takes("--amount AMOUNT", "Take this amount, including tax, off an invoice, and cancel no line")
          .needs("--reason TEXT", "Give the reason, which the credit note prints"));
  takes_idempotency_key(
      SaleCommand(
          ledger, context, write_off_balance, "write-off",
          "Clear a balance that will not be paid. The tax stays the same",
          "ledger write-off winter-0007 --reason \"Bank fee\"\nledger write-off winter-0009 250 --reason Insolvent")
          .needs("DOCUMENT", "The number of the invoice or settlement")
          .takes("AMOUNT",
                 "The amount (default: the whole balance, if it is at most 1,000 minor units, such as 10.00 EUR)")
          .needs("--reason TEXT", "Give the reason. The document's recipient can read it")
          .takes("--date DATE", "Book it on this day, such as 2026-12-20 (default: today)")
          .flag("--undo", "Reverse a write-off"));
  SaleCommand(ledger, context, show_summary, "summary",
              "Show how the invoiced total divides into payouts, income and tax", "ledger summary winter")
      .takes("SALE", "Add up only this sale")
      .flag("--shop", "Add up only the shop");
}

}  // namespace gavel::cli
