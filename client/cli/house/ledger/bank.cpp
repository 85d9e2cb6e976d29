// ledger bank import.
#include <iostream>

#include "client/cli/house/ledger/bank_layouts.hpp"
#include "client/cli/house/ledger/bank_lines.hpp"
#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/sale/step_line.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/bank_dates.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "common/base/numbers.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

std::size_t typed_bank_line(const std::string& option, std::string_view word) {
  const std::size_t number = number_in<std::size_t>(word).value_or(0);
  if (number == 0)
    fail_with(Exit::usage, option + ": " + gavel::quoted(word) + " is not a line number from the preview");
  return number;
}

std::set<std::size_t> typed_bank_lines(const TypedWords& typed, const std::string& option,
                                       const std::vector<bank::Proposal>& proposals) {
  std::set<std::size_t> numbers;
  for (const std::string& word : sheet::split_at(typed[option], ", \n")) {
    if (word != bank::kNameAndAmount)
      numbers.insert(typed_bank_line(option, word));
    else
      for (std::size_t i = 0; i < proposals.size(); ++i)
        if (group_of(proposals[i]) == word) numbers.insert(i + 1);
  }
  return numbers;
}

bank::Assignments typed_bank_assignments(const TypedWords& typed) {
  bank::Assignments assignments;
  for (const std::string& word : typed_list(typed, "--assign")) {
    const std::size_t equals = word.find('=');
    if (equals == std::string::npos) fail_with(Exit::usage, "--assign: expected LINE=INVOICE, such as 4=winter-0007");
    for (const std::string& invoice : sheet::split_at(word.substr(equals + 1), ", "))
      assignments[typed_bank_line("--assign", word.substr(0, equals))].push_back(invoice);
  }
  return assignments;
}

void describe_bank_file(const bank::StatementFile& file) {
  std::vector<std::string> mapped;
  for (std::size_t i = 0; i < file.columns.size(); ++i)
    if (const bank::CsvColumn& column = file.columns[i]; column.field != bank::Field::none)
      mapped.push_back((column.header.empty() ? std::to_string(i + 1) : column.header) + '=' +
                       std::string(bank::kFieldNames[static_cast<std::size_t>(column.field)]));
  if (!mapped.empty()) std::cerr << "gavel: columns (change them with --map): " << joined(mapped) << '\n';
  for (const std::string& remark : file.remarks) std::cerr << "gavel: " << remark << '\n';
  for (const bank::UndatedRow& one : file.undated)
    std::cerr << "gavel: row " << one.row << " has no date: " << one.text << '\n';
  for (const std::string& warning : file.warnings) std::cerr << "gavel: warning: " << warning << '\n';
  std::size_t agreeing = 0;
  std::size_t unchecked = 0;
  for (const bank::AccountStatement& one : file.statements)
    if (const auto difference = one.difference(); difference.value_or(0) == 0) ++(difference ? agreeing : unchecked);
  if (agreeing > 0 && file.warnings.empty())
    std::cerr << "gavel: the lines agree with the balances of " << plural(agreeing, "statement") << '\n';
  if (unchecked > 0)
    std::cerr << "gavel: cannot check " << plural(unchecked, "statement")
              << " without an opening and a closing balance\n";
}

/// The options that choose a reading, and what they make of some rows.
std::string describe_bank_choice(const bank::ReadingChoice& choice, const std::vector<bank::CsvColumn>& columns) {
  std::vector<std::string> options;
  std::vector<std::string> headers;
  for (const std::string& mapping : choice.columns) {
    options.push_back("--map " + mapping);
    if (const std::string& header = columns.at(std::stoul(mapping) - 1).header; !header.empty())
      headers.push_back(header);
  }
  if (!choice.date_order.empty()) options.push_back("--date-order " + choice.date_order);
  if (!choice.decimal_mark.empty()) options.push_back("--decimal " + choice.decimal_mark);
  std::vector<std::string> examples;
  for (const auto& [row, value] : choice.examples)
    examples.push_back("row " + std::to_string(row) + " is " + (value == "-" ? "unreadable" : value));
  return harmless(joined(options, " ") + "  (" + (headers.empty() ? "" : joined(headers) + ": ") + joined(examples) +
                  ')');
}

Bytes read_typed_bank_file(const TypedWords& typed) {
  auto bytes = sheet::read_file(typed["FILE"], bank::kMaxFileBytes);
  if (!bytes)
    fail_with(bytes.error().code == ErrorCode::not_found ? Exit::not_found : Exit::usage,
              harmless(bytes.error().message));
  return *std::move(bytes);
}

bank::StatementFile read_bank_lines(BytesView bytes, const TypedWords& typed, const bank::LedgerView& books) {
  bank::StatementFile file = staff::read_bank_file(bytes,
                                                   {.currency = typed["--currency"],
                                                    .columns = typed_list(typed, "--map"),
                                                    .date_order = typed["--date-order"],
                                                    .decimal_mark = typed["--decimal"],
                                                    .encoding = typed["--encoding"],
                                                    .booked_words = typed_list(typed, "--booked-word"),
                                                    .skip_bad_rows = typed.has("--skip-bad-rows")},
                                                   books);
  if (file.stored_layout) report_bank_layout("unless your options replace it, using", *file.stored_layout);
  if (file.choices.empty()) describe_bank_file(file);
  if (file.problem.empty()) return file;
  std::string message = harmless("cannot read " + typed["FILE"] + ": " + file.problem);
  if (!file.undated.empty()) fail_with(Exit::rejected, message, std::string(("undated_rows"_code).name));
  if (!file.choices.empty()) message += " by adding its options:";
  for (const bank::ReadingChoice& choice : file.choices) message += "\n  " + describe_bank_choice(choice, file.columns);
  fail_with(Exit::usage, message);
}

/// Whether a line that imports do not book needs no more work.
bool is_finished_unbooked(const bank::Proposal& one) {
  return (one.status == bank::Status::debit || one.status == bank::Status::unmatched) && !one.was_reversed &&
         one.state && one.state != ledger::BankLineState::open;
}

std::string bank_note(const bank::Proposal& proposal) {
  if (!proposal.refusal.empty()) return proposal.refusal;
  if (group_of(proposal) == bank::kNameAndAmount) return "same name and amount";
  // This import may have dismissed it.
  if (proposal.state == ledger::BankLineState::dismissed && ledger::is_unmatched_debit(proposal.kept))
    return "dismissed, bank line " + std::to_string(proposal.kept_id());
  if (is_finished_unbooked(proposal))
    return (proposal.state == ledger::BankLineState::dismissed ? "dismissed earlier" : "already recorded") +
           (proposal.status == bank::Status::debit && proposal.kept_id() != 0
                ? ", bank line " + std::to_string(proposal.kept_id())
                : "");
  if (proposal.is_unmatched_debit())
    return proposal.kept_id() == 0 ? "fits nothing" : "fits nothing, bank line " + std::to_string(proposal.kept_id());
  std::string note(bank_reason_note(proposal.reason));
  if (proposal.shares.empty() && !proposal.people.empty()) note += " to " + joined(proposal.people, " or ");
  if (const std::string& words = proposal.line.unknown_words;
      !words.empty() && proposal.status != bank::Status::imported)
    note += (note.empty() ? "unknown word in " : ", unknown word in ") + words;
  return note;
}

Row bank_line_row(std::size_t number, const bank::Proposal& proposal) {
  const bank::Line& line = proposal.line;
  SaleRow one(line.amount.currency);
  one.count("line", number)
      .text("date", bank::print_day(line.day))
      .money("amount", line.amount_with_fee().minor)
      .text("name", line.name)
      .text("text", line.text)
      .text("status", words_for(proposal.status))
      .text("reason", words_for(proposal.reason))
      .text("note", bank_note(proposal));
  Row& invoices = one.row["invoices"] = Row::array();
  for (const bank::Share& share : proposal.shares) {
    SaleRow part(line.amount.currency);
    part.text("invoice", share.invoice).text("buyer", share.buyer);
    if (share.amount != 0)
      part.money("amount", share.amount).money("open", share.open);
    else
      part.text("amount", {}).text("amount_minor", {});
    invoices.push_back(std::move(part.row));
  }
  one.text("group", group_of(proposal)).text("extra_text", line.extra_text).text("unknown_words", line.unknown_words);
  one.text("state", proposal.state_name()).number("id", proposal.kept_id());
  return std::move(one.row);
}

void list_bank_lines(Context& context, const std::vector<bank::Proposal>& proposals) {
  Section section =
      sale_section("lines", "line date amount name text status invoices note", "the file has no booked lines");
  section.columns[3].shown = section.columns[4].shown = short_bank_text;
  section.columns[6].shown = [](const Row& invoices) {
    std::vector<std::string> shown;
    for (const Row& one : invoices)
      shown.push_back(
          cell(one["invoice"]) + " (" + cell(one["buyer"]) +
          (one.contains("open") && one["open"] != one["amount"] ? ", " + cell(one["open"]) + " open)" : ")"));
    return joined(shown);
  };
  // The table shortens names and texts, so show_unmatched_debits() prints those debits instead.
  for (std::size_t i = 0; i < proposals.size(); ++i)
    if (!context.output().for_people() || !proposals[i].is_unmatched_debit())
      section.rows.push_back(bank_line_row(i + 1, proposals[i]));
  if (proposals.empty() || !section.rows.empty()) context.output().list(section);
}

void list_suggestion_groups(const std::vector<bank::Proposal>& proposals) {
  std::map<std::pair<bool, std::string>, std::vector<std::string>> groups;
  for (std::size_t i = 0; i < proposals.size(); ++i)
    if (proposals[i].status == bank::Status::suggestion)
      groups[{!proposals[i].has_name_and_amount, bank_note(proposals[i])}].push_back(std::to_string(i + 1));
  for (const auto& [group, numbers] : groups)
    std::cerr << "gavel: " << plural(numbers.size(), "suggestion") << " (" << group.second << "): --accept "
              << (group.first ? joined(numbers, ",") : std::string(bank::kNameAndAmount)) << '\n';
}

void explain_unknown_words(const std::vector<bank::Proposal>& proposals) {
  bool has_unknown_word = false;
  std::set<std::string> words;
  for (const bank::Proposal& one : proposals) {
    if (one.status != bank::Status::suggestion || one.line.unknown_words.empty()) continue;
    has_unknown_word = true;
    for (const ledger::BankWord& word : one.line.new_words) words.insert(std::to_string(word.column) + '=' + word.word);
  }
  if (has_unknown_word)
    std::cerr << "gavel: an unknown word may mark a debit, or a transfer that the bank has not booked. Accept a "
                 "line only if its money has arrived. To ignore a harmless column, use --map COLUMN=none, or "
                 "COLUMN=text if it is listed as text\n";
  if (!words.empty())
    std::cerr << "gavel: if a word always means that the money has arrived, confirm it for this and later files:\n";
  for (std::string word : words) {
    sheet::replace_all(word, "'", "'\\''");  // Staff paste this line into a shell.
    std::cerr << "  --booked-word '" << word << "'\n";
  }
}

/// The ledger does not store their words, so staff see them only here.
void show_unmatched_debits(Context& context, const std::vector<bank::Proposal>& proposals) {
  std::string by_amount;
  std::string unmatched;
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const bank::Proposal& one = proposals[i];
    if (!one.is_unmatched_debit() && one.reason != bank::Reason::payout_amount) continue;
    std::vector<std::string> parts{one.kept.day, format(one.line.amount_with_fee()), one.line.name, one.line.text,
                                   one.line.extra_text};
    std::erase(parts, "");
    (one.is_unmatched_debit() ? unmatched : by_amount) +=
        "\n  line " + std::to_string(i + 1) +
        (one.kept_id() == 0 ? "" : ", bank line " + std::to_string(one.kept_id())) + ": " + harmless(joined(parts));
  }
  const auto show = [&context](const std::string& heading, const std::string& list) {
    if (list.empty()) return;
    if (context.output().for_people())
      context.output().text(heading + list);
    else
      std::cerr << "gavel: " << heading << list << '\n';
  };
  show(
      "These debits fit only the amount of a settlement, and stop payout runs while they are open. If one is an "
      "advance to another person, run gavel ledger bank advance ID PERSON:",
      by_amount);
  show("These debits fit nothing in the books. No payout run is possible while they are open:", unmatched);
}

std::vector<std::uint64_t> stored_unmatched_debits(const std::vector<bank::Proposal>& proposals) {
  std::vector<std::uint64_t> ids;
  for (const bank::Proposal& one : proposals)
    if (one.is_unmatched_debit() && one.kept_id() != 0) ids.push_back(one.kept_id());
  return ids;
}

/// `--yes` does not answer this question, because one of the debits may be a payout.
void dismiss_unmatched_debits(Context& context, const TypedWords& typed, std::vector<bank::Proposal>& proposals) {
  const auto ids = stored_unmatched_debits(proposals);
  if (ids.empty()) return;
  if (!typed.has("--dismiss-unmatched-debits") &&
      !(somebody_is_there(context) && agrees(context, "dismiss " + plural(ids.size(), "debit") +
                                                          "? Answer no if one is a payout, an advance or a refund.")))
    return;
  const staff::Dismissal dismissal = need(staff::plan_dismissal(context.cluster(), {.ids = ids, .in_bulk = true}));
  need(staff::dismiss_bank_lines(context.cluster(), dismissal));
  for (bank::Proposal& one : proposals) {
    if (!one.is_unmatched_debit()) continue;
    if (std::ranges::binary_search(dismissal.lines, one.kept_id(), {}, &ledger::StatementLine::id))
      one.state = ledger::BankLineState::dismissed;
  }
  report_skipped_debits(dismissal.skipped);
  std::cerr << "gavel: dismissed " << plural(dismissal.lines.size(), "debit")
            << ". To reopen one, run gavel ledger bank reopen ID\n";
}

void report_unmatched_debits(const TypedWords& typed, const std::vector<bank::Proposal>& proposals,
                             bool knows_holders) {
  // A dry run dismisses nothing, and an import outdates its own preview.
  std::vector<std::string> obstacles;
  for (const char* option : {"--dry-run", "--preview"})
    if (typed.has(option)) obstacles.emplace_back(option);
  if (!stored_unmatched_debits(proposals).empty() && knows_holders)
    std::cerr << "gavel: if a debit that fits nothing is a payout or a refund, run gavel ledger bank book ID DOCUMENT "
                 "with its bank line. If it is an advance, run gavel ledger bank advance ID PERSON. To dismiss the "
                 "rest, repeat this import with --dismiss-unmatched-debits"
              << (obstacles.empty() ? "" : " and without ") << joined(obstacles, " or ") << '\n';
}

void report_kept_lines(const std::vector<bank::Proposal>& proposals, const bank::LedgerView& books, bool is_dry_run) {
  const auto booking = bank::advice_on_booking(books);
  std::size_t open = 0;
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const bank::Proposal& one = proposals[i];
    const bool is_open = one.state == ledger::BankLineState::open;
    open += is_open ? 1 : 0;
    if (one.status != bank::Status::debit || one.is_unmatched_debit()) continue;
    if (one.kept.duplicate_of != 0)
      std::cerr << "gavel: line " << i + 1 << " repeats bank line " << one.kept_id()
                << " of another statement. If it is a further transfer, import a statement that has both\n";
    else if (is_open)
      std::cerr << "gavel: line " << i + 1 << " is a debit that the books lack. "
                << (one.is_new
                        ? "The import keeps it open, and payout runs omit its settlements until you book or dismiss it"
                        : "Payout runs omit its settlements while it is open. " +
                              advice_on_debit(booking, one.kept_id()))
                << '\n';
  }
  if (open > 0 && !is_dry_run)
    std::cerr << "gavel: this file leaves " << plural(open, "line") << " open. See gavel ledger bank lines\n";
}

void summarize_bank_lines(const std::vector<bank::Proposal>& proposals) {
  std::map<bank::Status, std::size_t> counts;
  for (const bank::Proposal& proposal : proposals) ++counts[proposal.status];
  std::vector<std::string> parts;
  for (const auto& [status, count] : counts)
    parts.push_back(std::string(words_for(status)) + ": " + std::to_string(count));
  if (!parts.empty()) std::cerr << "gavel: " << plural(proposals.size(), "line") << " (" << joined(parts) << ")\n";
  list_suggestion_groups(proposals);
  explain_unknown_words(proposals);
  if (counts[bank::Status::suggestion] + counts[bank::Status::recorded] + counts[bank::Status::unmatched] > 0)
    std::cerr << "gavel: to confirm further lines, add --accept LINE or --assign LINE=INVOICE\n";
  if (counts[bank::Status::imported] > 0)
    std::cerr << "gavel: imported lines are identical to lines of an earlier statement, and are not booked again. If "
                 "one is a second transfer, record it with gavel sale paid\n";
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    const bank::Proposal& one = proposals[i];
    if (one.status == bank::Status::refused) std::cerr << "gavel: line " << i + 1 << ": " << one.refusal << '\n';
  }
  if (const std::size_t refused = counts[bank::Status::refused]; refused > 0)
    fail_with(Exit::rejected, "could not book " + plural(refused, "line"));
}

/// A script learns from the exit code that a matching line is not booked.
void refuse_early_matches(std::vector<bank::Proposal>& proposals, const bank::Choices& choices) {
  for (std::size_t i = 0; i < proposals.size(); ++i) {
    bank::Proposal& one = proposals[i];
    if (!one.is_early_match || one.status != bank::Status::suggestion || choices.skip.contains(i + 1)) continue;
    one.status = bank::Status::refused;
    one.refusal = "the date is in the future. Import the file again on that day";
  }
}

/// Shows what later imports will no longer ask, before staff confirm this one.
void announce_bank_layout(const bank::StatementFile& file) {
  if (!file.next_layout || file.next_layout == file.stored_layout) return;
  const std::string answers = describe_bank_layout(*file.next_layout);
  if (!answers.empty()) std::cerr << "gavel: later imports can reuse these answers without asking: " << answers << '\n';
}

void remember_bank_layout(Context& context, bank::StatementFile& file, const std::vector<bank::Proposal>& results) {
  const auto stored = staff::store_bank_layout(context.cluster(), file, results);
  if (!stored)
    std::cerr << "gavel: warning: " << stored.error().message << '\n';
  else if (*stored && file.stored_layout)
    report_bank_layout("stored", *file.stored_layout);
}

void explain_bank_dates(const std::vector<bank::Proposal>& proposals, const bank::LedgerView& books) {
  std::vector<std::string> moved;
  std::vector<std::string> early;
  const auto notes = staff::bank_date_notes(proposals, books);
  for (std::size_t i = 0; i < notes.size(); ++i) {
    if (!notes[i].moved_to.empty()) moved.push_back(std::to_string(i + 1));
    if (!notes[i].before_sale.empty()) early.push_back(std::to_string(i + 1));
  }
  if (!moved.empty())
    std::cerr << "gavel: the books are closed through " << books.closed.last_day << ", so these lines get the date "
              << books.closed.first_open_day << ": line " << joined(moved, ", line ") << '\n';
  if (!early.empty())
    std::cerr << "gavel: warning: check these lines, which are dated before their sale: line "
              << joined(early, ", line ") << '\n';
}

void import_bank_statement(Context& context, const TypedWords& typed) {
  const bank::Assignments assignments = typed_bank_assignments(typed);
  const Bytes bytes = read_typed_bank_file(typed);
  bank::LedgerView books = need(staff::read_ledger_view(context.cluster()));
  bank::StatementFile file = read_bank_lines(bytes, typed, books);
  if (typed.has("--dry-run"))
    for (const wire::Doubt& doubt : staff::balance_doubts(file))
      std::cerr << "gavel: warning: " << harmless(doubt.message) << '\n';
  const auto holders = staff::add_account_holders(context.cluster(), file, books);
  auto proposals = typed_right("", staff::preview_bank_lines(file, books, assignments));
  const std::string fingerprint = bank::fingerprint_of(proposals);
  if (typed.has("--preview") && typed["--preview"] != fingerprint)
    fail_with(Exit::rejected,
              "nothing was booked, because the books, the file or the assignments have changed since that preview. "
              "Check the lines again with --dry-run");
  const bank::Choices choices{typed_bank_lines(typed, "--accept", proposals),
                              typed_bank_lines(typed, "--skip", proposals)};
  const auto batches = typed_right("", bank::batches_for(proposals, choices));
  for (const auto& [number, invoices] : assignments)
    if (proposals[number - 1].status == bank::Status::imported)
      std::cerr << "gavel: line " << number
                << " is already imported. If it is a further transfer, record it with gavel sale paid\n";
  const bool prompts = !typed.has("--dry-run") && !batches.empty() && !typed.has("--yes") && somebody_is_there(context);
  if (prompts) {
    list_bank_lines(context, proposals);
    explain_bank_dates(proposals, books);
    announce_bank_layout(file);
    if (std::ranges::any_of(proposals, &bank::Proposal::is_unmatched_debit))
      std::cerr << "gavel: the debits that fit nothing are listed after the import. To see them now, use --dry-run\n";
    if (std::ranges::any_of(proposals, [](const auto& one) { return one.is_new && one.status == bank::Status::debit; }))
      std::cerr << "gavel: if you decline, this file's debits are not kept either, and hold no payout\n";
    std::size_t count = 0;
    for (const bank::Batch& batch : batches) count += batch.proposals.size();
    confirm(context, "import " + plural(count, "matching or accepted line") + "?");
  }
  if (!typed.has("--dry-run")) {
    need(staff::book_bank_lines(context.cluster(), file, batches, proposals, step_line()));
    remember_bank_layout(context, file, proposals);
    need(staff::keep_bank_lines(context.cluster(), books, proposals, step_line()));
    refuse_early_matches(proposals, choices);
  }
  const bool wants_dismissal = typed.has("--dismiss-unmatched-debits") && !typed.has("--dry-run");
  // People see the debits before they dismiss them. Programs get each line's final state.
  const bool for_people = context.output().for_people();
  if (!prompts && for_people) list_bank_lines(context, proposals);
  if (for_people || wants_dismissal || somebody_is_there(context)) show_unmatched_debits(context, proposals);
  if (!typed.has("--dry-run") && holders) dismiss_unmatched_debits(context, typed, proposals);
  if (!prompts && !for_people) list_bank_lines(context, proposals);
  if (!prompts) explain_bank_dates(proposals, books);
  report_kept_lines(proposals, books, typed.has("--dry-run"));
  report_unmatched_debits(typed, proposals, static_cast<bool>(holders));
  if (!holders) std::cerr << "gavel: warning: " << harmless(holders.error().message) << '\n';
  summarize_bank_lines(proposals);
  if (wants_dismissal && !holders)
    fail_with(Exit::rejected, "imported the file, but dismissed no debit, because the consignors could not be read");
  if (typed.has("--dry-run") && !proposals.empty())
    std::cerr << "gavel: to book only if this preview is still current, add --preview " << fingerprint << '\n';
}

}  // namespace

void add_ledger_bank(args::Command& ledger, Context& context) {
  args::Command& noun =
      SaleCommand::group(ledger, "bank", "Reconcile bank statements with the books", "ledger bank import december.xml");
  SaleCommand(
      noun, context, import_bank_statement, "import",
      "Book the credits of a statement that match invoices, and keep its open lines. No line is booked twice",
      "ledger bank import december.xml --dry-run\nledger bank import december.xml --accept 3,7 --assign 9=winter-0012\n"
      "ledger bank import december.xml --accept name_and_amount\n"
      "ledger bank import december.xml --dismiss-unmatched-debits\n"
      "ledger bank import export.csv --currency GBP --map Memo=text --booked-word Status=Final")
      .needs("FILE", "CAMT.053, a ZIP file of those, CSV, xlsx or ods, with at most 50,000 lines and 64 MiB")
      .flag("--dry-run", "Show the preview and change nothing")
      .flag("--yes", "Book without a prompt. This skips no row and dismisses no debit")
      .takes("--accept LINES",
             "Confirm these suggestions and already recorded lines, such as 3,7. name_and_amount confirms all "
             "suggestions in which both agree")
      .takes("--preview CODE", "Book nothing unless the lines are still as the dry run with this code showed them")
      .takes("--assign LINE=INVOICES", "Book a line on these invoices, separated by commas (repeatable)")
      .takes("--skip LINES", "Do not book these lines")
      .flag("--skip-bad-rows", "Skip the rows that have an amount but no date, and list them")
      .flag("--dismiss-unmatched-debits",
            "Dismiss this file's debits that fit nothing, such as wages, without a prompt")
      .takes("--currency CODE", "Use this currency if the file names none (default: the house's, if it has only one)")
      .takes("--map COLUMN=FIELD",
             "Read a CSV column, by header or position, as one of these fields (repeatable): " +
                 joined(std::vector<std::string>(bank::kFieldNames.begin(), bank::kFieldNames.end())))
      .takes("--booked-word COLUMN=WORD",
             "Confirm that this word means that the money has arrived, in this and later files (repeatable)")
      .takes("--date-order ORDER", "Read CSV dates with the day, the month or the year first")
      .one_of({"dmy", "mdy", "ymd"})
      .takes("--decimal MARK", "Read CSV amounts with this decimal mark, or as whole cents")
      .one_of({"comma", "point", "cents"})
      .takes("--encoding NAME", "Name the code page of a file that is not Unicode, such as windows-1252");
  for (const char* repeatable : {"--accept", "--assign", "--skip", "--map", "--booked-word"})
    noun.find_subcommand("import")->find_option(repeatable)->join('\n');
  add_bank_lines(noun, context);
  add_bank_layouts(noun, context);
}

}  // namespace gavel::cli
