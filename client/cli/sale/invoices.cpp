// sale bill, invoices, pay, paid.
#include <cctype>

#include "client/cli/sale/command.hpp"
#include "client/cli/sale/lots.hpp"
#include "client/cli/sale/rows.hpp"
#include "common/bus/clock.hpp"
#include "common/sale/charges.hpp"
#include "common/text/text.hpp"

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
      .text("invoice", invoice_name(opened.view, invoice.number))
      .text("state", state)
      .text("corrects", invoice_name(opened.view, invoice.corrects))
      .time("time", invoice.time)
      .number("paddle", invoice.paddle)
      .text("buyer", invoice.bidder)
      .count("lots", invoice.lines.size())
      .charges(sale::sum_of(invoice))
      .money("credited", invoice.credited)
      .money("paid", sale::paid_of(invoice))
      .money("open", open)
      .text("decline_reason", invoice.payments.empty() ? "" : invoice.payments.back().reason)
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
  print_invoices(context, opened, need(opened.calls.invoices({}, first)), "there are no sold lots left to bill");
}

void list_invoices(Context& context, const TypedWords& typed) {
  auto opened = open_sale(context, typed["SALE"], typed["--file"]);
  print_invoices(context, opened, invoices_in_sight(context, opened, typed["--for"]), "there are no invoices yet");
}

std::string in_case(std::string text, int (*convert)(int)) {
  for (char& c : text) c = static_cast<char>(convert(static_cast<unsigned char>(c)));
  return text;
}

/// Opens the sale of an invoice such as "winter-0007" or "winter-R7K2-0001", and returns the invoice's position in it.
std::pair<OpenedSale, std::uint32_t> open_invoice(Context& context, const std::string& name) {
  const auto dash = name.find_last_not_of("0123456789");
  if (dash == std::string::npos || name[dash] != '-' || dash + 1 == name.size() || name.size() - dash > 9)
    fail_with(Exit::usage,
              gavel::quoted(name) +
                  " is not an invoice number such as winter-0007. List the invoices with gavel sale invoices SALE");
  // A sale ID is in lower case and can contain dashes, and a series is in upper case. If the user typed them otherwise,
  // the list of sales decides whether the last word is a series.
  const std::string whole = in_case(name.substr(0, dash), ::tolower);
  const std::string front = whole.substr(0, whole.rfind('-'));
  const bool has_series = front != whole && ((name.starts_with(front) && !name.starts_with(whole)) ||
                                             (!is_of_sale(context, whole) && is_of_sale(context, front)));
  auto opened = open_sale(context, has_series ? front : whole);
  const std::uint32_t number =
      sale::invoice_at(opened.view.restores, has_series ? in_case(whole.substr(front.size() + 1), ::toupper) : "",
                       static_cast<std::uint32_t>(std::stoul(name.substr(dash + 1))));
  if (number == 0)
    fail_with(
        Exit::not_found,
        "there is no invoice " + harmless(name) +
            (opened.view.restores.empty() ? "" : ". The sale was restored from a backup that did not contain it") +
            ". List the invoices with gavel sale invoices " + opened.id());
  return {std::move(opened), number};
}

ClusterResult<sale::Invoice> invoice_numbered(OpenedSale& opened, const std::string& bidder, std::uint32_t number) {
  const auto page = opened.calls.ask<sale::Invoices>(sale::AskInvoices{bidder, number});
  if (!page) return fail(page.error());
  if (page->invoices.empty() || page->invoices.front().number != number)
    return fail(ErrorKind::not_found, (bidder.empty() ? "there is" : harmless(bidder) + " has") +
                                          " no such invoice in " + opened.id() +
                                          "; to list the invoices, run: gavel sale invoices " + opened.id());
  return page->invoices.front();
}

void tell_invoice(Context& context, const OpenedSale& opened, const sale::Invoice& invoice) {
  const Row all = invoice_row(opened, invoice);
  const sale::Amount open = sale::open_of(invoice);
  const std::string balance = open == 0  ? "nothing is due"
                              : open > 0 ? opened.money(open) + " is still due"
                                         : "a refund of " + opened.money(-open) + " is due";
  context.output().record(all, "invoice " + cell(all["invoice"]) + ": " + cell(all["buyer"]) + " has paid " +
                                   cell(all["paid"]) + "; " + balance);
}

void enter_payment(Context& context, const TypedWords& typed) {
  auto [opened, number] = open_invoice(context, typed["INVOICE"]);
  const std::string id = opened.id();
  const bool was_being_paid = sale::is_being_paid(need(invoice_numbered(opened, {}, number)));
  need(opened.calls.tell(
      sale::EnterPayment{number, typed.amount("AMOUNT", opened.currency()), typed.has("--refund"),
                         typed["--by"] == "cash" ? sale::Method::cash : sale::Method::bank, typed["--reference"]},
      Remedy::see_invoices));
  if (was_being_paid) std::cerr << "gavel: the pending charge at the payment service is being cancelled\n";
  const auto now = invoice_numbered(opened, {}, number);
  if (now && typed.has("--refund") && sale::open_of(*now) > 0)
    std::cerr << "gavel: the refund is recorded. It is more than was due, so the buyer owes "
              << opened.money(sale::open_of(*now)) << " now\n";
  if (now)
    tell_invoice(context, opened, *now);
  else
    std::cerr << "gavel: the payment is recorded. See the balance with gavel sale invoices " << id << "\n";
}

std::string why_unpaid(const sale::Payment& payment) {
  if (payment.state != sale::PaymentState::declined)
    return "the payment was cancelled, because the invoice has changed. You were not charged";
  return "the payment was declined" + (payment.reason.empty() ? "" : ": " + harmless(payment.reason)) +
         ". You were not charged, and you can try again";
}

void pay_invoice(Context& context, const TypedWords& typed) {
  auto [opened, number] = open_invoice(context, typed["INVOICE"]);
  const std::string id = opened.id();
  const std::string bidder = own_bidder(context);
  need(invoice_numbered(opened, bidder, number));
  need(opened.calls.tell(sale::Pay{number, bidder}, Remedy::see_invoices));
  for (const TimePoint give_up = bus::steady_now() + context.settings.timeout;
       bus::steady_now() < give_up && !interrupted();) {
    context.cluster().connection().turn(bus::steady_now() + 40ms);
    const auto invoice = invoice_numbered(opened, bidder, number);
    if (!invoice || sale::is_being_paid(*invoice)) continue;
    if (sale::open_of(*invoice) > 0) fail_with(Exit::rejected, why_unpaid(invoice->payments.back()));
    return tell_invoice(context, opened, *invoice);
  }
  fail_with({ErrorKind::unknown,
             "the payment service has not responded yet. The cluster keeps retrying, and you are charged only once",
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
              "Issue invoices for sold lots, and credit notes for corrections (staff only)", "sale bill winter")
      .of_sale()
      .takes("--for NAME", "Bill only this buyer");
  SaleCommand(under.sale, context, list_invoices, "invoices",
              "List your invoices and their balances. Staff see all invoices", "sale invoices winter")
      .of_sale()
      .takes("--for NAME", "List only this buyer's invoices")
      .or_of_file();
  SaleCommand(under.sale, context, pay_invoice, "pay", "Pay your invoice through the payment service",
              "sale pay winter-0007")
      .needs("INVOICE", "The invoice number, such as winter-0007");
  SaleCommand(under.sale, context, enter_payment, "paid", "Record a payment by bank transfer or in cash (staff only)",
              "sale paid winter-0007 --by cash\nsale paid winter-0007 500 --by bank --reference 2026-1187")
      .needs("INVOICE", "The invoice number, such as winter-0007")
      .takes("AMOUNT", "The amount paid (default: the open balance)")
      .needs("--by METHOD", "The payment method")
      .one_of({"bank", "cash"})
      .takes("--reference TEXT", "The bank's reference. An invoice accepts each reference once")
      .flag("--refund", "Record a refund, or reverse a payment that was recorded by mistake");
}

}  // namespace gavel::cli
