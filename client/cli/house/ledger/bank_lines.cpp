#include "client/cli/house/ledger/bank_lines.hpp"

#include <algorithm>
#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/person/registrar.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "common/requests/bank.hpp"

namespace gavel::cli {
namespace {

std::string note_on_plan(const bank::LinePlan& plan) {
  std::vector<std::string> notes;
  if (plan.reason != bank::Reason::assigned) notes.emplace_back(bank_reason_note(plan.reason));
  if (plan.action == bank::LineAction::none && !plan.people.empty()) notes.push_back("fits " + joined(plan.people));
  if (plan.fits_nothing) notes.emplace_back("fits nothing, so only its file has its text");
  if (plan.line.has_unknown_word)
    notes.emplace_back("its row had an unknown word, so check that the money has arrived");
  if (plan.confirmation)
    notes.push_back("confirms all of payout run " + std::to_string(plan.confirmation->run));
  else
    for (const std::uint64_t run : plan.line.runs) notes.push_back("resembles payout run " + std::to_string(run));
  if (plan.fee != 0) notes.push_back("a fee of " + format({plan.fee, plan.line.amount.currency}) + " is not booked");
  for (const bank::Share& share : plan.shares)
    if (plan.action == bank::LineAction::payout && share.amount > share.open)
      notes.push_back("overpays " + share.invoice);
  if (!plan.moved_to.empty()) notes.push_back("the period is closed, so the booking date is " + plan.moved_to);
  std::erase(notes, "");
  return joined(notes, "; ");
}

Row open_line_row(const bank::LinePlan& plan) {
  const ledger::StatementLine& line = plan.line;
  SaleRow one(line.amount.currency);
  one.count("id", line.id)
      .text("date", line.day)
      .money("amount", line.amount.minor)
      .text("name", line.name)
      .text("text", line.text)
      .text("book_as", words_for(plan.action))
      .number("run", plan.confirmation ? plan.confirmation->run : 0)
      .money_if_any("fee", plan.fee)
      .text("reason", words_for(plan.reason))
      .text("note", note_on_plan(plan));
  Row& documents = one.row["documents"] = Row::array();
  for (const bank::Share& share : plan.shares) documents.push_back(share.invoice);
  one.row["people"] = plan.people;
  return std::move(one.row);
}

std::string describe_line_plan(const bank::LinePlan& plan) {
  constexpr std::array<std::string_view, bank::kLineActionNames.size()> kAs{
      "", "a payment", "a payout", "a refund", "the reversal of a transfer", "a payout", "already recorded"};
  std::vector<std::string> documents;
  for (const bank::Share& share : plan.shares) documents.push_back(share.invoice + " (" + share.buyer + ')');
  const std::string note = note_on_plan(plan);
  return harmless("bank line " + std::to_string(plan.line.id) + " (" + format(plan.line.amount) + ", " + plan.line.day +
                  ") as " + std::string(kAs[static_cast<std::size_t>(plan.action)]) +
                  (documents.empty() ? "" : " for ") + joined(documents) + (note.empty() ? "" : "; " + note));
}

void list_closed_debits(Context& context) {
  Section section = sale_section("lines", "id date amount state documents equals", "no debit can be reopened");
  for (const auto& [line, equals] : need(staff::read_closed_debits(context.cluster()))) {
    SaleRow one(line.amount.currency);
    one.count("id", line.id).text("date", line.day).money("amount", line.amount.minor);
    one.text("state", words_for(line.state));
    one.row["documents"] = line.documents;
    one.row["equals"] = equals;
    section.rows.push_back(std::move(one.row));
  }
  context.output().list(section);
}

void list_open_bank_lines(Context& context, const TypedWords& typed) {
  if (typed.has("--closed")) return list_closed_debits(context);
  Section section = sale_section("lines", "id date amount name text book_as documents note", "no bank line is open");
  section.columns[3].shown = section.columns[4].shown = short_bank_text;
  const bank::LedgerView books = need(staff::read_view_for_open_lines(context.cluster()));
  const auto plans = bank::suggest_for_open_lines(books);
  for (const bank::LinePlan& plan : plans) section.rows.push_back(open_line_row(plan));
  context.output().list(section);
  if (!context.output().for_people() ||
      std::ranges::none_of(plans, [](const bank::LinePlan& plan) { return plan.line.amount.minor < 0; }))
    return;
  for (const auto& [id, advice] : bank::advice_on_booking(books))
    std::cerr << "gavel: bank line " << id << ": " << harmless(advice) << '\n';
  std::cerr << "gavel: a debit can fit by its name or amount alone. If it is something else, such as a wage, run gavel "
               "ledger bank dismiss ID\n";
}

void book_open_bank_line(Context& context, const TypedWords& typed) {
  const std::uint64_t id = typed.number("ID");
  auto planned = staff::plan_bank_line(context.cluster(), {id, typed["--as"], typed_list(typed, "DOCUMENT")});
  if (!planned && planned.error().code == "bank_line_unclear"_code && !typed.has("DOCUMENT") &&
      (!typed.has("--as") || typed["--as"] == "payout")) {
    const bank::LedgerView books = need(staff::read_view_for_open_lines(context.cluster()));
    const auto line = std::ranges::find(books.lines, id, &ledger::StatementLine::id);
    if (line != books.lines.end() && line->amount.minor < 0) {
      planned.error().message = "cannot book bank line " + std::to_string(id) +
                                ", because it does not say clearly what it paid. " +
                                advice_on_debit(bank::advice_on_booking(books), id);
      need(planned);
    }
  }
  if (!planned && planned.error().code == "bank_line_unclear"_code)
    planned.error().message += " with gavel ledger bank dismiss " + std::to_string(id) +
                               ". For --as and DOCUMENT, see gavel ledger bank book --help";
  const bank::LinePlan plan = need(std::move(planned));
  const bool is_dry_run = typed.has("--dry-run");
  if (!is_dry_run) {
    confirm(context, describe_line_plan(plan) + "\nbook it?");
    need(staff::book_planned_line(context.cluster(), plan));
  }
  context.output().record(open_line_row(plan), (is_dry_run ? "would book " : "booked ") + describe_line_plan(plan));
}

void dismiss_open_bank_lines(Context& context, const TypedWords& typed) {
  std::vector<std::uint64_t> ids;
  for (const std::string& word : sheet::split_at(typed["ID"], ", \n")) {
    TypedWords one;
    one.words["ID"] = word;
    ids.push_back(one.number("ID"));
  }
  const staff::Dismissal dismissal =
      need(staff::plan_dismissal(context.cluster(), {.ids = ids, .before = typed["--before"]}));
  const std::vector<ledger::StatementLine>& lines = dismissal.lines;
  report_skipped_debits(dismissal.skipped);
  Row dismissed = Row::array();
  std::size_t debits = 0;
  for (const ledger::StatementLine& line : lines) {
    dismissed.push_back(line.id);
    debits += line.amount.minor < 0 ? 1 : 0;
  }
  if (debits > 0)
    std::cerr << "gavel: warning: if a dismissed debit was a payout, a run can pay that consignor again\n";
  const std::string counted = plural(lines.size() - debits, "credit") + " and " + plural(debits, "debit");
  if (!lines.empty()) confirm(context, "dismiss " + counted + "?");
  need(staff::dismiss_bank_lines(context.cluster(), dismissal));
  context.output().record(Row{{"dismissed", dismissed}, {"skipped", dismissal.skipped}}, "dismissed " + counted);
}

void mark_bank_advance(Context& context, const TypedWords& typed) {
  const std::uint64_t id = typed.number("ID");
  const people::Person person = need(staff::mark_advance(context.cluster(), id, person_named(typed["PERSON"])));
  const std::string& name = person.details.name.empty() ? person.details.company : person.details.name;
  const auto books = staff::read_view_for_open_lines(context.cluster());
  const std::string advice = books ? bank::advice_on_booking(*books)[id] : "";
  context.output().record(Row{{"advance", id}, {"person", person.id}},
                          "bank line " + std::to_string(id) + " is an advance to " + harmless(name) +
                              "\nPayout runs omit their settlements until you book it. " + harmless(advice));
}

void reopen_bank_line(Context& context, const TypedWords& typed) {
  const std::uint64_t id = typed.number("ID");
  need(context.cluster().call(ledger::ReopenBankLine{id}));
  context.output().record(Row{{"reopened", id}}, "bank line " + std::to_string(id) + " is open");
}

}  // namespace

std::string_view bank_reason_note(bank::Reason reason) {
  constexpr std::array<std::string_view, bank::kReasonNames.size()> kBankNotes{"",
                                                                               "assigned by you",
                                                                               "similar number",
                                                                               "replaces the named invoice",
                                                                               "the amount differs",
                                                                               "nothing is due",
                                                                               "another currency",
                                                                               "same name",
                                                                               "same amount",
                                                                               "resembles a typed payment",
                                                                               "resembles an imported line",
                                                                               "returned by the bank",
                                                                               "its payment was reversed",
                                                                               "already has such a payment",
                                                                               "",
                                                                               "an equal payment was reversed",
                                                                               "a debit may take it back",
                                                                               "the payer is not the named buyer",
                                                                               "several buyers fit",
                                                                               "may take back a payment",
                                                                               "may be a payout",
                                                                               "a returned payout or a repayment",
                                                                               "the date is in the future",
                                                                               "dismissed earlier",
                                                                               "same amount as a settlement",
                                                                               "an advance"};
  return kBankNotes[static_cast<std::size_t>(reason)];
}

void report_skipped_debits(const std::vector<std::uint64_t>& ids) {
  if (ids.empty()) return;
  std::vector<std::string> listed;
  listed.reserve(ids.size());
  for (const std::uint64_t id : ids) listed.push_back(std::to_string(id));
  std::cerr << "gavel: these debits stay open, because they fit something in the books: bank line "
            << joined(listed, ", line ") << ". Book each one, or dismiss it by its ID\n";
}

std::string advice_on_debit(const std::map<std::uint64_t, std::string>& booking, std::uint64_t id) {
  const auto found = booking.find(id);
  return (found != booking.end() ? harmless(found->second)
                                 : "To book it, run gavel ledger bank book " + std::to_string(id) + " DOCUMENT") +
         ". If it is something else, such as a wage, run gavel ledger bank dismiss " + std::to_string(id);
}

std::string short_bank_text(const Row& value) {
  constexpr std::size_t kTextWidth = 32;
  const std::string text = cell(value);
  return width_of(text) > kTextWidth ? fitted(text, kTextWidth) : text;
}

void add_bank_lines(args::Command& noun, Context& context) {
  SaleCommand(noun, context, list_open_bank_lines, "lines",
              "List the lines that imports have left open, with suggestions",
              "ledger bank lines\nledger bank lines --closed")
      .flag("--closed", "List the debits that you can reopen instead, with the due settlements that they equal");
  SaleCommand(noun, context, book_open_bank_line, "book", "Book an open line, or link it to a recorded transfer",
              "ledger bank book 12\nledger bank book 13 --as reversal\nledger bank book 14 winter-S0002 --as payout")
      .needs("ID", "An ID from gavel ledger bank lines")
      .takes_many("DOCUMENT", "The invoices or settlements (default: those that the line fits)")
      .takes("--as KIND",
             "Book it as this instead of the suggestion. run confirms a payout run, and link books no money")
      .one_of(std::vector<std::string>(bank::kLineActionNames.begin() + 1, bank::kLineActionNames.end()))
      .flag("--dry-run", "Show the booking and change nothing");
  SaleCommand(noun, context, dismiss_open_bank_lines, "dismiss", "Close open lines without booking them",
              "ledger bank dismiss 15 16\nledger bank dismiss --before 2026-12-01")
      .takes_many("ID", "IDs from gavel ledger bank lines")
      .takes("--before DATE", "Dismiss the open lines before this day, except the debits that fit something");
  SaleCommand(noun, context, mark_bank_advance, "advance",
              "Mark a debit as an advance, which holds that person's settlements until you book it",
              "ledger bank advance 15 person:7")
      .needs("ID", "An ID from gavel ledger bank lines, or from the import")
      .needs("PERSON", "The consignor's ID or login");
  SaleCommand(noun, context, reopen_bank_line, "reopen",
              "Reopen a debit that is dismissed, or whose bookings are all reversed", "ledger bank reopen 15")
      .needs("ID", "An ID from gavel ledger bank lines --closed, or from the import");
}

}  // namespace gavel::cli
