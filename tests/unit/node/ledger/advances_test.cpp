// Advances that staff record, from their payment to the settlement and the bank's debit.
#include <format>
#include <functional>

#include "tests/unit/node/ledger/bank_room.hpp"

namespace gavel::sale::advances_test {
namespace {

using Texts = std::vector<std::string>;
using Euros = std::vector<Amount>;
using ledger::Method;

constexpr people::PersonId kJan = 1;
constexpr people::PersonId kEva = 2;

/// Each lot sells for 100 euros, without a commission.
struct AdvanceRoom : StatementRoom {
  AdvanceRoom() {
    for (const char* name : {"Jan Roe", "Eva Dean", "Mei Abel"}) add_person(name);
    consignors[kJan] = {.person = kJan, .name = "Jan Roe"};
  }

  static ledger::RecordAdvance cheque(Amount euros, people::PersonId payee = kJan) {
    return {.person = payee, .amount = {euros * 100, Currency()}, .method = Method::cheque};
  }
  std::string record(const ledger::RecordAdvance& command) { return submit<ledger::TransferCommand>(command); }
  void pay_advance(Amount euros, people::PersonId payee = kJan) { REQUIRE(record(cheque(euros, payee)) == ""); }
  std::string remove(std::uint64_t id) { return submit<ledger::TransferCommand>(ledger::RemoveAdvance{id}); }
  Euros pending(people::PersonId payee = 0) const {
    Euros amounts;
    for (const ledger::Advance& one :
         fetch<ledger::Advances, ledger::TransferAnswer, ledger::TransferQuestion>(ledger::AskAdvances{payee}).advances)
      amounts.push_back(one.amount.minor / 100);
    return amounts;
  }
  void settle_lot(const std::string& number, const std::string& seller = "person:1") {
    trade(number, seller, "person:3");
    bill_and_settle();
  }
  std::vector<ledger::Payment> payouts_of(const std::string& number) const {
    return ledger->store().find(number).value().payments;
  }
  void close_through_now() {
    REQUIRE(submit<ledger::OfficeCommand>(
                ledger::SetClosingDate{{.last_day = "2027-01-02", .first_open_day = "2027-01-03", .end = now}}) == "");
  }
  std::string obligation_of(people::PersonId payee) {
    const wire::Decoded<ledger::Reply> reply(to_ledger(wire::encode_as<ledger::Command>(ledger::CheckUnpaid{{payee}})));
    return std::get<ledger::Unpaid>(*reply).what;
  }
};

TEST_CASE("a settlement books its consignor's advances as payouts, and a run pays only the rest") {
  AdvanceRoom room;
  ledger::RecordAdvance first = AdvanceRoom::cheque(30);
  first.reference = "100234";
  first.date = room.now + -std::chrono::days(2);
  first.recorded_by = "office";
  REQUIRE(room.record(first) == "");
  room.pay_advance(10);
  room.pay_advance(5, kEva);
  REQUIRE(room.record({.person = kJan, .amount = {700, Currency::parse("USD").value()}}) == "");
  room.settle_lot("1");
  REQUIRE(room.due().size() == 1);
  CHECK(room.due().front().balance.minor == 6'000);
  CHECK(room.pending() == Euros{5, 7});
  const ledger::Payment payout = room.payouts_of("winter-S0001").at(0);
  CHECK(payout.method == Method::cheque);
  CHECK(payout.reference == "100234");
  CHECK(payout.time == first.date);
  CHECK(room.books().transfers.at(0).recorded_by == "office");
  room.settle_lot("2");
  CHECK(room.euros_open("winter-S0002") == 100);
}

TEST_CASE("advances above the settlement leave the consignor owing") {
  AdvanceRoom room;
  room.pay_advance(120);
  room.pay_advance(10);
  room.settle_lot("1");
  CHECK(room.euros_open("winter-S0001") == -30);
  CHECK(room.pending().empty());
}

TEST_CASE("money that was advanced does not also pay the consignor's own invoice") {
  AdvanceRoom room;
  room.pay_advance(70);
  room.trade("1", "person:2", "person:1");
  room.settle_lot("2");
  CHECK(room.euros_open("winter-0001") == 70);
}

TEST_CASE("an invalid advance is refused, and stores nothing") {
  AdvanceRoom room;
  const auto refusal_of = [&room](const std::function<void(ledger::RecordAdvance&)>& spoil) {
    ledger::RecordAdvance command = AdvanceRoom::cheque(30);
    spoil(command);
    return room.record(command);
  };
  CHECK(refusal_of([](auto& one) { one.person = 0; }) == "party_required");
  CHECK(refusal_of([](auto& one) { one.amount.minor = 0; }) == "amount_invalid");
  CHECK(refusal_of([](auto& one) { one.amount.minor = kMaxAmount + 1; }) == "amount_invalid");
  CHECK(refusal_of([](auto& one) { one.method = Method::offset; }) == "payment_method_invalid");
  CHECK(refusal_of([](auto& one) { one.reference = "a\nb"; }) == "payment_reference_invalid");
  CHECK(refusal_of([&](auto& one) { one.date = room.now + std::chrono::days(1); }) == "payment_date_invalid");
  CHECK(refusal_of([&](auto& one) { one.date = room.now + -std::chrono::days(400); }) == "payment_date_invalid");
  room.close_through_now();
  CHECK(refusal_of([&](auto& one) { one.date = room.now + -std::chrono::days(1); }) == "period_closed");
  CHECK(room.pending().empty());

  CHECK(refusal_of([](auto& one) { one.reference = "7"; }) == "");
  CHECK(refusal_of([](auto& one) { one.reference = "7"; }) == "payment_reference_reused");
  for (Amount euros = 1; euros < 32; ++euros) room.pay_advance(euros);
  CHECK(room.record(AdvanceRoom::cheque(99)) == "too_many_advances");
}

TEST_CASE("a consignor with an unpaid settlement gets a payout instead of an advance") {
  AdvanceRoom room;
  room.settle_lot("1");
  CHECK(room.record(AdvanceRoom::cheque(30)) == "settlement_open");
  room.type("winter-0001");
  room.type("winter-S0001");
  CHECK(room.record(AdvanceRoom::cheque(30)) == "");
}

TEST_CASE("a repeated advance is a doubt, unless the first was removed") {
  AdvanceRoom room;
  room.pay_advance(30);
  CHECK(room.record(AdvanceRoom::cheque(30)) == "entry_repeated");
  CHECK(room.pending() == Euros{30});
  REQUIRE(room.remove(1) == "");
  CHECK(room.record(AdvanceRoom::cheque(30)) == "");
}

TEST_CASE("the cheque of a deducted advance is a doubt when it is recorded again") {
  AdvanceRoom room;
  ledger::RecordAdvance advance = AdvanceRoom::cheque(100);
  advance.reference = "100234";
  REQUIRE(room.record(advance) == "");
  room.settle_lot("1");
  advance.date = room.now;
  advance.idempotency_key = "second";
  CHECK(room.record(advance) == "entry_repeated");
  CHECK(room.pending().empty());
}

TEST_CASE("the payout of a typed seller is a doubt while an advance waits") {
  AdvanceRoom room;
  room.pay_advance(30);
  room.settle_lot("1", "Jan Roe");
  REQUIRE(room.submit<ledger::Command>(ledger::RecordPayment{.document = "winter-0001"}) == "");
  const ledger::RecordPayment payout{.document = "winter-S0001"};
  CHECK(room.submit<ledger::Command>(payout) == "paid_before");
  REQUIRE(room.remove(1) == "");
  CHECK(room.submit<ledger::Command>(payout) == "");
}

TEST_CASE("only a pending advance can be removed, and its ID is not used again") {
  AdvanceRoom room;
  room.pay_advance(30);
  CHECK(room.obligation_of(kJan) == "the deduction of advance 1");
  CHECK(room.obligation_of(kEva) == "");
  CHECK(room.remove(1) == "");
  CHECK(room.obligation_of(kJan) == "");
  room.pay_advance(20);
  CHECK(room.remove(1) == "unknown_advance");
  room.settle_lot("1");
  CHECK(room.remove(2) == "advance_deducted");
  CHECK(room.euros_open("winter-S0001") == 80);
}

TEST_CASE("an advance from a period that has since been closed is booked on the first open day") {
  AdvanceRoom room;
  room.pay_advance(30);
  room.pass(std::chrono::days(1));
  room.close_through_now();
  const WallTime end = room.now;
  room.pass(std::chrono::days(2));
  room.settle_lot("1");
  CHECK(room.payouts_of("winter-S0001").at(0).time == end + std::chrono::hours(12));
}

TEST_CASE("a reissued settlement deducts an advance once, and a paid one leaves the next advance waiting") {
  AdvanceRoom room;
  room.pay_advance(30);
  room.settle_lot("1");
  const auto reissue = [&room](const std::string& number) {
    room.in_office(ledger::CorrectDocument{.document = number, .reason = "Wrong address"});
    room.bill_and_settle();
    return room.statements().back().document.number;
  };
  const std::string second = reissue("winter-S0001");
  CHECK(room.euros_open("winter-S0001") == 0);
  CHECK(room.euros_open(second) == 70);
  room.type("winter-0001");
  room.type(second);
  room.pay_advance(20);
  CHECK(room.euros_open(reissue(second)) == 0);
  CHECK(room.pending() == Euros{20});
}

TEST_CASE("an advance follows a merge, and is deducted from the other record's unpaid settlement") {
  AdvanceRoom room;
  const people::PersonId twin = room.add_person("Jan Roe");
  const bool is_settled_first = GENERATE(true, false);
  if (is_settled_first) room.settle_lot("1");
  room.pay_advance(30, twin);
  const bool keeps_twin = GENERATE(true, false);
  room.change(keeps_twin ? people::MergePeople{kJan, twin} : people::MergePeople{twin, kJan});
  room.catch_up();
  if (!is_settled_first) {
    CHECK(room.pending(kJan) == Euros{30});
    room.settle_lot("1");
  }
  CHECK(room.euros_open("winter-S0001") == 70);
}

TEST_CASE("a restored ledger deducts the advances of its backup") {
  AdvanceRoom room;
  room.pay_advance(30);
  const auto backup = AdvanceRoom::copy_of(*room.database);
  room.pay_advance(10);
  room.restore_ledger(*backup, 0);
  room.settle_lot("1");
  CHECK(room.euros_open("winter-S0001") == 70);
  CHECK(room.ledger->digest() == room.ledger->count_digest());
}

TEST_CASE("the settlement links an advance to its earlier debit") {
  AdvanceRoom room;
  room.pay_advance(30);
  room.pass(std::chrono::days(20));
  const bool has_name = GENERATE(true, false);
  CHECK(room.import_rows({has_name ? "-30.00,Jan Roe,Cheque" : "-30.00,,Cheque"}) == Texts{"debit open"});
  const bool is_marked = GENERATE(true, false);
  if (is_marked) REQUIRE(room.mark_advance(1, kJan) == "");
  room.settle_lot("1");
  if (!has_name && !is_marked) CHECK(room.book_line({1, "", {"winter-S0001"}}) == "");
  CHECK(room.books().lines.at(0).state == ledger::BankLineState::reconciled);
  CHECK(room.held().empty());
  CHECK(room.euros_open("winter-S0001") == 70);
  const ledger::RecordPayment again{
      .document = "winter-S0001", .amount = 3'000, .method = Method::cheque, .idempotency_key = "again"};
  CHECK(room.submit<ledger::Command>(again) == "already_imported");
}

TEST_CASE("a cheque that is cashed after the settlement is not deducted again") {
  AdvanceRoom room;
  const Amount euros = GENERATE(30, 50, 100);
  room.pay_advance(euros);
  room.settle_lot("1");
  const bool has_next = GENERATE(true, false);
  if (has_next) room.settle_lot("2");
  room.pass(std::chrono::days(GENERATE(3, 60)));
  room.import_rows({std::format("-{}.00,{},Cheque", euros, GENERATE("Jan Roe", ""))});
  if (room.books().lines.at(0).state == ledger::BankLineState::open)
    CHECK(room.book_line({1, "", {has_next ? "winter-S0002" : "winter-S0001"}}) == "");
  CHECK(room.euros_open("winter-S0001") == 100 - euros);
  if (has_next) CHECK(room.euros_open("winter-S0002") == 100);
  CHECK(room.held().empty());
}

}  // namespace
}  // namespace gavel::sale::advances_test
