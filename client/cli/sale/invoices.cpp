// sale bill, invoices, pay, paid.
#include "client/cli/sale/command.hpp"
#include "client/cli/sale/rows.hpp"
#include "common/bus/clock.hpp"
#include "common/sale/charges.hpp"

namespace gavel::cli {
namespace {

Row invoice_row(const OpenedSale& opened, const sale::Invoice& invoice) {
  const sale::Amount open = sale::open_of(invoice);
  const char* state = invoice.corrects != 0                               ? "credit note"
                      : sale::is_being_paid(invoice)                      ? "being paid"
                      : open > 0                                          ? "open"
                      : open < 0                                          ? "to refund"
                      : invoice.credited == sale::sum_of(invoice).total() ? "credited"
                                                                          : "settled";
  return SaleRow(opened.currency())
      .text("invoice", sale::invoice_name(opened.id(), invoice.number))
      .text("state", state)
      .text("corrects", sale::invoice_name(opened.id(), invoice.corrects))
      .time("time", invoice.time)
      .number("paddle", invoice.paddle)
      .text("buyer", invoice.bidder)
      .count("lots", invoice.lines.size())
      .charges(sale::sum_of(invoice))
      .money("credited", invoice.credited)
      .money("paid", sale::paid_of(invoice))
      .money("open", open)
      .row;
}

void print_invoices(Context& context, const OpenedSale& opened, const std::vector<sale::Invoice>& invoices,
                    const char* if_empty = "") {
  Section section = sale_section("invoices", "invoice buyer lots total paid open state corrects", if_empty);
  for (const auto& invoice : invoices) section.rows.push_back(invoice_row(opened, invoice));
  context.output().list(section);
}

void bill_sale(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"]);
  const auto first = need(opened.calls.tell(sale::IssueInvoices{typed["--for"]}, Remedy::see_invoices)).invoice;
  print_invoices(context, opened, need(opened.calls.invoices({}, first)), "all that is sold is billed");
}

void list_invoices(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  print_invoices(context, opened, invoices_in_sight(context, opened, typed["--for"]), "there is no invoice yet");
}

/// "winter-0007".
std::pair<std::string, std::uint32_t> invoice_named(const std::string& name) {
  const auto dash = name.find_last_not_of("0123456789");
  if (dash == std::string::npos || name[dash] != '-' || dash + 1 == name.size() || name.size() - dash > 9)
    fail_with(Exit::usage, "an invoice is named like winter-0007; gavel sale invoices SALE lists them");
  return {name.substr(0, dash), static_cast<std::uint32_t>(std::stoul(name.substr(dash + 1)))};
}

ClusterResult<sale::Invoice> invoice_numbered(OpenedSale& opened, const std::string& bidder, std::uint32_t number) {
  const auto page = opened.calls.ask<sale::Invoices>(sale::AskInvoices{bidder, number});
  if (!page) return fail(page.error());
  if (page->invoices.empty() || page->invoices.front().number != number)
    return fail(ErrorKind::not_found,
                (bidder.empty() ? "there is" : harmless(bidder) + " has") + " no such invoice in " + opened.id());
  return page->invoices.front();
}

void tell_invoice(Context& context, const OpenedSale& opened, const sale::Invoice& invoice) {
  const Row all = invoice_row(opened, invoice);
  context.output().record(all, cell(all["invoice"]) + " of " + cell(all["buyer"]) + ": " + cell(all["paid"]) +
                                   " paid, " + (sale::open_of(invoice) == 0 ? "settled" : cell(all["open"]) + " open"));
}

void enter_payment(Context& context, const TypedWords& typed) {
  const auto [id, number] = invoice_named(typed["INVOICE"]);
  auto opened = open_sale(context, id);
  const bool was_being_paid = sale::is_being_paid(need(invoice_numbered(opened, {}, number)));
  need(opened.calls.tell(
      sale::EnterPayment{number, typed.amount("AMOUNT", opened.currency()), typed.has("--refund"),
                         typed["--by"] == "cash" ? sale::Method::cash : sale::Method::bank, typed["--reference"]},
      Remedy::see_invoices));
  if (was_being_paid) std::cerr << "gavel: the charge that was under way at the payment service is cancelled\n";
  const auto now = invoice_numbered(opened, {}, number);
  if (now && typed.has("--refund") && sale::open_of(*now) > 0)
    std::cerr << "gavel: the refund is entered, and is more than was due: the buyer owes "
              << opened.money(sale::open_of(*now)) << " now\n";
  if (now)
    tell_invoice(context, opened, *now);
  else
    std::cerr << "gavel: the payment is entered; gavel sale invoices " << id << " shows what is open\n";
}

void pay_invoice(Context& context, const TypedWords& typed) {
  const auto [id, number] = invoice_named(typed["INVOICE"]);
  auto opened = open_sale(context, id);
  const std::string bidder = own_bidder(context);
  need(invoice_numbered(opened, bidder, number));
  need(opened.calls.tell(sale::Pay{number, bidder}, Remedy::see_invoices));
  for (const TimePoint give_up = bus::steady_now() + context.settings.timeout;
       bus::steady_now() < give_up && !interrupted();) {
    context.cluster().connection().turn(bus::steady_now() + 40ms);
    const auto invoice = invoice_numbered(opened, bidder, number);
    if (!invoice || sale::is_being_paid(*invoice)) continue;
    if (sale::open_of(*invoice) > 0)
      fail_with(Exit::rejected, invoice->payments.back().state == sale::PaymentState::declined
                                    ? "the charge was declined; nothing was charged, and you may try again"
                                    : "the charge was cancelled, as the invoice has changed; nothing was charged");
    return tell_invoice(context, opened, *invoice);
  }
  fail_with({ErrorKind::unknown,
             "the payment service has not answered yet; it is asked until it does, and charges once",
             {Remedy::see_invoices, id}});
}

}  // namespace

std::vector<sale::Invoice> invoices_in_sight(Context& context, OpenedSale& opened, const std::string& buyer) {
  const auto all = opened.calls.invoices(buyer);
  if (all && all->empty() && !buyer.empty())
    fail_with(Exit::not_found, harmless(buyer) + " has no invoice in " + opened.id());
  return need(!all && buyer.empty() && all.error().kind == ErrorKind::not_allowed
                  ? opened.calls.invoices(own_bidder(context))
                  : all);
}

void add_sale_invoices(const SaleGroups& under, Context& context) {
  SaleCommand(under.sale, context, bill_sale, "bill",
              "For the house: issue invoices for what is sold, and credit notes for what was corrected",
              "sale bill winter")
      .of_sale()
      .takes("--for NAME", "Only for that buyer");
  SaleCommand(under.sale, context, list_invoices, "invoices",
              "Your invoices and what is open of them; for the house, everybody's", "sale invoices winter")
      .of_sale()
      .takes("--for NAME", "Only that buyer's")
      .or_of_file();
  SaleCommand(under.sale, context, pay_invoice, "pay", "Pay your invoice through the payment service",
              "sale pay winter-0007")
      .needs("INVOICE", "Its number, e.g. winter-0007");
  SaleCommand(under.sale, context, enter_payment, "paid", "For the house: enter a payment by bank or in cash",
              "sale paid winter-0007 --by cash\nsale paid winter-0007 500 --by bank --reference 2026-1187")
      .needs("INVOICE", "Its number, e.g. winter-0007")
      .takes("AMOUNT", "How much (default: all that is open)")
      .needs("--by METHOD", "How")
      .one_of({"bank", "cash"})
      .takes("--reference TEXT", "The bank's; an invoice takes each once")
      .flag("--refund", "The house has paid it back, or entered it by mistake; it is open again");
}

}  // namespace gavel::cli
