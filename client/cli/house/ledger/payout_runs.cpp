// ledger payouts.
#include "client/house/staff/payout_runs.hpp"

#include <algorithm>
#include <set>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/sale/step_line.hpp"
#include "client/house/office/books/payout_files.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/open_debits.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/lot_funds.hpp"
#include "common/text/house/sepa.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

std::string payout_warnings(const staff::DuePayout& due) {
  std::vector<std::string> warnings;
  if (!due.settlement.hold.empty()) warnings.emplace_back("held");
  if (due.bank_account.number.empty()) warnings.emplace_back("no bank account");
  if (due.settlement.unpaid) warnings.emplace_back("unpaid lots");
  if (due.paid_before) warnings.emplace_back("paid before");
  if (!due.dismissed_debits.empty()) warnings.emplace_back("dismissed debit");
  if (due.new_account) warnings.emplace_back("new bank account");
  if (due.other_account) warnings.emplace_back("not the account last paid");
  if (due.invalid_iban) warnings.emplace_back("invalid IBAN");
  if (due.needs_address) warnings.emplace_back("no payer address");
  if (due.bounced) warnings.emplace_back("payout returned");
  if (due.needs_csv) warnings.emplace_back("no SEPA account");
  return joined(warnings);
}

void print_payout_reasons(const staff::DuePayout& due) {
  if (!due.settlement.hold.empty()) std::cerr << "gavel: " << harmless(due.settlement.hold) << '\n';
  for (const std::uint64_t line : due.dismissed_debits)
    std::cerr << "gavel: the dismissed bank line " << line << " may have paid " << due.settlement.number
              << ", because it equals an amount that was due. If it is a payout, run gavel ledger bank reopen " << line
              << ", and book it\n";
  if (!due.dismissed_debits.empty())
    std::cerr << "gavel: if no such line is a payout, add --include " << due.settlement.number << '\n';
  for (const ledger::LotWarning& one : due.warnings)
    std::cerr << "gavel: " << due.settlement.number << ", " << harmless(ledger::describe_warning(one)) << '\n';
}

void print_run_findings(const staff::RunFindings& findings) {
  for (const staff::RunFinding& one : findings)
    std::cerr << "gavel: " << (one.stops ? "" : "warning: ") << harmless(one.message) << '\n';
}

/// What is due, and which of it the options select.
class PayoutSelection {
 public:
  PayoutSelection(Context& context, const TypedWords& typed, bool creates_run) : typed_(typed) {
    staff::DueScope scope;
    if (typed.has("--sale")) scope.sale = need(RemoteSale::open(context.cluster(), typed["--sale"])).id();
    if (creates_run)
      for (const std::string& number : sheet::split_at(typed["--only"] + ',' + typed["--include"], ", "))
        scope.chosen.insert(number);
    for (const std::string& number : sheet::split_at(typed["--exclude"], ", ")) scope.chosen.erase(number);
    due_ = need(staff::due_payouts(context.cluster(), scope, step_line()));
    if (typed.has("--currency")) {
      const Currency wanted = typed_right("--currency", Currency::parse(typed["--currency"]));
      std::erase_if(due_, [wanted](const staff::DuePayout& one) { return one.settlement.balance.currency != wanted; });
    }
    for (const char* option : {"--only", "--include", "--exclude"}) {
      for (const std::string& number : sheet::split_at(typed[option], ", "))
        if (std::ranges::none_of(due_, [&](const staff::DuePayout& one) { return one.settlement.number == number; }))
          fail_with(Exit::not_found, std::string(option) + ": " + gavel::quoted(number) +
                                         " is not due, or is in an open run. See gavel ledger payouts due");
    }
  }

  const std::vector<staff::DuePayout>& due() const { return due_; }

  /// Whether staff have deliberately left it out.
  bool excludes(const staff::DuePayout& one) const {
    return names("--exclude", one) || (typed_.has("--only") && !names("--only", one) && !names("--include", one));
  }
  bool selects(const staff::DuePayout& one) const {
    if (excludes(one)) return false;
    if (names("--only", one) || names("--include", one)) return true;
    return staff::is_acceptable(one, {typed_.has("--new-accounts"), typed_.has("--unpaid"), typed_.has("--csv")});
  }

 private:
  bool names(const char* option, const staff::DuePayout& one) const {
    return std::ranges::count(sheet::split_at(typed_[option], ", "), one.settlement.number) > 0;
  }

  const TypedWords& typed_;
  std::vector<staff::DuePayout> due_;
};

void print_due_payouts(Context& context, const TypedWords& typed) {
  const PayoutSelection selection(context, typed, false);
  Section section = sale_section("due", "settlement name account amount debt selected warnings",
                                 "nothing is due outside the open runs. Issue settlements with gavel ledger settle");
  for (const staff::DuePayout& one : selection.due()) {
    const payouts::DueSettlement& settlement = one.settlement;
    section.rows.push_back(SaleRow(settlement.balance.currency)
                               .text("settlement", settlement.number)
                               .number("person", settlement.person)
                               .text("name", settlement.name)
                               .text("holder", one.bank_account.holder)
                               .text("account", one.bank_account.number)
                               .time("account_changed", one.account_changed)
                               .money("amount", settlement.balance.minor)
                               .money_if_any("debt", settlement.debt)
                               .flag("selected", one.payable && selection.selects(one))
                               .text("warnings", payout_warnings(one))
                               .text("hold", settlement.hold)
                               .row);
    section.rows.back()["dismissed_debits"] = one.dismissed_debits;
    Row& lots = section.rows.back()["lot_warnings"] = Row::array();
    for (const ledger::LotWarning& warning : one.warnings)
      lots.push_back({{"risk", words_for(warning.risk)}, {"document", warning.document}, {"lots", warning.lots}});
    print_payout_reasons(one);
  }
  context.output().list(section);
  if (const staff::DebitWarning debits = need(staff::check_open_debits(context.cluster())); !debits.lines.empty())
    std::cerr << "gavel: you cannot create a run yet, because " << harmless(debits.message) << '\n';
  if (!section.rows.empty()) warn_of_lost_payouts(context);
}

void print_payout_run(Context& context, const payouts::PayoutRun& run, const std::string& next = {}) {
  context.output().record(office::payout_run_row(run),
                          "payout run " + std::to_string(run.run) + " is " + std::string(words_for(run.state)) + ": " +
                              plural(run.count, "transfer") + ", " + format(run.total) + next);
}

void print_payout_transfers(Context& context, const std::vector<office::FlatRow>& rows) {
  Section section = sale_section("transfers", "transfer holder account amount deducted settlements state");
  section.rows.assign(rows.begin(), rows.end());
  context.output().list(section);
}

void start_payout_run(Context& context, const TypedWords& typed) {
  need(staff::require_explained_debits(context.cluster(), "create the run"));
  const PayoutSelection selection(context, typed, true);
  staff::NewPayoutRun request{{}, typed["--date"], typed.has("--csv")};
  for (const staff::DuePayout& one : selection.due()) {
    const payouts::DueSettlement& settlement = one.settlement;
    if (selection.excludes(one)) continue;
    print_payout_reasons(one);
    if (!selection.selects(one)) {
      std::cerr << "gavel: left out " << settlement.number << ": " << payout_warnings(one) << '\n';
      continue;
    }
    request.chosen.push_back({settlement.number, settlement.balance.minor, one.bank_account.holder,
                              one.bank_account.number, one.bank_account.bank, settlement.unpaid,
                              typed.has("--deduct") ? settlement.debt : 0, one.paid_before, one.dismissed_debits});
    if (settlement.debt > 0 && !typed.has("--deduct"))
      std::cerr << "gavel: the consignor of " << settlement.number << " owes "
                << format({settlement.debt, settlement.balance.currency})
                << ". To deduct it, cancel this run and create it with --deduct\n";
  }
  if (request.chosen.empty())
    fail_with(Exit::rejected,
              "no settlement is selected. Check gavel ledger payouts due, and accept its warnings with "
              "--include, --new-accounts or --unpaid");
  const payouts::PayoutRun run = need(staff::create_payout_run(context.cluster(), selection.due(), request));
  std::set<std::string> paid;
  for (const payouts::Payout& payout : run.transfers)
    for (const payouts::PayoutPart& part : payout.parts) paid.insert(part.settlement);
  for (const staff::ChosenPayout& chosen : request.chosen)
    if (!paid.contains(chosen.settlement))
      std::cerr << "gavel: all of " << chosen.settlement << " was set against a debt\n";
  print_run_findings(staff::check_payout_file(context.cluster(), run).value_or(staff::RunFindings()));
  print_payout_run(context, run, "\nWrite its bank file with: gavel ledger payouts export " + std::to_string(run.run));
}

void list_payout_runs(Context& context, const TypedWords& /*typed*/) {
  Section section = sale_section("runs", "run date transfers total state reference",
                                 "there is no payout run yet. Start with gavel ledger payouts due");
  for (const payouts::PayoutRun& run : need(read_pages(context.cluster(), payouts::AskPayoutRuns{},
                                                       &payouts::AskPayoutRuns::before, &payouts::PayoutRuns::runs)))
    section.rows.push_back(office::payout_run_row(run));
  context.output().list(section);
  if (!section.rows.empty()) warn_of_lost_payouts(context);
}

payouts::PayoutRun typed_payout_run(Context& context, const TypedWords& typed) {
  payouts::PayoutRun run = need(staff::find_payout_run(context.cluster(), typed.number("RUN")));
  if (run.state == payouts::RunState::open) warn_of_lost_payouts(context);
  return run;
}

/// The date is in the time zone of the run's first settlement.
WallTime typed_payout_date(Context& context, const TypedWords& typed, const payouts::PayoutRun& run) {
  return typed_date(typed,
                    need(find_statement(context.cluster(), run.transfers.at(0).parts.at(0).settlement)).document);
}

void show_payout_run(Context& context, const TypedWords& typed) {
  const payouts::PayoutRun run = typed_payout_run(context, typed);
  print_run_findings(need(staff::check_payout_run(context.cluster(), run, false)));
  print_payout_transfers(context, office::payout_transfer_rows(run));
}

void export_payout_run(Context& context, const TypedWords& typed) {
  const payouts::PayoutRun run = need(staff::find_payout_run(context.cluster(), typed.number("RUN")));
  const std::string file = typed.has("--to") ? typed["--to"] : run.reference + (run.sepa ? ".xml" : ".csv");
  if (!file.ends_with(".xml") && !file.ends_with(".csv"))
    fail_with(Exit::usage, "--to: end the name with .xml or .csv");
  staff::RunFindings findings;
  auto bytes = staff::payout_file(context.cluster(), run, file.substr(file.size() - 3), typed.has("--force"), findings);
  print_run_findings(findings);
  save_file(file, need(std::move(bytes)));
  Row row = office::payout_run_row(run);
  row["file"] = file;
  context.output().record(
      row, "wrote " + harmless(file) +
               (run.state == payouts::RunState::open
                    ? "\nOnce your bank has paid it, run: gavel ledger payouts confirm " + std::to_string(run.run)
                    : "\nThis run is already paid. Do not send the file to your bank again"));
}

void confirm_payout_run(Context& context, const TypedWords& typed) {
  const payouts::PayoutRun run = typed_payout_run(context, typed);
  staff::RunFindings findings = need(staff::check_payout_run(context.cluster(), run, false));
  std::erase_if(findings, [](const staff::RunFinding& one) { return !one.stops || one.problem == "open_debits"; });
  print_run_findings(findings);
  const auto confirmed =
      need(context.cluster().call(payouts::ConfirmPayoutRun{run.run, typed_payout_date(context, typed, run)}));
  print_payout_run(context, confirmed);
  if (!confirmed.moved_to.empty())
    std::cerr << "gavel: the run's day is in the closed period, so its payouts are booked on " << confirmed.moved_to
              << '\n';
  if (run.state == payouts::RunState::cancelled)
    std::cerr << "gavel: this run had been cancelled. If another run pays the same settlements, cancel that one and "
                 "stop its file at your bank\n";
}

void cancel_payout_run(Context& context, const TypedWords& typed) {
  const auto run = need(context.cluster().call(payouts::CancelPayoutRun{typed_payout_run(context, typed).run}));
  print_payout_run(context, run);
  std::cerr << "gavel: warning: your bank may already have the file. Make sure that it will not pay it before you "
               "create another run. If it does pay, run gavel ledger payouts confirm "
            << run.run << '\n';
}

void edit_payer_address(Context& context, const TypedWords& typed) {
  const payouts::PayerAddress before = need(staff::payer_address(context.cluster()));
  payouts::PayerAddress address = typed.has("--clear") ? payouts::PayerAddress() : before;
  if (typed.has("--street")) address.street = typed["--street"];
  if (typed.has("--postcode")) address.postcode = typed["--postcode"];
  if (typed.has("--town")) address.town = typed["--town"];
  if (typed.has("--country")) address.country = compact_bank_code(typed["--country"]);
  payouts::SetPayerAddress set{.address = address};
  if (has(need(context.cluster().level()), Feature::checked_sepa_address)) set.seen = before;
  if (address != before) need(context.cluster().call(set));
  context.output().record(SaleRow()
                              .text("street", address.street)
                              .text("postcode", address.postcode)
                              .text("town", address.town)
                              .text("country", address.country)
                              .row,
                          address.country.empty() ? "new SEPA files have no address"
                                                  : "new SEPA files have the address " +
                                                        harmless(address.street + ", " + address.postcode + ' ' +
                                                                 address.town + ", " + address.country));
}

void return_payout(Context& context, const TypedWords& typed) {
  const payouts::PayoutRun run = typed_payout_run(context, typed);
  const auto transfer = static_cast<std::uint32_t>(typed.number("TRANSFER"));
  const auto now =
      need(context.cluster().call(payouts::ReturnPayout{run.run, transfer, typed_payout_date(context, typed, run)}));
  const Row row = office::payout_transfer_rows(now).at(transfer - 1);
  context.output().record(row, "reversed the transfer of " + cell(row["amount"]) + " to " +
                                   harmless(cell(row["holder"])) + ". Check the bank account before the next run");
}

void mark_payouts_checked(Context& context, const TypedWords& /*typed*/) {
  need(context.cluster().call(payouts::CheckRestore{true}));
  context.output().record(SaleRow().flag("checked", true).row, "the payouts are marked as checked");
}

SaleCommand& takes_payout_selection(SaleCommand& command) {
  return command.takes("--sale SALE", "Consider only this sale's settlements")
      .takes("--currency CODE", "Consider only settlements in this currency")
      .takes("--only NUMBERS", "Select only these settlements, despite their warnings. Separate them with commas")
      .takes("--include NUMBERS", "Also select these settlements, despite their warnings")
      .takes("--exclude NUMBERS", "Leave out these settlements")
      .flag("--new-accounts", "Accept bank accounts that are under 7 days old, or differ from the one last paid")
      .flag("--unpaid", "Accept settlements of lots that the buyer has not paid for")
      .flag("--csv", "Pay euros with a CSV file, which needs no IBANs");
}

}  // namespace

void warn_of_lost_payouts(Context& context) {
  if (!need(context.cluster().call(payouts::CheckRestore{})).restored) return;
  std::cerr << "gavel: the books were restored, so payouts may already have left. Record every payout and refund on "
               "your bank statement, then run gavel ledger payouts mark-checked\n";
}

void warn_of_lost_refunds(Context& context) {
  // A user who may not check still gets the command's result.
  const auto status = context.cluster().call(payouts::CheckRestore{});
  if (!status && (status.error().kind == ErrorKind::unavailable || status.error().kind == ErrorKind::unknown))
    std::cerr << "gavel: warning: the ledger did not say whether it was restored. If it was, check your bank "
                 "statement for refunds that have already left\n";
  if (status && status->restored)
    std::cerr << "gavel: the books were restored, so a refund that is due may already have left. Record every payout "
                 "and refund on your bank statement, then run gavel ledger payouts mark-checked\n";
}

void add_ledger_payout_runs(args::Command& ledger, Context& context) {
  args::Command& group = SaleCommand::group(
      ledger, "payouts", "Pay many consignors with one bank file (a payout run)",
      "ledger payouts due\nledger payouts create --deduct\nledger payouts export 1\nledger payouts confirm 1");
  SaleCommand due(group, context, print_due_payouts, "due",
                  "List the settlements to pay out, and which a run would select",
                  "ledger payouts due\nledger payouts due --sale winter --new-accounts");
  takes_payout_selection(due);
  SaleCommand create(group, context, start_payout_run, "create", "Create a run, and reserve its settlements",
                     "ledger payouts create\nledger payouts create --deduct --include winter-S0004");
  takes_payout_selection(create)
      .flag("--deduct", "Deduct what each consignor owes. Cancelling the run does not undo this")
      .takes("--date DATE", "The day on which the bank is to pay, such as 2027-01-31 (default: today)");
  const SaleCommand list(group, context, list_payout_runs, "list", "List the runs, newest first",
                         "ledger payouts list");
  const SaleCommand checked(group, context, mark_payouts_checked, "mark-checked",
                            "Confirm after a restore that every payout and refund on your bank statement is recorded",
                            "ledger payouts mark-checked");
  SaleCommand(group, context, edit_payer_address, "address",
              "Show or set your address, which SEPA needs outside the EEA",
              "ledger payouts address --street \"Kai 12\" --postcode 20457 --town Hamburg --country DE")
      .takes("--street TEXT", "The street and number")
      .takes("--postcode TEXT", "The postcode")
      .takes("--town TEXT", "The town")
      .takes("--country CODE", "The country, such as DE")
      .flag("--clear", "Remove the address");
  const auto of_run = [&](SaleCommand::Run run, const char* name, const char* about, const char* examples) {
    return SaleCommand(group, context, run, name, about, examples).needs("RUN", "The run's number, such as 1");
  };
  of_run(show_payout_run, "show", "List a run's transfers", "ledger payouts show 1");
  of_run(export_payout_run, "export", "Write a run's bank file: SEPA (pain.001.001.09) or CSV",
         "ledger payouts export 1\nledger payouts export 1 --to payouts.csv")
      .takes("--to FILE", "Write to this .xml or .csv file (default: named after the run's reference)")
      .flag("--force", "Write the file despite a hold, a changed account or balance, or a payment taken back");
  of_run(confirm_payout_run, "confirm", "Book a run's transfers after the bank has paid them, even if you cancelled it",
         "ledger payouts confirm 1")
      .takes("--date DATE", "The day on which the money left (default: the run's day, or today if that is earlier)");
  of_run(cancel_payout_run, "cancel", "Cancel a run that the bank has not paid", "ledger payouts cancel 1");
  of_run(return_payout, "return", "Reverse one transfer that the bank returned", "ledger payouts return 1 7")
      .needs("TRANSFER", "The transfer's number in gavel ledger payouts show")
      .takes("--date DATE", "The day on which the money came back (default: today)");
}

}  // namespace gavel::cli
