// gavel ledger pdf, send, remind and journal.
#include <algorithm>
#include <iostream>
#include <utility>

#include "client/cli/house/sale/book_file.hpp"
#include "client/cli/house/sale/command.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/documents/issued_files.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/batches.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/slices.hpp"
#include "common/bus/clock.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

/// Running a command for a whole sale again, for example after a failure, does not send the same message twice.
constexpr Duration kResendAfter = std::chrono::hours(20);

documents::FilingReport store_with_progress(Context& context, documents::FilingOptions options) {
  ProgressLine progress("storing the PDF files");
  options.progress = [&progress](std::size_t done, std::size_t all) { progress.show(done, all); };
  return documents::store_missing_files(context.settings, documents::Access::staff, options);
}

void store_or_warn(Context& context, documents::FilingOptions options) {
  const documents::FilingReport report = store_with_progress(context, std::move(options));
  // A buyer who exports their own invoices may not store files.
  if (!report.error || report.error->kind == ErrorKind::not_allowed) return;
  std::cerr << "gavel: warning: the documents are issued, but not all of their PDF files are stored: "
            << harmless(report.error->message) << "\nTo try again, run: gavel ledger pdf --store-missing\n";
}

void replace_lost_files(Context& context, documents::FilingReport& report) {
  documents::IssuedFiles files(context.settings, documents::Access::staff);
  ProgressLine progress("checking the stored PDF files");
  std::size_t checked = 0;
  ledger::DocumentId after = 0;
  do {
    ledger::Documents page = need(files.documents_after(after));
    const std::size_t known = checked + page.documents.size();
    const auto lost = files.with_lost_files(std::move(page.documents));
    if (!lost) {
      report.error = lost.error();
      return;
    }
    checked = known - lost->size();
    progress.show(checked, known);
    for (const ledger::DocumentView& view : *lost) {
      progress.show(++checked, known);
      const auto replaced = files.replace_if_lost(view);
      if (replaced) {
        report.stored += *replaced ? 1U : 0U;
        continue;
      }
      ++report.missing;
      report.error = replaced.error();
      if (replaced.error().kind != ErrorKind::rejected) return;  // It would repeat for each document.
    }
    after = page.next;
  } while (after != 0);
}

void store_all_files(Context& context) {
  documents::FilingReport report = store_with_progress(context, {});
  if (!report.error || report.error->kind == ErrorKind::rejected) replace_lost_files(context, report);
  if (report.error && report.stored == 0) fail_with(*report.error);
  context.output().record(SaleRow().count("stored", report.stored).count("missing", report.missing).row,
                          plural(report.stored, "PDF file") + " stored");
  if (report.error) fail_with(*report.error);
}

void write_pdf(Context& context, const TypedWords& typed) {
  if (typed.has("--store-missing") == typed.has("NUMBER"))
    fail_with(Exit::usage, "name one document, such as winter-0001, or use --store-missing");
  if (typed.has("--store-missing")) return store_all_files(context);
  if (typed.has("TO") && !typed["TO"].ends_with(".pdf") && !typed["TO"].ends_with(".PDF"))
    fail_with(Exit::usage, "the file name must end with .pdf");

  std::optional<documents::IssuedFiles> files(std::in_place, context.settings, documents::Access::staff);
  auto found = files->find(typed["NUMBER"]);
  if (!found && found.error().kind == ErrorKind::not_allowed)
    found = files.emplace(context.settings, documents::Access::recipient).find(typed["NUMBER"]);
  const ledger::DocumentView view = need(std::move(found));
  const std::string& number = view.statement.document.number;
  const std::string file = typed.has("TO") ? typed["TO"] : documents::file_name_of(number);
  confirm_replacing(context, file);
  save_file(file, need(files->pdf_of(view)));
  context.output().record(SaleRow().text("document", number).text("file", file).row,
                          harmless(number) + " written to " + file);
}

std::vector<std::string> numbers_to_send(Context& context, const TypedWords& typed, bool reminders) {
  if (typed.has("--sale") == typed.has("NUMBERS"))
    fail_with(Exit::usage, "name one or more documents, such as winter-0001, or use --sale");
  std::vector<std::string> numbers;
  if (typed.has("NUMBERS")) {
    const auto given = sheet::split_at(typed["NUMBERS"], "\n");
    const auto found = need(find_statements(context.cluster(), {given.begin(), given.end()}));
    for (const std::string& number : given) numbers.push_back(found.at(number).document.number);
    return numbers;
  }
  const office::Statements all = need(read_statements(context.cluster(), {.sale = typed["--sale"]}));
  if (all.empty()) fail_with(Exit::not_found, "the ledger has no documents of the sale " + harmless(typed["--sale"]));
  const WallTime now = need(context.cluster().now());
  for (const ledger::Statement& one : all)
    if (!reminders || office::is_overdue(one, now)) numbers.push_back(one.document.number);
  return numbers;
}

void send_messages(Context& context, const TypedWords& typed, bool reminders) {
  const std::vector<std::string> numbers = numbers_to_send(context, typed, reminders);
  const bool is_whole_sale = typed.has("--sale");
  Section section = sale_section("messages", "document state", "no invoice is overdue");
  const auto add_rows = [&section](const std::vector<std::string>& some, const char* state) {
    for (const std::string& number : some)
      section.rows.push_back(SaleRow().text("document", number).text("state", state).row);
  };
  for (const auto& some : slices_of(numbers, filing::kMaxNumbers)) {
    const auto sent =
        need(context.cluster().call(filing::SendDocuments{some, reminders, is_whole_sale ? kResendAfter : Duration()}));
    add_rows(sent.queued, "queued");
    add_rows(sent.without_address, "queued if the person has added an e-mail address");
    add_rows(sent.skipped,
             !is_whole_sale ? "nothing is due" : (reminders ? "paid, or sent recently" : "sent recently"));
  }
  context.output().list(section);
}

void send_receipts(Context& context, const TypedWords& typed) {
  if (!typed.has("NUMBERS") || typed.has("--sale") || typed.has("--automatic"))
    fail_with(Exit::usage, "--receipt needs invoice numbers, and cannot be combined with --sale or --automatic");
  Section section = sale_section("messages", "document state", "");
  std::vector<filing::SendReceipt> receipts;
  for (const std::string& number : sheet::split_at(typed["NUMBERS"], "\n")) receipts.push_back({number});
  const GroupId books = need(context.cluster().open_standing(std::string(ledger::kGroupName))).group;
  const auto all =
      staff::send_each(context.cluster(), books, receipts, [&](std::size_t i, const filing::DocumentsSent& sent) {
        const char* state = !sent.skipped.empty() ? "not an invoice with a payment"
                            : sent.queued.empty() ? "queued if the person has added an e-mail address"
                                                  : "queued";
        section.rows.push_back(SaleRow().text("document", receipts[i].number).text("state", state).row);
      });
  // After a failure, the list shows the receipts that are known to be queued.
  if (all || !section.rows.empty()) context.output().list(section);
  need(all);
}

void send_documents(Context& context, const TypedWords& typed) {
  if (typed.has("--receipt")) return send_receipts(context, typed);
  if (!typed.has("--automatic")) return send_messages(context, typed, false);
  if (typed.has("NUMBERS") || typed.has("--sale"))
    fail_with(Exit::usage, "--automatic applies to all future documents; use it without a document or --sale");
  const bool on = typed["--automatic"] == "on";
  need(context.cluster().call(filing::SetAutomaticMail{on}));
  context.output().record(SaleRow().flag("automatic", on).row,
                          on ? "new documents are sent by e-mail when they are issued"
                             : "new documents are sent only by gavel ledger send");
}

void send_reminders(Context& context, const TypedWords& typed) { send_messages(context, typed, true); }

std::string typed_date(const TypedWords& typed, const std::string& option) {
  const std::string& date = typed[option];
  if (!date.empty() && (date.size() != 10 || !parse_time(date + " 12:00", "UTC")))
    fail_with(Exit::usage, option + ": " + gavel::quoted(date) + " is not a date; write it like 2027-01-31");
  return date;
}

void export_journal(Context& context, const TypedWords& typed) {
  const BookFile file(typed["TO"], typed["--decimal"]);
  const office::Period period{typed_date(typed, "--from"), typed_date(typed, "--until")};
  if (!period.to.empty() && period.to < period.from) fail_with(Exit::usage, "--until must not be before --from");
  confirm_replacing(context, typed["TO"]);
  FileClient files(context.settings);
  file.write(context, need(staff::export_journal(context.cluster(), files, period, file.is_printed())));
}

}  // namespace

void store_issued_files(Context& context, const std::string& sale) { store_or_warn(context, {.sale = sale}); }

void store_issued_files(Context& context, const std::vector<ledger::Statement>& issued) {
  std::set<std::string> numbers;
  for (const ledger::Statement& one : issued) numbers.insert(one.document.number);
  if (!numbers.empty()) store_or_warn(context, {.numbers = std::move(numbers)});
}

void add_document_commands(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, write_pdf, "pdf", "Download the issued PDF of an invoice, credit note or settlement",
              "ledger pdf winter-0001\nledger pdf winter-0001 invoice.pdf\nledger pdf --store-missing")
      .takes("NUMBER", "The document's number")
      .takes("TO", "The file to write (default: NUMBER.pdf)")
      .flag("--store-missing", "Render and store each PDF that was never stored or is lost (admin)");
  SaleCommand(ledger, context, send_documents, "send",
              "Send documents to their recipients by e-mail (admin, or cashier with --receipt)",
              "ledger send winter-0001\nledger send --sale winter\nledger send --automatic off")
      .takes_many("NUMBERS", "The documents' numbers")
      .takes("--sale SALE", "Send each document of this sale, unless it was sent in the last 20 hours")
      .flag("--receipt", "Send a receipt for the payments of each invoice instead")
      .takes("--automatic STATE", "Choose whether documents are sent when they are issued (default: on)")
      .one_of({"on", "off"});
  SaleCommand(ledger, context, send_reminders, "remind", "Send payment reminders by e-mail (admin)",
              "ledger remind winter-0001\nledger remind --sale winter")
      .takes_many("NUMBERS", "The numbers of unpaid invoices")
      .takes("--sale SALE", "Remind of each overdue invoice of this sale, unless that was done in the last 20 hours");
  SaleCommand(ledger, context, export_journal, "journal",
              "Export the journal of all sales and the shop for an accountant (admin)",
              "ledger journal journal.xlsx\nledger journal january.csv --from 2027-01-01 --until 2027-01-31")
      .takes("TO", "The file to write: .csv, .tsv, .xlsx, .json, .pdf or .html (default: show a table)")
      .takes("--from DATE", "Start with this day, such as 2027-01-01")
      .takes("--until DATE", "End with this day")
      .takes("--decimal MARK", "Decimal mark for CSV. With a comma, semicolons separate the cells")
      .one_of({"comma", "point"});
}

}  // namespace gavel::cli
