// Card payments on the real ledger: refund limits, reissued invoices, disputes and restores.
#include "common/house/ledger/totals.hpp"
#include "common/wire/recovery.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

/// Ann has one invoice, winter-0001.
struct CardRoom : BilledRoom {
  explicit CardRoom(Level at = kLevel) {
    level = at;
    sell("1", "ann", 10'000);
    done(IssueInvoices{});
    total = balance("winter-0001");
  }

  Amount balance(const std::string& number) const { return ledger::balance_of(ledger->store().find(number).value()); }
  cards::Reply tell_cards(const cards::Command& command) {
    return *wire::decode_any<cards::Reply>(to_ledger(wire::encode_any(command)));
  }
  bool accepts(const cards::Command& command) { return std::holds_alternative<cards::CardNow>(tell_cards(command)); }
  cards::CardPayment card() const {
    const Bytes answer = ledger->query(wire::encode_any(cards::Question(cards::AskCardPayments{status.key})));
    return std::get<cards::CardPayments>(*wire::decode_any<cards::Answer>(answer)).payments.at(0);
  }

  void pay_by_card() {
    done(Pay{1, "ann"});
    const cards::CardPayment started = ledger->store().cards().under_way("winter-0001").value();
    status = {started.key, started.payer, started.description, started.amount};
    end_card_payment(status.key, cards::CardState::paid);
  }
  void report(bool as_receipt = false) {
    tell_cards(cards::RecordCardUpdates{"journal " + std::to_string(++reports), 0, 1, {status}, as_receipt});
  }
  void report_dispute(payment::DisputeState state, const std::string& reason = "general") {
    status.disputes = {{"dispute", total, state, reason}};
    report();
  }
  void end_refund(payment::RefundState state) {
    tell_cards(cards::CardRefundChanged{status.key, card().refunds.at(0).key, state});
  }
  void credit(const std::string& number, Amount amount = 0) {
    to_ledger(wire::encode_as<ledger::OfficeCommand>(ledger::CorrectDocument{number, {}, amount, "a mistake"}));
  }
  /// The new invoice is winter-0003.
  void reissue() {
    credit("winter-0001");
    done(IssueInvoices{});
    REQUIRE(balance("winter-0003") == 0);
  }
  bool refunds_by_bank(Amount amount) {
    const Bytes reply = to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"winter-0001", amount, true}));
    return wire::claimed_kind(reply) == ledger::Done::kKind;
  }

  Amount total = 0;
  payment::Status status;
  int reports = 0;
};

}  // namespace

TEST_CASE("cards: a completed payment mails one receipt, unless the house sends its documents by hand") {
  const Level level = GENERATE(level_of(Feature::card_receipts) - 1, level_of(Feature::card_receipts));
  const bool is_automatic = GENERATE(false, true);
  CardRoom room(level);
  room.to_ledger(wire::encode_as<filing::Command>(filing::SetAutomaticMail{is_automatic}));
  room.pay_by_card();
  room.report();
  const Bytes answer = room.ledger->query(wire::encode_as<filing::Question>(filing::AskUnqueuedMail{}));
  const auto unqueued = std::get<filing::UnqueuedMail>(wire::decode_any<filing::Answer>(answer).value());
  CHECK(std::ranges::count(unqueued.requests, "receipt for winter-0001", &mail::Request::document) ==
        (is_automatic && has(level, Feature::card_receipts) ? 1 : 0));
}

TEST_CASE("cards: the ledger reports a sale as changed after a document, a payment or a completed card payment") {
  CardRoom room;
  ledger::HistoryMark mark;
  const auto changes = [&mark](const CardRoom& in) {
    const Bytes answer = in.ledger->query(wire::encode_as<ledger::Question>(ledger::AskChangedSales{mark}));
    const auto changed = std::get<ledger::ChangedSales>(*wire::decode_any<ledger::Answer>(answer));
    mark = changed.now;
    return !changed.is_complete ? "all" : changed.sales.empty() ? "none" : changed.sales.front();
  };
  CHECK(changes(room) == "all");
  CHECK(changes(room) == "none");
  room.credit("winter-0001", 100);
  CHECK(changes(room) == "winter");
  room.done(Pay{1, "ann"});
  CHECK(changes(room) == "winter");
  CHECK(changes(room) == "none");
  room.end_card_payment(room.ledger->store().cards().under_way("winter-0001").value().key, cards::CardState::paid);
  CHECK(changes(room) == "winter");
  const CardRoom restored;
  CHECK(changes(restored) == "all");
}

TEST_CASE("cards: the latest payments come first, in pages") {
  CardRoom room;
  std::vector<std::string> started;
  while (started.size() <= cards::kPage) {
    room.status = {"found-" + std::to_string(started.size()), "ann", "A payment", Money{100, {}}};
    room.report(true);
    started.insert(started.begin(), room.status.key);
  }
  std::vector<std::string> listed;
  for (std::optional<std::uint64_t> before = 0; before;) {
    const Bytes answer = room.ledger->query(wire::encode_any(cards::Question(cards::AskLatestCardPayments{*before})));
    const auto page = std::get<cards::CardPayments>(*wire::decode_any<cards::Answer>(answer));
    CHECK(page.payments.size() <= cards::kPage);
    for (const cards::CardPayment& payment : page.payments) listed.push_back(payment.key);
    before = page.next;
  }
  CHECK(listed == started);
}

TEST_CASE("cards: from level 4, money that went back by bank cannot go back to the card too") {
  CardRoom room(GENERATE(3U, 4U));
  room.pay_by_card();
  REQUIRE(room.refunds_by_bank(room.total - 500));
  CHECK(room.accepts(cards::RefundCard{"winter-0001", 501}) == (room.level == 3));
  CHECK(room.accepts(cards::RefundCard{room.status.key, 500}));
}

TEST_CASE("cards: from level 4, a refund by bank counts a requested card refund and an open dispute") {
  CardRoom room(GENERATE(3U, 4U));
  room.pay_by_card();
  if (GENERATE(true, false))
    REQUIRE(room.accepts(cards::RefundCard{"winter-0001", room.total}));
  else
    room.report_dispute(payment::DisputeState::open);
  CHECK(room.refunds_by_bank(1) == (room.level == 3));
  if (room.level == 4) CHECK_THAT(room.refusal(EnterPayment{1, 1, true, Method::bank, ""}), Catch::Contains("card"));
}

TEST_CASE("cards: a refund at the provider is booked beyond what was paid, and flagged from level 4") {
  CardRoom room(GENERATE(3U, 4U));
  room.pay_by_card();
  REQUIRE(room.refunds_by_bank(room.total));
  room.status.refunds = {{"re_1", 700, payment::RefundState::succeeded}};
  room.report();
  CHECK(room.balance("winter-0001") == room.total + 700);
  CHECK(cards::is_excess(room.card()) == (room.level == 4));
}

TEST_CASE("cards: a payment stays refundable after a reissue, under either invoice number") {
  CardRoom room;
  room.pay_by_card();
  room.reissue();
  room.credit("winter-0003", 900);
  const std::string name = GENERATE("winter-0001", "winter-0003");
  REQUIRE(room.accepts(cards::RefundCard{name}));
  CHECK_FALSE(room.accepts(cards::RefundCard{name}));
  room.end_refund(payment::RefundState::succeeded);
  CHECK(room.card().refunds.at(0).amount == 900);
  CHECK(room.card().flag == cards::Flag::none);
  CHECK(room.balance("winter-0001") == 0);
  CHECK(room.balance("winter-0003") == 0);
  room.end_refund(payment::RefundState::failed);
  CHECK(room.accepts(cards::RefundCard{name}));
}

TEST_CASE("cards: from level 5, a credit is refunded once while its first refund is pending") {
  CardRoom room(GENERATE(4U, 5U));
  room.pay_by_card();
  const bool reissued = GENERATE(false, true);
  if (reissued) room.reissue();
  room.credit(reissued ? "winter-0003" : "winter-0001", 900);
  REQUIRE(room.accepts(cards::RefundCard{"winter-0001", 600}));
  SECTION("only the rest can follow") {
    CHECK(room.accepts(cards::RefundCard{room.status.key, 301}) == (room.level == 4));
    CHECK(room.accepts(cards::RefundCard{room.status.key, 300}));
  }
  SECTION("a failed refund no longer counts") {
    room.end_refund(payment::RefundState::failed);
    CHECK(room.accepts(cards::RefundCard{room.status.key, 900}));
  }
}

TEST_CASE("cards: a chargeback opens the reissued invoice, and its reversal pays it again") {
  CardRoom room;
  room.pay_by_card();
  room.reissue();
  room.report_dispute(payment::DisputeState::open);
  CHECK(room.ledger->store().cards().is_disputed("winter-0003"));
  room.report_dispute(payment::DisputeState::lost);
  CHECK(room.balance("winter-0001") == 0);
  CHECK(room.balance("winter-0003") == room.total);
  room.report_dispute(payment::DisputeState::won);
  CHECK(room.balance("winter-0001") == 0);
  CHECK(room.balance("winter-0003") == 0);
}

TEST_CASE("cards: from level 4, an inquiry allows refunds until it becomes a chargeback") {
  CardRoom room(GENERATE(3U, 4U));
  room.pay_by_card();
  room.report_dispute(payment::DisputeState::open, "inquiry: general");
  CHECK(room.card().flag == cards::Flag::disputed);
  CHECK(room.accepts(cards::RefundCard{"winter-0001", 100}) == (room.level == 4));
  room.report_dispute(payment::DisputeState::open);
  CHECK_FALSE(room.accepts(cards::RefundCard{"winter-0001", 100}));
}

TEST_CASE("cards: a payment that a restore lost is booked once, and flagged if the buyer has paid again") {
  CardRoom room;
  const auto backup = BilledRoom::copy_of(*room.database);
  room.pay_by_card();
  room.restore_ledger(*backup, wire::kRecoverySlots);
  const bool pays_again = GENERATE(false, true);
  if (pays_again) room.to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"winter-0001"}));
  room.report(true);
  room.report(true);
  CHECK(room.balance("winter-0001") == (pays_again ? -room.total : 0));
  CHECK(cards::is_excess(room.card()) == pays_again);
}

TEST_CASE("cards: from level 7, a cancelled purchase whose dispute the house wins is flagged until it is refunded") {
  CardRoom room(GENERATE(6U, 7U));
  room.status = {"purchase#1", "ann", "", {room.total, room.statements().at(0).document.currency}};
  room.status.ended = true;
  room.report_dispute(payment::DisputeState::open);
  CHECK(room.card().flag == cards::Flag::disputed);
  room.report_dispute(payment::DisputeState::won);
  CHECK(room.card().flag == (room.level == 6 ? cards::Flag::none : cards::Flag::refund_failed));
  REQUIRE(room.accepts(cards::RefundCard{room.status.key}));
  room.report();
  CHECK(room.card().refunds.at(0).amount == room.total);
  CHECK(room.card().flag == cards::Flag::none);
}

TEST_CASE("cards: a repeated report of a won dispute does not raise a flag that staff have cleared") {
  CardRoom room(7);
  room.status = {"purchase#1", "ann", "", {room.total, room.statements().at(0).document.currency}};
  room.status.ended = true;
  room.report_dispute(payment::DisputeState::won);
  REQUIRE(room.accepts(cards::ClearCardFlag{room.status.key, "repaid by bank"}));
  room.report();
  CHECK(room.card().flag == cards::Flag::none);
}

TEST_CASE("cards: a payment with an unknown key pays no invoice until staff assign it") {
  CardRoom room;
  room.status = {
      "sale-other-1-1", "ann", "Invoice winter-0001", {room.total, room.statements().at(0).document.currency}};
  room.report(true);
  CHECK(room.card().flag == cards::Flag::unmatched);
  CHECK(room.balance("winter-0001") == room.total);
  if (GENERATE(false, true)) REQUIRE(room.accepts(cards::ClearCardFlag{room.status.key}));
  CHECK_FALSE(room.accepts(cards::AssignCardPayment{room.status.key, "winter-0099"}));
  for (int times = 0; times < 2; ++times) CHECK(room.accepts(cards::AssignCardPayment{room.status.key, "winter-0001"}));
  CHECK(room.card().flag == cards::Flag::none);
  CHECK(room.balance("winter-0001") == 0);

  room.status = {"yen", "ann", "", {500, Currency::parse("JPY").value()}};
  room.report(true);
  CHECK_FALSE(room.accepts(cards::AssignCardPayment{"yen", "winter-0001"}));
}

}  // namespace gavel::sale
