// ledger house and ledger tax.
#include <algorithm>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/office/books/tax_tables.hpp"
#include "client/house/office/import/cell_values.hpp"
#include "client/house/staff/payout_runs.hpp"
#include "common/house/ledger/checks.hpp"
#include "common/text/house/sepa.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

/// Applies `edit` to the current settings, and stores them if it changed them.
template <class Edit>
ledger::Settings edit_settings(Context& context, Edit edit) {
  const ledger::Settings before = need(context.cluster().call(ledger::AskSettings{})).settings;
  ledger::Settings after = before;
  edit(after);
  if (after == before) return after;
  typed_right({}, ledger::check_settings(after));
  need(context.cluster().call(ledger::PutSettings{after}));
  return after;
}

std::string text_or_none(const std::string& typed) { return typed == "none" ? "" : typed; }

void take_text(const TypedWords& typed, const char* option, std::string& field) {
  if (typed.has(option)) field = text_or_none(typed[option]);
}

void take_lines(const TypedWords& typed, const char* option, std::string& field) {
  if (!typed.has(option)) return;
  std::vector<std::string> lines = sheet::split_at(text_or_none(typed[option]), "|\n");
  for (std::string& line : lines) line = sheet::tidied(line, ' ');
  field = joined(lines, "\n");
}

void take_rate(const TypedWords& typed, const char* option, sale::Rate& field, std::uint8_t& tenths) {
  if (!typed.has(option)) return;
  const sale::TaxRate rate = typed_right(option, office::parse_tax_rate(typed[option]));
  field = rate.rate();
  tenths = rate.tenths();
}

payouts::HouseAccount edit_house_account(Context& context, const TypedWords& typed) {
  const payouts::HouseAccount before = need(context.cluster().call(payouts::AskHouseAccount{})).house;
  payouts::HouseAccount after = typed["--iban"] == "none" ? payouts::HouseAccount() : before;
  take_text(typed, "--iban", after.iban);
  // Another account may be at another bank.
  if (compact_bank_code(after.iban) != before.iban) after.bic.clear();
  take_text(typed, "--bic", after.bic);
  take_text(typed, "--account-holder", after.account_holder);
  return after == before ? before : need(staff::set_house_account(context.cluster(), {after, before})).house;
}

void set_house(Context& context, const TypedWords& typed) {
  const payouts::HouseAccount account = edit_house_account(context, typed);
  const ledger::Settings settings = edit_settings(context, [&typed](ledger::Settings& next) {
    ledger::Issuer& issuer = next.issuer;
    take_text(typed, "--name", issuer.party.company);
    take_lines(typed, "--address", issuer.party.address);
    take_text(typed, "--email", issuer.party.email);
    take_text(typed, "--phone", issuer.party.phone);
    take_text(typed, "--vat-id", issuer.party.vat_id);
    take_text(typed, "--language", issuer.party.language);
    take_lines(typed, "--bank", issuer.bank);
    take_lines(typed, "--note", issuer.note);
    take_lines(typed, "--footer", issuer.footer);
    take_text(typed, "--tax-name", issuer.tax_name);
    if (typed.has("--paper")) issuer.letter_paper = typed["--paper"] == "letter";
    if (typed.has("--charity")) issuer.charity = typed["--charity"] == "yes";
    if (typed.has("--due-days")) issuer.due_days = static_cast<std::uint32_t>(typed.number("--due-days"));
  });
  Row all = office::issuer_row(settings.issuer);
  all.update(
      SaleRow().text("account_holder", account.account_holder).text("iban", account.iban).text("bic", account.bic).row);
  Row shown = all;
  for (Row& value : shown) {
    if (!value.is_string()) continue;
    sheet::replace_all(value.get_ref<std::string&>(), "\n", " | ");
  }
  context.output().record(all, as_lines(shown,
                                        "name address email phone vat_id bank note footer language tax_name paper "
                                        "due_days charity account_holder iban bic"));
}

void print_table(Context& context, const ledger::TaxTable& table) {
  Section treatments = sale_section("treatments", "treatment hammer premium commission payout tax quoted wording",
                                    "there is no tax table yet. Start from an example with gavel ledger tax use de");
  for (const ledger::Treatment& one : table.treatments) treatments.rows.push_back(office::treatment_row(one));
  Section rules = sale_section("rules", "buyer lot treatment");
  for (const ledger::TaxRule& rule : table.rules)
    rules.rows.push_back(
        SaleRow().text("buyer", rule.buyer).text("lot", rule.lot).text("treatment", rule.treatment).row);
  Output output = context.output();
  Row all = office::tax_table_row(table);
  if (!output.for_people()) {
    all["treatments"] = treatments.rows;
    all["rules"] = rules.rows;
    return output.record(all, {});
  }
  output.list(treatments);
  if (table.treatments.empty() && table.royalty.bands.empty()) return;
  if (!rules.rows.empty()) {
    std::cout << '\n';
    output.list(rules);
  }
  std::cout << '\n';
  output.record(all,
                as_lines(all, "title services shop royalty royalty_from royalty_cap") +
                    (table.example ? "\n\nThis table is an example, not tax advice. Have your accountant check it, "
                                     "then run: gavel ledger tax set --checked"
                                   : ""));
}

template <class Edit>
void edit_table(Context& context, Edit edit) {
  print_table(context, edit_settings(context, [&edit](ledger::Settings& next) { edit(next.tax); }).tax);
}

void show_tax(Context& context, const TypedWords& /*typed*/) {
  print_table(context, need(context.cluster().call(ledger::AskTaxTable{})).table);
}

void use_example(Context& context, const TypedWords& typed) {
  edit_table(context, [&typed](ledger::TaxTable& table) {
    const ledger::TaxTable example = office::example_tax_table(typed["COUNTRY"]).value_or(ledger::TaxTable());
    if (!table.treatments.empty() && table != example && !typed.has("--replace"))
      fail_with(Exit::rejected, "there is already a tax table. To discard it, add --replace");
    table = example;
  });
}

void put_treatment(Context& context, const TypedWords& typed) {
  if (typed.has("--language") && !typed.has("--wording")) fail_with(Exit::usage, "--language requires --wording");
  edit_table(context, [&typed](ledger::TaxTable& table) {
    ledger::Treatment& treatment = office::treatment_named(table, typed["NAME"]);
    take_rate(typed, "--hammer", treatment.hammer_rate, treatment.hammer_tenths);
    take_rate(typed, "--premium", treatment.premium_rate, treatment.premium_tenths);
    take_rate(typed, "--commission", treatment.commission_rate, treatment.commission_tenths);
    take_rate(typed, "--payout", treatment.payout_rate, treatment.payout_tenths);
    if (typed.has("--tax")) treatment.included = typed["--tax"] == "included";
    if (typed.has("--quoted")) treatment.gross_premium = typed["--quoted"] == "gross";
    if (typed.has("--wording")) office::set_wording(treatment, typed["--language"], text_or_none(typed["--wording"]));
  });
}

void remove_treatment(Context& context, const TypedWords& typed) {
  edit_table(context, [&name = typed["NAME"]](ledger::TaxTable& table) {
    if (std::erase_if(table.treatments, [&](const ledger::Treatment& one) { return one.name == name; }) == 0)
      fail_with(Exit::not_found, "the tax table has no treatment " + gavel::quoted(name));
    const auto uses = [&](const ledger::TaxRule& rule) { return rule.lot == name || rule.treatment == name; };
    if (table.services == name || table.shop == name || std::ranges::any_of(table.rules, uses))
      fail_with(Exit::rejected, "cannot remove " + name + ": a rule or a default still uses it. Change that first");
  });
}

void put_rule(Context& context, const TypedWords& typed) {
  edit_table(context, [&typed](ledger::TaxTable& table) {
    office::put_rule(table, {typed["STATUS"], typed["--lot"], text_or_none(typed["TREATMENT"])});
  });
}

void set_tax(Context& context, const TypedWords& typed) {
  edit_table(context, [&typed](ledger::TaxTable& table) {
    take_text(typed, "--title", table.title);
    take_text(typed, "--services", table.services);
    take_text(typed, "--shop", table.shop);
    if (typed.has("--checked")) table.example = false;
    ledger::RoyaltyScale& scale = table.royalty;
    if (typed.has("--currency")) {
      if (!typed.has("--royalty")) fail_with(Exit::usage, "--currency requires --royalty");
      const Currency currency = typed_right("--currency", Currency::parse(typed["--currency"]));
      if (currency != scale.currency) scale = {.currency = currency};
    }
    if (typed.has("--royalty"))
      scale.bands = typed_right("--royalty", office::parse_bands(text_or_none(typed["--royalty"]), scale.currency));
    if (typed.has("--royalty-from")) scale.threshold = typed.amount("--royalty-from", scale.currency);
    if (typed.has("--royalty-cap")) scale.cap = typed.amount("--royalty-cap", scale.currency);
  });
}

void add_tax_commands(args::Command& tax, Context& context) {
  const SaleCommand show(tax, context, show_tax, "show", "Show the tax table", "ledger tax show");
  SaleCommand(tax, context, use_example, "use", "Start from an example table, which your accountant must check",
              "ledger tax use de")
      .needs("COUNTRY", "The example for Germany, the United Kingdom or the United States")
      .one_of({"de", "uk", "us"})
      .flag("--replace", "Discard the current table");
  SaleCommand(tax, context, put_treatment, "treatment", "Add or change a treatment. Issued documents keep theirs",
              "ledger tax treatment books --hammer 7 --premium 7 --commission 19\n"
              "ledger tax treatment export --wording \"Exportation exonérée\" --language fr")
      .needs("NAME", "The name that lots and rules use")
      .takes("--hammer PERCENT", "Tax on the hammer price, and in the price of a shop item")
      .takes("--premium PERCENT", "Tax on the buyer's premium and on extra lines")
      .takes("--commission PERCENT", "Tax on the consignor's commission")
      .takes("--payout PERCENT", "Tax on the hammer price, paid to a consignor who charges VAT")
      .takes("--tax MODE", "Show the tax, or include it in the amounts as a margin scheme requires")
      .one_of({"shown", "included"})
      .takes("--quoted MODE", "With gross, the premium in a sale's terms already contains the tax")
      .one_of({"net", "gross"})
      .takes("--wording TEXT", "The notice that documents print, or none")
      .takes("--language CODE", "Use this wording only for recipients with this language");
  SaleCommand(tax, context, remove_treatment, "remove", "Remove a treatment", "ledger tax remove agent")
      .needs("NAME", "The treatment");
  SaleCommand(tax, context, put_rule, "rule", "Choose the treatment for buyers with a tax status",
              "ledger tax rule export export\nledger tax rule eu-business intra-eu --lot standard")
      .needs("STATUS", "The status that you give to buyers with gavel ledger buyer")
      .needs("TREATMENT", "The treatment that these buyers get, or none to remove the rule")
      .takes("--lot TREATMENT", "Apply the rule only to lots with this treatment");
  SaleCommand(tax, context, set_tax, "set", "Change the table's defaults and the scale of the artist's resale right",
              "ledger tax set --checked\nledger tax set --royalty \"4 50000:3\" --royalty-from 400 --royalty-cap 12500")
      .flag("--checked", "Confirm that your accountant has checked the table")
      .takes("--title TEXT", "Name the table")
      .takes("--services TREATMENT", "Tax shipping and fees by this treatment")
      .takes("--shop TREATMENT", "Tax shop items by this treatment. Their prices include the tax")
      .takes("--royalty BANDS", "Resale royalty in percent of the hammer price, written like a premium")
      .takes("--royalty-from AMOUNT", "Charge no royalty below this hammer price")
      .takes("--royalty-cap AMOUNT", "Limit the royalty for one lot")
      .takes("--currency CODE", "ISO 4217 currency of the royalty's amounts (default: EUR)");
}

}  // namespace

void add_ledger_settings(args::Command& ledger, Context& context) {
  SaleCommand(
      ledger, context, set_house, "house",
      "Show or change what documents print about your auction house\n\n"
      "Separate the lines of a text with |. The value none clears a text. Issued documents do not change.",
      "ledger house\nledger house --name \"Moor GmbH\" --address \"Musterkai 12|20457 Hamburg\" --vat-id DE000000001")
      .takes("--name TEXT", "The legal name")
      .takes("--address LINES", "The postal address")
      .takes("--email ADDRESS", "The e-mail address for questions about invoices")
      .takes("--phone NUMBER", "The phone number")
      .takes("--vat-id ID", "The VAT or tax ID")
      .takes("--bank LINES", "How to pay by bank transfer")
      .takes("--iban IBAN", "The account from which payout runs pay. It is the default for --bank")
      .takes("--account-holder NAME", "The holder of that account, exactly as the bank has it")
      .takes("--bic BIC", "The BIC of that account (optional)")
      .takes("--note LINES", "A note on every invoice, such as the terms of collection")
      .takes("--footer LINES", "The footer, such as the director and the commercial register")
      .takes("--language CODE", "The language for recipients who have none, such as de or en-US (default: en)")
      .takes("--tax-name TEXT", "The name of the tax, such as \"Sales tax\" (default: VAT)")
      .takes("--paper SIZE", "The paper size (default: a4)")
      .one_of({"a4", "letter"})
      .takes("--due-days N", "Days until an invoice is due (default: 14)")
      .takes("--charity CHOICE", "State the amount above fair market value on invoices (default: no)")
      .one_of({"yes", "no"});
  add_tax_commands(SaleCommand::group(ledger, "tax", "Show and change the table of tax treatments",
                                      "ledger tax use de\nledger tax show"),
                   context);
}

}  // namespace gavel::cli
