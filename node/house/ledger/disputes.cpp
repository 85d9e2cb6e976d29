#include "node/house/ledger/disputes.hpp"

#include <algorithm>

#include "common/house/ledger/payment_kinds.hpp"

namespace gavel::ledger {

Amount disputed_amount(const Store& store, DocumentId invoice, payment::DisputeState state, Level level) {
  const DocumentTable& documents = store.documents();
  Amount sum = 0;
  std::vector<DocumentId> sources{invoice};
  for (std::size_t i = 0; i < sources.size(); ++i) {
    const DocumentRow row = documents.row(sources[i]).value_or(DocumentRow{});
    for (const cards::CardPayment& card : store.cards().of_document(row.number))
      for (const payment::DisputeStatus& dispute : card.disputes) sum += dispute.state == state ? dispute.amount : 0;
    std::map<std::string, Amount> received;
    for (const Payment& one : documents.payments_of(row.id))
      if (const PaymentFacts facts = classify(one); facts.kind == PaymentKind::offset)
        received[facts.counterpart] += one.amount;
    for (const auto& [number, amount] : received) {
      const auto other = documents.row(number);
      if (!other || std::ranges::count(sources, other->id) > 0) continue;
      // A lost dispute has already taken its offset back.
      const bool gave_money = amount > 0 || (amount == 0 && state == payment::DisputeState::lost);
      if (other->sale == row.sale || (gave_money && has(level, Feature::received_money))) sources.push_back(other->id);
    }
  }
  return sum;
}

Disputes open_disputes(const Store& store, const std::vector<Statement>& statements, Level level) {
  Disputes disputes;
  for (const Statement& one : statements) {
    if (one.document.kind != DocumentKind::invoice || one.payments.empty()) continue;
    if (const Amount amount = disputed_amount(store, one.document.id, payment::DisputeState::open, level); amount > 0)
      disputes[one.document.id] = amount;
  }
  return disputes;
}

}  // namespace gavel::ledger
