// ledger card list, refund, assign, resolve.
#include <algorithm>

#include "client/cli/house/ledger/commands.hpp"
#include "client/cli/house/ledger/repeats.hpp"
#include "client/cli/house/sale/rows.hpp"
#include "client/house/office/books/card_rows.hpp"
#include "client/remote/house/card_payments.hpp"
#include "common/bus/clock.hpp"

namespace gavel::cli {
namespace {

std::vector<cards::CardPayment> card_payments_named(Cluster& cluster, const std::string& name, bool flagged) {
  auto payments = need(read_card_payments(cluster, {name, flagged}));
  if (payments.empty() && !name.empty() && !flagged) fail_with(Exit::not_found, "there are no card payments yet");
  return payments;
}

void list_card_payments(Context& context, const TypedWords& typed) {
  const bool flagged = typed.has("--flagged");
  Section section = sale_section("card_payments", "invoice payer amount refunded state flag key details",
                                 flagged ? "no card payment is flagged" : "there are no card payments yet");
  for (const auto& payment : card_payments_named(context.cluster(), typed["PAYMENT"], flagged))
    section.rows.push_back(office::card_row(payment));
  context.output().list(section);
}

void refund_card_payment(Context& context, const TypedWords& typed) {
  const std::string& name = typed["PAYMENT"];
  const cards::CardPayment paid = card_payments_named(context.cluster(), name, false).front();
  const Currency currency = paid.amount.currency;
  const sale::Amount amount = typed.amount("AMOUNT", currency);
  const std::string check = "gavel ledger card list " + harmless(name);
  const cards::RefundCard command{name, amount, typed[kIdempotencyKey]};
  mention_booked_key(context, typed, wire::encode_as<cards::Command>(command));
  auto told = context.cluster().call(command);
  if (!told && told.error().kind == ErrorKind::unknown)
    told.error().message += ". Before you refund again, run " + check;
  cards::CardNow now = need(std::move(told));
  for (const TimePoint give_up = bus::steady_now() + context.settings.timeout; !interrupted();) {
    const auto refund = std::ranges::find(now.payment.refunds, now.refund, &payment::RefundStatus::key);
    if (refund == now.payment.refunds.end()) break;
    const std::string what =
        "the refund of " + format(Money{refund->amount, currency}) + " to " + harmless(now.payment.payer);
    if (refund->state == payment::RefundState::failed)
      fail_with(Exit::rejected, what + " failed: " + harmless(refund->reason) + ". Refund it in another way");
    if (refund->state != payment::RefundState::requested)
      return context.output().record(
          office::card_row(now.payment),
          what + (refund->state == payment::RefundState::pending ? " is pending at the provider" : " has succeeded"));
    if (bus::steady_now() >= give_up) break;
    context.cluster().connection().turn(bus::steady_now() + 100ms);
    if (auto again = read_card_payments(context.cluster(), {now.payment.key}); again && !again->empty())
      now.payment = std::move(again->front());
  }
  fail_with(interrupted() ? Exit::interrupted : Exit::unknown,
            "the refund is recorded, but the provider has not accepted it yet. The cluster keeps retrying, so do not "
            "repeat the command. Check with " +
                check);
}

void assign_card_payment(Context& context, const TypedWords& typed) {
  card_payments_named(context.cluster(), typed["KEY"], false);
  const std::string invoice = need(find_statement(context.cluster(), typed["INVOICE"])).document.number;
  const cards::CardPayment payment =
      need(context.cluster().call(cards::AssignCardPayment{typed["KEY"], invoice})).payment;
  context.output().record(office::card_row(payment),
                          "the payment of " + format(payment.amount) + " is booked on " + harmless(invoice) +
                              (cards::is_excess(payment) ? ", but " + harmless(payment.reason) : ""));
}

void resolve_card_payment(Context& context, const TypedWords& typed) {
  card_payments_named(context.cluster(), typed["PAYMENT"], false);
  const auto now = need(context.cluster().call(cards::ClearCardFlag{typed["PAYMENT"], typed["--note"]}));
  context.output().record(office::card_row(now.payment),
                          "payment " + harmless(now.payment.key) + " is no longer flagged");
}

}  // namespace

void add_ledger_cards(args::Command& ledger, Context& context) {
  constexpr const char* kPayment = "The invoice number or the payment key";
  args::Command& card = SaleCommand::group(ledger, "card", "List and refund card payments, and resolve flagged ones",
                                           "ledger card list --flagged\nledger card refund winter-0007 25");
  SaleCommand(card, context, list_card_payments, "list", "List card payments with their refunds and disputes",
              "ledger card list\nledger card list winter-0007\nledger card list --flagged")
      .takes("PAYMENT", kPayment)
      .flag("--flagged", "List only the payments that need attention");
  takes_idempotency_key(
      SaleCommand(card, context, refund_card_payment, "refund", "Return money to the buyer's card",
                  "ledger card refund winter-0007\nledger card refund winter-0007 25")
          .needs("PAYMENT", kPayment)
          .takes("AMOUNT", "The amount to refund (default: the amount by which the invoice is overpaid)"));
  SaleCommand(card, context, assign_card_payment, "assign", "Book an unmatched card payment on an invoice",
              "ledger card assign sale-5f0c2a91d3b7e648-7-1 winter-0007")
      .needs("KEY", "The payment key, from gavel ledger card list --flagged")
      .needs("INVOICE", "The invoice that the buyer meant to pay");
  SaleCommand(card, context, resolve_card_payment, "resolve", "Clear the flag of a payment that you have dealt with",
              "ledger card resolve winter-0007 --note 'refunded by bank transfer'")
      .needs("PAYMENT", kPayment)
      .takes("--note TEXT", "Record what you did");
}

}  // namespace gavel::cli
