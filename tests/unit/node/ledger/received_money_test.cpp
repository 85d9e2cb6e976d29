// What the ledger counts as a buyer's money, and whom it pays. Most tests also show that feature level 5 replays as it
// did.
#include "common/house/ledger/lot_funds.hpp"
#include "common/text/house/bank_details.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale::received_money_test {
namespace {

using payment::DisputeState;

/// Dora has an invoice of 100 euros for a lot of Mei, who is person 1.
struct MoneyRoom : PartyRoom {
  explicit MoneyRoom(Level chosen) {
    level = chosen;
    add_person("Mei");
    sign_up("dora");
    enrol("dora");
    trade("1", "person:1", "dora");
    done(IssueInvoices{});
  }
  bool is_current() const { return level == kLevel; }
  /// Returns the code of the refusal, if any.
  template <class Family = ledger::Command>
  std::string submit(std::type_identity_t<wire::MessageRef<Family>> command) {
    pass(std::chrono::seconds(1));
    const Bytes reply = to_ledger(wire::encode_as(command));
    REQUIRE(ledger->digest() == ledger->count_digest());
    return wire::refusal_code_in(reply);
  }
  Amount open_on(const std::string& number) const { return ledger::balance_of(ledger->store().find(number).value()); }
  cards::CardPayment card() const { return ledger->store().cards().of_document("winter-0001").at(0); }
  void pay_by_card() {
    done(Pay{1, "dora"});
    end_card_payment(card().key, cards::CardState::paid);
  }
  void dispute(DisputeState state, Amount amount, const std::vector<payment::RefundStatus>& refunds = {}) {
    const payment::Status status{card().key, "dora", "", card().amount, refunds, {{"dp_1", amount, state}}};
    ++updates;
    submit<cards::Command>(cards::RecordCardUpdates{"journal", updates - 1, updates, {status}});
  }
  std::uint64_t updates = 0;
};

TEST_CASE("an invoice is paid after a write-off of at most 10.00 or 5%, but never of all") {
  const auto is_paid = [](Amount total, Amount lost, Level level = kLevel) {
    ledger::Statement invoice;
    invoice.document.lines.push_back({.amount = total});
    invoice.payments = {{.amount = total - lost},
                        {.amount = lost, .method = ledger::Method::offset, .reference = "write-off"}};
    return ledger::received_money(invoice, {}, level).is_paid();
  };
  CHECK(is_paid(5'000, 1'000));
  CHECK(!is_paid(5'000, 1'001));
  CHECK(is_paid(100'000, 5'000));
  CHECK(!is_paid(100'000, 5'001));
  CHECK(!is_paid(100'000, 5'000, 5));
  CHECK(!is_paid(500, 500));
}

TEST_CASE("money that awaits its refund does not cover a payout") {
  MoneyRoom room(kLevel);
  room.submit(ledger::RecordPayment{"winter-0001"});
  room.bill_and_settle();
  const auto is_covered = [&room] {
    const auto statements = room.statements();
    return !ledger::LotFunds(statements, {}, kLevel).missing_money("1");
  };
  CHECK(is_covered());
  room.in_office(ledger::CorrectDocument{"winter-0001", {}, 9'000, "damaged"});
  CHECK(!is_covered());
}

TEST_CASE("a payment can bounce after the refund of a credit note, but not after a refund that undid it") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  room.intended = {"refund_not_due"};
  const bool credits_first = GENERATE(false, true);
  const ledger::CorrectDocument credit{"winter-0001", {}, 0, "returned"};
  room.submit(ledger::RecordPayment{"winter-0001"});
  if (credits_first) room.submit<ledger::OfficeCommand>(credit);
  room.submit(ledger::RecordPayment{"winter-0001", 10'000, true});
  if (!credits_first) room.submit<ledger::OfficeCommand>(credit);
  const ledger::ReverseTransfer bounce{"winter-0001", "", 1};
  room.submit<ledger::TransferCommand>(bounce);
  CHECK(room.submit<ledger::TransferCommand>(bounce) == "already_reversed");
  CHECK(room.open_on("winter-0001") == (credits_first && room.is_current() ? 10'000 : 0));
}

TEST_CASE("the money of a reissued invoice or settlement waits for its replacement") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  room.intended = {"unpaid_lots"};
  const std::string series = GENERATE("winter-000", "winter-S000");
  room.bill_and_settle();
  room.submit(ledger::RecordPayment{series + "1"});
  room.trade("2", "person:1", "dora");
  room.bill_and_settle();
  room.in_office(ledger::CorrectDocument{series + "1", {}, 0, "wrong address"});
  CHECK(room.open_on(series + "2") == (room.is_current() ? 10'000 : 0));
  if (GENERATE(false, true)) {
    room.bill_and_settle();
    CHECK(room.open_on(series + "4") == (room.is_current() ? 0 : 10'000));
  } else {
    room.done(CancelSale{"1", "returned"});
    CHECK(room.open_on(series + "2") == 0);
  }
}

TEST_CASE("the books follow a dispute's amount, and a late win clears its flag") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  room.pay_by_card();
  room.dispute(DisputeState::open, 4'000);
  room.done(IssueSettlements{.paid_only = true});
  CHECK(room.statements().size() == (room.is_current() ? 1U : 2U));
  for (const Amount lost : {10'000, 7'000}) {
    room.dispute(DisputeState::lost, lost);
    CHECK(room.open_on("winter-0001") == (room.is_current() ? lost : 4'000));
  }
  room.dispute(DisputeState::won, 10'000);
  CHECK(room.open_on("winter-0001") == 0);
  CHECK((room.card().flag == cards::Flag::none) == room.is_current());
}

TEST_CASE("a failed refund does not hide a chargeback") {
  MoneyRoom room(kLevel);
  room.pay_by_card();
  room.dispute(DisputeState::lost, 10'000, {{"re_1", 10'000, payment::RefundState::failed}});
  CHECK(room.card().flag == cards::Flag::dispute_lost);
  room.dispute(DisputeState::won, 10'000);
  CHECK(room.card().flag == cards::Flag::refund_failed);
}

TEST_CASE("a dispute holds the lot of another sale that its money paid for") {
  MoneyRoom room(kLevel);
  room.pay_by_card();
  room.done(CancelSale{"1", "returned"});
  Terms terms = winter_sale();
  terms.sale = "spring";
  PartyRoom spring(terms);
  spring.now = room.now;
  spring.ledger.emplace(*room.database);
  spring.ledger_slot = room.ledger_slot;
  spring.sign_up("dora");
  spring.enrol("dora");
  spring.trade("1", "Sue", "dora");
  spring.bill_and_settle();
  room.ledger_slot = spring.ledger_slot;
  REQUIRE(room.submit<ledger::TransferCommand>(ledger::OffsetBalances{"winter-0001", {{"spring-0001", 10'000}}}) == "");
  room.level = GENERATE(Level{5}, kLevel);
  room.dispute(DisputeState::open, 10'000);
  CHECK(room.submit<ledger::OfficeCommand>(ledger::MarkLots{"spring", {"1"}, 0, ledger::Handover::collected}) ==
        (room.is_current() ? "lot_held" : ""));
  if (GENERATE(false, true)) room.dispute(DisputeState::lost, 10'000);
  CHECK(room.submit(ledger::RecordPayment{"spring-S0001"}) == (room.is_current() ? "payout_held" : ""));
}

TEST_CASE("a consignor's deletion waits while an archived sale has or expects money for them") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  room.done(Archive{true});
  const auto waits = [&room] {
    const wire::Decoded<ledger::Reply> reply(
        room.to_ledger(wire::encode_as<ledger::Command>(ledger::CheckUnpaid{{1}})));
    return !std::get<ledger::Unpaid>(*reply).what.empty();
  };
  CHECK(waits() == room.is_current());
  room.submit(ledger::WriteOff{"winter-0001", 10'000, "insolvent"});
  CHECK(!waits());
}

TEST_CASE("a run is booked on its day, or today if that is earlier") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  room.bill_and_settle();
  const auto on_day = [](int day) {
    return WallTime{} + std::chrono::sys_days(std::chrono::year(2090) / 1 / day).time_since_epoch();
  };
  room.now = on_day(1);
  payouts::Payout payout{1, {"Mei", "12345678"}};
  payout.parts.push_back({"winter-S0001", 10'000});
  REQUIRE(room.submit<payouts::Command>(payouts::CreatePayoutRun{.day = "2090-01-05", .transfers = {payout}}) == "");
  const int today = GENERATE(3, 9);
  room.now = on_day(today);
  REQUIRE(room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1}) == "");
  const int expected = room.is_current() ? std::min(today, 5) : today;
  const WallTime booked = room.statements().back().payments.at(0).time;
  CHECK((booked >= on_day(expected) && booked < on_day(expected + 1)));
}

TEST_CASE("an IBAN needs its country's length, and may have dashes and no-break spaces") {
  const Level level = GENERATE(Level{5}, kLevel);
  const auto is_accepted = [level](const char* number) { return !people::check_bank_account({"Mei", number}, level); };
  for (const char* number : {"PT50000201231234567890154", "AB-1234567", "12-345"}) CHECK(is_accepted(number));
  for (const char* number : {"PT5000201231234567890154", "DK50000400440116243"})
    CHECK(is_accepted(number) == (level == 5));
  for (const char* number : {"DE89-3704-0044-0532-0130-00", "de89\u00a0370400440532013000"})
    CHECK(is_accepted(number) == (level != 5));
}

TEST_CASE("a merge that keeps one of two bank accounts counts as a change of account") {
  MoneyRoom room(GENERATE(Level{5}, kLevel));
  const bool differs = GENERATE(false, true);
  const people::PersonId duplicate = room.add_person("Mei");
  room.to_people(wire::encode_any(people::BankCommand(people::SetBankAccount{1, {"Mei", "1234"}})));
  room.to_people(
      wire::encode_any(people::BankCommand(people::SetBankAccount{duplicate, {"Mei", differs ? "5678" : "12 34"}})));
  room.pass(std::chrono::days(30));
  room.change(people::MergePeople{duplicate, 1});
  const Bytes reply = room.records.query(wire::encode_any(people::BankQuestion(people::AskBankAccount{1})));
  const auto kept = std::get<people::BankAccountNow>(wire::decode_any<people::BankAnswer>(reply).value());
  CHECK(kept.bank_account.number == "1234");
  CHECK((kept.changed == room.now) == (differs && room.is_current()));
}

}  // namespace
}  // namespace gavel::sale::received_money_test
