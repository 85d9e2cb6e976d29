// The doubts that staff tasks raise themselves.
#include <catch2/catch.hpp>

#include "client/house/staff/bank_import.hpp"
#include "client/house/staff/open_work.hpp"
#include "client/house/staff/paddle_raise.hpp"
#include "client/house/staff/standing_terms.hpp"

namespace gavel::staff::task_doubts_test {
namespace {

Money in_euros(sale::Amount minor) { return {minor, Currency::parse("EUR").value()}; }

sale::Bands flat_percent(sale::Rate percent) { return {{.rate = percent * sale::kWhole / 100}}; }

/// The sale charges 10%. Person 7 has sold the lots 1 and 2, and person 8 the lot 3.
struct SoldLots {
  SoldLots() {
    for (const std::uint64_t person : {7U, 7U, 8U})
      books.results.push_back({.lot = std::to_string(books.results.size() + 1),
                               .state = sale::State::sold,
                               .hammer = 100'000,
                               .consignor = {.person = person, .account = "person:" + std::to_string(person)}});
  }
  std::string message_for(const std::vector<ledger::StandingTerms>& wanted) const {
    return commission_change_in(books, {wanted}).value_or(CommissionChange()).doubt.message;
  }

  ledger::Books books{.terms = {.sale = "winter", .currency = in_euros(0).currency, .commission = flat_percent(10)}};
};

}  // namespace

TEST_CASE_METHOD(SoldLots, "a new commission names the sold lots, and offers an agreement that keeps the old one") {
  const CommissionChange change = commission_change_in(books, {{{7, flat_percent(20)}}}).value_or(CommissionChange());
  CHECK(change.doubt.code == "new_commission");
  CHECK(change.doubt.otherwise.starts_with("old_commission:"));
  CHECK(change.doubt.facts == std::vector<std::string>{"winter", "10%", "20%", "1, 2"});
  REQUIRE(change.agreements.size() == 1);
  CHECK(change.agreements[0].agreement.commission == flat_percent(10));
  books.agreements.push_back(change.agreements[0].agreement);
  CHECK(message_for({{7, flat_percent(20)}}).empty());
}

TEST_CASE_METHOD(SoldLots, "one doubt covers all consignors of a sale, and a removed commission too") {
  books.standing.push_back({.party = books.results[2].consignor, .commission = sale::Bands()});
  CHECK(message_for({{7, flat_percent(20)}, {8}}).ends_with(": 1, 2 (10% → 20%), 3 (0% → 10%)"));
  CHECK(message_for({{7}}).empty());
}

TEST_CASE_METHOD(SoldLots, "a lot that keeps its commission raises no doubt") {
  CHECK(message_for({{8, flat_percent(10)}}).empty());
  CHECK(message_for({{8, sale::Bands{flat_percent(20)[0], {.from = 500}}, "USD"}}).empty());
  REQUIRE(!message_for({{8, flat_percent(20)}}).empty());
  ledger::LotResult& lot = books.results[2];
  SECTION("with its own commission") { lot.billing.commission = flat_percent(5); }
  SECTION("not yet sold") { lot.state = sale::State::planned; }
  SECTION("settled") {
    books.statements.push_back(
        {{.kind = ledger::DocumentKind::settlement, .party = lot.consignor, .lines = {{.lot = lot.lot}}}});
  }
  CHECK(message_for({{8, flat_percent(20)}}).empty());
}

TEST_CASE("a pledge is unusual from ten times the highest price, fair value or pledge") {
  std::vector<sale::LotEntry> lots(1);
  std::vector<ledger::Pledge> earlier(1);
  CHECK(pledge_doubts(in_euros(1'000'000), lots, earlier).empty());
  SECTION("price") { lots[0].view.price = in_euros(500); }
  SECTION("fair value") { lots[0].terms.fair_value = 500; }
  SECTION("pledge") { earlier[0].amount = 500; }
  CHECK(pledge_doubts(in_euros(4'999), lots, earlier).empty());
  CHECK(pledge_doubts(in_euros(5'000), lots, earlier).at(0).code == "unusual_amount");
}

TEST_CASE("only balances that contradict a statement's lines raise a doubt") {
  const auto doubts_with = [](const std::string& last_balance) {
    const bank::StatementFile file = bank::read_statement_file(
        "Date,Amount,Text,Balance\n2026-12-01,5.00,Vase,105.00\n2026-12-02,7.00,Bowl,112.00\n2026-12-03,9.00,Lamp," +
            last_balance + '\n',
        {"EUR"});
    REQUIRE(file.lines.size() == 3);
    return balance_doubts(file);
  };
  CHECK(doubts_with("121.00").empty());
  const wire::Doubts doubts = doubts_with("101.00");
  REQUIRE(doubts.size() == 1);
  CHECK(doubts[0].code == "balances_disagree");
  CHECK(doubts[0].facts == std::vector<std::string>{"20.00 EUR", "100.00 EUR", "101.00 EUR"});
  CHECK(balance_doubts(bank::read_statement_file("Date,Amount\n2026-12-01,5.00\n", {"EUR"})).empty());
}

TEST_CASE("the answer about a sale that cannot be read does not depend on the error's text") {
  const wire::Doubts first = open_work_doubts({.uninvoiced = {{.sale = "winter", .problem = "no leader"}}});
  CHECK(first.at(0).code == "open_work");
  CHECK(first == open_work_doubts({.uninvoiced = {{.sale = "winter", .problem = "timed out"}}}));
  CHECK(open_work_doubts({}).empty());
}

}  // namespace gavel::staff::task_doubts_test
