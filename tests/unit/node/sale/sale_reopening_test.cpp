// An admin reopens the lots that closed during an outage that the cluster did not see.
#include "common/house/sale/mistakes.hpp"
#include "node/services/records.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale::reopening_test {

using Numbers = std::vector<std::string>;

/// Lots 1 to 4 have closed a minute apart. Ann has won lots 1 and 2, Bob lot 3, and lot 4 is unsold.
struct ClosedSale : BilledRoom {
  explicit ClosedSale(Level at = kLevel) {
    level = at;
    for (const char* number : {"1", "2", "3", "4"}) done(PutLot{lot_from(number, 100), {}});
    done(Schedule{now, first_end, 1min});
    bid("1", "ann", 100);
    bid("2", "bob", 100);
    maximum("2", "ann", 150);
    bid("3", "bob", 100);
    pass(1h);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
  }
  Reopenable preview() const { return question<Reopenable>(AskReopenable{first_end}); }
  ReopenLots all_lots() const { return {first_end, now + 1h, "the network was down"}; }
  Numbers reopen(const ReopenLots& request) {
    done(request);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    Numbers open;
    for (const auto& [number, index] : sale.book().by_number())
      if (view(number).state == State::open) open.push_back(number);
    return open;
  }
  /// Judges by the ledger's invoices, and not by the sale's own marks.
  bool invoiced_lots_are_sold() const {
    for (const Invoice& invoice : invoices())
      for (const InvoiceLine& line : invoice.lines)
        if (view(line.lot).state != State::sold) return false;
    return true;
  }

  WallTime first_end = now + 10min;
};

TEST_CASE_METHOD(ClosedSale, "reopened lots keep their bids, their order and their intervals") {
  const ReopenLots request{first_end + 1min, now + 1h, "the network was down"};
  CHECK(reopen(request) == Numbers{"2", "3", "4"});
  CHECK(view("2").end == now + 1h);
  CHECK(view("4").end == now + 62min);
  CHECK(ask(request).code == "no_lots_left");
  CHECK(bid("2", "cleo", 130).verdict == Verdict::outbid);
  CHECK(question<Reopened>(AskReopened{0, "ann"}).lots.size() == 1);
  CHECK(question<Reopened>(AskReopened{0, "selma"}).lots.empty());
  pass(2h);
  CHECK(lead("2") == Lead{"ann", 140});
  CHECK(std::ranges::count(question<Notices>(AskNotices{"bob"}).notices, Occasion::won, &Notice::occasion) == 2);
  CHECK(question<Reopened>(AskReopened{0, "ann"}).first_end == WallTime{});
}

TEST_CASE_METHOD(ClosedSale, "a late message about reopened lots withdraws only the wins that were lost") {
  reopen(all_lots());
  bid("1", "cleo", 200);
  pass(2h);
  const auto lots = question<Reopened>(AskReopened{0, "ann"}).lots;
  REQUIRE(lots.size() == 1);
  CHECK(lots.front().view.number == "1");
  CHECK(question<Reopened>(AskReopened{0, "stranger"}).lots.empty());
}

TEST_CASE_METHOD(ClosedSale, "invoiced lots are not reopened with the others") {
  done(IssueInvoices{"ann"});
  CHECK(preview().skipped == Numbers{"1", "2"});
  CHECK(reopen(all_lots()) == Numbers{"3", "4"});
  CHECK(invoiced_lots_are_sold());
#ifdef GAVEL_MUTANTS
  const InjectedBug injected(Mistake::reopens_billed_lots);
  ask(all_lots());
  active_mistake<Mistake> = Mistake::none;
  CHECK_FALSE(invoiced_lots_are_sold());
#endif
}

TEST_CASE_METHOD(ClosedSale, "a lot that was invoiced after a restored backup is not reopened") {
  const Bytes backup = *sale.snapshot().joined();
  done(IssueInvoices{});
  restore_sale(backup, 7);
  CHECK(reopen(all_lots()) == Numbers{"4"});
}

TEST_CASE_METHOD(ClosedSale, "a snapshot keeps a sale's unbilled lots and its outage") {
  done(PutLot{lot_from("5", 100), {}});
  done(Schedule{now, now + 1min, 1min});
  pass(1s);
  now = now + 2min;
  Events pushed;
  sale.on_outage({++slot, now, {}, {}, level}, 2min, pushed);
  REQUIRE(sale.book().lot(4).record().delay != OutageDelay{});
  const Bytes backup = *sale.snapshot().joined();
  REQUIRE(sale.restore(backup));
  CHECK(sale.book().lot(4).record().delay != OutageDelay{});
  CHECK(preview().lots.size() == 4);
  restore_sale(backup, 7);
  CHECK(view("2").state == State::sold);
}

TEST_CASE("lots are reopened together only from level 7, and not if they were sold before it") {
  ClosedSale room(6);
  CHECK(std::holds_alternative<Refused>(room.apply(room.all_lots())));
  room.level = kLevel;
  CHECK(room.reopen(room.all_lots()) == Numbers{"4"});
}

TEST_CASE_METHOD(ClosedSale,
                 "sealed, bought, withdrawn, offered and cancelled lots are not reopened, nor those that staff ended") {
  auto sealed = lot_from("5", 100);
  sealed.kind = Kind::sealed;
  auto bought = lot_from("6", 100);
  bought.buy_now = 20'000;
  for (const LotTerms& lot : {sealed, bought, lot_from("7", 100)}) done(PutLot{lot, {}});
  done(Schedule{now, now + 10min, {}});
  bid("6", "ann", 200);
  done(Intervene{"7", Action::end, {}, "as announced"});
  done(Intervene{"1", Action::withdraw, {}, "not genuine"});
  done(Intervene{"2", Action::offer_next, now + 24h, "unpaid"});
  done(CancelSale{"3", "unpaid"});
  pass(1h);
  CHECK(preview().skipped == Numbers{"2", "3", "5"});
  CHECK(reopen(all_lots()) == Numbers{"4"});
}

TEST_CASE_METHOD(ClosedSale, "only the lots of the preview are reopened") {
  ReopenLots request = all_lots();
  request.through = first_end + 2min;
  request.count = 3;
  SECTION("a lot has closed since") { CHECK(reopen(request) == Numbers{"1", "2", "3"}); }
  SECTION("a colleague has billed a buyer since") {
    done(IssueInvoices{"bob"});
    CHECK(ask(request).code == "edit_conflict");
  }
  SECTION("the ledger has yet to issue the invoices") {
    deliver({ServiceKind::sale, wire::encode_as<Command>(IssueInvoices{})});
    CHECK(ask(request).code == "edit_conflict");
  }
}

TEST_CASE_METHOD(ClosedSale, "lots are reopened only with a reason, a start and a future closing, in a running sale") {
  CHECK(ask(ReopenLots{first_end, now + 1h}).code == "reason_required");
  CHECK(ask(ReopenLots{{}, now + 1h, "down"}).code == "schedule_invalid");
  CHECK(ask(ReopenLots{first_end, now, "down"}).code == "schedule_invalid");
  done(Intervene{{}, Action::pause, {}, "down"});
  CHECK(ask(all_lots()).code == "sale_paused");
}

}  // namespace gavel::sale::reopening_test
