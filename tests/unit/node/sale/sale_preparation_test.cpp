// Staff rearrange a draft and change a schedule.
#include <set>

#include "tests/unit/client/photo/photo_fixtures.hpp"
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {
namespace {

void add_titled_lots(Saleroom& room, std::initializer_list<const char*> numbers) {
  for (const char* number : numbers) {
    LotTerms lot = lot_from(number, 100);
    lot.title = std::string("was ") + number;
    room.done(PutLot{lot, {}});
  }
}

/// Reads the catalogue from a snapshot, which also checks every lot's proof.
std::string stored_titles(const Saleroom& room) {
  const auto copy = SaleService::read(*room.sale.snapshot().joined());
  if (!copy) return copy.error().message;
  std::string titles;
  for (const auto& [number, index] : copy->book().by_number())
    titles += number + " " + copy->book().lot(index).terms().title + "; ";
  return titles;
}

EditLots renumbering(std::string lot, std::string to) {
  return {.renumber = {NewLotNumber{std::move(lot), std::move(to)}}};
}

}  // namespace

TEST_CASE("a command with a lot's ID reaches only that lot, and level 4 refuses the ID", "[preparation]") {
  Saleroom room;
  add_titled_lots(room, {"1", "2"});
  const std::string id = room.question<Catalogue>(AskCatalogue{"1", true}).ids.at(0);
  room.done(EditLots{{}, {NewLotNumber{"1", "2"}, NewLotNumber{"2", "1"}}});
  const auto bid = [&id](const char* lot) {
    return Bid{.lot = lot, .bidder = "ann", .amount = euros(300), .maximum = true, .lot_id = id};
  };
  const auto result = [&id](const char* lot) { return EnterResults{{{lot, 1, euros(300).minor, id}}, "on paper"}; };
  const SetPhotos photos{.lot = "2", .seen = std::vector<PhotoRef>{}};
  for (const Command& command : std::vector<Command>{bid("2"), result("2"), photos}) {
    CHECK(wire::decode_any<Command>(wire::encode_any(command), 5));
    CHECK_FALSE(wire::decode_any<Command>(wire::encode_any(command), 4));
  }
  CHECK(room.ask(result("1")).code == "edit_conflict");
  CHECK(room.ask(bid("1")).code == "edit_conflict");
  CHECK(std::get<BidReply>(room.apply(bid("2"))).verdict == Verdict::accepted);
  room.done(result("2"));
  CHECK(room.view("1").state == State::planned);
  CHECK(room.view("2").state == State::sold);
}

TEST_CASE("lots keep their photographs and bids when others are deleted or swap numbers", "[preparation]") {
  Saleroom room;
  add_titled_lots(room, {"1", "2", "3", "4"});
  const Photos photos{photo_named("front")};
  room.done(SetPhotos{"3", photos, true, {}, receipts_for(photos, room.now + 1min)});
  room.done(Schedule{room.now + 1h, room.now + 2h, 1min});
  room.maximum("4", "ann", 300);
  CHECK(room.ask(EditLots{.remove = {"1", "4"}}).code == "lot_has_bids");
  CHECK(room.ask(renumbering("2", "03")).code == "lot_number_repeated");
  CHECK(room.ask(renumbering("2", "")).code == "lot_number_invalid");
  CHECK(room.ask(EditLots{.remove = {"1"}, .edition = 0}).code == "edit_conflict");
  room.done(EditLots{{"1"}, {NewLotNumber{"2", "3"}, NewLotNumber{"3", "2"}}});
  CHECK(stored_titles(room) == "2 was 3; 3 was 2; 4 was 4; ");
  CHECK(room.question<Catalogue>(AskCatalogue{"2", true}).lots.at(0).photos == photos);
  CHECK(room.view("2").end < room.view("3").end);
  const Mine mine = room.question<Mine>(AskMine{"ann"});
  CHECK(mine.lots.at(0).title == "was 4");
  CHECK(mine.committed == euros(300).minor);
  room.pass(1h);
  CHECK(room.bid("2", "bob", 100).verdict == Verdict::accepted);
  room.pass(2h);
  CHECK(room.view("2").state == State::sold);
  CHECK(stored_titles(room) == "2 was 3; 3 was 2; 4 was 4; ");
  CHECK(room.ask(EditLots{.remove = {"3"}}).code == "sale_has_bids");
}

TEST_CASE("a recall finds a moved lot under its new number, and a deleted lot frees its number", "[preparation]") {
  MovingHouse house;
  add_titled_lots(house.winter, {"1", "2"});
  REQUIRE(house.tell(handover::MoveLots{{"1", "2"}, {"spring"}}).empty());
  CHECK(house.winter.ask(EditLots{.remove = {"2"}}).code == "edit_conflict");
  house.run_jobs();
  house.spring.done(EditLots{.renumber = {NewLotNumber{"1", "2"}, NewLotNumber{"2", "1"}}});
  house.complete(handover::RecallLot{"1"});
  CHECK(house.spring.view("2").state == State::withdrawn);
  CHECK(house.spring.view("1").state == State::planned);
  house.winter.done(EditLots{{"2"}, {NewLotNumber{"1", "2"}}});
  house.repeat_everything();
  CHECK(stored_titles(house.winter) == "2 was 1; ");
  CHECK_THAT(house.tell(handover::RecallLot{"2"}), Catch::Contains("has not left"));
}

TEST_CASE("a draft that is restored with its old numbers gives up the lot that has moved", "[preparation]") {
  MovingHouse house;
  add_titled_lots(house.winter, {"1", "2", "3"});
  house.complete(handover::MoveLots{{"1"}, {"spring", "9"}});
  const Bytes backup = *house.winter.sale.snapshot().joined();
  const std::string number = GENERATE("1", "2", "7");  // That of a moved lot, of a planned lot, and of no lot.
  house.winter.done(EditLots{{"1"}, {NewLotNumber{"2", "5"}, NewLotNumber{"3", number}}});
  house.complete(handover::MoveLots{{number}, {"spring"}});
  house.restore(house.winter, backup);
  house.run_jobs();
  const auto for_sale = [&house] {
    std::set<std::string> titles;
    for (const LotEntry& lot : house.winter.question<Catalogue>(AskCatalogue{}).lots)
      if (lot.view.state == State::planned) titles.insert(lot.terms.title);
    return titles;
  };
  CHECK(for_sale() == std::set<std::string>{"was 2"});
  house.complete(handover::RecallLot{number});
  CHECK(for_sale() == std::set<std::string>{"was 2", "was 3"});
  CHECK(house.spring.view(number).state == State::withdrawn);
  CHECK_THAT(stored_titles(house.winter), Catch::Contains(number + " was 3"));
}

TEST_CASE("an open lot without bids moves to another sale, and opens again if it is recalled", "[preparation]") {
  MovingHouse house;
  house.winter.put_up(lot_from("1", 100));
  house.complete(handover::MoveLots{{"1"}, {"spring"}});
  CHECK(house.winter.bid("1", "ann", 100).verdict == Verdict::withdrawn);
  CHECK(house.spring.view("1").state == State::planned);
  house.complete(handover::RecallLot{"1"});
  CHECK(house.winter.bid("1", "ann", 100).verdict == Verdict::accepted);
}

TEST_CASE("a sale without bids can get any other date, even after its time has run out", "[preparation]") {
  Saleroom room;
  add_titled_lots(room, {"1", "2"});
  room.done(Schedule{{}, {}, 1h, 1h});
  room.pass(90min);
  room.done(Reschedule{room.now + 1min, room.now + 5min});
  CHECK(room.bid("2", "ann", 100).verdict == Verdict::not_open);
  room.pass(1min);
  CHECK(room.bid("1", "ann", 100).verdict == Verdict::accepted);
  room.pass(4min);
  CHECK(room.view("1").state == State::sold);
  CHECK(room.view("2").state == State::passed);
  CHECK(stored_titles(room) == "1 was 1; 2 was 2; ");
}

TEST_CASE("a sale with bids only closes later, and its bidders get a notice", "[preparation]") {
  Saleroom room;
  add_titled_lots(room, {"1", "2"});
  room.done(Schedule{{}, {}, 1h, 1h});
  room.bid("1", "ann", 100);
  CHECK_THAT(room.refusal(Reschedule{.length = 90min, .reason = "storm"}),
             Catch::Contains("lot 2 cannot close earlier"));
  CHECK(room.ask(Reschedule{.reason = "storm"}).code == "sale_has_bids");
  CHECK(room.ask(Reschedule{.length = 3h}).code == "reason_required");
  room.done(Reschedule{.length = 3h, .reason = "storm"});
  CHECK(room.question<Notices>(AskNotices{"ann"}).notices.at(0).end == room.now + 3h);
  room.pass(179min);
  CHECK(room.view("1").state == State::open);
  room.pass(1min);
  CHECK(room.view("1").state == State::sold);
  CHECK(stored_titles(room) == "1 was 1; 2 was 2; ");
}

TEST_CASE("a late lot opens soon and closes with the lot before it, but not at level 3", "[preparation]") {
  Saleroom room;
  room.level = GENERATE(Level{3}, kLevel);
  add_titled_lots(room, {"1", "2"});
  room.done(Schedule{{}, {}, 1h, 1h});
  add_titled_lots(room, {"1A", "3"});
  CHECK(room.view("3").state == State::planned);
  room.pass(kLateLotDelay);
  const bool joins = has(room.level, Feature::sale_preparation);
  CHECK(room.view("3").state == (joins ? State::open : State::planned));
  CHECK(room.view("1A").end == (joins ? room.view("1").end : WallTime{}));
  CHECK(room.view("3").end == (joins ? room.view("2").end : WallTime{}));
}

TEST_CASE("a restored draft recognizes a lot that was renumbered, edited and moved", "[preparation]") {
  MovingHouse house;
  Saleroom& room = house.winter;
  add_titled_lots(room, {"1", "2"});
  room.done(Schedule{room.now, room.now + 1h, {}});
  const Bytes backup = *room.sale.snapshot().joined();
  room.done(EditLots{{}, {NewLotNumber{"1", "2"}, NewLotNumber{"2", "1"}}});
  room.done(PutLot{lot_from("1", 100), "a better title"});
  house.complete(handover::MoveLots{{"1"}, {"spring"}});
  house.restore(room, backup);
  SECTION("the lot gets its new number, even if it has closed") {
    room.pass(GENERATE(0h, 2h));
    house.run_jobs();
    CHECK(stored_titles(room) == "1 was 2; 2 was 1; ");
    CHECK_THAT(why_gone(room.sale.book(), "1"), Catch::Contains("has moved"));
    CHECK(room.view("2").state != State::withdrawn);
  }
  SECTION("after a bid, the lot is withdrawn under its old number") {
    REQUIRE(room.bid("1", "ann", 100).verdict == Verdict::accepted);
    house.run_jobs();
    CHECK(room.view("2").state == State::withdrawn);
    CHECK(room.lead("1") == Lead{"ann", 100});
  }
}

TEST_CASE("a restored draft keeps a lot whose number a later lot has moved under", "[preparation]") {
  MovingHouse house;
  add_titled_lots(house.winter, {"1"});
  const Bytes backup = *house.winter.sale.snapshot().joined();
  house.winter.done(renumbering("1", "2"));
  house.winter.done(PutLot{lot_from("1", 100), {}});
  house.complete(handover::MoveLots{{"1"}, {"spring"}});
  house.restore(house.winter, backup);
  house.run_jobs();
  CHECK(house.winter.view("1").state == State::planned);
  CHECK(house.spring.view("1").state == State::planned);
}

}  // namespace gavel::sale
