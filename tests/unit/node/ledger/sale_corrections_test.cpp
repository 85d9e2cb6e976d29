// Corrections on a real sale and its ledger. A test that also runs at level 3 shows the result that old entries keep.
#include "client/house/office/books/tax_tables.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/tax_rounding.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/holds.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::ledger::corrections_test {
namespace {

using Catch::Contains;
using Amounts = std::vector<Amount>;

/// A premium of 25 %, a commission of 15 %, and the German tax table. Ann has paddle 1.
struct Bookkeeper : sale::BilledRoom {
  explicit Bookkeeper(Level at = kLevel, const char* treatment = "standard") {
    level = at;
    change_terms([&](sale::Terms& terms) {
      terms.premium = {{0, 25'000}};
      terms.commission = {{0, 15'000}};
      terms.tax = 19'000;
      terms.tax_treatment = treatment;
    });
    accept(PutSettings{{.tax = office::example_tax_table("de").value()}});
  }

  void change_terms(const std::function<void(sale::Terms&)>& edit) {
    sale::Terms terms = sale.book().terms();
    edit(terms);
    done(sale::SetTerms{terms, sale.book().record().revision, "a reason"});
  }
  void change_lot(const std::string& number, const std::function<void(sale::LotTerms&)>& edit) {
    sale::LotTerms terms = sale.book().lot(sale.book().find(number).value()).terms();
    edit(terms);
    done(sale::PutLot{terms, "a reason"});
  }
  void change_price(const std::string& number, Amount price) {
    done(sale::EnterResults{{{number, 1, price}}, "misread", true, true});
  }
  void change_table(const std::function<void(TaxTable&)>& edit) {
    const wire::Decoded<OfficeAnswer> answer(ledger->query(wire::encode_as<OfficeQuestion>(AskSettings{})));
    Settings settings = answer.get_if<SettingsNow>()->settings;
    edit(settings.tax);
    accept(PutSettings{settings});
  }
  /// Debits less credits.
  Amount booked_to(Account account) const {
    Amount sum = 0;
    for (const JournalRow& row : journal_of(statements())) sum += row.account == account ? row.amount : 0;
    return sum;
  }
  /// Returns the refusal, if any.
  template <class Message>
  std::string tell(const Message& message) {
    constexpr bool kIsOffice = wire::MessageOf<Message, OfficeCommand>;
    using Replies = std::conditional_t<kIsOffice, OfficeReply, Reply>;
    run_jobs();
    const wire::Decoded<Replies> reply(
        to_ledger(wire::encode_as<std::conditional_t<kIsOffice, OfficeCommand, Command>>(message), SessionId{7}));
    const auto* refused = reply.template get_if<std::variant_alternative_t<0, Replies>>();
    return refused ? refused->message : "";
  }
  template <class Message>
  void accept(const Message& message) {
    REQUIRE(tell(message) == "");
  }
  void add_extra(LineKind kind, Amount amount, const char* treatment = "") {
    accept(AddExtra{{0, "winter", 1, {.account = "ann"}, kind, "", amount, treatment}});
  }
  /// Returns the totals of the documents that the command issued.
  Amounts issue(const sale::Command& command = sale::IssueInvoices{}) {
    const std::size_t before = statements().size();
    done(command);
    Amounts totals;
    for (const Statement& one : statements())
      if (one.document.id > before) totals.push_back(total_of(one.document));
    return totals;
  }
  Amounts open_balances() const {
    Amounts open;
    for (const Statement& one : statements())
      if (balance_of(one) != 0) open.push_back(balance_of(one));
    return open;
  }
  Amount last_tax() const { return totals_of(statements().back().document).tax; }
  std::vector<wire::Alarm> alarms() const {
    const auto source = balance_alarms();
    outbox::Jobs none;
    source->list({level, now, metadata.auctions, [this](ServiceKind, BytesView ask) { return ledger->query(ask); }},
                 none);
    std::vector<wire::Alarm> found;
    source->add_alarms(found);
    return found;
  }
};

TEST_CASE("cancelling a lot's sale credits the buyer, corrects the settlement and frees the lot") {
  Bookkeeper house;
  house.put_up(sale::lot_from("1", 100));
  house.bid("1", "bob", 100);
  house.bid("1", "ann", 200);
  CHECK_THAT(house.refusal(sale::CancelSale{"1", "early"}), Contains("not sold"));
  house.pass(1h);
  house.issue();
  house.issue(sale::IssueSettlements{});
  for (const char* number : {"winter-0001", "winter-S0001"}) house.accept(RecordPayment{number});
  CHECK_THAT(house.refusal(sale::CancelSale{"1", "returned", 2}), Contains("sold to paddle 1"));
  CHECK_THAT(house.refusal(sale::CancelSale{"1", ""}), Contains("reason"));

  CHECK(house.issue(sale::CancelSale{"01", "returned"}) == Amounts{-297'50, -164'30});
  CHECK(house.issue(sale::CancelSale{"1", "returned"}).empty());
  house.restore_sale(*house.sale.snapshot().joined(), 9);
  CHECK(house.issue().empty());
  CHECK(house.issue(sale::IssueSettlements{}).empty());
  for (const char* number : {"winter-0001", "winter-S0001"}) house.accept(RecordPayment{number, 0, true});
  CHECK(house.open_balances().empty());
  house.done(sale::Intervene{"1", sale::Action::reopen, house.now + 1min, "again"});
  house.pass(1h);
  CHECK(house.lead("1") == sale::Lead{"bob", 100});
  CHECK(house.issue() == Amounts{148'75});
}

TEST_CASE("a changed rate or ownership leaves a paid invoice alone, and a reissue keeps its reduction") {
  Bookkeeper house(GENERATE(Level{3}, kLevel), "");
  house.sell("1", "ann", 1'000);
  house.issue();
  house.accept(CorrectDocument{"winter-0001", {}, 200'00, "damaged"});
  house.accept(RecordPayment{"winter-0001"});
  const bool is_rate = GENERATE(true, false);
  sale::LotTerms own = sale::lot_from("1", 1'000);
  own.billing.ownership = Ownership::own;
  if (is_rate)
    house.change_terms([](sale::Terms& terms) { terms.tax = 21'000; });
  else
    house.done(sale::PutLot{own, "books"});
  if (house.level == 3) {
    house.issue();
    CHECK(house.open_balances() == Amounts{is_rate ? 205'00 : 200'00});
    return;
  }
  CHECK(house.issue().empty());
  CHECK(house.issue(sale::IssueInvoices{{}, 0, true}) == Amounts{-1'097'50, is_rate ? 1'102'50 : 1'097'50});
  CHECK(house.issue(sale::IssueInvoices{{}, 0, true}).empty());
  house.accept(CorrectDocument{"winter-0004", {}, 0, "wrong address"});
  CHECK(house.issue().size() == 1);
  CHECK(house.open_balances() == (is_rate ? Amounts{5'00} : Amounts{}));
}

TEST_CASE("tax is rounded once for each rate, and cancelling lot after lot leaves no cent") {
  Bookkeeper house(GENERATE(Level{3}, kLevel));
  for (int lot = 1; lot <= 8; ++lot) house.sell(std::to_string(lot), "ann", 10);
  CHECK(house.issue() == Amounts{house.level == 3 ? 119'04 : 119'00});
  house.level = kLevel;
  CHECK(house.issue(sale::IssueInvoices{{}, 0, true}).empty());
  for (int lot = 1; lot < 8; ++lot)
    CHECK(house.issue(sale::CancelSale{std::to_string(lot), "unpaid"}) == Amounts{-14'88});
  house.issue(sale::CancelSale{"8", "unpaid"});
  CHECK(house.open_balances().empty());
  CHECK(summaries_of(house.statements()).at(0).tax == 0);
}

TEST_CASE("a discount lowers the tax of the lot, and lapses with it") {
  Bookkeeper house(GENERATE(Level{3}, kLevel), "reduced");
  house.sell("1", "ann", 1'000);
  house.add_extra(LineKind::discount, 500'00);
  house.issue();
  CHECK(house.last_tax() == (house.level == 3 ? -7'50 : 52'50));
  house.add_extra(LineKind::discount, 100'00);
  CHECK(house.issue() == Amounts{house.level == 3 ? -119'00 : -107'00});
  house.level = kLevel;
  CHECK(house.issue().empty());
  house.issue(sale::CancelSale{"1", "unpaid"});
  CHECK(house.issue().empty());
  CHECK(house.open_balances().empty());
}

TEST_CASE("a discount can cover shipping, survives a reissue, can be removed, and never exceeds what it discounts") {
  Bookkeeper house(kLevel, "reduced");
  house.sell("1", "ann", 100);
  house.add_extra(LineKind::shipping, 40'00);
  house.add_extra(LineKind::discount, 40'00, "standard");
  house.add_extra(LineKind::discount, 25'00);
  house.add_extra(LineKind::discount, 500'00);
  CHECK(house.issue() == Amounts{107'00});
  house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  CHECK(house.issue() == Amounts{107'00});
  house.accept(RemoveExtra{"winter", 3});
  CHECK(house.issue() == Amounts{26'75});
  CHECK(house.issue().empty());
}

TEST_CASE("a sale's tax rate has a fourth decimal, which an older client's edit keeps") {
  Bookkeeper house(kLevel, "");
  house.change_terms([](sale::Terms& terms) {
    terms.tax = 8'187;
    terms.tax_tenths = 5;
  });
  house.change_terms([](sale::Terms& terms) {
    terms.title = "Another title";
    terms.tax_tenths = 0;
  });
  house.sell("1", "ann", 40'000);
  house.issue();
  CHECK(house.last_tax() == 818'75);
}

TEST_CASE("lots and payouts are held back while their documents are out of date") {
  Bookkeeper house(GENERATE(Level{3}, kLevel));
  house.put_up(sale::lot_from("1", 100));
  house.bid("1", "ann", 100);
  house.bid("1", "bob", 150);
  house.pass(1h);
  house.issue();
  house.issue(sale::IssueSettlements{});
  house.accept(RecordPayment{"winter-0001"});
  house.done(sale::VoidBid{"1", 2, "a mistake"});
  for (const std::string& refusal : {house.tell(MarkLots{"winter", {"1"}}), house.tell(RecordPayment{"winter-S0001"})})
    CHECK((house.level == 3 ? refusal.empty() : refusal.find("out of date") != std::string::npos));
  if (house.level == 3) return;
  house.accept(MarkLots{.sale = "winter", .lots = {"1"}, .force = true});
  house.accept(RecordPayment{.document = "winter-S0001", .force = true});
}

TEST_CASE("lots, payouts and netting are held back while a payment is disputed, also after a reissue") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.issue();
  house.done(sale::Pay{1, "ann"});
  const cards::CardPayment card = house.ledger->store().cards().under_way("winter-0001").value();
  house.end_card_payment(card.key, cards::CardState::paid);
  house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  house.issue();
  house.issue(sale::IssueSettlements{});
  const auto report = [&](std::uint64_t after, payment::DisputeState state) {
    const payment::Status status{card.key, card.payer, "", card.amount, {}, {{"dp_1", card.amount.minor, state}}};
    house.to_ledger(wire::encode_as<cards::Command>(cards::RecordCardUpdates{"journal", after, after + 1, {status}}));
  };
  report(0, payment::DisputeState::open);
  CHECK_THAT(house.tell(MarkLots{"winter", {"1"}}), Contains("disputed"));
  CHECK_THAT(house.tell(RecordPayment{"winter-S0001"}), Contains("disputed"));
  CHECK(without_held_settlements(house.statements(), house.ledger->store()).back().document.number == "winter-0003");
  report(1, payment::DisputeState::won);
  house.accept(MarkLots{"winter", {"1"}});
  house.accept(RecordPayment{"winter-S0001"});
}

TEST_CASE("a lost dispute holds the payout until the buyer pays again, also after a reissue") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.issue();
  house.done(sale::Pay{1, "ann"});
  const cards::CardPayment card = house.ledger->store().cards().under_way("winter-0001").value();
  house.end_card_payment(card.key, cards::CardState::paid);
  house.issue(sale::IssueSettlements{});
  const payment::Status lost{card.key,    card.payer, "",
                             card.amount, {},         {{"dp_1", card.amount.minor, payment::DisputeState::lost}}};
  house.to_ledger(wire::encode_as<cards::Command>(cards::RecordCardUpdates{"journal", 0, 1, {lost}}));
  CHECK_THAT(house.tell(RecordPayment{"winter-S0001"}), Contains("taken back"));
  CHECK(without_held_settlements(house.statements(), house.ledger->store()).size() == 1);
  house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  house.issue();
  house.accept(RecordPayment{"winter-0003", 10'00});
  CHECK_THAT(house.tell(RecordPayment{"winter-S0001"}), Contains("taken back"));
  house.accept(RecordPayment{"winter-0003"});
  house.accept(RecordPayment{"winter-S0001"});
}

TEST_CASE("a later tax table reaches a lot, its royalty and an extra line only with a reissue") {
  Bookkeeper house(GENERATE(Level{4}, kLevel));
  house.sell("1", "ann", 1'000);
  house.change_lot("1", [](sale::LotTerms& lot) { lot.billing.resale_right = ResaleRight::buyer; });
  house.add_extra(LineKind::shipping, 100'00);
  CHECK(house.issue() == Amounts{1'646'50});
  house.change_table(
      [](TaxTable& table) { table.treatments.front() = {"standard", 21'000, 21'000, false, false, 21'000}; });
  house.level = kLevel;
  house.change_table([](TaxTable& table) {
    table.royalty.bands = {{0, 5'000}};
    table.services = "reduced";
  });
  CHECK(house.issue().empty());
  house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  CHECK(house.issue() == Amounts{1'646'50});
  CHECK(house.issue(sale::IssueSettlements{}) == Amounts{821'50});

  CHECK(house.issue(sale::IssueInvoices{{}, 0, true}) == Amounts{-1'646'50, 1'669'50});
  CHECK(house.issue(sale::IssueSettlements{}) == Amounts{-821'50, 818'50});
  house.change_table([](TaxTable& table) { table = {}; });
  house.accept(CorrectDocument{"winter-0005", {}, 0, "wrong address"});
  CHECK(house.issue() == Amounts{1'669'50});
}

TEST_CASE("a corrected treatment has the rates of the first invoice's table, unless it is new") {
  Bookkeeper house;
  house.intended = {"unpaid_lots"};
  house.sell("1", "ann", 1'000);
  house.issue();
  house.issue(sale::IssueSettlements{});
  house.change_table([](TaxTable& table) {
    office::treatment_named(table, "reduced").hammer_rate = 9'000;
    office::treatment_named(table, "books").hammer_rate = 5'000;
  });
  house.change_lot("1", [](sale::LotTerms& lot) { lot.billing.tax_treatment = "reduced"; });
  CHECK(house.issue() == Amounts{-1'487'50, 1'337'50});
  house.change_lot("1", [](sale::LotTerms& lot) { lot.billing.tax_treatment = "books"; });
  house.done(sale::PassResults{});
  CHECK_THAT(house.tell(RecordPayment{"winter-S0001"}), Contains("out of date"));
  CHECK(house.issue(sale::IssueSettlements{}) == Amounts{-821'50, 850'00});
  CHECK_THAT(house.tell(RecordPayment{"winter-S0003"}), Contains("invoice winter-0003 is out of date"));
  CHECK(house.issue() == Amounts{-1'337'50, 1'300'00});
  house.accept(RecordPayment{"winter-S0003"});
}

TEST_CASE("staff confirm the commission of an old settlement that today's terms do not explain") {
  Bookkeeper house(4);
  for (const char* lot : {"1", "2"}) house.sell(lot, "ann", 1'000);
  house.issue();
  house.issue(sale::IssueSettlements{});
  house.level = kLevel;
  house.change_price("2", 2'000'00);
  house.issue();
  CHECK(house.issue(sale::IssueSettlements{}) == Amounts{-821'50, 1'643'00});

  house.change_terms([](sale::Terms& terms) { terms.commission = {{0, 20'000}}; });
  CHECK(house.issue(sale::IssueSettlements{}).empty());
  house.change_price("1", 2'000'00);
  house.issue();
  CHECK(house.ask(sale::IssueSettlements{}).code == "commission_unknown");
  house.change_lot("1", [](sale::LotTerms& lot) { lot.billing.commission = Bands{{0, 15'000}}; });
  CHECK(house.issue(sale::IssueSettlements{}) == Amounts{-821'50, 1'643'00});
  CHECK(house.issue(sale::IssueSettlements{.paid_only = true, .reissue = true}) == Amounts{-1'643'00, 1'524'00});
  CHECK(house.issue(sale::IssueSettlements{.reissue = true}).empty());
}

TEST_CASE("a self-billing invoice rounds and shows its input tax and its output tax separately") {
  Books books{.settings = {.tax = office::example_tax_table("de").value()},
              .terms = {.sale = "winter", .commission = {{0, 15'000}}, .tax_treatment = "standard"}};
  for (int lot = 1; lot <= 8; ++lot)
    books.results.push_back({.lot = std::to_string(lot),
                             .state = sale::State::sold,
                             .hammer = 12'50,
                             .paddle = 1,
                             .consignor = {.account = "dee", .vat_id = "DE000000002"}});
  books.statements.push_back({invoices_due(books, 0, {}).value().at(0)});
  const auto rows = totals_of(settlements_due(books, {}, {}).value().at(0)).by_rate;
  REQUIRE(rows.size() == 2);
  CHECK(Amounts{rows[0].net, rows[0].tax, rows[1].net, rows[1].tax} == Amounts{100'00, 19'00, -15'04, -2'86});
}

TEST_CASE("settling only paid lots never asks a consignor for money while their lot is unpaid") {
  const sale::IssueSettlements paid_only{.paid_only = true};
  Bookkeeper house;
  house.sell("1", "ann", 5'000);
  house.accept(
      AddExtra{{0, "winter", 0, {.account = house.sale.book().lot(0).terms().seller}, LineKind::fee, "", 25'00}});
  house.issue();
  CHECK(house.issue(paid_only).empty());
  house.accept(RecordPayment{"winter-0001"});
  CHECK(house.issue(paid_only) == Amounts{4'077'75});
  house.accept(RecordPayment{"winter-S0001"});

  house.change_price("1", 5'100'00);
  house.issue();
  CHECK(house.issue(paid_only).empty());
  house.accept(RecordPayment{"winter-0003"});
  house.issue(paid_only);
  CHECK(house.open_balances() == Amounts{82'15});
}

TEST_CASE("from level 6, staff can archive a paid sale without sellers and commission") {
  Bookkeeper house(GENERATE(Level{5}, kLevel));
  house.change_terms([](sale::Terms& terms) { terms.commission.clear(); });
  house.sell("1", "ann");
  house.change_lot("1", [](sale::LotTerms& lot) { lot.seller.clear(); });
  house.issue();
  CHECK(house.ask(sale::Archive{}).code == "sale_not_settled");
  house.accept(RecordPayment{"winter-0001"});
  if (house.level == 5) {
    CHECK(house.ask(sale::Archive{}).code == "seller_missing");
    return;
  }
  CHECK(house.ask(sale::Archive{.is_automatic = true}).code == "seller_missing");
  house.done(sale::Archive{});
  CHECK(house.booked_to(Account::unsettled) == -100'00);
}

TEST_CASE("a sold lot without a seller blocks the archive, and becomes income without a new invoice") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.change_lot("1", [](sale::LotTerms& lot) { lot.seller.clear(); });
  house.issue();
  house.accept(RecordPayment{"winter-0001"});
  CHECK(house.ask(sale::Archive{}).code == "seller_missing");
  house.change_lot("1", [](sale::LotTerms& lot) { lot.billing.ownership = Ownership::own; });
  CHECK(house.issue(sale::IssueInvoices{{}, 0, true}).empty());
  CHECK(house.booked_to(Account::own_lots) == -100'00);
  CHECK(house.invoices("ann").at(0).payments.size() == 1);

  house.change_lot("1", [](sale::LotTerms& lot) {
    lot.billing.ownership = Ownership::donated;
    lot.seller = "A donor";
  });
  if (GENERATE(false, true)) {
    house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
    CHECK(house.booked_to(Account::unsettled) == 0);
    house.issue();
  }
  house.done(sale::Archive{});
  CHECK(house.booked_to(Account::unsettled) == 0);
  CHECK(house.booked_to(Account::own_lots) == 0);
  CHECK(house.booked_to(Account::donated_lots) == -100'00);
}

TEST_CASE("a returned lot that is sold to the same paddle again can be collected again") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.issue();
  house.accept(RecordPayment{"winter-0001"});
  house.accept(MarkLots{"winter", {"1"}});
  house.issue(sale::CancelSale{"1", "returned"});
  house.change_price("1", 100'00);
  house.issue();
  CHECK(house.tell(MarkLots{"winter", {"1"}}) == "");
}

TEST_CASE("a command with an idempotency key is booked once, also after the ledger restarts") {
  Bookkeeper house;
  house.intended = {"refund_not_due"};
  house.sell("1", "ann");
  const RecordPayment payment{.document = "winter-0001", .amount = 10'00, .idempotency_key = "a"};
  CHECK_THAT(house.tell(payment), Contains("no invoice"));
  house.issue();
  for (int i = 0; i < 2; ++i) {
    house.accept(payment);
    house.accept(CorrectDocument{"winter-0001", {}, 20'00, "chipped", "b"});
    house.accept(WriteOff{"winter-0001", 75, "a fee", false, "c"});
    house.accept(AddExtra{{0, "winter", 1, {.account = "ann"}, LineKind::donation, "", 5'00}, "d"});
    house.restore_ledger(*Bookkeeper::copy_of(*house.database), 0);
  }
  CHECK_THAT(house.tell(RecordPayment{.document = "winter-0001", .amount = 11'00, .idempotency_key = "a"}),
             Contains("different command"));
  house.issue();
  CHECK(house.open_balances() == Amounts{118'00, 5'00});

  house.done(sale::Pay{1, "ann"});
  const cards::Cards& card_payments = house.ledger->store().cards();
  house.end_card_payment(card_payments.under_way("winter-0001").value().key, cards::CardState::paid);
  const Bytes refund = wire::encode_as<cards::Command>(cards::RefundCard{"winter-0001", 5'00, "e"});
  const Bytes reply = house.to_ledger(refund, SessionId{7});
  CHECK(house.to_ledger(refund, SessionId{8}) == reply);
  CHECK(card_payments.of_document("winter-0001").at(0).refunds.size() == 1);
  CHECK(house.ledger->digest() == house.ledger->count_digest());
}

TEST_CASE("an excess pays the buyer's other invoice, and not another buyer's") {
  Bookkeeper house(GENERATE(Level{3}, kLevel));
  house.sell("1", "ann");
  house.sell("2", "bob");
  house.issue();
  house.add_extra(LineKind::shipping, 100'00);
  house.issue();
  house.accept(RecordPayment{.document = "winter-0001", .amount = 268'75, .allow_excess = true});
  CHECK(house.open_balances() == (house.level == 3 ? Amounts{-120'00, 148'75, 119'00} : Amounts{-1'00, 148'75}));
}

TEST_CASE("a payment is booked on its date, which cannot be in the future") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.issue();
  const WallTime date = house.now + 24h;
  CHECK_THAT(house.tell(RecordPayment{.document = "winter-0001", .date = date}), Contains("future"));
  house.pass(100h);
  house.accept(RecordPayment{.document = "winter-0001", .date = date});
  CHECK(journal_of(house.statements()).back().time == date);
}

TEST_CASE("a write-off clears a small balance, and is never refunded") {
  Bookkeeper house;
  house.sell("1", "ann");
  house.issue();
  const WriteOff fee{"winter-0001", 0, "a bank fee"};
  CHECK_THAT(house.tell(fee), Contains("not small"));
  house.accept(RecordPayment{"winter-0001", 146'00});
  house.accept(fee);
  house.accept(WriteOff{"winter-0001", 0, "a mistake", true});
  CHECK(house.open_balances() == Amounts{2'75});
  house.accept(fee);
  CHECK(house.open_balances().empty());
  CHECK_THAT(house.tell(RecordPayment{"winter-0001", 148'75, true}), Contains("exceeds"));
  house.issue(sale::CancelSale{"1", "returned"});
  CHECK(house.open_balances() == Amounts{-146'00});
}

TEST_CASE("the ledger refuses a document that does not balance, raises an alarm and keeps working") {
  Bookkeeper house;
  house.sell("1", "ann");
  const InjectedBug injected(sale::Mistake::unbalanced_document);
  CHECK_THAT(house.refusal(sale::IssueInvoices{}), Contains("does not balance"));
  CHECK(house.statements().empty());
  CHECK(house.alarms().at(0).code == "document_unbalanced");
  CHECK(house.ledger->digest() == house.ledger->count_digest());
  active_mistake<sale::Mistake> = sale::Mistake::none;
  house.issue();
  CHECK(house.statements().at(0).document.number == "winter-0001");
  CHECK(house.alarms().empty());

  const Document credit = cancellation_of(house.statements()[0].document, "twice", house.now);
  CHECK(check_balance(credit, house.statements()));
  house.accept(CorrectDocument{"winter-0001", {}, 0, "once"});
  CHECK_FALSE(check_balance(credit, house.statements()));
}

TEST_CASE("each injected bug in corrections changes what the buyer owes") {
  using enum sale::Mistake;
  Bookkeeper house(kLevel, "");
  const InjectedBug injected(
      GENERATE(none, rate_reissues, bills_cancelled_lot, drops_reductions, ignores_idempotency_key));
  house.sell("1", "ann");
  house.sell("2", "ann");
  house.issue();
  for (int i = 0; i < 2; ++i) house.accept(CorrectDocument{"winter-0001", {"1"}, 10'00, "chipped", "key"});
  house.issue(sale::CancelSale{"2", "returned"});
  house.accept(CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  house.issue();
  house.change_terms([](sale::Terms& terms) { terms.tax = 21'000; });
  house.issue();
  CHECK((house.open_balances() == Amounts{119'75}) == (active_mistake<sale::Mistake> == none));
}

}  // namespace
}  // namespace gavel::ledger::corrections_test
