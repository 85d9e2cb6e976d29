// The shop pays a lot's real owner, whenever staff correct the lot and whatever a restore loses.
#include "common/house/sale/mistakes.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/ledger/statement_lines.hpp"
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {
namespace {

struct HouseWithShopLot : MovingHouse {
  explicit HouseWithShopLot(const std::string& seller = "selma", const std::string& issuer = "The house")
      : MovingHouse(issuer) {
    lot.seller = seller;
    backups.push_back(*winter.sale.snapshot().joined());
    leave_unsold(lot);
    backups.push_back(*winter.sale.snapshot().joined());
    complete(handover::MoveLots{{"1"}, {.price = 1000'00, .lister = "office"}});
    backups.push_back(*winter.sale.snapshot().joined());
  }

  void correct_seller(const std::string& seller) {
    lot.seller = seller;
    winter.done(PutLot{lot, "entered wrongly"});
    run_jobs();
  }
  /// Settles the shop, and returns each open balance with its party.
  std::string payouts() {
    settle_shop();
    repeat_everything();
    REQUIRE(books.digest() == books.count_digest());
    std::string text;
    for (const ledger::Statement& one : shop_documents())
      if (const Amount open = ledger::balance_of(one); open != 0)
        text += one.document.party.key.text() + " gets " + std::to_string(open / 100);
    return text;
  }

  LotTerms lot = lot_from("1", 100);
  std::vector<Bytes> backups;  ///< Without the lot, before its move, and after it.
};

}  // namespace

TEST_CASE("a shop lot keeps its corrected seller and commission when its sale is restored", "[handover]") {
  HouseWithShopLot house;
  const bool sells_first = GENERATE(false, true);
  const std::size_t backup = GENERATE(0U, 1U, 2U);
  if (sells_first) house.buy({1});
  house.lot.billing.commission = Bands{{0, 5'000}};
  house.correct_seller("person:7");
  house.restore(house.winter, house.backups[backup]);
  house.run_jobs();
  if (backup > 0) CHECK(house.winter.sale.book().lot(0).terms() == house.lot);
  if (!sells_first) house.buy({1});
  CHECK(house.payouts() == "person:7 gets 950");
}

TEST_CASE("a restored sale corrects the seller and the tax treatment of a shop lot", "[handover]") {
  HouseWithShopLot house;
  house.correct_seller("miller");
  house.restore(house.winter, house.backups[GENERATE(1U, 2U)]);
  CHECK_THAT(house.winter.refusal(PutLot{house.lot, "too early"}), Catch::Contains("Try again"));
  house.run_jobs();
  CHECK(house.winter.sale.book().lot(0).terms().seller == "miller");
  SECTION("the lot's own treatment") { house.lot.billing.tax_treatment = "standard"; }
  SECTION("the sale's treatment") {
    house.winter.done(SetTerms{MovingHouse::terms_named("winter", "standard"),
                               house.winter.sale.book().record().revision, "wrong tax"});
  }
  house.correct_seller("selma");
  house.buy({1});
  CHECK(house.document("SHOP-0001").document.lines.at(0).treatment.name == "standard");
  CHECK(house.payouts() == "name:winter/selma gets 756");
}

TEST_CASE("a seller who is entered after the shop sold the lot as the house's own is paid", "[handover]") {
  // Without the house's details, the purchase has no invoice at first.
  HouseWithShopLot house("", GENERATE(as<std::string>(), "The house", ""));
  house.buy({1});
  REQUIRE(house.payouts().empty());
  house.correct_seller("person:7");
  CHECK(house.payouts() == "person:7 gets 900");
  CHECK(house.summary().income == 100'00);
  CHECK(house.summary().unsettled == 0);
}

TEST_CASE("a shop settlement is not paid out after its seller was corrected", "[handover]") {
  HouseWithShopLot house;
  house.buy({1});
  house.settle_shop();
  const bool is_own = GENERATE(false, true);
  house.correct_seller(is_own ? "" : "person:7");
  CHECK_THAT(house.to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"SHOP-S0001"})),
             Catch::Contains("was corrected"));
  house.in_office(ledger::CorrectDocument{"SHOP-S0001", {}, 0, "wrong seller"});
  CHECK(house.payouts() == (is_own ? "" : "person:7 gets 900"));
}

TEST_CASE("an open debit for the shop holds its settlement, also after a reissue", "[handover]") {
  HouseWithShopLot house;
  house.buy({1});
  house.settle_shop();
  const ledger::StatementLine debit{
      .key = "a", .day = "2027-01-04", .amount = {-900'00, {}}, .documents = {GENERATE("SHOP-0001", "SHOP-S0001")}};
  house.to_ledger(wire::encode_as<ledger::BankCommand>(ledger::KeepBankLines{{debit}}));
  const Bytes due = wire::encode_as<payouts::Question>(payouts::AskDueSettlements{0, true});
  CHECK_THAT(house.books.query(due), Catch::Contains("SHOP-S0001: bank line 1"));
  house.in_office(ledger::CorrectDocument{"SHOP-S0001", {}, 0, "wrong address"});
  house.settle_shop();
  CHECK_THAT(house.books.query(due), Catch::Contains("SHOP-S0003: bank line 1"));
}

TEST_CASE("a shop lot keeps its own agreed commission when its seller is merged", "[handover]") {
  HouseWithShopLot house("person:8");
  house.in_office(ledger::PutAgreement{{"winter", 0, {7, "person:7"}, {}, Bands{{0, 20'000}}}});
  house.in_office(ledger::PutAgreement{{"winter", 0, {8, "person:8"}, {}, Bands{{0, 5'000}}}});
  house.deliver({ServiceKind::ledger, wire::encode_as<ledger::Command>(ledger::FollowLinks{{0, 1, {{7, {}, {8}}}}})});
  house.buy({1});
  CHECK(house.payouts() == "person:7 gets 950");
}

TEST_CASE("a lot that has moved to another sale is corrected only there", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(handover::MoveLots{{"1"}, {"spring"}});
  LotTerms lot = lot_from("1", 100);
  lot.seller = "person:7";
  CHECK_THAT(house.winter.refusal(PutLot{lot, "wrong seller"}), Catch::Contains("sale spring. Correct it there"));
}

#ifdef GAVEL_MUTANTS
TEST_CASE("a refused shop invoice is issued and settled once it balances", "[handover]") {
  HouseWithShopLot house;
  house.lot.billing.tax_treatment = "standard";
  house.correct_seller("person:7");
  const InjectedBug injected(Mistake::unbalanced_document);
  const std::string key = house.buy({1});
  active_mistake<Mistake> = Mistake::none;
  REQUIRE(house.shop_documents().empty());
  house.run_jobs();
  CHECK(house.payouts() == "person:7 gets 756");
  CHECK(house.books.store().balance_guard().refusals().refusals.empty());
  house.refund(key, 1000'00);
  CHECK(house.payouts().empty());
}
#endif

TEST_CASE("a shop lot that turns out to be the house's own is rebooked as income", "[handover]") {
  HouseWithShopLot house;
  const std::string payment = house.buy({1});
  house.correct_seller("");
  CHECK(house.payouts().empty());
  CHECK(house.summary().income == 1000'00);
  SECTION("the buyer gets a refund") {
    house.refund(payment, 400'00);
    CHECK(house.summary().income == 600'00);
  }
  SECTION("it was consigned after all") {
    house.correct_seller("person:7");
    CHECK(house.payouts() == "person:7 gets 900");
    CHECK(house.summary().income == 100'00);
  }
  CHECK(house.summary().unsettled == 0);
}

}  // namespace gavel::sale
