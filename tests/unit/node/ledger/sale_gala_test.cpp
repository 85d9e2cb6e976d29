// A gala's corrections: ending the silent lots, donors who bid, and cancelled pledges.
#include "common/house/ledger/totals.hpp"
#include "common/wire/services/refusals.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale::gala_test {
namespace {

constexpr Paddle kAnn = 1;
constexpr Paddle kSelma = 4;

LotTerms gift(const std::string& number, bool live = false) {
  LotTerms lot = lot_from(number, 100);
  lot.billing.ownership = Ownership::donated;
  lot.live = live;
  return lot;
}

PutLot as_consigned(const std::string& number) { return {lot_from(number, 100), "a mistake"}; }

Intervene end_timed() { return {{}, Action::end, {}, "dinner", {}, true}; }

/// Selma has given the silent lot 1, and the live lots 2 and 3.
struct GalaRoom : BilledRoom {
  GalaRoom() {
    for (const std::string number : {"1", "2", "3"}) done(PutLot{gift(number, number != "1"), {}});
    done(Schedule{now, now + 1h, {}});
  }
  /// Returns the code of the refusal, if any.
  std::string in_office(const ledger::OfficeCommand& command) {
    std::string code = wire::refusal_code_in(to_ledger(wire::encode_any(command)));
    REQUIRE(ledger->digest() == ledger->count_digest());
    return code;
  }
  void pledge(Amount amount) { REQUIRE(in_office(ledger::AddPledge{"winter", kAnn, {0, "ann"}, amount}).empty()); }
  std::string cancel(std::uint64_t id) { return in_office(ledger::CancelPledge{"winter", id, "wrong paddle"}); }
  /// Bills again, and returns what is open.
  Amount owed() {
    done(IssueInvoices{});
    Amount sum = 0;
    for (const ledger::Statement& one : statements()) sum += ledger::balance_of(one);
    return sum;
  }
};

TEST_CASE("ending the timed lots leaves the live lots, the desk and a pause as they are", "[gala]") {
  GalaRoom room;
  room.bid("1", "ann", 100);
  room.maximum("3", "bob", 200);
  room.done(clerk(Call::next));
  room.done(Intervene{{}, Action::pause, {}, "a speech"});
  room.done(end_timed());
  CHECK(room.view("1").state == State::sold);
  CHECK(room.view("2").state == State::open);
  CHECK(room.view("3").state == State::planned);
  CHECK(room.sale.book().is_paused());
  CHECK(room.ask(end_timed()).code == "no_lots_left");
  CHECK(room.question<Catalogue>(AskCatalogue{}).timed == std::vector<std::string>{"1"});
  CHECK(wire::decode_any<Answer>(room.query(Query{wire::encode_any(Question(AskCatalogue{})), 5, true}), 5));

  room.done(Intervene{{}, Action::resume, {}, "over"});
  room.done(clerk(Call::pass));
  room.done(Intervene{{}, Action::end, {}, "the hall closes"});
  CHECK(room.view("3").state == State::passed);
}

TEST_CASE("a request to end the timed lots never does anything else", "[gala]") {
  GalaRoom room;
  Intervene command = end_timed();
  command.action = Action::pause;
  CHECK(room.ask(command).code == "malformed");
  command = end_timed();
  command.lot = "1";
  CHECK(room.ask(command).code == "malformed");
  room.level = 5;
  CHECK(std::holds_alternative<Refused>(room.apply(end_timed())));
  CHECK(room.view("1").state == State::open);
}

TEST_CASE("from level 6, a donor can bid on their gift, which then stays donated", "[gala]") {
  GalaRoom room;
  room.level = 5;
  CHECK(room.bid("1", "selma", 100).verdict == Verdict::own_item);
  room.level = 6;
  CHECK(room.bid("1", "selma", 100).verdict == Verdict::accepted);
  room.bid("1", "ann", 110);
  CHECK(room.ask(as_consigned("1")).code == "seller_has_bid");
  room.done(VoidBid{"1", 1, "the lot is no gift"});
  room.done(as_consigned("1"));
  CHECK(room.bid("1", "selma", 120).verdict == Verdict::own_item);
}

TEST_CASE("a gift that its donor has bought without a bid of their own stays donated", "[gala]") {
  GalaRoom room;
  room.done(clerk(Call::next));
  room.bid("2", "", 100);
  room.done(clerk(Call::hammer, "2", 0, kSelma));
  room.done(EnterResults{{{"3", kSelma, 100'00}}, "the sheet"});
  CHECK(room.ask(as_consigned("2")).code == "seller_has_bid");
  CHECK(room.ask(as_consigned("3")).code == "seller_has_bid");
  room.done(Intervene{"2", Action::reopen, {}, "a late hand"});
  CHECK(room.ask(as_consigned("2")).code == "seller_has_bid");
  room.done(EnterResults{{{"3", kAnn, 100'00}}, "wrong paddle", true});
  room.done(as_consigned("3"));
}

TEST_CASE("a reissue keeps a guest's pledges, except the cancelled one", "[gala]") {
  GalaRoom room;
  room.pledge(500'00);
  room.pledge(50'00);
  CHECK(room.owed() == 550'00);
  CHECK(room.cancel(1).empty());
  CHECK(room.statements().back().document.reason == "wrong paddle");
  CHECK(room.owed() == 50'00);
  CHECK(room.cancel(1) == "unknown_line");
  CHECK(room.in_office(ledger::CorrectDocument{"winter-0001", {}, 0, "wrong address"}).empty());
  CHECK(room.owed() == 50'00);
  CHECK(ledger::total_of(room.statements().back().document) == 50'00);
}

TEST_CASE("a pledge can be cancelled in every state", "[gala]") {
  GalaRoom room;
  room.pledge(500'00);
  Amount left = 0;
  SECTION("before the ledger knows the sale") {}
  SECTION("after its invoice was credited") {
    room.owed();
    room.in_office(ledger::CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  }
  SECTION("after an allowance") {
    room.owed();
    room.in_office(ledger::CorrectDocument{"winter-0001", {}, 100'00, "less"});
  }
  SECTION("after it was removed from the charges") {
    room.owed();
    room.in_office(ledger::RemoveExtra{"winter", 1});
  }
  SECTION("after it was paid") {
    room.owed();
    room.to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"winter-0001"}));
    left = -500'00;
  }
  CHECK(room.cancel(1).empty());
  CHECK(room.owed() == left);
}

TEST_CASE("cancelling a pledge needs level 6 and a reason, and removes no other charge", "[gala]") {
  GalaRoom room;
  room.pledge(500'00);
  room.in_office(ledger::AddExtra{{0, "winter", kAnn, {0, "ann"}, ledger::LineKind::shipping, {}, 10'00}});
  CHECK(room.cancel(2) == "unknown_line");
  CHECK(room.in_office(ledger::CancelPledge{"winter", 1}) == "reason_required");
  room.level = 5;
  CHECK(room.cancel(1) == "malformed");
  CHECK(room.owed() == 510'00);
}

}  // namespace
}  // namespace gavel::sale::gala_test
