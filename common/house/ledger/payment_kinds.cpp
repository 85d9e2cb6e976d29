#include "common/house/ledger/payment_kinds.hpp"

#include <charconv>

namespace gavel::ledger {
namespace {

/// Staff can type any reference, so only the exact spelling of an ID counts.
std::optional<std::uint64_t> payment_id_after(std::string_view prefix, std::string_view text) {
  if (!text.starts_with(prefix)) return {};
  text.remove_prefix(prefix.size());
  std::uint64_t id = 0;
  std::from_chars(text.data(), text.data() + text.size(), id);
  return text == std::to_string(id) ? std::optional(id) : std::nullopt;
}

}  // namespace

PaymentFacts classify(const Payment& payment) {
  const std::string& reference = payment.reference;
  if (payment.is_write_off()) return {.kind = PaymentKind::write_off};
  if (payment.is_rebooking()) return {.kind = PaymentKind::rebooking, .counterpart = reference};
  if (payment.method == Method::service) return {.kind = PaymentKind::card};
  // Such a reference is "to invoice winter-0002" or "from settlement winter-S0001".
  if (payment.method == Method::offset || payment.method == Method::netting)
    return {.kind = payment.method == Method::offset ? PaymentKind::offset : PaymentKind::netting,
            .counterpart = reference.substr(reference.rfind(' ') + 1)};

  PaymentFacts facts{.reverses = payment_id_after(kReversesPayment, payment.reason),
                     .refunds = payment_id_after("reversal-", reference)};
  if (facts.reverses) {
    facts.kind = PaymentKind::reversal;
  } else if (payment.method == Method::bank && payment.amount > 0 && reference.starts_with(kImportedReference)) {
    facts.kind = PaymentKind::imported;
    facts.is_exact_match = reference.starts_with(kMatchedReference);
  }
  return facts;
}

}  // namespace gavel::ledger
