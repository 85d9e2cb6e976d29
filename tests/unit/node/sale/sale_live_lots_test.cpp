// Timed and live lots in one sale, and a draft's currency.
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

PutLot put_as_live(const std::string& number, std::optional<bool> live) {
  LotTerms lot = lot_from(number, 100);
  lot.live = live;
  return {lot, "another format"};
}

}  // namespace

TEST_CASE("a live lot gets no time from a schedule, a late lot or an older client's edit", "[live lots]") {
  Saleroom room;
  for (const std::string number : {"1", "2", "3"}) room.done(put_as_live(number, number == "2"));
  room.done(Schedule{room.now, room.now + 1h, 1min});
  CHECK(room.view("3").end == room.now + 61min);
  room.done(put_as_live("2", {}));
  room.done(put_as_live("2A", {}));
  room.done(put_as_live("4", true));
  CHECK(room.view("2A").end == room.view("1").end);
  room.bid("1", "ann", 100);
  room.done(Reschedule{.length = 2h, .reason = "longer"});
  CHECK(room.view("1").end == room.now + 2h);
  CHECK(room.view("4").end == WallTime{});
  CHECK(room.done(clerk(Call::next)).lot.value().number == "2");
  CHECK(wire::decode_any<Answer>(room.query(Query{wire::encode_any(Question(AskCatalogue{})), 4, true}), 4));
}

TEST_CASE("a lot changes between timed and live until bidders rely on its closing time", "[live lots]") {
  Saleroom room;
  for (const char* number : {"1", "2"}) room.done(put_as_live(number, {}));
  room.done(Schedule{room.now, room.now + 1h, {}});
  room.bid("1", "ann", 100);
  CHECK(room.ask(put_as_live("1", true)).code == "lot_has_bids");
  room.done(put_as_live("2", true));
  CHECK(room.view("2").state == State::planned);
  CHECK(room.view("2").end == WallTime{});
  room.done(put_as_live("2", false));
  CHECK(room.view("2").end == room.view("1").end);
  room.pass(2h);
  CHECK(SaleService::read(*room.sale.snapshot().joined()));
}

TEST_CASE("from level 5, rescheduling keeps the live lots that a second schedule added", "[live lots]") {
  const auto levels =
      GENERATE(std::pair<Level, Level>{4, 4}, std::pair<Level, Level>{4, 5}, std::pair<Level, Level>{5, 5});
  Saleroom room;
  room.level = levels.first;
  room.put_up(lot_from("1", 100));
  room.done(put_as_live("2", {}));
  room.done(Schedule{});
  room.level = levels.second;
  room.done(Reschedule{.length = 2h});
  CHECK((room.view("2").end == WallTime{}) == (room.level == 5));
}

TEST_CASE("amounts keep their figures when a draft changes its currency", "[live lots]") {
  Saleroom room;
  LotTerms lot = lot_from("1", 100);
  lot.reserve = 150'50;
  room.done(PutLot{lot, {}});
  CHECK(room.ask(SetCurrency{"JPY"}).code == "amount_invalid");
  room.done(SetCurrency{"KWD"});
  CHECK(format(room.view("1").price) == "100.000 KWD");
  CHECK(room.sale.book().lot(0).terms().reserve == 150'500);
  CHECK(SaleService::read(*room.sale.snapshot().joined()));
  room.done(SetCurrency{"EUR"});
  room.put_up(lot);
  room.bid("1", "ann", 100);
  CHECK(room.ask(SetCurrency{"USD"}).code == "currency_fixed");
}

}  // namespace gavel::sale
