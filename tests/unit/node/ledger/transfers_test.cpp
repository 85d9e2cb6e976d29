// Transfers, their reversals, offsets, and the cashier's view of a buyer. The model of the whole house has several
// sales.
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/access/house/ledger_rules.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale::transfers_test {
namespace {

using ledger::OffsetBalances;
using ledger::RecordTransfer;
using ledger::ReverseTransfer;
using Balances = std::vector<Amount>;
constexpr auto kTwoDays = std::chrono::hours(48);

/// Mei has two invoices of 100 euros.
struct TransferRoom : PartyRoom {
  TransferRoom() {
    change(people::PutPeople{{people::Put{.details = {.name = "Mei", .email = "mei@example.org"}}}});
    for (const char* number : {"1", "2"}) {
      trade(number, "", "person:1");
      bill_and_settle();
    }
  }
  /// Returns the code of the refusal, if any.
  std::string submit(wire::MessageRef<ledger::TransferCommand> command) {
    const Bytes reply = to_ledger(wire::encode_as(command));
    REQUIRE(ledger->digest() == ledger->count_digest());
    return wire::refusal_code_in(reply);
  }
  void record(const ledger::RecordPayment& payment) {
    REQUIRE(wire::refusal_code_in(to_ledger(wire::encode_as<ledger::Command>(payment))) == "");
  }
  template <class Expected>
  Expected look_up(wire::MessageRef<ledger::TransferQuestion> asked) const {
    return std::get<Expected>(wire::decode_any<ledger::TransferAnswer>(ledger->query(wire::encode_as(asked))).value());
  }
  /// Of the invoices and settlements, in euros.
  Balances balances() const {
    Balances all;
    for (const auto& one : statements())
      if (one.document.corrects == 0) all.push_back(ledger::balance_of(one) / 100);
    return all;
  }
  std::size_t queued_mail() const {
    const wire::Decoded<filing::Answer> batch(
        ledger->query(wire::encode_as<filing::Question>(filing::AskUnqueuedMail{})));
    return batch.get_if<filing::UnqueuedMail>()->requests.size();
  }
};

RecordTransfer cheque_for_both() {
  return {{{"winter-0001", 10'000}, {"winter-0002", 6'000}}, ledger::Method::cheque, "77"};
}

TEST_CASE("a payment is refused if no key, reference or date tells it apart from an earlier one") {
  TransferRoom room;
  const auto refusal_of = [&room](const ledger::RecordPayment& payment) {
    return wire::refusal_code_in(room.to_ledger(wire::encode_as<ledger::Command>(payment)));
  };
  const ledger::RecordPayment ten{.document = "winter-0001", .amount = 1'000, .method = ledger::Method::cash};
  room.record(ten);
  SECTION("a repeat books nothing, also in a transfer or after a restart") {
    room.restore_ledger(*BilledRoom::copy_of(*room.database), 0);
    CHECK(refusal_of(ten) == "payment_repeated");
    CHECK(room.submit(RecordTransfer{{{"winter-0002", 1'000}, {"winter-0001", 1'000}}, ten.method}) ==
          "payment_repeated");
    CHECK(room.balances() == Balances{90, 100});
  }
  SECTION("so does a repeated refund") {
    const ledger::RecordPayment refund{.document = "winter-0001", .amount = 500, .refund = true};
    room.intended = {"refund_not_due"};
    room.record(refund);
    CHECK(refusal_of(refund) == "payment_repeated");
  }
  SECTION("a key, a reference, a method or a date makes it another payment") {
    room.intended = {"early_date"};
    std::vector others(4, ten);
    others[0].idempotency_key = "second";
    others[1].reference = "receipt 7";
    others[2].method = ledger::Method::terminal;
    others[3].date = room.now + -kTwoDays;
    for (const ledger::RecordPayment& other : others) room.record(other);
    CHECK(refusal_of(others[3]) == "payment_repeated");
    CHECK(room.balances() == Balances{50, 100});
  }
  SECTION("a reversed payment can be recorded again") {
    REQUIRE(room.submit(ReverseTransfer{"winter-0001"}) == "");
    CHECK(refusal_of(ten) == "");
  }
  SECTION("an older log replays as before") {
    room.level = level_of(Feature::checked_refunds) - 1;
    room.record(ten);
    CHECK(room.balances() == Balances{80, 100});
  }
}

TEST_CASE("a cheque for two invoices is reversed as a whole and only once, which frees its reference") {
  TransferRoom room;
  REQUIRE(room.submit(cheque_for_both()) == "");
  CHECK(room.balances() == Balances{0, 40});
  CHECK(room.submit(ReverseTransfer{"winter-0002", "78"}) == "no_payment_to_reverse");
  ReverseTransfer reversal{.document = "winter-0002", .reference = "77", .idempotency_key = "once"};
  CHECK(room.submit(reversal) == "");
  CHECK(room.submit(ReverseTransfer{"winter-0001"}) == "already_reversed");
  CHECK(room.balances() == Balances{100, 100});
  CHECK(room.submit(cheque_for_both()) == "");
  reversal.recorded_by = "a colleague";
  CHECK(room.submit(reversal) == "");
  CHECK(room.balances() == Balances{0, 40});
}

TEST_CASE("a transfer with one bad part books nothing") {
  TransferRoom room;
  const auto with = [&room](const ledger::TransferPart& part) {
    return room.submit(RecordTransfer{{{"winter-0001", 10'000}, part}});
  };
  CHECK(with({"winter-0002", 10'001}) == "payment_exceeds_balance");
  CHECK(with({"winter-0002", 0}) == "amount_invalid");
  CHECK(with({"WINTER-0001", 1}) == "transfer_invalid");
  CHECK(with({"winter-0009", 1}) == "unknown_document");
  CHECK(room.submit(RecordTransfer{}) == "transfer_invalid");
  CHECK(room.balances() == Balances{100, 100});
}

TEST_CASE("a reversal follows an excess to a reissued invoice, also for a payment from before the upgrade") {
  TransferRoom room;
  room.level = GENERATE(Level{4}, kLevel);
  room.record({"winter-0002", 3'000, false, ledger::Method::cash});
  room.record({"winter-0001", 17'000, false, ledger::Method::cheque, "77", true});
  CHECK(room.look_up<ledger::TransferredPayments>(ledger::AskTransfers{}).payments.empty() == (room.level == 4));
  room.level = kLevel;
  room.in_office(ledger::CorrectDocument{"winter-0002", {}, 0, "wrong address"});
  room.bill_and_settle();
  REQUIRE(room.balances() == Balances{0, 0, 0});
  CHECK(room.submit(ReverseTransfer{"winter-0004"}) == "payment_ambiguous");
  CHECK(room.submit(ReverseTransfer{GENERATE("winter-0001", "winter-0004"), "77"}) == "");
  CHECK(room.balances() == Balances{100, 0, 70});
}

TEST_CASE("a payment that staff have undone with a refund is not reversed again") {
  TransferRoom room;
  room.intended = {"refund_not_due"};
  room.record({"winter-0001"});
  room.record({"winter-0001", 10'000, true, ledger::Method::bank, "reversal-1"});
  CHECK(room.submit(ReverseTransfer{"winter-0001", "", 1}) == "no_payment_to_reverse");
  room.record({"winter-0002"});
  room.record({"winter-0002", 10'000, true});
  CHECK(room.submit(ReverseTransfer{"winter-0002", "", 3}) == "already_reversed");
}

TEST_CASE("a payout that was paid back on its reissued settlement is not reversed again") {
  TransferRoom room;
  room.intended = {"unpaid_lots"};
  room.trade("3", "Sue", "person:1");
  room.bill_and_settle();
  room.record({"winter-S0001"});
  room.in_office(ledger::CorrectDocument{"winter-S0001", {}, 0, "wrong address"});
  room.bill_and_settle();
  room.record({room.statements().back().document.number, 10'000, true});
  CHECK(room.submit(ReverseTransfer{"winter-S0001"}) == "already_reversed");
  CHECK(room.balances() == Balances{100, 100, 100, 0, 100});
}

TEST_CASE("the ledger creates no payout run for a settlement whose lot is disputed") {
  TransferRoom room;
  room.sign_up("dora");
  room.enrol("dora");
  room.trade("3", "person:1", "dora");
  room.done(IssueInvoices{});
  room.done(IssueSettlements{});
  room.done(Pay{3, "dora"});
  const cards::CardPayment card = room.ledger->store().cards().under_way("winter-0003").value();
  room.end_card_payment(card.key, cards::CardState::paid);
  const auto state = GENERATE(payment::DisputeState::open, payment::DisputeState::lost, payment::DisputeState::won);
  const payment::Status status{card.key, card.payer, "", card.amount, {}, {{"dp_1", card.amount.minor, state}}};
  room.to_ledger(wire::encode_as<cards::Command>(cards::RecordCardUpdates{"journal", 0, 1, {status}}));
  payouts::Payout payout{1, {"Mei", "12345678"}};
  payout.parts.push_back({"winter-S0001", 10'000});
  const Bytes reply = room.to_ledger(
      wire::encode_as<payouts::Command>(payouts::CreatePayoutRun{.day = "2027-01-31", .transfers = {payout}}));
  CHECK(wire::refusal_code_in(reply) == (state == payment::DisputeState::won ? "" : "payout_held"));
}

TEST_CASE("a pledge delays the guest's deletion until it is invoiced and paid") {
  PartyRoom room;
  room.add_person("Mei");
  const Paddle paddle = room.must(Register{.bidder = "person:1", .person = 1});
  room.in_office(ledger::AddPledge{"winter", paddle, {1, "person:1"}, 5'000});
  const auto obligation_of = [&room](std::uint64_t person) {
    const Bytes reply = room.to_ledger(wire::encode_as<ledger::Command>(ledger::CheckUnpaid{{person}}));
    return std::get<ledger::Unpaid>(wire::decode_any<ledger::Reply>(reply).value()).what;
  };
  CHECK(obligation_of(1) == "the invoice for a pledge in sale winter");
  CHECK(obligation_of(2) == "");
  room.done(IssueInvoices{});
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"winter-0001"}));
  CHECK(obligation_of(1) == "");
}

TEST_CASE("a reversal has the date that staff choose, between the payment and today") {
  TransferRoom room;
  room.record({"winter-0001"});
  const WallTime paid = room.now;
  room.pass(2 * kTwoDays);
  for (const WallTime date : {paid + -kTwoDays, room.now + kTwoDays})
    CHECK(room.submit(ReverseTransfer{"winter-0001", "", 0, date}) == "payment_date_invalid");
  CHECK(room.submit(ReverseTransfer{"winter-0001", "", 0, paid + kTwoDays}) == "");
  CHECK(room.statements().front().payments.back().time == paid + kTwoDays);
}

TEST_CASE("an offset needs one customer, opposite balances and a settlement that is not on hold") {
  TransferRoom room;
  room.intended = {"unpaid_lots"};
  room.trade("3", "person:1", "Mei");
  room.done(IssueInvoices{});
  room.done(IssueSettlements{});
  CHECK(room.look_up<ledger::CustomerBalance>(ledger::AskBalance{.person = 1}).documents.size() == 3);
  CHECK(room.submit(OffsetBalances{"winter-S0001", {{"winter-0003", 100}}}) == "different_customers");
  CHECK(room.submit(OffsetBalances{"winter-0001", {{"winter-0002", 100}}}) == "balance_changed");
  CHECK(room.submit(OffsetBalances{"winter-S0001", cheque_for_both().parts}) == "balance_changed");
  CHECK(room.submit(OffsetBalances{"winter-S0001", {{"winter-0001", 3'000}, {"winter-0002", 2'000}}}) == "");
  CHECK(room.balances() == Balances{70, 80, 100, 50});
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::WriteOff{"winter-0003", 10'000, "insolvent"}));
  CHECK(room.submit(OffsetBalances{"winter-0001", {{"winter-S0001", 100}}}) == "payout_held");
}

TEST_CASE("the gateway names the cashier of each row of a transfer") {
  TransferRoom room;
  RecordTransfer cheque = cheque_for_both();
  cheque.recorded_by = "a colleague";
  Bytes body = wire::encode_as<ledger::TransferCommand>(cheque);
  access::name_cashier(body, "cleo");
  room.to_ledger(body);
  const auto rows = room.look_up<ledger::TransferredPayments>(ledger::AskTransfers{}).payments;
  REQUIRE(rows.size() == 2);
  CHECK(rows[1].transfer == rows[0].payment);
  CHECK(rows[1].recorded_by == "cleo");
}

TEST_CASE("an invoice from the desk is e-mailed once it is paid, or after half an hour") {
  TransferRoom room;
  room.trade("3", "", "person:1");
  room.done(IssueInvoices{.bidder = "person:1", .at_desk = true});
  room.record({"winter-0003", 100});
  room.to_ledger(room.ledger->deadline_command());
  CHECK(room.queued_mail() == 2);
  if (GENERATE(false, true)) {
    room.record({"winter-0003"});
  } else {
    room.pass(std::chrono::minutes(30));
    CHECK(room.ledger->next_deadline().value() <= room.now);
    room.to_ledger(room.ledger->deadline_command());
  }
  CHECK(room.queued_mail() == 3);
  CHECK(!room.ledger->next_deadline());
}

TEST_CASE("a tax status that staff set corrects the invoices of all the buyer's paddles") {
  Terms taxed = winter_sale();
  taxed.tax_treatment = "standard";
  PartyRoom room(taxed);
  room.in_office(ledger::PutSettings{
      {.tax = {.treatments = {{"standard", 20'000}, {"free"}}, .rules = {{"export", "", "free"}}}}});
  room.add_person("Mei");
  room.add_person("Mei");
  const Paddle paddle = room.trade("1", "", "person:1");
  room.trade("2", "", "person:2");
  room.bill_and_settle();
  room.change(people::MergePeople{1, 2});
  room.catch_up();
  room.level = GENERATE(Level{4}, kLevel);
  room.in_office(ledger::PutAgreement{{"winter", paddle, {1, "person:1"}, "export"}});
  CHECK(room.bill_and_settle() == (room.level == 4 ? Balances{-120, 100} : Balances{-120, -120, 100, 100}));
}

TEST_CASE("only its buyer can pay an invoice of an archived sale by card") {
  TransferRoom room;
  room.sign_up("dora");
  room.enrol("dora");
  room.trade("3", "", "dora");
  room.bill_and_settle();
  room.done(Archive{true});
  const auto pay_as = [&room](const std::string& account) {
    Bytes body = wire::encode_as<ledger::TransferCommand>(ledger::PayOwnInvoice{"dora", "winter-0003"});
    access::name_payer(body, account);
    return wire::refusal_code_in(room.to_ledger(body));
  };
  CHECK(pay_as("otto") == "unknown_document");
  CHECK(pay_as("dora") == "");
  CHECK(ledger::is_being_paid(room.statements().back()));
}

}  // namespace
}  // namespace gavel::sale::transfers_test
