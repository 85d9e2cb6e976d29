// The bank moves money that staff have not recorded, and staff learn of it from overlapping statements. Each action
// checks the rule about the bank: every debit is a line, no run pays beside an open one without a hold or a warning,
// and the books agree with the bank once no line is open.
#include "client/house/office/bank/kept_lines.hpp"
#include "client/house/office/bank/open_lines.hpp"
#include "client/house/office/bank/values.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

constexpr Amount kWages = -98'765'432;

Response send_about_bank(World& world, wire::MessageRef<ledger::BankCommand> command) {
  return world.client.send<ledger::BankCommand>(ServiceKind::ledger, command);
}

std::vector<ledger::StatementLine> stored_lines(World& world, bool only_open) {
  return world.client.ask<ledger::BankQuestion>(ServiceKind::ledger, ledger::AskStatementLines{0, only_open})
      .as<ledger::StatementLines, ledger::BankAnswer>()
      .lines;
}

bank::LedgerView view_with_lines(World& world) {
  bank::LedgerView books = read_bank_view(world);
  books.explains_debits = has(world.options.level, Feature::explained_debits);
  books.lines = stored_lines(world, false);
  for (const PayoutFile& file : world.payout_files)
    books.runs.push_back(world.client.ask<payouts::Question>(ServiceKind::ledger, payouts::AskPayoutRun{file.run})
                             .as<payouts::PayoutRun, payouts::Reply>());
  return books;
}

/// It overlaps the previous statement, and has one of two formats, which give a transfer different keys.
std::string download_statement(World& world) {
  const bool is_short = world.random.chance(0.6);
  const std::int64_t first = std::exchange(world.last_statement_day, world.today()) - world.random.between(5, 9);
  std::string csv = is_short ? "Date,Amount,Text\n" : "Date,Text,Amount\n";
  const auto add_row = [&](std::int64_t day, Amount minor, const std::string& text) {
    const std::string amount = format_amount({minor, {}});
    csv.append(bank::print_day(static_cast<bank::Day>(day))).append(",");
    csv.append(is_short ? amount : "SEPA " + text).append(",").append(is_short ? text : amount).append("\n");
  };
  for (const BankTransfer& one : world.bank)
    if (one.day >= first && !one.text.empty()) add_row(one.day, one.amount - one.fee, one.text);
  add_row(world.today(), kWages, "Wages");
  world.narrate("staff import the statement\n" + csv);
  return csv;
}

/// Compares the ledger with the bank's own list, whose debits have all been on a statement.
void check_debits_are_lines(World& world, const std::vector<ledger::StatementLine>& lines) {
  const auto day_of = [](std::int64_t day) { return bank::print_day(static_cast<bank::Day>(day)); };
  std::map<std::pair<std::string, Amount>, int> missing{{{day_of(world.today()), kWages}, 1}};
  for (const BankTransfer& one : world.bank)
    if (one.amount < 0 && !one.text.empty()) ++missing[{day_of(one.day), one.amount - one.fee}];
  for (const ledger::StatementLine& one : lines) {
    if (one.duplicate_of == 0) --missing[{one.day, one.amount.minor}];
    if (one.amount.minor == kWages && !one.text.empty()) world.violated(Rule::bank, "the ledger has a wage's text");
  }
  for (const auto& [debit, count] : missing)
    if (count > 0) world.violated(Rule::bank, euros(debit.second) + " on " + debit.first + " has no line");
}

/// Staff read the words that the import shows. They dismiss the wages, and unusual payouts that they have seen before.
void dismiss_known_debits(World& world, const std::vector<bank::Proposal>& proposals) {
  ledger::DismissBankLines known;
  for (const bank::Proposal& one : proposals) {
    const auto unusual = std::ranges::find_if(world.bank, [&one](const BankTransfer& moved) {
      return moved.is_unusual && moved.amount == one.line.amount.minor && one.line.text.ends_with(moved.text);
    });
    if (unusual != world.bank.end() && unusual->line == 0) unusual->line = one.kept_id();
    if (one.state == ledger::BankLineState::open &&
        (unusual != world.bank.end() ? unusual->line != one.kept_id() : one.line.amount.minor == kWages))
      known.lines.push_back(one.kept_id());
  }
  if (!known.lines.empty()) world.did("staff dismiss wages and repeated debits", send_about_bank(world, known));
}

/// Staff have typed all of its credits, so they book none.
void import_next_statement(World& world) {
  bank::LedgerView books = view_with_lines(world);
  const bank::StatementFile file = bank::read_statement_file(download_statement(world), {"EUR"});
  if (!file.problem.empty()) throw std::runtime_error(file.problem);
  auto proposals = bank::match_lines(file.lines, books).value();
  bank::compare_with_kept_lines(proposals, books);
  const bool keeps_all_debits = has(world.options.level, Feature::kept_debits);
  for (bank::Proposal& one : proposals)
    if (!keeps_all_debits && ledger::is_unmatched_debit(one.kept)) one.is_new = false;
  std::uint64_t last = books.lines.size();
  for (ledger::KeepBankLines& command : bank::lines_to_keep(proposals)) {
    command.last = last;
    last = send_about_bank(world, command).as<ledger::BankLinesKept, ledger::BankReply>().last;
  }
  for (const bank::Proposal& one : proposals) world.saw("a line repeats in another format", one.kept.duplicate_of != 0);
  if (!keeps_all_debits) return;
  books.lines = stored_lines(world, false);
  check_debits_are_lines(world, books.lines);
  bank::compare_with_kept_lines(proposals, books);
  dismiss_known_debits(world, proposals);
}

/// The bank's latest transfer is a debit that staff have imported and not finished.
void check_runs_are_told(World& world) {
  const bool warns =
      std::ranges::any_of(stored_lines(world, true), [](const auto& one) { return one.amount.minor < 0; });
  for (const Paper& paper : read_papers(world)) {
    if (!paper.is_settlement() || paper.balance <= 0) continue;
    if (!warns && shown_before_payout(world, paper.number).settlement.hold.empty())
      world.violated(Rule::bank, "a run can pay " + paper.number + " without a hold or a warning");
  }
}

/// The bank's latest transfer must be the only open debit, because staff have recorded all others.
std::uint64_t find_unrecorded_debit(World& world) {
  do import_next_statement(world);
  while (world.random.chance(0.3));
  std::vector<ledger::StatementLine> debits = stored_lines(world, true);
  std::erase_if(debits, [](const ledger::StatementLine& one) { return one.amount.minor > 0; });
  for (const ledger::StatementLine& one : debits) world.narrate("  open: " + format(one.amount) + ' ' + one.text);
  if (debits.size() > 1) world.violated(Rule::bank, "a recorded or repeated debit is open");
  // A missing line shows when the books are compared with the bank.
  return debits.empty() ? 0 : debits.back().id;
}

void reissue_paper(World& world, const Paper& paper) {
  if (!world.did("staff credit all of " + paper.number,
                 world.client.send<ledger::OfficeCommand>(
                     ServiceKind::ledger, ledger::CorrectDocument{paper.number, {}, 0, "wrong address"})))
    return;
  for (const ledger::Line& line : paper.lines)
    if (is_for_object(line)) world.objects.at(line.description).result_changed();
  bill_and_settle(world, world.sale_named(paper.sale));
}

/// Tries to pay each settlement that has an object of the debited document, as a client that ignores holds would.
void check_runs_refuse(World& world, const Paper& debited, bool expects_hold = true) {
  const auto is_debited = [&debited](const ledger::Line& line) {
    return is_for_object(line) && std::ranges::any_of(debited.lines, [&line](const ledger::Line& one) {
             return is_for_object(one) && one.description == line.description && one.lot == line.lot;
           });
  };
  for (const Paper& paper : read_papers(world)) {
    if (!paper.is_settlement() || paper.sale != debited.sale || paper.balance <= 0 ||
        std::ranges::none_of(paper.lines, is_debited))
      continue;
    const payouts::DueSettlement due = shown_before_payout(world, paper.number).settlement;
    payouts::Payout payout{due.person, {due.name, "12345678"}};
    payout.parts.push_back({due.number, due.balance.minor});
    if (start_payout_run(world, {payout}) || (expects_hold && due.hold.empty()))
      world.violated(Rule::bank, "a run pays " + paper.number + " despite a debit for " + debited.number);
    if (world.options.draws_doubts) pay_out_under_debit(world, paper);
  }
}

bool book_open_debit(World& world, const bank::LineChoice& choice) {
  const auto plan = bank::plan_open_line(view_with_lines(world), choice);
  const bool is_booked =
      world.did("staff book line " + std::to_string(choice.line) + " as a " + choice.action,
                plan ? send_about_bank(world, plan->booking.value()) : Response{{}, plan.error().message});
  if (is_booked && world.random.chance(0.3))
    world.did("a colleague books it too", send_about_bank(world, *plan->booking));
  return is_booked;
}

/// Records a transfer that the bank already has. That must close its line.
bool type_open_debit(World& world, const Paper& paper, Amount amount) {
  const ledger::RecordPayment command{.document = paper.number, .amount = amount, .refund = paper.is_invoice()};
  world.doubts.records_debit = true;
  return world.did("staff type the debit of " + paper.number,
                   world.client.send<ledger::Command>(ServiceKind::ledger, command));
}

bool finish_statement(World& world) {
  ledger::DismissBankLines typed_credits;
  for (const ledger::StatementLine& one : stored_lines(world, true))
    if (one.amount.minor > 0) typed_credits.lines.push_back(one.id);
  world.did("staff dismiss the credits that they have typed", send_about_bank(world, typed_credits));
  if (world.random.chance(0.5)) import_next_statement(world);
  for (const ledger::StatementLine& one : stored_lines(world, false))
    if (one.state == ledger::BankLineState::open || !one.text.empty())
      world.violated(Rule::bank, "a finished line is open or has its text: " + format(one.amount) + ' ' + one.text);
  check_bank_account(world);
  return true;
}

/// An open run would reserve the settlement.
OpenTrade pick_unreserved_trade(World& world) {
  confirm_payout_runs(world);
  return pick_open_trade(world);
}

/// Sometimes staff have already paid and recorded the same amount, or the text has only the consignor's name.
bool pay_out_by_hand(World& world) {
  const Paper settlement = pick_unreserved_trade(world).settlement;
  const bool is_second = world.random.chance(0.3) && transfer(world, settlement, settlement.balance);
  world.saw("a consignor is paid twice", is_second);
  world.bank_moves(-settlement.balance, world.random.chance(0.7) ? settlement.number : display_name(settlement.party));
  const std::uint64_t line = find_unrecorded_debit(world);
  if (!is_second && world.random.chance(0.3)) reissue_paper(world, settlement);
  check_runs_refuse(world, settlement);
  if ((world.random.chance(0.4) && type_open_debit(world, settlement, settlement.balance)) ||
      book_open_debit(world, {line, "payout", {settlement.number}}))
    settlement.human().paid_out += settlement.balance;
  return finish_statement(world);
}

enum class Unusual : std::uint8_t { advance, rounded_sum, cheque };

/// No number and no amount in the books explains these. Staff sometimes dismiss one by mistake, and reopen it.
template <Unusual kKind>
bool pay_out_unusually(World& world) {
  constexpr Amount kTenEuros = 1'000;
  const Paper settlement = pick_unreserved_trade(world).settlement;
  const Amount amount = kKind == Unusual::advance       ? settlement.balance / 3 + 1
                        : kKind == Unusual::rounded_sum ? (settlement.balance / kTenEuros + 1) * kTenEuros
                                                        : settlement.balance;
  const std::string payee = kKind == Unusual::cheque ? "Cheque" : display_name(settlement.party);
  world.bank_moves(-amount, payee + " ref " + std::to_string(++world.serial));
  world.bank.back().is_unusual = true;
  find_unrecorded_debit(world);
  const std::uint64_t line = world.bank.back().line;
  if (world.random.chance(0.3)) {
    world.did("staff dismiss it by mistake", send_about_bank(world, ledger::DismissBankLines{{line}}));
    import_next_statement(world);
    world.saw("a debit is reopened",
              world.did("staff reopen it", send_about_bank(world, ledger::ReopenBankLine{line})));
  }
  check_runs_are_told(world);
  if (kKind != Unusual::cheque || has(world.options.level, Feature::explained_debits))
    check_runs_refuse(world, settlement, kKind != Unusual::cheque);
  if (book_open_debit(world, {line, "payout", {settlement.number}})) settlement.human().paid_out += amount;
  return finish_statement(world);
}

bool refund_by_hand(World& world) {
  const Paper invoice = pick_unreserved_trade(world).invoice;
  if (!transfer(world, invoice, invoice.balance)) return false;
  const Amount amount = world.random.between(1, invoice.balance);
  world.bank_moves(-amount, "Refund " + invoice.number);
  const std::uint64_t line = find_unrecorded_debit(world);
  check_runs_refuse(world, invoice);
  if (world.random.chance(0.4) ? type_open_debit(world, invoice, amount)
                               : book_open_debit(world, {line, "refund", {invoice.number}}))
    invoice.human().paid[invoice.sale] -= amount;
  return finish_statement(world);
}

bool bounce_unnoticed(World& world) {
  const Paper invoice = pick_unreserved_trade(world).invoice;
  if (!transfer(world, invoice, invoice.balance)) return false;
  const ledger::ReverseTransfer reversal{invoice.number, {}, read_papers(world).at(invoice.id - 1).payments.at(0).id};
  world.bank_moves(-invoice.balance, "Returned " + invoice.number);
  if (world.random.chance(0.5)) world.bank.back().fee = std::min<Amount>(350, invoice.balance / 2);
  const std::uint64_t line = find_unrecorded_debit(world);
  if (world.random.chance(0.3)) reissue_paper(world, invoice);
  check_runs_refuse(world, invoice);
  if (world.options.draws_doubts) hand_over_under_debit(world, invoice);
  if (world.random.chance(0.4) ? world.did("staff reverse the payment of " + invoice.number,
                                           world.client.send<ledger::TransferCommand>(ServiceKind::ledger, reversal))
                               : book_open_debit(world, {line, "reversal"})) {
    invoice.human().paid_out += invoice.balance;
    invoice.human().bounced += invoice.balance;
  }
  return finish_statement(world);
}

}  // namespace

void check_bank_account(World& world) {
  Amount real = 0;
  for (const BankTransfer& one : world.bank) real += one.amount;
  Amount booked = 0;
  for (const ledger::JournalRow& row : ledger::journal_of(world.client.documents(ledger::AskDocuments{})))
    if (row.account == ledger::Account::bank || row.account == ledger::Account::cheques) booked += row.amount;
  if (booked != real)
    world.violated(Rule::bank, "the bank has " + euros(real) + ", but the books show " + euros(booked));
}

Actions statement_actions() {
  return {{"pay out by hand", 5, pay_out_by_hand},
          {"refund by hand", 2, refund_by_hand},
          {"bounce unnoticed", 3, bounce_unnoticed}};
}

Actions unusual_payout_actions() {
  return {{"pay an advance", 2, pay_out_unusually<Unusual::advance>},
          {"pay out a rounded sum", 2, pay_out_unusually<Unusual::rounded_sum>},
          {"pay out by cheque", 2, pay_out_unusually<Unusual::cheque>}};
}

}  // namespace gavel::house
