#include "node/house/ledger/payment_links.hpp"

#include <algorithm>

#include "common/house/ledger/totals.hpp"
#include "common/wire/family.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::ledger {
namespace {

/// An attempt that seemed to fail may have delivered its link, so a retry keeps the latest ones.
constexpr std::size_t kLinksPerMessage = 5;
constexpr std::size_t kLinksPerExpiry = 200;

filing::FilingRefused unknown_payment_link() {
  return with_code(
      "link_invalid"_code,
      filing::FilingRefused{
          "the payment link is unknown or has expired; ask the auction house to send the invoice again", true});
}

}  // namespace

PaymentLinks::PaymentLinks(SQLite::Database& database, shop::RowSum& sum, const Store& store, SaleRequests& sales)
    : store_(store),
      sales_(sales),
      links_(database, sum,
             "CREATE INDEX IF NOT EXISTS payment_links_by_expiry ON payment_links (expires, hash);"
             "CREATE INDEX IF NOT EXISTS payment_links_by_job ON payment_links (number, job)"),
      oldest_(database, "ORDER BY expires, hash LIMIT ?"),
      of_job_(database, "WHERE number = ? AND job = ? ORDER BY expires, hash") {}

std::optional<Bytes> PaymentLinks::apply(const Context& context, BytesView command) {
  if (!wire::claims_to_be<std::variant<filing::AddPaymentLink, filing::PayByLink, filing::ExpirePaymentLinks>>(command))
    return {};
  const wire::Decoded<filing::Command> decoded(command, context.level);
  if (!decoded || !has(context.level, Feature::bidder_messages)) return {};
  if (const auto* link = decoded.get_if<filing::AddPaymentLink>()) return wire::encode_any(add(context, *link));
  if (const auto* payment = decoded.get_if<filing::PayByLink>()) return wire::encode_any(pay(context, *payment));
  for (const PaymentLinkRow& row : oldest_.all(kLinksPerExpiry))
    if (row.expires <= context.time) links_.remove(row);
  return wire::encode_as<filing::Reply>(filing::DocumentsSent{});
}

std::optional<Bytes> PaymentLinks::query(BytesView question) const {
  if (wire::claimed_kind(question) != filing::AskLinkedInvoice::kKind) return {};
  const wire::Decoded<filing::Question> decoded(question);
  const auto* ask = decoded.get_if<filing::AskLinkedInvoice>();
  if (ask == nullptr) return {};
  const auto invoice = invoice_for(ask->token, {});
  return invoice ? wire::encode_as<filing::Answer>(view_of(*invoice))
                 : wire::encode_as<filing::Answer>(unknown_payment_link());
}

std::optional<WallTime> PaymentLinks::next_expiry() const {
  const auto row = oldest_.first(1);
  return row ? std::optional(row->expires) : std::nullopt;
}

filing::Reply PaymentLinks::add(const Context& context, const filing::AddPaymentLink& link) {
  const auto invoice = store_.find(link.number);
  if (!invoice || invoice->document.kind != DocumentKind::invoice || invoice->document.sale.empty())
    return with_code("unknown_document"_code, filing::FilingRefused{"no sale has an invoice with this number", true});
  if (link.hash.size() != mail::kTokenHashBytes)
    return with_code("malformed"_code, filing::FilingRefused{"the hash of a link's token must have 32 bytes"});
  const std::string& number = invoice->document.number;
  if (const auto earlier = of_job_.all(number, link.job); earlier.size() >= kLinksPerMessage)
    links_.remove(earlier.front());
  links_.insert_if_new({{link.hash}, number, link.job, context.time + filing::kPaymentLinkLifetime});
  return view_of(*invoice);
}

filing::Reply PaymentLinks::pay(const Context& context, const filing::PayByLink& command) {
  const auto invoice = invoice_for(command.token, context.time);
  if (!invoice) return unknown_payment_link();
  if (command.amount != balance_of(*invoice))
    return with_code("balance_changed"_code,
                     filing::FilingRefused{"the amount due has changed; check it, and pay again"});
  // A buyer who has an account can continue the checkout there. An account that only has the same name cannot.
  const Party& buyer = invoice->document.party;
  const bool is_own_account = store_.documents().row(invoice->document.number).value_or(DocumentRow{}).for_account;
  const auto begun =
      sales_.pay_by_card(context, *invoice, is_own_account ? buyer.account : "person:" + std::to_string(buyer.person));
  if (!begun) return refusal_from<filing::FilingRefused>(begun.error());
  return view_of(store_.find(invoice->document.number).value_or(*invoice));
}

std::optional<Statement> PaymentLinks::invoice_for(const Bytes& token_hash, WallTime now) const {
  const auto link = links_.find(shop::Blob{token_hash});
  return link && now < link->expires ? store_.find(link->number) : std::nullopt;
}

filing::LinkedInvoice PaymentLinks::view_of(const Statement& invoice) const {
  const Document& document = invoice.document;
  filing::LinkedInvoice view{document.number,
                             {std::max<Amount>(balance_of(invoice), 0), document.currency},
                             invoice.credited > 0 && invoice.credited >= total_of(document)};
  if (const auto payment = store_.cards().under_way(document.number)) {
    view.paying = true;
    view.checkout = payment->url;
  } else {
    for (const Payment& one : invoice.payments)
      if (!one.is_rebooking())
        view.failed = one.state == PaymentState::declined || one.state == PaymentState::cancelled;
  }
  return view;
}

}  // namespace gavel::ledger
