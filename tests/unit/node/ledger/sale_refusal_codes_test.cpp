// Refusals have stable codes, which leave no trace below their feature level.
#include "common/wire/services/refusals.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

constexpr Level kLevelWithoutCodes = level_of(Feature::refusal_codes) - 1;

Bytes reply_to_payment(BilledRoom& room, ledger::RecordPayment payment) {
  payment.document = "winter-0001";
  return room.to_ledger(wire::encode_as<ledger::Command>(payment), SessionId{7});
}

}  // namespace

TEST_CASE("refusal codes: each reason to refuse a payment has its own code") {
  BilledRoom room;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  const auto code_of = [&room](const ledger::RecordPayment& payment) {
    return wire::refusal_code_in(reply_to_payment(room, payment));
  };
  CHECK(code_of({.amount = 1000, .reference = "r1"}).empty());
  CHECK(code_of({.amount = 1000, .reference = "r1"}) == "payment_reference_reused");
  CHECK(code_of({.amount = 999'900}) == "payment_exceeds_balance");
  CHECK(code_of({.amount = -5}) == "amount_invalid");
  CHECK(code_of({.refund = true}) == "not_overpaid");
  // The sale passes these commands to the ledger, and repeats the ledger's code.
  CHECK(room.ask(EnterPayment{1, 999'900, false, Method::bank, {}}).code == "payment_exceeds_balance");
  CHECK(room.ask(Archive{}).code == "sale_not_settled");
}

TEST_CASE("refusal codes: an older group neither sends nor stores a code") {
  BilledRoom room;
  room.level = kLevelWithoutCodes;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  CHECK(reply_to_payment(room, {.refund = true}) ==
        wire::encode_as<ledger::Reply>(ledger::Refused{"the invoice is not overpaid; specify the amount to refund"}));
  CHECK(room.deliver({ServiceKind::sale, wire::encode_as<Command>(clerk(Call::undo))}) ==
        wire::encode_as<Reply>(Done{Verdict::refused, "there is nothing to undo", {}}));

  const Done relayed = room.ask(EnterPayment{1, 0, true, Method::bank, {}});
  CHECK(relayed.verdict == Verdict::refused);
  CHECK(relayed.code.empty());
  const auto stored = room.ledger->store().results().sale("winter").value().outcome;
  CHECK(stored.refusal == relayed.message);
  CHECK(stored.code.empty());
}

TEST_CASE("refusal codes: a client recognizes a lowered maximum bid") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  const auto code_of = [](const BidReply& reply) { return wire::refusal_code_in(wire::encode_as<Reply>(reply)); };
  CHECK(code_of(room.maximum("1", "ann", 500)).empty());
  const BidReply lowered = room.maximum("1", "ann", 400);
  CHECK(code_of(lowered) == "maximum_not_raised");
  CHECK(code_of(room.bid("2", "bob", 200)) == "unknown_lot");
  const BidReply outbid = room.bid("1", "bob", 200);
  CHECK(outbid.verdict == Verdict::outbid);
  CHECK(code_of(outbid).empty());
}

TEST_CASE("refusal codes: a truncated reply has no code and stays unchanged") {
  const Bytes whole = wire::encode_as<Reply>(refused("lot_ended"_code, "the lot has ended"));
  REQUIRE(wire::refusal_code_in(whole) == "lot_ended");
  for (std::size_t size = 0; size < whole.size(); ++size) {
    Bytes part = whole.substr(0, size);
    CHECK(wire::refusal_code_in(part).empty());
    wire::fit_refusal_to_level(part, kLevelWithoutCodes);
    CHECK(part == whole.substr(0, size));
  }
}

}  // namespace gavel::sale
