#include "client/cli/house/sale/preparation.hpp"

#include <sstream>

#include "client/cli/house/person/person_commands.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/import/cell_values.hpp"
#include "client/house/staff/lot_order.hpp"
#include "client/house/staff/new_sale.hpp"
#include "client/house/staff/standing_terms.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/requests/ledger.hpp"
#include "common/requests/people.hpp"

namespace gavel::cli {
namespace {

void delete_draft_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  OpenedSale opened = open_sale(context, address.sale);
  need(opened.sale.call(sale::EditLots{.remove = {address.lot}}));
  context.output().record(SaleRow().text("sale", opened.id()).text("lot", address.lot).row,
                          "deleted lot " + address.lot);
}

void renumber_draft_lot(Context& context, const TypedWords& typed) {
  const LotAddress address = lot_named(typed["LOT"]);
  OpenedSale opened = open_sale(context, address.sale);
  need(opened.sale.call(sale::EditLots{.renumber = {sale::NewLotNumber{address.lot, typed["NUMBER"]}}}));
  context.output().record(SaleRow().text("sale", opened.id()).text("lot", address.lot).text("to", typed["NUMBER"]).row,
                          "lot " + address.lot + " is now lot " + typed["NUMBER"]);
}

void reorder_draft_lots(Context& context, const TypedWords& typed) {
  const auto lots =
      typed.has("NUMBER") || typed.has("--before") ? typed_lot_numbers(typed) : std::vector<std::string>();
  OpenedSale opened = open_sale(context, typed["SALE"]);
  Section section = sale_section("lots", "lot to", "no number has changed");
  for (const auto& [lot, to] : need(staff::reorder_lots(opened.sale, lots, typed["--before"])))
    section.rows.push_back(SaleRow().text("lot", lot).text("to", to).row);
  context.output().list(section);
}

ledger::StandingTerms stored_standing_terms(Context& context, const people::Person& person) {
  const auto stored = need(context.cluster().call(ledger::AskStandingTerms{person.id})).terms;
  return stored.empty() ? ledger::StandingTerms{person.id} : stored.front();
}

void set_standing_terms(Context& context, const TypedWords& typed, const people::Person& person) {
  ledger::SetStandingTerms command{{person.id}};
  if (typed.has("--commission")) {
    const Currency currency = typed.has("--currency") ? typed_right("--currency", Currency::parse(typed["--currency"]))
                                                      : need(staff::default_terms(context.cluster())).limit.currency;
    command.terms.currency = currency.code();
    if (typed["--commission"] != "default")
      command.terms.commission = typed_right("--commission", office::parse_bands(typed["--commission"], currency));
  } else {
    // The command repeats the stored commission, so it must fail if a colleague changes that meanwhile.
    command.seen = need(context.cluster().call(ledger::AskTermsVersion{})).version;
    command.terms = stored_standing_terms(context, person);
  }
  if (typed.has("--vat"))
    command.terms.vat = static_cast<ledger::ConsignorVat>(
        std::ranges::find(ledger::kConsignorVatNames, typed["--vat"]) - ledger::kConsignorVatNames.begin());
  need(staff::set_standing_terms(context.cluster(), command));
  if (typed.has("--vat"))
    std::cerr << "gavel: issued settlements keep their VAT until you run gavel ledger settle SALE --reissue. In the "
                 "shop, cancel one with gavel ledger credit, and settle again\n";
  if (typed["--vat"] == "yes" && person.details.vat_number.empty())
    std::cerr << "gavel: warning: a settlement with VAT should show the consignor's VAT number. Add it with gavel "
                 "person set "
              << person.id << " --vat-number NUMBER\n";
}

void show_or_set_standing_terms(Context& context, const TypedWords& typed) {
  if (typed.has("--currency") && !typed.has("--commission")) fail_with(Exit::usage, "--currency requires --commission");
  const people::Person person = need(find_person(context.cluster(), person_named(typed["PERSON"])));
  if (typed.has("--commission") || typed.has("--vat")) set_standing_terms(context, typed, person);
  const ledger::StandingTerms terms = stored_standing_terms(context, person);
  const std::string bands = !terms.commission ? ""
                            : terms.commission->empty()
                                ? "0"
                                : print_bands(*terms.commission, Currency::parse(terms.currency).value_or(Currency()));
  std::string text = describe_person(person) +
                     (terms.commission ? " pays a commission of " + bands : " pays the commission of each sale");
  if (terms.vat)
    text += terms.vat == ledger::ConsignorVat::yes ? ", and gets VAT on top of the hammer price" : ", and gets no VAT";
  context.output().record(SaleRow()
                              .number("id", person.id)
                              .text("commission", bands)
                              .text("vat", terms.vat ? words_for(*terms.vat) : "")
                              .row,
                          text);
}

void show_or_set_bank_account(Context& context, const TypedWords& typed) {
  const people::BankAccount entered{typed["--holder"], typed["--number"], typed["--bank"]};
  const bool replaces = entered != people::BankAccount{};
  if (replaces && (typed.has("--remove") || !typed.has("--holder") || !typed.has("--number")))
    fail_with(Exit::usage, "give either --holder and --number, or --remove");
  const people::Person person = need(find_person(context.cluster(), person_named(typed["PERSON"])));
  if ((replaces || typed.has("--remove")) &&
      need(context.cluster().call(people::SetBankAccount{person.id, entered})).changed && person.details.email.empty())
    std::cerr << "gavel: " << describe_person(person)
              << " has no e-mail address, so confirm the change with them yourself\n";
  const auto [account, changed] = need(context.cluster().call(people::AskBankAccount{person.id}));
  const Row row = SaleRow()
                      .number("id", person.id)
                      .text("holder", account.holder)
                      .text("number", account.number)
                      .text("bank", account.bank)
                      .time("changed", changed)
                      .row;
  context.output().record(row, account.number.empty() ? describe_person(person) + " has no bank account"
                                                      : as_lines(row, "holder number bank changed"));
}

}  // namespace

std::vector<std::string> typed_lot_numbers(const TypedWords& typed) {
  std::vector<std::string> numbers;
  std::istringstream lines(typed["NUMBER"]);
  for (std::string number; lines >> number;) numbers.push_back(number);
  if (numbers.empty()) fail_with(Exit::usage, "specify at least one lot number after the sale, such as 12A");
  return numbers;
}

void add_preparation_commands(args::Command& app, Context& context) {
  args::Command& lot = *app.find_subcommand("lot");
  SaleCommand(lot, context, delete_draft_lot, "delete", "Delete a lot of a draft sale (admin)", "lot delete winter/12A")
      .of_lot();
  SaleCommand(lot, context, renumber_draft_lot, "renumber", "Give a lot of a draft sale another number (admin)",
              "lot renumber winter/12A 40")
      .of_lot()
      .needs("NUMBER", "The new number");
  SaleCommand(lot, context, reorder_draft_lots, "reorder",
              "Rearrange a draft sale's lots, and number them from 1 (admin)",
              "lot reorder winter 40 41 --before 3\nlot reorder winter")
      .of_sale()
      .takes_many("NUMBER", "The lots to place. Without any, the command only closes the gaps")
      .takes("--before NUMBER", "Place them before this lot (default: at the end)");
  args::Command& person = *app.find_subcommand("person");
  SaleCommand(person, context, show_or_set_standing_terms, "terms",
              "Show or set a consignor's commission and VAT for all sales (admin)",
              "person terms 17\nperson terms 17 --commission 12\nperson terms 17 --vat no")
      .needs("PERSON", "The person's ID or account name")
      .takes("--commission BANDS", "Charge this percentage, such as \"15 10000:10\". With default, each sale's applies")
      .takes("--currency CODE", "Read the bands in this currency (default: as in gavel sale defaults)")
      .takes("--vat CHOICE", "Add VAT to the payouts of taxed lots, or not. With default, a VAT number adds it")
      .one_of({"yes", "no", "default"});
  SaleCommand(person, context, show_or_set_bank_account, "bank", "Show or change a consignor's bank account (admin)",
              "person bank 17\nperson bank 17 --holder \"Sue Miller\" --number DE89370400440532013000")
      .needs("PERSON", "The person's ID or account name")
      .takes("--holder NAME", "Set the account holder")
      .takes("--number NUMBER", "Set the IBAN or account number. The consignor gets an e-mail about the change")
      .takes("--bank CODE", "Set the BIC, sort code or routing number")
      .flag("--remove", "Remove the bank account");
}

}  // namespace gavel::cli
