// After a restore of the ledger, the payment service reports payments that the ledger has lost, and their keys repeat.
#include <catch2/catch.hpp>

#include "node/house/ledger/card_payments.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::cards::restore {
namespace {

struct Ledger final : Invoices {
  void book(const Context& /*context*/, const Entry& entry, Events& /*events*/) override { paid += entry.amount; }
  std::int64_t balance_of(const std::string& /*document*/) const override { return 100 - paid; }
  std::vector<InvoiceFunds> linked_to(const std::string& document) const override {
    return {{document, {}, paid, 100 - paid}};
  }
  std::string invoice_for(const payment::Status& /*payment*/) const override { return {}; }
  void on_card_changed(const Context& /*context*/, const CardPayment& payment, Events& /*events*/) override {
    state = payment.state;
  }

  void begin() { cards.begin({}, {.key = "key", .document = "winter-0001", .payer = "ann", .amount = {100, {}}}); }
  /// Reports a payment under the same key, of which 30 were refunded.
  void report(std::int64_t amount) {
    const payment::Status status{"key", "ann", "", {amount, {}}, {{"part", 30, payment::RefundState::succeeded}}};
    cards.apply({}, wire::encode_any(Command(RecordCardUpdates{"journal", 0, 1, {status}})), events);
  }
  std::size_t flagged() const {
    const auto answer = wire::decode_any<Answer>(cards.query(wire::encode_any(Question(AskCardPayments{"", true}))));
    return std::get<CardPayments>(*answer).payments.size();
  }

  SQLite::Database database{":memory:", SQLite::OPEN_READWRITE};
  shop::RowSum sum{database};
  Cards cards{database, sum, *this};
  Events events;
  std::int64_t paid = 0;
  CardState state = CardState::pending;
};

}  // namespace

TEST_CASE("an attempt whose key a lost payment used ends, and is paid only if that payment had the same amount") {
  for (const std::int64_t amount : {100, 250}) {
    for (const bool is_reported_first : {true, false}) {
      INFO("amount " << amount << ", reported first: " << is_reported_first);
      Ledger ledger;
      if (is_reported_first) ledger.report(amount);
      ledger.begin();
      if (!is_reported_first) ledger.report(amount);
      CHECK(ledger.state == (amount == 100 ? CardState::paid : CardState::declined));
      CHECK(ledger.paid == (amount == 100 ? 70 : 0));
      CHECK(ledger.flagged() == (amount == 100 ? 0U : 1U));
    }
  }
}

}  // namespace gavel::cards::restore
