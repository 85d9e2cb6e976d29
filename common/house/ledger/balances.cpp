#include "common/house/ledger/balances.hpp"

#include <algorithm>
#include <cstdlib>

#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::ledger {

OpenDocument as_open_document(const Statement& statement) {
  const Document& document = statement.document;
  return {document.number, document.kind, document.sale, document.currency,
          is_for_consignor(document.kind) ? -balance_of(statement) : balance_of(statement)};
}

std::vector<TransferPart> possible_offsets(const OpenDocument& document, const std::vector<OpenDocument>& open) {
  std::vector<TransferPart> parts;
  Amount left = std::abs(document.owed);
  for (const OpenDocument& other : open) {
    const Amount amount = std::min(left, document.owed < 0 ? other.owed : -other.owed);
    if (amount <= 0 || other.currency != document.currency || parts.size() == kMaxTransferParts) continue;
    parts.push_back({other.number, amount});
    left -= amount;
  }
  return parts;
}

Amount sum_of(const std::vector<TransferPart>& parts) {
  Amount sum = 0;
  for (const TransferPart& part : parts) sum += part.amount;
  return sum;
}

std::array<Payment, 2> offset_rows(const Document& one, const Document& other, Amount amount, WallTime time) {
  const Method method = one.kind == other.kind ? Method::offset : Method::netting;
  const auto row = [&](const Document& on, const Document& counterpart, Amount booked) {
    const bool leaves = method == Method::netting && is_for_consignor(on.kind) ? booked > 0 : booked < 0;
    return Payment{
        .document = on.id,
        .time = time,
        .amount = booked,
        .method = method,
        .reference = (leaves ? "to " : "from ") + std::string(words_for(counterpart.kind)) + " " + counterpart.number};
  };
  return {row(one, other, amount), row(other, one, method == Method::offset ? -amount : amount)};
}

std::vector<TransferPart> offsets_by_counterpart(const Statement& statement) {
  std::vector<TransferPart> sums;
  for (auto row = statement.payments.rbegin(); row != statement.payments.rend(); ++row) {
    const PaymentFacts facts = classify(*row);
    if (!facts.links_documents()) continue;
    auto sum = std::ranges::find(sums, facts.counterpart, &TransferPart::document);
    if (sum == sums.end()) sum = sums.insert(sums.end(), {facts.counterpart, 0});
    sum->amount += row->amount;
  }
  std::erase_if(sums, [](const TransferPart& one) { return one.amount == 0; });
  return sums;
}

}  // namespace gavel::ledger
