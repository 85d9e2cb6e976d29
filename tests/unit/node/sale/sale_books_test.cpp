#include "common/house/sale/charges.hpp"
#include "common/house/sale/proof.hpp"
#include "common/house/sale/receipt.hpp"
#include "node/directory/directory_service.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {

TEST_CASE("the premium is charged by bands, and each amount is rounded half up") {
  Terms terms;
  terms.premium = {{0, 25'000}, {100'000, 20'000}};
  terms.tax = 19'000;
  CHECK(charges_for(120'000, Taxed::premium, terms) == Charges{120'000, 29'000, 5'510});
  CHECK(charges_for(120'000, Taxed::both, terms) == Charges{120'000, 29'000, 28'310});
  CHECK(charges_for(31'000, Taxed::premium, terms).tax == 1'473);
  CHECK(charges_for(1, Taxed::premium, terms).premium == 0);
  CHECK(charges_for(2, Taxed::premium, terms).premium == 1);
  terms.premium = {{0, kWhole}};
  terms.tax = kWhole;
  CHECK(charges_for(kMaxAmount, Taxed::both, terms).total() == 4 * kMaxAmount);
}

TEST_CASE("what was paid for a lot that is taken back is owed to its buyer, also after a snapshot") {
  BilledRoom room;
  room.put_up(lot_from("1", 100));
  room.bid("1", "bob", 100);
  room.bid("1", "ann", 200);
  room.pass(1h);
  CHECK(room.refusal(Archive{}) == "cannot archive the sale: some sold lots or corrections are not billed");
  CHECK(room.done(IssueInvoices{}).invoice == 1);
  CHECK(room.done(IssueInvoices{}).invoice == 0);
  const EnterPayment part{1, 15'000, false, Method::bank, "17"};
  room.done(part);
  CHECK(room.refusal(part) ==
        "payment '17' is already recorded on this invoice; use another reference for a new payment");
  CHECK(room.refusal(EnterPayment{1, 5'001, false, Method::cash, {}}) ==
        "the payment exceeds the balance due of 50.00 EUR");
  CHECK(room.refusal(Pay{1, "bob"}) == "the invoice does not belong to 'bob'; check the invoice number");
  room.done(VoidBid{"1", 2, "not of age"});
  const auto stale = room.question<Invoices>(AskInvoices{}).invoices.at(0);
  CHECK(room.refusal(Pay{1, stale.bidder}).ends_with("pay after the auction house has corrected it"));
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  room.done(IssueInvoices{"bob"});
  const auto all = room.question<Invoices>(AskInvoices{}).invoices;
  REQUIRE(all.size() == 3);
  CHECK(open_of(all[0]) == -15'000);
  CHECK(all[1].corrects == 1);
  CHECK(open_of(all[2]) == 10'000);
  CHECK(room.question<Invoices>(AskInvoices{"bob"}).invoices.size() == 1);
  room.done(EnterPayment{1, 0, true, Method::bank, {}});
  CHECK(room.refusal(Archive{}) == "cannot archive the sale: invoice winter-0003 is not settled");
  room.done(Archive{true});
  CHECK(room.refusal(VoidBid{"1", 1, "late"}) == "the sale is archived");
}

TEST_CASE("an import shows when its last part has come, whole or not at all") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  auto cheaper = lot_from("01", 50);
  room.done(Import{7, 0, {lot_from("2", 100)}, false, 1, {}});
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  CHECK(room.sale.book().size() == 1);
  const Import last{7, 1, {cheaper}, true, 1, "again"};
  SECTION("whole") {
    room.done(last);
    CHECK(room.sale.book().size() == 2);
    CHECK(room.view("1").price == euros(50));
    return;
  }
  SECTION("not after a bid") { room.maximum("1", "ann", 100); }
  SECTION("not after another one began") { room.done(Import{8, 0, {}, false, 1, {}}); }
  SECTION("not after a correction") { room.done(PutLot{lot_from("1", 70), {}}); }
  room.refusal(last);
  CHECK(room.sale.book().size() == 1);
}

TEST_CASE("a picture is kept as long as a lot shows it") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.picture_hash = hash_of("abcd");
  CHECK(room.refusal(PutLot{lot, {}}) == "lot 1: its picture was not uploaded; upload it again");
  room.refusal(PutPicture{lot.picture_hash, 4, 0, "abce"});
  room.done(PutPicture{lot.picture_hash, 4, 0, "ab"});
  room.done(PutPicture{lot.picture_hash, 4, 2, "cd"});
  room.done(PutLot{lot, {}});
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  CHECK(room.question<Picture>(AskPicture{lot.picture_hash}).bytes == "abcd");
  room.done(PutLot{lot_from("1", 100), {}});
  CHECK(room.sale.book().pictures().empty());
}

TEST_CASE("only staff can read the metadata of a picture that a sale stores") {
  Saleroom room;
  const Bytes picture("\xff\xd8\xff\xe1\0\6Exif\xff\xd9", 12);
  auto lot = lot_from("1", 100);
  lot.picture_hash = hash_of(picture);
  room.done(PutPicture{lot.picture_hash, 12, 0, picture});
  room.done(PutLot{lot, {}});
  const Question asked = AskPicture{lot.picture_hash};
  CHECK(room.question<Picture>(asked).bytes == picture);
  CHECK(room.answer<Picture>(Query{wire::encode_any(asked)}).bytes == "\xff\xd8\xff\xd9");
}

TEST_CASE("bidders are told of what concerns them, and of nothing else") {
  using enum Occasion;
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.pass(570s);
  room.bid("1", "bob", 110);
  room.pass(1h);
  room.done(Intervene{"1", Action::withdraw, {}, "not genuine"});
  const auto told = [&](const char* bidder, std::uint64_t after = 0) {
    std::vector<Occasion> all;
    for (const auto& notice : room.question<Notices>(AskNotices{bidder, after}).notices) all.push_back(notice.occasion);
    return all;
  };
  CHECK(told("ann") == std::vector{outbid, extended, withdrawn});
  CHECK(told("bob") == std::vector{extended, won, withdrawn});
  CHECK(told("", 2) == std::vector{won, withdrawn});
  CHECK(told("cleo").empty());
  CHECK(told("eve").empty());
}

TEST_CASE("no answer depends on a sealed amount, but for who is vouched for") {
  Saleroom low;
  Saleroom high;
  auto lot = lot_from("1", 100);
  lot.kind = Kind::sealed;
  lot.reserve = 30'000;
  low.put_up(lot);
  high.put_up(lot);
  low.bid("1", "ann", 200);
  const Bytes chain = high.bid("1", "ann", 400).chain;
  for (const Question& question :
       std::vector<Question>{AskSale{}, AskLots{}, AskBids{"1"}, AskStory{"1"}, AskMine{"ann"}, AskNotices{},
                             AskBidders{}, AskCatalogue{}, AskBook{"1"}, AskReceipt{"1", 1, "ann", {}}})
    for (const bool house : {false, true}) {
      const Bytes query = wire::encode_any(Question{Query{wire::encode_any(question), kLevel, house}});
      CHECK(low.sale.query(query) == high.sale.query(query));
    }
  CHECK(high.question<SaleView>(AskSale{}).terms.secret.empty());
  CHECK(high.question<Mine>(AskMine{"ann", 0, true}).committed == 40'000);
  REQUIRE(high.sale.restore(*high.sale.snapshot().joined()));
  auto receipt = high.question<Receipt>(AskReceipt{"1", 1, "ann", chain});
  CHECK(is_signed(receipt));
  ++receipt.bid.amount;
  CHECK_FALSE(is_signed(receipt));
}

TEST_CASE("the paddle that was told at the hammer does not go over to another bid from the floor") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  room.done(clerk(Call::next));
  room.bid("1", "", 100);
  room.bid("1", "", 110);
  room.done(clerk(Call::hammer, {}, 0, 2));
  CHECK(room.question<Mine>(AskMine{"bob"}).lots.size() == 1);
  CHECK(room.done(VoidBid{"1", 2, "he only waved"}).lot->state == State::passed);
  CHECK(room.question<Mine>(AskMine{"bob"}).lots.empty());
}

TEST_CASE("a live lot that is bought at once has its buyer, and its proof") {
  Saleroom room;
  for (const char* number : {"1", "2"}) {
    auto lot = lot_from(number, 100);
    lot.buy_now = 50'000;
    room.done(PutLot{lot, {}});
  }
  room.maximum("2", "ann", 600);
  room.done(clerk(Call::next));
  room.bid("1", "", 500);
  CHECK(room.bid("1", "ann", 600).verdict == Verdict::closed);
  room.done(clerk(Call::hammer, {}, 0, 2));
  CHECK(room.lead("1") == Lead{"bob", 500});
  CHECK(room.done(clerk(Call::next)).lot->number == "2");
  CHECK(verify_lot(room.question<Story>(AskStory{"2"}), room.question<Bids>(AskBids{"2"}).bids, winter_sale().steps));
}

TEST_CASE("the clerk undoes back into the lot before, and a buyer on the floor outlasts a reopening") {
  Saleroom room;
  for (const char* number : {"1", "2"}) {
    room.done(PutLot{lot_from(number, 100), {}});
    room.done(clerk(Call::next));
    room.bid(number, "", 100);
    room.done(clerk(Call::going));
    room.done(clerk(Call::hammer, {}, 0, 2));
  }
  SECTION("undo") {
    for (int i = 0; i < 4; ++i) room.done(clerk(Call::undo));
    CHECK(room.view("1").state == State::open);
    CHECK(room.view("2").state == State::planned);
  }
  SECTION("reopen") {
    room.done(Intervene{"1", Action::reopen, room.now + 1min, "a doubt"});
    room.pass(1h);
    CHECK(room.lead("1") == Lead{"bob", 100});
  }
}

TEST_CASE("before a lot opens, nothing tells a bidder what others have left") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  room.maximum("1", "ann", 500);
  room.maximum("1", "bob", 400);
  CHECK(room.question<Mine>(AskMine{"bob"}).committed == 40'000);
  room.done(clerk(Call::next));
  CHECK(room.question<Mine>(AskMine{"bob"}).committed == 0);
}

TEST_CASE("a buyer pays once: a charge gives way to cash, and a payment follows a corrected invoice") {
  auto terms = winter_sale();
  BilledRoom room(terms);
  room.put_up(lot_from("1", 100));
  room.maximum("1", "ann", 500);
  room.bid("1", "bob", 200);
  room.pass(1h);
  terms.premium = {{50'000, 1}};
  CHECK(room.refusal(SetTerms{terms, 0, "more"}) ==
        "cannot raise the buyer's premium: the sale already has bids; you can only lower it");
  room.level = GENERATE(2U, 3U);
  room.done(IssueInvoices{});
  room.done(Pay{1, "ann"});
  room.done(EnterPayment{1, 0, false, Method::cash, {}});
  const Payment charge = room.invoices().at(0).payments.at(0);
  const std::string& key = charge.reference;
  CHECK(charge.state == PaymentState::cancelling);
  room.refusal(Archive{true});
  Events events;
  for (const auto outcome : {PaymentState::made, PaymentState::cancelled})
    room.sale.apply({++room.slot, room.now, {}, {}, room.level}, wire::encode_any(Command{Charged{key, outcome}}),
                    events);
  for (const auto state : {cards::CardState::paid, cards::CardState::cancelled})
    if (room.level >= 3) room.end_card_payment(key, state);
  CHECK_FALSE(is_being_paid(room.invoices().at(0)));
  room.done(VoidBid{"1", 2, "a shill"});
  room.done(IssueInvoices{});
  CHECK(open_of(room.invoices().at(0)) == -11'000);
  CHECK(open_of(room.invoices().at(2)) == 0);
}

TEST_CASE("nodes share sales evenly whatever their slots, and the directory tells nobody their secrets") {
  DirectoryService service;
  Events events;
  const auto tell = [&](const directory::Command& command) {
    return service.apply({}, wire::encode_any(command), events);
  };
  for (std::uint64_t i = 1; i <= 8; ++i)
    tell(directory::RegisterNode{{i}, {1}, "n", {"a", "b", std::to_string(i)}, 1, {}, 1});
  Terms terms = winter_sale();
  for (std::size_t i = 0; i <= directory::kMaxSales; ++i) {
    terms.sale = std::to_string(i);
    CHECK(tell(directory::AddSale{wire::encode(terms)}).find(terms.secret) == Bytes::npos);
  }
  CHECK(service.query(wire::encode_any(directory::Question{directory::AskSales{}})).find(terms.secret) == Bytes::npos);
  const auto seats_of = [&](Uid uid) {
    return std::ranges::count_if(service.state().sales, [uid](const auto& entry) {
      return std::ranges::binary_search(entry.second.members, uid);
    });
  };
  CHECK(service.state().sales.size() == directory::kMaxSales);
  CHECK(seats_of({3}) == 128);
  REQUIRE(service.restore(service.snapshot()));
  tell(directory::DrainNode{{3}, true});
  CHECK(seats_of({3}) == 0);
  tell(directory::SaleArchived{service.state().sales.at("0").group});
  tell(directory::AddSale{wire::encode(terms)});
  CHECK(service.state().sales.contains(terms.sale));
}

}  // namespace gavel::sale
