// ledger settle and payout.
#include <algorithm>

#include "client/cli/house/ledger/advances.hpp"
#include "client/cli/house/ledger/balances.hpp"
#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/shop_sales.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/sale/step_line.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/billing.hpp"
#include "client/house/staff/lot_owners.hpp"
#include "client/house/staff/payout_checks.hpp"
#include "client/house/staff/shop_settlements.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/house/ledger/lot_funds.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {
namespace {

std::vector<ledger::Statement> settle_in_shop(Context& context, const TypedWords& typed,
                                              const staff::ProceedsFilter& filter) {
  if (typed.has("--preview")) return need(staff::preview_shop(context.cluster(), filter));
  std::vector<ledger::Statement> issued;
  {
    ProgressLine progress("settling the shop's sales");
    issued =
        need(staff::settle_shop(context.cluster(), filter, [&](auto done, auto all) { progress.show(done, all); }));
  }
  store_issued_files(context, issued);
  return issued;
}

void warn_of_unconfirmed_vat(const std::vector<ledger::Statement>& statements) {
  std::vector<std::string> omitted;
  for (const staff::UnconfirmedVat& one : staff::unconfirmed_vat_in(statements)) {
    if (one.omitted)
      omitted.push_back(one.name + " (person " + std::to_string(one.person) + ", " + format(one.tax) + ")");
    else
      std::cerr << "gavel: warning: " << harmless(one.name) << " gets " << format(one.tax)
                << " of VAT only because they have a VAT number. Record whether it applies with gavel person terms "
                << one.person << " --vat yes or --vat no\n";
  }
  if (!omitted.empty())
    std::cerr << "gavel: warning: no VAT is paid to these consignors, because they have no VAT number: "
              << harmless(joined(omitted))
              << ". Record whether it applies with gavel person terms PERSON --vat yes or --vat no\n";
}

void print_settlements(Context& context, const std::vector<ledger::Statement>& statements, const std::string& advice) {
  Section section =
      sale_section("settlements", "settlement name lots hammer commission fees tax total open state corrects",
                   "there is nothing left to settle. " + advice);
  add_document_rows(context, section, statements, office::settlement_row);
  context.output().list(section);
  warn_about_drafts(context, statements);
  warn_of_unconfirmed_vat(statements);
}

void set_lot_owner(Context& context, const TypedWords& typed) {
  staff::OwnerAssignment request{typed_list(typed, "LOT"), typed["--seller"]};
  if (typed.has("--ownership"))
    request.ownership = typed["--ownership"] == "own" ? sale::Ownership::own : sale::Ownership::donated;
  auto opened = open_sale(context, typed["SALE"]);
  Row row = SaleRow().text("sale", opened.id()).row;
  {
    ProgressLine progress("setting the owner");
    row["lots"] = need(staff::assign_owner(context.cluster(), opened.sale, request, [&](auto done, auto all) {
                    progress.show(done, all);
                  })).lots;
  }
  context.output().record(row, row["lots"].empty() ? "every sold lot of " + opened.id() + " already has an owner"
                                                   : "set the owner of " + plural(row["lots"].size(), "lot"));
}

void settle_sale(Context& context, const TypedWords& typed) {
  if (typed.has("--shop")) {
    if (typed.has("--net")) fail_with(Exit::usage, "--net applies to a sale's invoices, so omit it with --shop");
    if (typed.has("--reissue")) fail_with(Exit::usage, "--reissue applies to a sale's lots, so omit it with --shop");
    if (typed.has("SALE")) need(RemoteSale::open(context.cluster(), typed["SALE"]));
    return print_settlements(context, settle_in_shop(context, typed, {typed["SALE"], typed["--consignor"]}),
                             "List the shop's sales with gavel ledger shop");
  }
  if (!typed.has("SALE")) fail_with(Exit::usage, "SALE is required, unless you settle the shop with --shop");
  auto opened = open_sale(context, typed["SALE"]);
  for (const SaleParty& party : need(opened.sale.parties()))
    if (party.paddle == 0 && party.unconfirmed)
      std::cerr << "gavel: the seller " << harmless(party.name)
                << " counts as a typed name until you confirm its account. See gavel person review " << opened.id()
                << '\n';
  staff::SettleRequest request{
      {}, typed.has("--paid-only"), typed.has("--net"), typed.has("--preview"), typed.has("--reissue")};
  if (typed.has("--consignor")) request.consignor = consignor_named(context, opened, typed["--consignor"]).account;
  const auto [statements, netted, warnings, left_out, netting_doubts] =
      need(staff::settle_sale(context.cluster(), opened.sale, request, step_line()));
  if (!request.preview) {
    // An interrupted run may have left settlements without their files. The shop's settlements belong to no sale.
    if (request.consignor.empty()) store_issued_files(context, opened.id());
    if (!request.consignor.empty() || (!statements.empty() && statements.back().document.sale.empty()))
      store_issued_files(context, statements);
  }
  for (const auto& [invoice, amount] : netted)
    std::cerr << "gavel: netted " << opened.money(amount) << " against invoice " << harmless(invoice) << '\n';
  for (const ledger::LotWarning& one : warnings)
    std::cerr << "gavel: warning: " << harmless(ledger::describe_warning(one)) << '\n';
  for (const ledger::LotWarning& one : left_out)
    std::cerr << "gavel: left out " << harmless(ledger::describe_warning(one)) << '\n';
  print_settlements(context, statements,
                    std::string("A lot is settled only after gavel sale bill has invoiced it") +
                        (request.paid_only ? ", and its buyer has paid" : ""));
  if (request.preview) mention_advances(context, statements);
  for (const sale::LotEntry& lot : need(opened.sale.catalogue()))
    if (request.consignor.empty() && staff::needs_seller(lot)) {
      std::cerr << "gavel: sold lots without a seller, such as lot " << lot.terms.number
                << ", are not settled. Set --seller or --ownership with gavel ledger owner\n";
      break;
    }
}

void record_payout(Context& context, const TypedWords& typed) {
  need(context.cluster().require_level(level_of(Feature::doubts)));
  const ledger::Statement before = need(find_statement(context.cluster(), typed["SETTLEMENT"]));
  const ledger::Document& document = before.document;
  if (!is_for_consignor(document.kind))
    fail_with(Exit::rejected, document.number + " is not a settlement. Record a buyer's payment with gavel sale paid");
  // The ledger's holds and doubts depend on the sale's latest results.
  if (!typed.has("--refund") && !typed.has("--force") && ledger::balance_of(before) > 0)
    need(staff::pass_results(context.cluster(), {document.sale}));
  std::optional<ledger::Statement> now;
  if (offer_deduction(context, typed, before)) now = need(find_statement(context.cluster(), document.number));
  if (!now || ledger::balance_of(*now) > 0) now = record_typed_payment(context, typed, before, false);
  if (!now) return;
  const Row row = office::settlement_row(*now);
  const sale::Amount open = ledger::balance_of(*now);
  context.output().record(row, "settlement " + document.number + ": " + cell(row["name"]) + " has received " +
                                   cell(row["paid"]) + "; " +
                                   (open == 0  ? "nothing is left to pay out"
                                    : open > 0 ? format({open, document.currency}) + " is left to pay out"
                                               : "the consignor owes " + format({-open, document.currency})));
}

}  // namespace

void add_ledger_settlements(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, settle_sale, "settle", "Issue consignors' settlements for invoiced lots",
              "ledger settle winter --preview\nledger settle winter --paid-only --net\nledger settle --shop")
      .takes("SALE", "The sale ID, such as winter. Its lots that the shop has sold are settled too")
      .flag("--shop", "Settle only what the shop has sold")
      .takes("--consignor NAME", "Settle only with this seller, given by name or by the person's ID")
      .flag("--paid-only", "Leave out lots whose buyer has not paid in full, and list them")
      .flag("--net", "Pay the consignors' own open invoices in this sale out of their settlements")
      .flag("--reissue",
            "Apply today's commissions, VAT choices and tax table, and replace issued settlements that differ")
      .flag("--preview", "Show the settlements without issuing them");
  SaleCommand(ledger, context, set_lot_owner, "owner", "Set the owner of sold lots that have no seller",
              "ledger owner winter --ownership donated\nledger owner winter 12 14 --seller person:4")
      .of_sale()
      .takes_many("LOT", "The lot numbers (default: all sold lots without an owner)")
      .takes("--seller NAME", "Name their consignor, such as person:4")
      .takes("--ownership WORD", "Book their hammer prices as the house's income: own or donated")
      .one_of({"own", "donated"});
  add_ledger_shop_sales(ledger, context);
  SaleCommand payout(ledger, context, record_payout, "payout", "Record a payout to a consignor",
                     "ledger payout winter-S0001 --by bank --reference 2027-0042");
  takes_payment(payout.needs("SETTLEMENT", "The settlement's number, such as winter-S0001"),
                "Record money that the consignor returned")
      .flag("--deduct", "First deduct what the consignor owes in any sale")
      .flag("--force", "Record the payout although the settlement is out of date or a buyer disputes a payment");
}

}  // namespace gavel::cli
