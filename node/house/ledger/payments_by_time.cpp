#include "node/house/ledger/payments_by_time.hpp"

#include "common/house/ledger/payment_kinds.hpp"
#include "common/wire/family.hpp"
#include "common/wire/visit.hpp"
#include "node/house/ledger/stored.hpp"

namespace gavel::ledger {
namespace {

constexpr std::size_t kDatedPaymentsPerPage = 200;

}  // namespace

PaymentsByTime::PaymentsByTime(const SQLite::Database& database)
    : page_(database,
            "SELECT id, document, time, amount, method, state, reference, reason, recorded_by "
            "FROM payments INDEXED BY payments_by_time LEFT JOIN transfers ON payment = id "
            "WHERE state = 0 AND (time, id) > (?, ?) AND time < ? ORDER BY time, id LIMIT ?"),
      content_(database, "SELECT content FROM document_contents WHERE id = ?"),
      cashier_(database, "SELECT recorded_by FROM transfers WHERE payment = ?") {}

std::optional<Bytes> PaymentsByTime::query(BytesView question) const {
  if (!wire::claims_to_be<DatedPaymentsQuestion>(question)) return {};
  const wire::Decoded<DatedPaymentsQuestion> asked(question);
  if (!asked) return {};
  return wire::visit<Bytes>(
      *asked, [this](const AskDatedPayments& ask) { return wire::encode_as<DatedPaymentsAnswer>(list(ask)); });
}

// Decoding the documents takes most of the time, so their lines also limit a page.
DatedPayments PaymentsByTime::list(const AskDatedPayments& ask) const {
  DatedPayments page;
  std::size_t lines = 0;
  std::size_t rows = 0;
  const auto add = [&](const SQLite::Statement& row) {
    if (page.next) return;
    DatedPayment one;
    int column = 0;
    one.payment.visit_fields([&](auto&... field) { (shop::read(row.getColumn(column++), field), ...); });
    shop::read(row.getColumn(column), one.recorded_by);
    const auto document = decoded<Document>(content_.value_or(shop::Blob{}, one.payment.document));
    one.kind = document.kind;
    one.currency = document.currency;
    one.zone = document.zone;
    lines += document.lines.size() + document.waiting.size();
    if (lines >= kMaxLines || ++rows == kDatedPaymentsPerPage)
      page.next = PaymentPosition{.time = one.payment.time, .id = one.payment.id};
    if (const auto undone = ask.cashier.empty() ? std::nullopt : classify(one.payment).reverses)
      one.recorded_by = cashier_.value_or(std::string(), *undone);
    if (ask.cashier.empty() || one.recorded_by == ask.cashier) page.payments.push_back(std::move(one));
  };
  page_.each(add, ask.after.time, ask.after.id, ask.before, kDatedPaymentsPerPage);
  return page;
}

}  // namespace gavel::ledger
