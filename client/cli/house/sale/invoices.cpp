// sale bill, invoices, pay, paid.
#include <algorithm>
#include <cctype>
#include <iostream>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/sale/export.hpp"
#include "client/cli/house/sale/lots.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/cli/house/sale/step_line.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/staff/billing.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/card_payments.hpp"
#include "common/base/ascii.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/reductions.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"
#include "common/requests/transfers.hpp"
#include "common/text/text.hpp"

namespace gavel::cli {
namespace {

using Statements = std::vector<ledger::Statement>;

Statements statements_of(const OpenedSale& opened, const std::vector<sale::Invoice>& invoices) {
  return ledger::from_released(invoices, opened.view.restores, ledger::terms_of(opened.view.terms));
}

void print_invoices(Context& context, const Statements& statements, const char* if_empty) {
  const bool has_names = std::ranges::any_of(statements, [](const ledger::Statement& one) {
    return ledger::display_name(one.document.party) != one.document.party.account;
  });
  Section section = sale_section(
      "invoices", std::string("invoice buyer lots total paid open state corrects") + (has_names ? " name" : ""),
      if_empty);
  for (const auto& statement : statements) section.rows.push_back(office::invoice_row(statement));
  context.output().list(section);
}

/// After a whole sale is billed, points out what the billing has left alone.
void note_what_is_not_billed(Context& context, OpenedSale& opened) {
  const auto books = read_books(context.cluster(), opened.sale);
  if (!books) return;
  for (const ledger::Extra& discount : ledger::waiting_discounts(books->extras, books->statements))
    std::cerr << "gavel: extra line " << discount.id
              << " is not billed, because the discount is larger than the lots on any one invoice of paddle "
              << discount.paddle << ". Replace it with smaller discounts, or use gavel ledger credit --amount\n";
  const auto drafts = ledger::invoices_due(*books, 0, {}, true);
  if (drafts && !drafts->empty() && drafts->front().corrects != 0)
    std::cerr << "gavel: issued invoices, such as " << drafts->front().corrects_number
              << ", keep a rate or an ownership that has changed. To replace them, add --reissue\n";
}

Statements preview_invoices(Context& context, OpenedSale& opened, const staff::BillRequest& request) {
  staff::BillingCheck check = need(staff::check_billing(context.cluster(), opened.sale, request));
  for (const wire::Doubt& one : check.doubts()) std::cerr << "gavel: warning: " << harmless(one.message) << '\n';
  return std::move(check.drafts);
}

void bill_sale(Context& context, const TypedWords& typed) {
  if (typed.has("--bidder") && typed.has("--paddle")) fail_with(Exit::usage, "specify either --bidder or --paddle");
  auto opened = open_sale(context, typed["SALE"]);
  const std::string buyer =
      typed.has("--paddle") ? buyer_with(opened, typed_paddle(typed, "--paddle")).account : typed["--bidder"];
  const staff::BillRequest request{buyer, typed.has("--reissue")};
  const bool is_preview = typed.has("--preview");
  const Statements statements = is_preview
                                    ? preview_invoices(context, opened, request)
                                    : need(staff::bill_sale(context.cluster(), opened.sale, request, step_line()));
  if (!is_preview) {
    // An interrupted run may have left invoices without their files, even if nothing is left to issue.
    if (buyer.empty())
      store_issued_files(context, opened.id());
    else
      store_issued_files(context, statements);
  }
  print_invoices(context, statements, "there are no sold lots left to bill");
  warn_about_drafts(context, statements);
  if (buyer.empty() && !is_preview) note_what_is_not_billed(context, opened);
}

/// The invoices of the paddle's holder, whichever of their paddles they show. The result is not set if a bidder
/// asks for a paddle that is not known to be theirs.
std::optional<std::vector<sale::Invoice>> invoices_of_holder(Context& context, OpenedSale& opened,
                                                             sale::Paddle paddle) {
  auto page = opened.sale.call(sale::AskBidders{paddle});
  if (!page && page.error().kind == ErrorKind::not_allowed) {
    const std::string own = own_bidder(context);
    const auto mine = need(opened.sale.call(sale::AskMine{own}));
    if (mine.paddle != paddle && std::ranges::count(mine.other_paddles, paddle) == 0) return std::nullopt;
    return need(opened.sale.invoices(own));
  }
  const auto bidders = need(std::move(page)).bidders;
  if (bidders.empty() || bidders.front().paddle != paddle || bidders.front().name.empty())
    return std::vector<sale::Invoice>();
  return need(opened.sale.invoices(bidders.front().name));
}

/// `is_partial` means that the user is a clerk, who has read only their own invoices.
void keep_invoices_of_paddle(Context& context, OpenedSale& opened, sale::Paddle paddle, bool is_partial,
                             Statements& statements) {
  const auto held = statements.empty() ? std::vector<sale::Invoice>() : invoices_of_holder(context, opened, paddle);
  std::erase_if(statements, [&](const ledger::Statement& one) {
    return one.document.paddle != paddle &&
           (!held || std::ranges::count(*held, one.document.position, &sale::Invoice::number) == 0);
  });
  if (statements.empty() && is_partial)
    fail_with(Exit::not_found, "none of your own invoices in " + opened.id() + " has paddle " + std::to_string(paddle));
  if (statements.empty())
    fail_with(Exit::not_found,
              "paddle " + std::to_string(paddle) + " has no invoice in " + opened.id() +
                  (held ? "" : " under its own number. To list the invoices for all your paddles, omit --paddle"));
}

void list_invoices(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  bool lists_own = false;
  const auto own_name = [&] {
    lists_own = true;
    return own_bidder(context);
  };
  Statements statements =
      statements_of(opened, need(staff::visible_invoices(opened.sale, typed["--bidder"], own_name)));
  const bool is_partial = lists_own && own_session(context.cluster()).value_or(customers::SessionNow()).profile.clerk;
  if (is_partial)
    std::cerr << "gavel: only an admin can list all invoices, so this shows your own. For a buyer's invoices, a "
                 "cashier runs: gavel sale cashier "
              << opened.id() << " PADDLE\n";
  if (const sale::Paddle paddle = typed_paddle(typed, "--paddle"); paddle != 0)
    keep_invoices_of_paddle(context, opened, paddle, is_partial, statements);
  if (!typed.has("--file")) staff::add_ledger_details(context.cluster(), opened.id(), statements);
  print_invoices(context, statements, lists_own ? "you have no invoices in this sale" : "there are no invoices yet");
}

/// Opens the sale of an invoice such as "winter-0007" or "winter-R7K2-0001", and returns the invoice's position in it.
/// With `is_own`, only the user's own invoices are searched.
std::pair<OpenedSale, std::uint32_t> open_invoice(Context& context, const std::string& name, bool is_own) {
  const auto dash = name.find_last_not_of("0123456789");
  if (dash == std::string::npos || name[dash] != '-' || dash + 1 == name.size() || name.size() - dash > 9)
    fail_with(Exit::usage,
              gavel::quoted(name) +
                  " is not an invoice number such as winter-0007. List the invoices with gavel sale invoices SALE");
  // A sale ID is in lower case and can contain dashes, and a series is in upper case. If the user typed them otherwise,
  // the list of sales decides whether the last word is a series.
  const std::string whole = lower_case(name.substr(0, dash));
  const std::string front = whole.substr(0, whole.rfind('-'));
  const bool has_series =
      front != whole && ((name.starts_with(front) && !name.starts_with(whole)) ||
                         (need(context.cluster().sales_near(whole)).empty() && is_of_sale(context, front)));
  auto opened = open_sale(context, has_series ? front : whole);
  const std::string series = has_series ? upper_case(whole.substr(front.size() + 1)) : "";
  const auto serial = static_cast<std::uint32_t>(std::stoul(name.substr(dash + 1)));
  std::uint32_t number = sale::invoice_at(opened.view.restores, series, serial);
  // The ledger has its own series, so an invoice that it has named is found by that name.
  const std::string wanted = sale::invoice_name(opened.id() + (has_series ? "-" + series : ""), {}, serial);
  for (const sale::Invoice& one : need(opened.sale.invoices(is_own ? own_bidder(context) : ""))) {
    if (one.name == wanted) return {std::move(opened), one.number};
    if (!one.name.empty() && one.number == number) number = 0;
  }
  if (number == 0)
    fail_with(
        Exit::not_found,
        "there is no invoice " + harmless(name) +
            (opened.view.restores.empty() ? "" : ". The sale was restored from a backup that did not contain it") +
            ". List the invoices with gavel sale invoices " + opened.id());
  return {std::move(opened), number};
}

ClusterResult<sale::Invoice> invoice_numbered(OpenedSale& opened, const std::string& bidder, std::uint32_t number) {
  const auto page = opened.sale.call(sale::AskInvoices{bidder, number});
  if (!page) return fail(page.error());
  if (page->invoices.empty() || page->invoices.front().number != number)
    return fail(ErrorKind::not_found, (bidder.empty() ? "there is" : harmless(bidder) + " has") +
                                          " no such invoice in " + opened.id() +
                                          "; to list the invoices, run: gavel sale invoices " + opened.id());
  return page->invoices.front();
}

void tell_invoice(Context& context, const ledger::Statement& invoice) {
  const Row all = office::invoice_row(invoice);
  const Money open{ledger::balance_of(invoice), invoice.document.currency};
  const std::string balance = open.minor == 0  ? "nothing is due"
                              : open.minor > 0 ? format(open) + " is still due"
                                               : "a refund of " + format({-open.minor, open.currency}) + " is due";
  context.output().record(all, "invoice " + cell(all["invoice"]) + ": " + cell(all["name"]) + " has paid " +
                                   cell(all["paid"]) + "; " + balance);
}

void tell_invoice(Context& context, const OpenedSale& opened, const sale::Invoice& invoice) {
  tell_invoice(context, statements_of(opened, {invoice}).front());
}

void tell_payment(Context& context, const TypedWords& typed, const ledger::Statement& before,
                  const std::optional<ledger::Statement>& now) {
  if (ledger::is_being_paid(before))
    std::cerr << "gavel: the pending charge at the payment service is being cancelled\n";
  if (!now) return;
  if (typed.has("--refund") && ledger::balance_of(*now) > 0)
    std::cerr << "gavel: the refund is recorded. It is more than was due, so the buyer owes "
              << format({ledger::balance_of(*now), now->document.currency}) << " now\n";
  for (std::size_t i = before.payments.size(); i < now->payments.size(); ++i)
    if (const ledger::Payment& one = now->payments[i];
        ledger::classify(one).kind == ledger::PaymentKind::offset && one.amount < 0)
      std::cerr << "gavel: moved " << format({-one.amount, now->document.currency}) << ' ' << one.reference << '\n';
  tell_invoice(context, *now);
}

void enter_in_ledger(Context& context, const TypedWords& typed, const ledger::Statement& before) {
  if (is_for_consignor(before.document.kind))
    fail_with(Exit::rejected, before.document.number + " is a settlement. Record a payout with gavel ledger payout");
  tell_payment(context, typed, before, record_typed_payment(context, typed, before, typed.has("--excess")));
}

void enter_payment(Context& context, const TypedWords& typed) {
  if (const auto stored = find_statement(context.cluster(), typed["INVOICE"]))
    return enter_in_ledger(context, typed, *stored);
  // The invoice may still be in its sale, from before the upgrade to feature level 3.
  auto [opened, number] = open_invoice(context, typed["INVOICE"], false);
  const ledger::Statement before = statements_of(opened, {need(invoice_numbered(opened, {}, number))}).front();
  need(opened.sale.call(sale::PassResults{}));
  enter_in_ledger(context, typed, need(find_statement(context.cluster(), before.document.number)));
}

std::string why_unpaid(const sale::Payment& payment, bool had_checkout) {
  if (payment.reason.starts_with(gavel::payment::kNoCheckout))
    return harmless(payment.reason.substr(0, payment.reason.find_last_not_of('.') + 1)) +
           ". You were not charged. Pay in another way, or try again later";
  if (payment.state != sale::PaymentState::declined && had_checkout)
    return "the checkout has expired, or the invoice has changed. Any payment is refunded. To pay, rerun the command";
  if (payment.state != sale::PaymentState::declined)
    return "the payment was cancelled, because the invoice has changed. You were not charged";
  return "the payment was declined" + (payment.reason.empty() ? "" : ": " + harmless(payment.reason)) +
         ". You were not charged, and you can try again";
}

void pay_invoice(Context& context, const TypedWords& typed) {
  auto [opened, number] = open_invoice(context, typed["INVOICE"], true);
  const std::string id = opened.id();
  const std::string bidder = own_bidder(context);
  const std::string name = need(invoice_numbered(opened, bidder, number)).name;
  if (opened.view.archived != WallTime{})
    need(context.cluster().call(ledger::PayOwnInvoice{bidder, name}, {Remedy::see_invoices, id}));
  else
    need(opened.sale.call(sale::Pay{number, bidder}, Remedy::see_invoices));
  std::optional<cards::CardPayment> checkout;
  for (TimePoint give_up = bus::steady_now() + context.settings.timeout;
       bus::steady_now() < give_up && !interrupted();) {
    context.cluster().connection().turn(bus::steady_now() + (checkout ? 500ms : 40ms));
    const auto invoice = invoice_numbered(opened, bidder, number);
    if (invoice && sale::is_being_paid(*invoice) && !checkout && !invoice->name.empty()) {
      checkout = checkout_of(context.cluster(), invoice->name);
      if (checkout) show_checkout(checkout->url, checkout->amount, checkout->expires);
      if (checkout) give_up += checkout->expires - checkout->started + 1min;
    }
    if (!invoice || sale::is_being_paid(*invoice)) continue;
    if (sale::open_of(*invoice) > 0)
      fail_with(Exit::rejected, why_unpaid(invoice->payments.back(), checkout.has_value()));
    return tell_invoice(context, opened, *invoice);
  }
  if (checkout && interrupted())
    fail_with(Exit::interrupted, "the checkout stays open. To wait for it, rerun the command");
  fail_with({ErrorKind::unknown,
             "the payment service has not responded yet. The cluster keeps retrying, and you are charged only once",
             {Remedy::see_invoices, id}});
}

}  // namespace

void add_sale_invoices(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, bill_sale, "bill",
              "Issue invoices for sold lots, and credit notes for corrections (admin, or cashier for one buyer)",
              "sale bill winter --preview\nsale bill winter\nsale bill winter --paddle 218")
      .of_sale()
      .takes("--bidder NAME", "Bill only this buyer")
      .takes("--paddle N", "Bill only the buyer with this paddle")
      .flag("--reissue", "Also replace issued invoices whose tax rate, premium or ownership has changed")
      .flag("--preview", "Show the invoices without issuing them");
  SaleCommand(under.sale, context, list_invoices, "invoices",
              "List your invoices and their balances. Admins see all invoices", "sale invoices winter")
      .of_sale()
      .takes("--bidder NAME", "List only this buyer's invoices")
      .takes("--paddle N", "List only this paddle's invoices")
      .or_of_file();
  SaleCommand(under.sale, context, pay_invoice, "pay", "Pay your invoice through the payment service",
              "sale pay winter-0007")
      .needs("INVOICE", "The invoice number, such as winter-0007");
  add_lot_cancellation(under.lot, context);
  SaleCommand paid(under.sale, context, enter_payment, "paid",
                   "Record a payment by bank transfer, cash, card terminal or cheque (admin)",
                   "sale paid winter-0007 --by cash\nsale paid winter-0007 500 --by bank --reference 2026-1187");
  takes_payment(paid.needs("INVOICE", "The invoice number, such as winter-0007"),
                "Record a refund. To undo a payment, use gavel ledger reverse")
      .flag("--excess",
            "Accept more than the open balance. The excess pays the buyer's other invoices in this sale, and the rest "
            "is due as a refund");
}

}  // namespace gavel::cli
