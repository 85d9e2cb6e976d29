// sale invite, raise and pledges.
#include <algorithm>
#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/terminal/question.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/house/staff/invitations.hpp"
#include "client/house/staff/paddle_raise.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::cli {
namespace {

std::vector<sale::Paddle> typed_guest_paddles(const TypedWords& typed) {
  std::vector<sale::Paddle> paddles;
  TypedWords one;
  for (const std::string& word : sheet::split_at(typed["PADDLE"], "\n, ")) {
    one.words["PADDLE"] = word;
    paddles.push_back(typed_paddle(one, "PADDLE"));
  }
  return paddles;
}

std::string_view words_for_guest_notice(people::InviteeStatus notice) {
  return notice == people::InviteeStatus::pending ? "already invited" : words_for(notice);
}

void name_unverified_guests(const std::vector<staff::ListedGuest>& guests) {
  for (const staff::ListedGuest& guest : guests)
    if (guest.unverified)
      std::cerr << "gavel: " << harmless(guest.name) << " (paddle " << guest.paddle
                << ") gets no login link, because the address is not verified. If you replaced it, the old "
                << "address may still have access. Unless they have a password, or are staff or a consignor, run gavel "
                << "person unlink " << guest.person << ", and invite them again\n";
}

void invite_sale_guests(Context& context, const TypedWords& typed) {
  const staff::GuestSelection selection{typed_guest_paddles(typed), typed.has("--again"), typed.has("--dry-run")};
  OpenedSale opened = open_sale(context, typed["SALE"]);
  if (!selection.dry_run && selection.paddles.empty())
    confirm(context, "send an invitation to every guest of " + opened.id() + " who can get one?");
  std::vector<staff::ListedGuest> guests;
  {
    ProgressLine progress("checking the guests");
    guests = need(staff::invite_guests(context.cluster(), opened.sale, selection,
                                       [&progress](std::size_t done, std::size_t all) { progress.show(done, all); }));
  }
  Section section =
      sale_section("guests", "paddle name email status notice", "the sale has no bidders; import them first");
  for (const staff::ListedGuest& guest : guests)
    section.rows.push_back(SaleRow()
                               .number("paddle", guest.paddle)
                               .number("person", guest.person)
                               .text("name", guest.name)
                               .text("email", guest.email)
                               .text("status", words_for(guest.status))
                               .text("notice", guest.notice ? words_for_guest_notice(*guest.notice) : "")
                               .flag("unverified", guest.unverified)
                               .row);
  context.output().list(section);
  name_unverified_guests(guests);
  const auto found_no_room = [](const staff::ListedGuest& guest) {
    return guest.notice.value_or(guest.status) == people::InviteeStatus::queue_full;
  };
  if (std::ranges::any_of(guests, found_no_room))
    fail_with(Exit::rejected, "the mail queue is full. Check that gavel-mail is running, then run this again");
}

void raise_guest_paddles(Context& context, const TypedWords& typed) {
  const std::vector<sale::Paddle> paddles = typed_guest_paddles(typed);
  if (paddles.empty()) fail_with(Exit::usage, "specify at least one paddle after the amount");
  OpenedSale opened = open_sale(context, typed["SALE"]);
  const sale::Amount amount = typed.amount("AMOUNT", opened.currency());
  confirm(context, "record a pledge of " + opened.money(amount) + " for " + plural(paddles.size(), "paddle") + "?");
  Section section = sale_section("pledges", "paddle name amount status", "no pledges");
  for (const auto& one : need(staff::record_paddle_raise(context.cluster(), opened.sale, {amount, paddles})))
    section.rows.push_back(SaleRow(opened.currency())
                               .number("paddle", one.paddle)
                               .text("name", one.name)
                               .money("amount", amount)
                               .text("status", one.repeated ? "already recorded" : "recorded")
                               .row);
  context.output().list(section);
}

void cancel_guest_pledge(Context& context, const OpenedSale& opened, const TypedWords& typed) {
  const ledger::CancelPledge cancel{opened.id(), typed.number("--cancel"), typed["--reason"]};
  confirm(context, "cancel pledge " + std::to_string(cancel.id) + ", and credit it if it is invoiced?");
  const std::string note = need(context.cluster().call(cancel)).document;
  if (note.empty()) return;
  const ledger::Statement issued = need(find_statement(context.cluster(), note));
  store_issued_files(context, {issued});
  const ledger::Document& credit = issued.document;
  std::cerr << "gavel: issued the credit note " << note << " for " << credit.corrects_number << '\n';
  if (const auto open = ledger::balance_of(need(find_statement(context.cluster(), credit.corrects_number))); open < 0)
    std::cerr << "gavel: the guest has paid, so a refund of " << opened.money(-open) << " is due\n";
}

void list_guest_pledges(Context& context, const TypedWords& typed) {
  if (typed.has("--cancel") != typed.has("--reason")) fail_with(Exit::usage, "give --cancel and --reason together");
  if (typed.has("--cancel") && typed.has("--remove")) fail_with(Exit::usage, "give either --cancel or --remove");
  OpenedSale opened = open_sale(context, typed["SALE"]);
  if (typed.has("--cancel")) cancel_guest_pledge(context, opened, typed);
  if (typed.has("--remove")) need(context.cluster().call(ledger::RemovePledge{opened.id(), typed.number("--remove")}));
  std::map<sale::Paddle, std::string> names;
  for (const staff::Buyer& buyer : need(staff::list_buyers(context.cluster(), opened.sale)))
    names[buyer.entry.paddle] = buyer.name();
  Section section = sale_section("pledges", "id paddle name amount", "the sale has no pledges");
  sale::Amount total = 0;
  for (const ledger::Pledge& pledge : need(read_pages(context.cluster(), ledger::AskPledges{opened.id()},
                                                      &ledger::AskPledges::from, &ledger::Pledges::pledges))) {
    total += pledge.amount;
    section.rows.push_back(SaleRow(opened.currency())
                               .number("id", pledge.id)
                               .number("paddle", pledge.paddle)
                               .text("name", names[pledge.paddle])
                               .money("amount", pledge.amount)
                               .row);
  }
  context.output().list(section);
  if (total != 0 && context.output().for_people()) context.output().text("total: " + opened.money(total));
}

}  // namespace

void add_sale_guests(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, invite_sale_guests, "invite",
              "Send registered bidders a link that sets up their login (admin)\n\n"
              "A guest who has a login gets one notice with their paddle instead. To repeat it,\n"
              "name the paddle and add --again. Shared addresses and consignors get no link.",
              "sale invite winter --dry-run\nsale invite winter 218 --again")
      .of_sale()
      .takes_many("PADDLE", "The guests to invite (default: all)")
      .flag("--again", "Also invite guests whose earlier invitation still works")
      .flag("--dry-run", "List the guests, and send nothing");
  SaleCommand(under.sale, context, raise_guest_paddles, "raise",
              "Record a paddle raise: one donation for each paddle (clerk or admin)\n\n"
              "A guest pledges each amount once, so you can repeat the command.",
              "sale raise winter 250 218 219 230")
      .of_sale()
      .needs("AMOUNT", "The amount that each guest pledges")
      .takes_many("PADDLE", "The paddles that were raised");
  SaleCommand(under.sale, context, list_guest_pledges, "pledges",
              "List, remove or cancel the pledges of a paddle raise (clerk or admin)",
              "sale pledges winter\nsale pledges winter --remove 3\n"
              "sale pledges winter --cancel 4 --reason \"Wrong paddle\"")
      .of_sale()
      .takes("--remove ID", "Remove a pledge that is not invoiced")
      .takes("--cancel ID", "Cancel a pledge or a donation, with a credit note if it is invoiced (admin)")
      .takes("--reason TEXT", "Give the reason for --cancel, which the credit note prints");
}

}  // namespace gavel::cli
