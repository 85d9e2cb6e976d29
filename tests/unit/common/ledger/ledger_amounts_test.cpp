// Tax, invoices, settlements and the journal as arithmetic, without a service.
#include <catch2/catch.hpp>

#include "client/house/office/books/booking_days.hpp"
#include "client/house/office/books/tax_tables.hpp"
#include "client/print/zones.hpp"
#include "common/base/random.hpp"
#include "common/house/ledger/books.hpp"
#include "common/house/ledger/checks.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/lines.hpp"
#include "common/house/ledger/parties.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/pickup.hpp"
#include "common/house/ledger/released.hpp"
#include "common/house/ledger/shop_documents.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"

namespace gavel::ledger {
namespace {

using Catch::Contains;
constexpr WallTime kToday{1'767'297'600'000'000};

/// A sale with a premium of 25 % and a commission of 15 %, and a stand-in for the ledger's storage.
struct House : Books {
  explicit House(const char* country = "de", const char* treatment = "standard") {
    settings.tax = office::example_tax_table(country).value_or(TaxTable());
    terms = {.sale = "winter", .premium = {{0, 25'000}}, .commission = {{0, 15'000}}, .tax_treatment = treatment};
  }

  LotResult& sell(Amount hammer, const char* treatment = "", Paddle paddle = 1) {
    return results.emplace_back(LotResult{.lot = std::to_string(results.size() + 1),
                                          .state = sale::State::sold,
                                          .hammer = hammer,
                                          .paddle = paddle,
                                          .buyer = {.account = "buyer" + std::to_string(paddle)},
                                          .consignor = {.account = "sue"},
                                          .billing = {.tax_treatment = treatment}});
  }
  void add_extra(LineKind kind, Amount amount, Paddle paddle = 1) {
    extras.push_back(
        {extras.size() + 1, "winter", paddle, {.account = paddle == 0 ? "sue" : "buyer1"}, kind, "", amount});
  }
  void set_status(const char* status) {
    agreements = {{.paddle = 1, .party = {.account = "buyer1"}, .tax_status = status}};
  }

  /// Returns the totals of the documents.
  std::vector<Amount> store(const std::vector<Document>& drafts) {
    std::vector<Amount> totals;
    for (Document document : drafts) {
      document.id = statements.size() + 1;
      document.number = "D" + std::to_string(document.id);
      totals.push_back(total_of(document));
      if (document.corrects != 0) statements[document.corrects - 1].credited -= totals.back();
      statements.push_back({std::move(document)});
    }
    store(offsets_due(statements, kToday));
    return totals;
  }
  void store(const std::vector<Payment>& payments) {
    for (const Payment& payment : payments) statements[payment.document - 1].payments.push_back(payment);
  }
  std::vector<Amount> bill(Paddle only = 0) { return store(invoices_due(*this, only, kToday).value()); }
  std::vector<Amount> settle(const SettleOptions& options = {}) {
    return store(settlements_due(*this, options, kToday).value());
  }
  std::vector<Amount> credit(DocumentId id, std::vector<std::string> lots = {}, Amount amount = 0) {
    return store({correction_of(*this, id, {std::move(lots), amount, "a reason"}, kToday).value()});
  }
  /// Returns the refusal, if any.
  std::string pay(DocumentId id, const PaymentEntry& entry = {}) {
    const auto payment = payment_for(statements[id - 1], entry, kToday);
    if (payment) store({*payment});
    return payment ? "" : payment.error().message;
  }
  const Document& last() const { return statements.back().document; }
  Amount balance(DocumentId id) const { return balance_of(statements[id - 1]); }
  Summary summary() const { return summaries_of(statements).at(0); }
};
using Amounts = std::vector<Amount>;

TEST_CASE("a preview corrects no invoice while the ledger still has the buyer's former key") {
  House house;
  const PartyKey former = PartyKey::of_account("buyer1");
  house.sell(10'000).buyer.key = former;
  house.bill();
  const auto preview_with = [&](const SaleParty& holder) {
    const sale::Roster roster({holder});
    Books books = static_cast<const Books&>(house);
    follow_new_keys(books.statements, roster);
    identify(books, roster, std::identity());
    return invoices_due(books, 0, kToday).value();
  };
  CHECK(preview_with({1, "buyer1", PartyKey::of_name("buyer1"), {former}}).empty());
  CHECK(preview_with({1, "buyer1", PartyKey::of_name("buyer1")}).size() == 2);  // A namesake is another buyer.
}

TEST_CASE("a standard lot at 19 % rounds the tax once, on the hammer price and the premium together") {
  House house;
  house.sell(1'234'50);
  CHECK(house.bill() == Amounts{1'836'32});
  const Line& line = house.last().lines.at(0);
  CHECK(Amounts{line.premium, line.amount_tax, line.premium_tax} == Amounts{308'63, 234'55, 58'64});
  CHECK(house.last().due == kToday + std::chrono::hours(14 * 24));
}

TEST_CASE("a reduction of a margin lot comes off its premium first, and is cancelled as it was stored") {
  House house("de", "margin-art");
  house.level = GENERATE(Level{6}, kLevel);
  house.sell(1'000'00);
  house.bill();
  SECTION("a credit") { CHECK(house.credit(1, {}, 119'00) == Amounts{-119'00}); }
  SECTION("a discount") {
    house.add_extra(LineKind::discount, 119'00);
    CHECK(house.bill() == Amounts{-119'00});
  }
  CHECK(47'50 - house.summary().tax == (house.level == 6 ? 4'36 : 19'00));
  house.level = kLevel;
  CHECK(house.credit(1, {}, 500'00) == Amounts{-500'00});
  CHECK(house.summary().tax == 0);
  house.credit(1);
  CHECK(Amounts{house.summary().invoiced, house.summary().tax, house.summary().income} == Amounts{0, 0, 0});
}

TEST_CASE("the shop's settlements follow a consignor's VAT choice") {
  const House house;
  const LotResult lot{.hammer = 100'00, .consignor = {.vat_id = "NL1", .key = PartyKey::of_person(4)}};
  const consigned::ShopProceeds sold{.goods = {.lot = lot}, .treatment = house.settings.tax.treatments.at(0)};
  const auto payout = [&](const VatChoices& vat) {
    return total_of(shop_settlements({sold}, house.settings, vat, kToday, kLevel).value().at(0));
  };
  CHECK(payout({}) == 119'00);
  CHECK(payout({{4, false}}) == 100'00);
}

TEST_CASE("a closed period ends at the latest midnight of its time zones") {
  const auto end_of = [](const std::string& day, const std::set<std::string>& zones) {
    return cli::moment_at(office::period_through(day, zones).value().end, "UTC").substr(0, 16);
  };
  CHECK(end_of("2026-12-31", {"Europe/Berlin"}) == "2026-12-31 23:00");
  CHECK(end_of("2026-12-31", {"Europe/Berlin", "America/New_York", ""}) == "2027-01-01 05:00");
  CHECK(end_of("2026-12-31", {"Asia/Kathmandu"}) == "2026-12-31 18:15");
  CHECK(end_of("2018-11-03", {"America/Sao_Paulo"}) == "2018-11-04 03:00");  // The clocks skipped midnight.
  CHECK(office::period_through("2024-02-28", {""}).value().first_open_day == "2024-02-29");
  CHECK(!office::period_through("2026-02-30", {""}).has_value());
}

TEST_CASE("a payment's kind and counterpart follow from its stored text and its method") {
  CHECK(classify({.method = Method::netting, .reference = "to invoice w-0002"}).counterpart == "w-0002");
  CHECK(classify({.method = Method::offset, .reference = "own lots"}).kind == PaymentKind::rebooking);
  CHECK(classify({.method = Method::offset, .reference = "write-off", .reason = "reverses payment 7"}).kind ==
        PaymentKind::write_off);
  CHECK(classify({.amount = 1, .reference = "bank-match-1"}).is_exact_match);
  CHECK(classify({.reference = "bank-1", .reason = "reverses payment 7"}).reverses == 7U);
  CHECK(classify({.reference = "reversal-7"}).refunds == 7U);
  CHECK(!classify({.reference = "reversal-07"}).refunds.has_value());
  for (const char* typed : {"write-off", "shop", "to invoice w-0002"})
    CHECK(classify({.reference = typed}).kind == PaymentKind::recorded);
}

TEST_CASE("a margin-scheme lot shows a gross premium and no tax, and its margin contains the tax") {
  House house;
  house.sell(1'234'50, "margin-antiques").buyer.language = "de-AT";
  CHECK(house.bill() == Amounts{1'601'77});
  const Line printed = for_recipient(house.last()).lines.at(0);
  CHECK(Amounts{printed.premium, printed.tax(), printed.treatment.premium_rate} == Amounts{367'27, 0, 0});
  CHECK(printed.treatment.wording == "Sammlungsstücke und Antiquitäten/Sonderregelung");
  CHECK(totals_of(house.last()).tax == 0);
  CHECK(sale::sum_of(to_released(house.statements.back())) == sale::Charges{1'234'50, 367'27, 0});
  CHECK(house.settle() == Amounts{1'014'14});
  CHECK(totals_of(house.last()).tax == 0);
  CHECK(house.summary().income + house.summary().tax == 587'63);
  CHECK(house.summary().tax == 93'82);
  CHECK(tax_within(587'63, TaxRate::of(19'000)) == 93'82);
}

TEST_CASE("an export buyer pays a banded premium and the resale royalty, and no tax") {
  House house;
  LotBilling& billing = house.sell(250'000'00, "margin-art").billing;
  billing.premium = Bands{{0, 25'000}, {100'000'00, 20'000}};
  billing.resale_right = ResaleRight::buyer;
  house.set_status("export");
  CHECK(house.bill() == Amounts{312'000'00});
  CHECK(house.last().lines.at(0).premium == 55'000'00);
  CHECK(house.summary().royalties == 7'000'00);
}

TEST_CASE("US sales tax has three decimals, and an exemption certificate removes it") {
  House house("us");
  house.sell(1'234'50);
  house.sell(1'234'50, "", 2).buyer.tax_exemption = "NY-1234";
  CHECK(house.bill() == Amounts{1'680'08, 1'543'13});
  const Line& line = house.statements[0].document.lines.at(0);
  CHECK(Amounts{line.amount_tax, line.premium_tax} == Amounts{109'56, 27'39});
  house.results[1].buyer.tax_exemption.clear();
  CHECK(house.bill().empty());
  house.results[1].hammer = 100'00;
  CHECK(house.bill() == Amounts{-1'543'13, 136'09});
}

TEST_CASE("a charity receipt states the amount above fair market value") {
  House house("", "");
  house.terms.premium.clear();
  house.sell(700'00).fair_value = 249'99;
  house.bill();
  CHECK(charity_receipt_of(house.last()).deductible == 450'01);
  house.sell(90'00).fair_value = 100'00;
  house.sell(30'00);
  house.add_extra(LineKind::donation, 50'00);
  house.bill();
  CHECK(charity_receipt_of(house.last()).deductible == 50'00);
}

TEST_CASE("the resale royalty starts at its threshold and stops at its cap") {
  const RoyaltyScale scale = House().settings.tax.royalty;
  CHECK(Amounts{royalty_on(399'99, scale), royalty_on(400'00, scale), royalty_on(500'000'00, scale),
                royalty_on(9'000'000'00, scale)} == Amounts{0, 16'00, 8'750'00, 12'500'00});
  House house("uk");
  house.sell(5'000'00).billing.resale_right = ResaleRight::buyer;
  CHECK_THAT(invoices_due(house, 0, kToday).error().message, Contains("no royalty scale in EUR"));
}

TEST_CASE("a sale with only a tax rate bills and settles exactly as release 1.0.0 does") {
  Random random(1);
  for (int i = 0; i < 2'000; ++i) {
    sale::Terms terms;
    const auto rate = [&] { return static_cast<Rate>(random.between(0, sale::kWhole)); };
    terms.premium = {{0, rate()}, {random.between(1, 500'000), rate()}};
    terms.commission = {{0, rate()}};
    terms.tax = rate();
    House house;
    house.terms = terms_of(terms);
    LotResult& lot = house.sell(random.between(1, i % 10 == 0 ? sale::kMaxAmount : 1'000'000));
    lot.taxed = i % 2 == 0 ? sale::Taxed::both : sale::Taxed::premium;
    lot.buyer.tax_exemption = lot.consignor.vat_id = "1";
    house.bill();
    const sale::Invoice released = to_released(house.statements[0]);
    REQUIRE(sale::sum_of(released) == sale::charges_for(lot.hammer, lot.taxed, terms));
    house.statements[0].document.lines = from_released(released, house.terms).document.lines;
    REQUIRE(house.bill().empty());
    REQUIRE(house.settle() == Amounts{sale::proceeds_of(lot.hammer, terms).payout()});
  }
}

TEST_CASE("the example tables are valid, and a margin-scheme lot is never an intra-EU supply") {
  for (const char* country : {"de", "uk", "us"}) {
    CHECK(House(country).settings.tax.example);
    CHECK(check_settings(House(country).settings));
  }
  House house;
  house.sell(100'00);
  house.sell(100'00, "margin-goods");
  house.set_status("eu-business");
  CHECK(house.bill() == Amounts{125'00 + 129'75});
  house.sell(100'00, "marign");
  house.set_status("export");
  CHECK_THAT(invoices_due(house, 0, kToday).error().message, Contains("lot 3") && Contains("marign"));
}

TEST_CASE("a premium that is quoted gross contains its tax, which an export buyer does not pay") {
  House house;
  office::treatment_named(house.settings.tax, "margin-art").gross_premium = true;
  house.sell(1'800'00, "margin-art").billing.premium = Bands{{0, 30'000}};
  CHECK(house.bill() == Amounts{2'340'00});
  house.set_status("export");
  CHECK(house.bill() == Amounts{-2'340'00, 2'253'78});
}

TEST_CASE("an invoice with three treatments and extra lines has totals by rate") {
  House house;
  house.sell(1'800'00, "margin-antiques");
  house.sell(420'00, "reduced");
  house.sell(650'00);
  house.add_extra(LineKind::shipping, 79'50);
  house.add_extra(LineKind::discount, 10'00);
  house.extras.back().treatment = "standard";
  house.bill();
  Amounts figures;
  for (const TaxTotal& row : totals_of(house.last()).by_rate)
    figures.insert(figures.end(), {row.rate.rate(), row.net, row.tax});
  CHECK(figures == Amounts{19'000, 882'00, 167'58, 7'000, 525'00, 36'75, 0, 2'335'50, 0});
}

TEST_CASE("a new tax rate leaves issued invoices alone, also when staff cancel them") {
  House house;
  house.sell(100'00);
  house.bill();
  house.pay(1);
  office::treatment_named(house.settings.tax, "standard").hammer_rate = 20'000;
  CHECK(house.bill().empty());
  CHECK(house.credit(1) == Amounts{-148'75});
  CHECK(house.bill() == Amounts{148'75});
  CHECK(Amounts{house.balance(1), house.balance(3)} == Amounts{0, 0});
}

TEST_CASE("billing a lot's new buyer credits the former buyer, with the royalty") {
  House house;
  house.sell(1'000'00).billing.resale_right = ResaleRight::buyer;
  house.bill();
  house.results[0].paddle = 2;
  CHECK(is_outdated(house, 1));
  CHECK(house.bill(3).empty());
  CHECK(house.bill(2) == Amounts{-1'527'50, 1'527'50});
}

TEST_CASE("a paddle's new holder gets nothing of the former holder's invoice, payment, tax status or extra lines") {
  House house;
  house.sell(100'00);
  house.set_status("export");
  house.add_extra(LineKind::donation, 10'00);
  CHECK(house.bill() == Amounts{135'00});
  house.pay(1);
  house.results[0].buyer.account = "emil";
  CHECK(house.settle().empty());
  CHECK(house.bill() == Amounts{-135'00, 148'75});
  CHECK(Amounts{house.balance(1), house.balance(3)} == Amounts{-135'00, 148'75});
}

TEST_CASE("billing fails if the table has lost the rule for a buyer's tax status") {
  House house("uk");
  house.sell(100'00);
  house.set_status("eu-business");
  CHECK_THAT(invoices_due(house, 0, kToday).error().message, Contains("paddle 1") && Contains("no rule"));
  house.set_status("domestic");
  CHECK(house.bill() == Amounts{150'00});
}

TEST_CASE("a credited amount reduces each rate in proportion, and is not credited again with its lot") {
  House house;
  house.sell(100'00);
  house.sell(100'00, "reduced");
  house.bill();
  CHECK(house.credit(1, {}, 28'25) == Amounts{-28'25});
  CHECK(totals_of(house.last()).tax == -3'25);
  CHECK(house.bill().empty());
  CHECK_THAT(correction_of(house, 1, {{"1"}, 140'00, "more"}, kToday).error().message, Contains("exceeds"));
  CHECK(house.settle() == Amounts{2 * 82'15});
  house.credit(1);
  CHECK(house.balance(1) == 0);
  CHECK_THAT(correction_of(house, 1, {.reason = "again"}, kToday).error().message, Contains("already cancelled"));
}

TEST_CASE("a lot's commission comes before the consignor's, and a later change does not touch a settlement") {
  House house("", "");
  house.sell(100'00).billing.commission = Bands{{0, 5'000}};
  house.sell(100'00).consignor.account = "SUE";
  house.sell(100'00).consignor.account = "tom";
  house.agreements = {{.party = {.account = "sue"}, .commission = Bands{{0, 10'000}}}};
  CHECK(house.settle().empty());
  house.bill();
  CHECK(house.settle({.paid_only = true}).empty());
  CHECK(house.settle() == Amounts{185'00, 85'00});
  house.terms.commission.clear();
  CHECK(house.settle().empty());
  house.results[2].consignor.account = "sue";
  CHECK(house.settle({.only = Party{.account = "sue"}}) == Amounts{-85'00, 90'00});
}

TEST_CASE("two spellings of one consignor are not settled again when their details are not loaded") {
  House house;
  house.sell(100'00).consignor = {.person = 5, .account = "person:5"};
  house.sell(100'00).consignor = {.person = 5, .account = "sue"};
  house.bill();
  house.settle();
  house.results[1].consignor.person = 0;
  CHECK(house.settle().empty());
}

TEST_CASE("a settlement shows fees, the royalty and unsold lots, and pays tax to a consignor with a VAT ID") {
  House house;
  house.sell(1'000'00).billing.resale_right = ResaleRight::seller;
  house.results[0].consignor.vat_id = "DE1";
  house.sell(0).state = sale::State::passed;
  house.add_extra(LineKind::fee, 10'00, 0);
  house.bill();
  CHECK(house.settle() == Amounts{1'190'00 - 178'50 - 40'00 - 11'90});
  CHECK(house.last().lines.size() == 4);
  CHECK(house.settle().empty());
}

TEST_CASE("a consignor's discount is taxed like the commission") {
  House house("de", "margin-art");
  house.sell(100'00);
  house.add_extra(LineKind::discount, 15'00, 0);
  house.bill();
  CHECK(house.settle() == Amounts{100'00});
  CHECK(totals_of(house.last()).tax == 0);
}

TEST_CASE("own and donated lots are income, and are not settled") {
  House house("", "");
  house.sell(100'00).billing.ownership = Ownership::own;
  house.sell(40'00).billing.ownership = Ownership::donated;
  house.bill();
  CHECK(house.settle().empty());
  CHECK(Amounts{house.summary().income, house.summary().unsettled} == Amounts{175'00, 0});
}

TEST_CASE("netting pays a consignor's own invoice, and nobody else's") {
  House house("", "");
  house.sell(1'000'00);
  LotResult& bought = house.sell(100'00, "", 2);
  bought.buyer.account = "sue";
  bought.consignor.account = "tom";
  house.bill();
  house.settle();
  house.store(nettings_due(house.statements, {}, kToday));
  CHECK(Amounts{house.balance(1), house.balance(2), house.balance(3), house.balance(4)} ==
        Amounts{1'250'00, 0, 725'00, 85'00});
}

TEST_CASE("a payment can be partial, and exceeds the balance only on request") {
  House house("", "");
  house.sell(100'00);
  house.bill();
  house.settle();
  CHECK(house.pay(1, {.amount = 25'00, .method = Method::cheque, .reference = "7"}).empty());
  CHECK_THAT(house.pay(1, {.amount = 1, .reference = "7"}), Contains("already recorded"));
  CHECK_THAT(house.pay(1, {.amount = 110'00}), Contains("exceeds the balance due of 100.00 EUR"));
  CHECK(house.pay(1, {.amount = 110'00, .method = Method::terminal, .allow_excess = true}).empty());
  CHECK(state_of(house.statements[0]) == "to refund");
  CHECK_THAT(house.pay(1, {.amount = 135'01, .refund = true}), Contains("exceeds"));
  CHECK(house.pay(1, {.refund = true}).empty());
  CHECK(state_of(house.statements[0]) == "settled");
  CHECK_THAT(house.pay(2, {.amount = 85'01, .allow_excess = true}), Contains("exceeds"));
}

TEST_CASE("a lot leaves once, with its own buyer, and only after it is paid for") {
  House house;
  house.sell(100'00);
  house.bill();
  const auto mark = [&](const std::vector<Delivery>& deliveries, Paddle paddle) {
    const auto rows = lots_to_mark(pickup_list(house.statements, deliveries), {"01"}, paddle, Handover::shipped, false);
    return rows ? rows->at(0).lot : rows.error().message;
  };
  CHECK_THAT(mark({}, 0), Contains("not paid in full"));
  house.pay(1);
  CHECK_THAT(mark({}, 2), Contains("belongs to paddle 1"));
  CHECK_THAT(mark({{"1", 1, Handover::collected}}, 1), Contains("already marked as collected"));
  CHECK(mark({{"1", 2, Handover::collected}}, 1) == "1");
  CHECK(pickup_list(house.statements, {{"1", 2, Handover::collected}}).at(0).earlier_recipient == 2);
}

}  // namespace
}  // namespace gavel::ledger
