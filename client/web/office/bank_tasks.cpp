// Previews and books a bank statement, and finishes its open lines.
#include "client/house/office/bank/values.hpp"
#include "client/house/office/recipient_name.hpp"
#include "client/house/staff/bank_dates.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "client/web/office/tasks.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::web {
namespace {

struct BankAssignment {
  std::uint32_t line = 0;
  std::vector<std::string> invoices = {};
  GAVEL_FIELDS(line, invoices);
};
struct BankImportRequest {
  std::string file = {};
  std::string currency = {};
  std::vector<std::string> columns = {};
  std::string date_order = {};
  std::string decimal_mark = {};
  std::string encoding = {};
  std::vector<BankAssignment> assign = {};
  std::vector<std::uint32_t> accept = {};
  std::vector<std::uint32_t> skip = {};
  std::string confirm = {};
  std::vector<std::string> booked_words = {};
  bool skip_bad_rows = false;
  wire::Despite despite = {};
  GAVEL_FIELDS(file, currency, columns, date_order, decimal_mark, encoding, assign, accept, skip, confirm, booked_words,
               skip_bad_rows, despite);
  static constexpr FieldNote kNotes[]{
      {"file", "CAMT.053, a ZIP file of those, CSV, xlsx or ods, in base64"},
      {"columns", "Corrects the columns of a CSV file, such as 3=amount"},
      {"booked_words", "Words that mean that the money has arrived, such as 4=Final. Booking stores them"},
      {"skip_bad_rows", "Skips the preview's undated_rows, which otherwise stop the import"},
      {"confirm", "The preview's fingerprint. Without it, nothing is booked"}};
};

struct BankColumn {
  std::string header = {};
  std::string sample = {};
  std::string field = {};
  bool is_mapped = false;
  GAVEL_FIELDS(header, sample, field, is_mapped);
  static constexpr FieldNote kNotes[]{{"is_mapped", "The request or the stored layout has set the field"}};
};
struct BankBalanceCheck {
  std::string account = {};
  std::optional<Money> difference = {};
  GAVEL_FIELDS(account, difference);
  static constexpr FieldNote kNotes[]{
      {"difference", "Opening balance plus lines less closing balance, if both are known"}};
};
struct BankShare {
  std::string invoice = {};
  std::string buyer = {};
  sale::Amount amount = 0;
  sale::Amount open = 0;
  GAVEL_FIELDS(invoice, buyer, amount, open);
};
struct BankPreviewLine {
  std::uint32_t line = 0;
  std::string date = {};
  Money amount = {};
  std::string name = {};
  std::string text = {};
  std::string status = {};
  std::string reason = {};
  std::string refusal = {};
  std::vector<BankShare> invoices = {};
  std::string group = {};
  std::string extra_text = {};
  std::string unknown_words = {};
  std::string moved_to = {};
  std::string before_sale = {};
  std::vector<ledger::BankWord> new_words = {};
  std::string state = {};
  std::uint64_t id = 0;
  bool is_duplicate = false;
  bool is_unmatched_debit = false;
  std::vector<std::string> people = {};
  std::vector<std::uint64_t> runs = {};
  GAVEL_FIELDS(line, date, amount, name, text, status, reason, refusal, invoices, group, extra_text, unknown_words,
               moved_to, before_sale, new_words, state, id, is_duplicate, is_unmatched_debit, people, runs);
  static constexpr FieldNote kNotes[]{
      {"state", "open, reconciled or dismissed. Empty if the ledger does not keep the line"},
      {"id", "Of the stored line, or 0"},
      {"is_duplicate", "It repeats the stored line, which came from another statement"},
      {"is_unmatched_debit", "It is an unfinished debit that fits nothing. The ledger does not store its words"},
      {"people", "The names of the consignors whom an open debit fits"},
      {"runs", "The payout runs whose sum a debit may be"},
      {"group", "For a suggestion: name_and_amount if both agree, or else its reason"},
      {"moved_to", "The first open day, on which a line of the closed period is booked"},
      {"before_sale", "The day of the sale, if the line is dated before it"},
      {"new_words", "The unknown words that booked_words can confirm"},
      {"extra_text", "From unused columns and continuation rows"},
      {"unknown_words", "The cells that may mark this credit as a debit or as not booked"}};
};
struct BankExample {
  std::uint32_t row = 0;
  std::string reading = {};
  GAVEL_FIELDS(row, reading);
};
struct BankReading {
  std::vector<std::string> columns = {};
  std::string date_order = {};
  std::string decimal_mark = {};
  std::vector<BankExample> examples = {};
  GAVEL_FIELDS(columns, date_order, decimal_mark, examples);
};
struct BankOpenInvoice {
  std::string invoice = {};
  std::string buyer = {};
  Money open = {};
  GAVEL_FIELDS(invoice, buyer, open);
};
struct BankPreview {
  std::string problem = {};
  std::vector<std::string> remarks = {};
  std::vector<BankColumn> columns = {};
  std::vector<BankBalanceCheck> statements = {};
  std::vector<BankPreviewLine> lines = {};
  std::string fingerprint = {};
  std::vector<std::string> warnings = {};
  std::vector<BankReading> choices = {};
  std::vector<BankOpenInvoice> open_invoices = {};
  std::optional<ledger::BankLayout> layout = {};
  std::string layout_problem = {};
  bool keeps_lines = true;
  std::uint32_t new_lines = 0;
  std::string holder_problem = {};
  std::vector<bank::UndatedRow> undated_rows = {};
  GAVEL_FIELDS(problem, remarks, columns, statements, lines, fingerprint, warnings, choices, open_invoices, layout,
               layout_problem, keeps_lines, new_lines, holder_problem, undated_rows);
  static constexpr FieldNote kNotes[]{
      {"keeps_lines", "Always true"},
      {"new_lines", "How many lines a confirmation stores, even if it books nothing"},
      {"problem", "Why the file cannot be read"},
      {"layout", "The stored answers for this bank. The options of the request outrank them"},
      {"layout_problem", "Why the answers were not stored after booking"},
      {"holder_problem", "Why the consignors could not be read. A debit that fits nothing may then be a payout"},
      {"undated_rows", "The rows with an amount but no date, except labelled totals and pending rows"},
      {"warnings", "About missing days and pages"},
      {"choices", "The readings of an ambiguous file. Add the options of one to the request"}};
};

BankPreviewLine bank_preview_line(std::size_t number, const bank::Proposal& proposal,
                                  const staff::BankDateNote& dates) {
  const bank::Line& line = proposal.line;
  BankPreviewLine shown{static_cast<std::uint32_t>(number),
                        bank::print_day(line.day),
                        line.amount_with_fee(),
                        line.name,
                        line.text,
                        std::string(words_for(proposal.status)),
                        std::string(words_for(proposal.reason)),
                        proposal.refusal};
  for (const bank::Share& share : proposal.shares)
    shown.invoices.push_back({share.invoice, share.buyer, share.amount, share.open});
  shown.moved_to = dates.moved_to;
  shown.before_sale = dates.before_sale;
  shown.group = group_of(proposal);
  shown.extra_text = line.extra_text;
  shown.unknown_words = line.unknown_words;
  shown.new_words = line.new_words;
  shown.state = proposal.state_name();
  shown.id = proposal.kept_id();
  shown.is_duplicate = proposal.kept.duplicate_of != 0;
  shown.is_unmatched_debit = proposal.is_unmatched_debit();
  shown.people = proposal.people;
  shown.runs = proposal.kept.runs;
  return shown;
}

std::vector<BankOpenInvoice> open_invoices_in(const bank::LedgerView& books) {
  std::vector<BankOpenInvoice> open;
  for (const ledger::Statement& one : books.documents)
    if (const ledger::Document& document = one.document;
        document.kind == ledger::DocumentKind::invoice && ledger::balance_of(one) > 0)
      open.push_back(
          {document.number, office::recipient_name(document.party), {ledger::balance_of(one), document.currency}});
  return open;
}

BankPreview import_bank_file(TaskCall& call, const BankImportRequest& request) {
  bank::LedgerView books = must(staff::read_ledger_view(call.cluster));
  bank::StatementFile file = staff::read_bank_file(call.file,
                                                   {.currency = request.currency,
                                                    .columns = request.columns,
                                                    .date_order = request.date_order,
                                                    .decimal_mark = request.decimal_mark,
                                                    .encoding = request.encoding,
                                                    .booked_words = request.booked_words,
                                                    .encoding_input = unicode::EncodingInput::form,
                                                    .skip_bad_rows = request.skip_bad_rows},
                                                   books);
  BankPreview preview{.problem = file.problem,
                      .remarks = file.remarks,
                      .warnings = file.warnings,
                      .layout = file.stored_layout,
                      .undated_rows = file.undated};
  for (const bank::ReadingChoice& choice : file.choices) {
    preview.choices.push_back({choice.columns, choice.date_order, choice.decimal_mark});
    for (const auto& [row, value] : choice.examples)
      preview.choices.back().examples.push_back({static_cast<std::uint32_t>(row), value});
  }
  for (const bank::CsvColumn& column : file.columns)
    preview.columns.push_back({column.header, column.sample,
                               std::string(bank::kFieldNames[static_cast<std::size_t>(column.field)]),
                               column.is_mapped});
  if (!file.problem.empty()) {
    if (request.confirm.empty()) return preview;
    if (file.undated.empty()) throw TaskFailure(cli::ErrorKind::misused, file.problem);
    throw TaskFailure(cli::ErrorKind::rejected, file.problem, ("undated_rows"_code).name);
  }
  for (const bank::AccountStatement& one : file.statements) {
    preview.statements.push_back({one.account});
    if (const auto difference = one.difference())
      preview.statements.back().difference = Money{*difference, one.currency};
  }
  preview.open_invoices = open_invoices_in(books);
  if (const auto holders = staff::add_account_holders(call.cluster, file, books); !holders)
    preview.holder_problem = holders.error().message;
  bank::Assignments assignments;
  for (const BankAssignment& one : request.assign) assignments[one.line] = one.invoices;
  auto proposals = must(staff::preview_bank_lines(file, books, assignments));
  preview.fingerprint = bank::fingerprint_of(proposals);
  const auto dates = staff::bank_date_notes(proposals, books);
  if (!request.confirm.empty()) {
    if (request.confirm != preview.fingerprint)
      throw TaskFailure(cli::ErrorKind::rejected,
                        "nothing was booked, because the books have changed since the preview. Check the lines again",
                        ("bank_preview_outdated"_code).name);
    const bank::Choices choices{{request.accept.begin(), request.accept.end()},
                                {request.skip.begin(), request.skip.end()}};
    must(staff::book_bank_lines(call.cluster, file, must(bank::batches_for(proposals, choices)), proposals));
    if (const auto stored = staff::store_bank_layout(call.cluster, file, proposals); !stored)
      preview.layout_problem = stored.error().message;
    preview.layout = file.stored_layout;
    must(staff::keep_bank_lines(call.cluster, books, proposals));
  }
  preview.new_lines = static_cast<std::uint32_t>(std::ranges::count(proposals, true, &bank::Proposal::is_new));
  for (std::size_t i = 0; i < proposals.size(); ++i)
    preview.lines.push_back(bank_preview_line(i + 1, proposals[i], dates[i]));
  return preview;
}

// Open lines.

struct OpenBankLine {
  std::uint64_t id = 0;
  std::string date = {};
  Money amount = {};
  std::string name = {};
  std::string text = {};
  std::string book_as = {};
  std::vector<BankShare> documents = {};
  std::vector<std::uint64_t> runs = {};
  std::string reason = {};
  bool has_unknown_word = false;
  sale::Amount fee = 0;
  std::string moved_to = {};
  std::string fingerprint = {};
  std::vector<std::string> people = {};
  bool is_unmatched_debit = false;
  GAVEL_FIELDS(id, date, amount, name, text, book_as, documents, runs, reason, has_unknown_word, fee, moved_to,
               fingerprint, people, is_unmatched_debit);
  static constexpr FieldNote kNotes[]{
      {"book_as", "payment, payout, refund, reversal, run or link. Empty if there is no suggestion"},
      {"documents", "Invoices or settlements"},
      {"people", "The names of the consignors whom a debit fits"},
      {"is_unmatched_debit", "It is a debit that fits nothing, and so stops all payout runs"},
      {"runs", "The payout run to confirm, or those that the line resembles"},
      {"fee", "The bank's part of a return, which is not booked"},
      {"moved_to", "The first open day, on which a line of the closed period is booked"}};
};
struct OpenBankLines {
  std::vector<OpenBankLine> lines = {};
  std::vector<BankOpenInvoice> open_invoices = {};
  GAVEL_FIELDS(lines, open_invoices);
};
struct BankLineRequest {
  std::uint64_t line = 0;
  std::string book_as = {};
  std::vector<std::string> documents = {};
  std::string confirm = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(line, book_as, documents, confirm, despite);
  static constexpr FieldNote kNotes[]{
      {"line", "The ID of an open line"},
      {"book_as", "payment, payout, refund, reversal, run or link. Empty: as suggested"},
      {"confirm", "The preview's fingerprint. Without it, nothing is booked"}};
};
struct BankDismissal {
  std::vector<std::uint64_t> lines = {};
  std::string before = {};
  bool in_bulk = false;
  GAVEL_FIELDS(lines, before, in_bulk);
  static constexpr FieldNote kNotes[]{
      {"before", "Instead of lines: the open lines before this day, such as 2026-12-01. It implies in_bulk"},
      {"in_bulk", "Skips the debits that fit something. Set it unless a person has chosen each line"}};
};
struct DismissedBankLines {
  std::vector<std::uint64_t> dismissed = {};
  std::vector<std::uint64_t> skipped = {};
  GAVEL_FIELDS(dismissed, skipped);
};
struct BankAdvance {
  std::uint64_t line = 0;
  people::PersonId person = 0;
  GAVEL_FIELDS(line, person);
};

struct OpenBankLineCount {
  std::uint64_t count = 0;
  GAVEL_FIELDS(count);
};
struct ClosedDebit {
  std::uint64_t id = 0;
  std::string date = {};
  Money amount = {};
  std::string state = {};
  std::vector<std::string> documents = {};
  std::vector<std::string> equals = {};
  GAVEL_FIELDS(id, date, amount, state, documents, equals);
  static constexpr FieldNote kNotes[]{{"state", "dismissed, or reconciled if its bookings are all reversed"},
                                      {"equals", "The due settlements that have a dismissed debit's amount"}};
};
struct ClosedDebits {
  std::vector<ClosedDebit> lines = {};
  GAVEL_FIELDS(lines);
};

OpenBankLine shown_bank_plan(const bank::LinePlan& plan) {
  const ledger::StatementLine& line = plan.line;
  OpenBankLine shown{.id = line.id,
                     .date = line.day,
                     .amount = line.amount,
                     .name = line.name,
                     .text = line.text,
                     .book_as = std::string(words_for(plan.action)),
                     .runs = plan.confirmation ? std::vector{plan.confirmation->run} : line.runs,
                     .reason = std::string(words_for(plan.reason)),
                     .has_unknown_word = line.has_unknown_word,
                     .fee = plan.fee,
                     .moved_to = plan.moved_to,
                     .fingerprint = bank::fingerprint_of(plan),
                     .people = plan.people,
                     .is_unmatched_debit = plan.fits_nothing};
  for (const bank::Share& share : plan.shares)
    shown.documents.push_back({share.invoice, share.buyer, share.amount, share.open});
  return shown;
}

OpenBankLines get_open_bank_lines(TaskCall& call, const NoFields& /*none*/) {
  const bank::LedgerView books = must(staff::read_view_for_open_lines(call.cluster));
  OpenBankLines open{.open_invoices = open_invoices_in(books)};
  for (const bank::LinePlan& plan : bank::suggest_for_open_lines(books)) open.lines.push_back(shown_bank_plan(plan));
  return open;
}

OpenBankLineCount count_open_bank_lines(TaskCall& call, const NoFields& /*none*/) {
  return {must(staff::read_statement_lines(call.cluster, true)).size()};
}

ClosedDebits get_closed_debits(TaskCall& call, const NoFields& /*none*/) {
  ClosedDebits closed;
  for (const auto& [line, equals] : must(staff::read_closed_debits(call.cluster)))
    closed.lines.push_back(
        {line.id, line.day, line.amount, std::string(words_for(line.state)), line.documents, equals});
  return closed;
}

OpenBankLine book_chosen_bank_line(TaskCall& call, const BankLineRequest& request) {
  const bank::LinePlan plan =
      must(staff::plan_bank_line(call.cluster, {request.line, request.book_as, request.documents}));
  OpenBankLine shown = shown_bank_plan(plan);
  if (request.confirm.empty()) return shown;
  if (request.confirm != shown.fingerprint)
    throw TaskFailure(cli::ErrorKind::rejected,
                      "nothing was booked, because the books have changed since the preview. Check the line again",
                      ("bank_preview_outdated"_code).name);
  must(staff::book_planned_line(call.cluster, plan));
  return shown;
}

DismissedBankLines dismiss_chosen_bank_lines(TaskCall& call, const BankDismissal& request) {
  const staff::Dismissal dismissal = must(staff::plan_dismissal(
      call.cluster, {.ids = request.lines, .before = request.before, .in_bulk = request.in_bulk}));
  must(staff::dismiss_bank_lines(call.cluster, dismissal));
  DismissedBankLines reply{.skipped = dismissal.skipped};
  for (const ledger::StatementLine& line : dismissal.lines) reply.dismissed.push_back(line.id);
  return reply;
}

BankAdvance mark_chosen_advance(TaskCall& call, const BankAdvance& request) {
  return {request.line, must(staff::mark_advance(call.cluster, request.line, {request.person})).id};
}

}  // namespace

void add_bank_tasks(Routes& routes) {
  routes.push_back(task<import_bank_file>("POST", "/api/ledger/bank/import", Access::admin,
                                          "Preview a bank statement, or book its matching and accepted lines"));
  routes.push_back(task<get_open_bank_lines>("POST", "/api/ledger/bank/lines/review", Access::admin,
                                             "List the open lines of bank statements, with suggestions"));
  routes.push_back(task<count_open_bank_lines>("GET", "/api/ledger/bank/lines/count", Access::admin,
                                               "Count the open lines of bank statements"));
  routes.push_back(task<get_closed_debits>("POST", "/api/ledger/bank/lines/closed", Access::admin,
                                           "List the debits that staff can reopen"));
  routes.push_back(task<book_chosen_bank_line>("POST", "/api/ledger/bank/lines/book", Access::admin,
                                               "Preview or confirm the booking of an open line"));
  routes.push_back(task<dismiss_chosen_bank_lines>("POST", "/api/ledger/bank/lines/dismiss", Access::admin,
                                                   "Close open lines without booking them"));
  routes.push_back(task<mark_chosen_advance>("POST", "/api/ledger/bank/lines/advance", Access::admin,
                                             "Mark a debit as an advance to a person"));
}

}  // namespace gavel::web
