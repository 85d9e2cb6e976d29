// What staff enter before they bill or settle: ledger buyer, consignor, agreements and extra.
#include <algorithm>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/office/import/cell_values.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::cli {
namespace {

/// The key keeps an entry with its consignor, even if a restore gives the name to someone else.
ledger::Party consignor_with_key(Context& context, OpenedSale& opened, const std::string& name) {
  ledger::Party party = consignor_named(context, opened, name);
  const sale::Roster roster(need(opened.sale.parties()));
  if (const SaleParty* seller = roster.seller(party.account)) party.key = seller->key;
  return party;
}

void set_buyer(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const sale::Paddle paddle = typed_paddle(typed, "PADDLE");
  const std::string status = typed["--tax-status"] == "none" ? "" : typed["--tax-status"];
  const ledger::Agreement agreement{opened.id(), paddle, buyer_with(opened, paddle), status};
  need(context.cluster().call(ledger::PutAgreement{agreement}));
  context.output().record(office::agreement_row(agreement, opened.currency()),
                          "paddle " + std::to_string(paddle) +
                              (status.empty() ? " has no tax status" : " has the tax status " + status) +
                              ". It applies from the next gavel sale bill " + opened.id());
}

void set_consignor(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  ledger::Agreement agreement{.sale = opened.id(), .party = consignor_with_key(context, opened, typed["NAME"])};
  if (typed["--commission"] != "none")
    agreement.commission = typed_right("--commission", office::parse_bands(typed["--commission"], opened.currency()));
  need(context.cluster().call(ledger::PutAgreement{agreement}));
  const Row row = office::agreement_row(agreement, opened.currency());
  context.output().record(row, harmless(agreement.party.account) +
                                   (agreement.commission ? " pays a commission of " + cell(row["commission"])
                                                         : " pays the sale's commission") +
                                   " on lots that are not settled yet");
}

void list_agreements(Context& context, const TypedWords& typed) {
  const auto opened = open_sale(context, typed["SALE"]);
  Section section = sale_section("agreements", "paddle name tax_status commission",
                                 "all buyers and consignors have the sale's terms");
  for (const auto& one : need(read_entries(context.cluster(), opened.id())).agreements)
    section.rows.push_back(office::agreement_row(one, opened.currency()));
  context.output().list(section);
}

void add_extra(Context& context, const TypedWords& typed) {
  if (typed.has("--paddle") == typed.has("--consignor"))
    fail_with(Exit::usage, "specify whose line it is, with exactly one of --paddle and --consignor");
  auto opened = open_sale(context, typed["SALE"]);
  const sale::Paddle paddle = typed_paddle(typed, "--paddle");
  const auto kind = std::ranges::find(ledger::kLineKindNames, typed["TYPE"]) - ledger::kLineKindNames.begin();
  ledger::Extra extra{
      .sale = opened.id(),
      .paddle = paddle,
      .party = paddle != 0 ? buyer_with(opened, paddle) : consignor_with_key(context, opened, typed["--consignor"]),
      .kind = static_cast<ledger::LineKind>(kind),
      .description = typed["--text"],
      .amount = typed.amount("AMOUNT", opened.currency()),
      .treatment = typed["--tax-treatment"]};
  const ledger::AddExtra add{extra, typed[kIdempotencyKey]};
  mention_booked_key(context, typed, wire::encode_as<ledger::OfficeCommand>(add));
  extra.id = add_extra_line(context, add);
  context.output().record(office::extra_row(extra, opened.currency()),
                          "added extra line " + std::to_string(extra.id) + ": " + typed["TYPE"] + " of " +
                              opened.money(extra.amount) + " on the next " +
                              (paddle != 0 ? "invoice of paddle " + std::to_string(paddle)
                                           : "settlement of " + harmless(extra.party.account)));
}

void list_extras(Context& context, const TypedWords& typed) {
  const auto opened = open_sale(context, typed["SALE"]);
  const auto statements = need(read_statements(context.cluster(), {.sale = opened.id()}));
  auto standing = ledger::standing_lines(statements, ledger::DocumentKind::invoice);
  standing.merge(ledger::standing_lines(statements, ledger::DocumentKind::settlement));
  // A discount on lots has a line for each lot. The first document that has one granted it.
  for (const ledger::Statement& one : statements)
    for (const ledger::Line& line : one.document.lines)
      if (ledger::is_reduction(line)) standing.insert({{line.kind, "", line.extra}, {&one, &line}});
  Section section =
      sale_section("extras", "id type paddle consignor text amount treatment document", "there are no extra lines");
  for (const ledger::Extra& extra : need(read_entries(context.cluster(), opened.id())).extras) {
    const auto billed = standing.find({extra.kind, "", extra.id});
    section.rows.push_back(office::extra_row(extra, opened.currency()));
    section.rows.back()["document"] = billed == standing.end() ? Row() : Row(billed->second.statement->document.number);
  }
  context.output().list(section);
}

void remove_extra(Context& context, const TypedWords& typed) {
  const auto opened = open_sale(context, typed["SALE"]);
  const std::uint64_t id = typed.number("ID");
  need(context.cluster().call(ledger::RemoveExtra{opened.id(), id}));
  context.output().record(
      SaleRow().text("sale", opened.id()).count("id", id).row,
      "removed extra line " + std::to_string(id) + ". If it is on a document, bill or settle again to correct that");
}

}  // namespace

void add_ledger_entries(args::Command& ledger, Context& context) {
  SaleCommand(ledger, context, set_buyer, "buyer", "Set a buyer's tax status in one sale",
              "ledger buyer winter 218 --tax-status export")
      .of_sale()
      .needs("PADDLE", "The buyer's paddle number")
      .needs("--tax-status STATUS", "A status from the rules of gavel ledger tax show, domestic, or none");
  SaleCommand(ledger, context, set_consignor, "consignor", "Set a consignor's commission in one sale",
              "ledger consignor winter 17 --commission 10")
      .of_sale()
      .needs("NAME", "The seller's name in the catalogue, or the person's ID")
      .needs("--commission BANDS", "The commission in percent for lots without their own, or none for the sale's");
  SaleCommand(ledger, context, list_agreements, "agreements", "List buyers' tax statuses and consignors' commissions",
              "ledger agreements winter")
      .of_sale();
  args::Command& extra =
      SaleCommand::group(ledger, "extra", "Manage extra lines, such as shipping, on invoices and settlements",
                         "ledger extra add winter shipping 48 --paddle 218\nledger extra list winter");
  takes_idempotency_key(SaleCommand(extra, context, add_extra, "add", "Add a line to the next invoice or settlement",
                                    "ledger extra add winter shipping 48 --paddle 218\n"
                                    "ledger extra add winter fee 25 --consignor 17 --text Photography")
                            .of_sale()
                            .needs("TYPE", "The kind of line")
                            .one_of({"shipping", "fee", "discount", "donation", "royalty"})
                            .needs("AMOUNT", "The amount before tax")
                            .takes("--paddle N", "Put it on this buyer's invoice")
                            .takes("--consignor NAME", "Put it on this consignor's settlement")
                            .takes("--text TEXT", "Describe the line")
                            .takes("--tax-treatment NAME",
                                   "Tax it by this treatment (default: as a service; no tax on donations and "
                                   "royalties). For a discount, reduce only the lines with this treatment"));
  SaleCommand(extra, context, list_extras, "list", "List a sale's extra lines", "ledger extra list winter").of_sale();
  SaleCommand(extra, context, remove_extra, "remove", "Remove an extra line", "ledger extra remove winter 3")
      .of_sale()
      .needs("ID", "The line's ID in gavel ledger extra list");
}

}  // namespace gavel::cli
