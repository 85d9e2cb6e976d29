// An issued invoice never changes, and neither its number nor its payment key is ever given to another one.
#include "common/sale/charges.hpp"
#include "tests/unit/sale_driver.hpp"

namespace gavel::sale {
namespace {

void sell_and_bill(Saleroom& room, const std::string& lot, const std::string& buyer) {
  room.put_up(lot_from(lot, 100));
  room.bid(lot, buyer, 100);
  room.pass(1h);
  room.done(room.level < 3 ? IssueInvoices{} : IssueInvoices{{}, "Europe/Berlin"});
}

void change_letterhead(Saleroom& room, const std::string& letterhead) {
  Terms terms = room.sale.book().terms();
  terms.letterhead = letterhead;
  terms.title = "Sale of " + letterhead;
  room.done(SetTerms{terms, room.sale.book().record().revision, "a new owner"});
}

std::string key_of_payment(Saleroom& room, std::uint32_t invoice, const std::string& buyer) {
  room.done(Pay{invoice, buyer});
  return room.sale.book().billing().invoices().at(invoice - 1).payments.back().reference;
}

void go_back_to(Saleroom& room, const Bytes& backup, std::uint64_t identity) {
  REQUIRE(room.sale.restore(backup));
  room.sale.mark_restored(identity, room.slot, room.now);
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
}

}  // namespace

TEST_CASE("an invoice keeps the letterhead, title and zone with which it was issued") {
  Saleroom room;
  change_letterhead(room, "First Ltd");
  sell_and_bill(room, "1", "ann");
  change_letterhead(room, "Second Ltd");
  sell_and_bill(room, "2", "bob");
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  const auto invoices = room.question<Invoices>(AskInvoices{}).invoices;
  CHECK(invoices.at(0).head == InvoiceHead{"First Ltd", "Sale of First Ltd", "Europe/Berlin"});
  CHECK(invoices.at(1).head == InvoiceHead{"Second Ltd", "Sale of Second Ltd", "Europe/Berlin"});
}

TEST_CASE("an invoice of level 2 is stored as 1.0.0 stored it, and is frozen before the terms next change") {
  Saleroom room;
  room.level = 2;
  change_letterhead(room, "First Ltd");
  sell_and_bill(room, "1", "ann");
  CHECK_FALSE(room.question<Invoices>(AskInvoices{}).invoices.at(0).head);
  room.level = 3;
  change_letterhead(room, "Second Ltd");
  CHECK(room.question<Invoices>(AskInvoices{}).invoices.at(0).head.value().letterhead == "First Ltd");
}

TEST_CASE("after a restore, invoices in the backup keep their numbers and keys, and later ones get new ones") {
  Saleroom room;
  sell_and_bill(room, "1", "ann");
  const Bytes backup = *room.sale.snapshot().joined();
  const std::string key_of_ann = key_of_payment(room, 1, "ann");
  sell_and_bill(room, "2", "bob");
  std::set<std::string> keys{key_of_ann, key_of_payment(room, 2, "bob")};
  std::set<std::string> names{room.sale.book().invoice_name(2)};
  for (const std::uint64_t identity : {11U, 12U}) {
    go_back_to(room, backup, identity);
    CHECK(room.sale.book().invoice_name(1) == "winter-0001");
    CHECK(key_of_payment(room, 1, "ann") == key_of_ann);
    sell_and_bill(room, "2", "cleo");
    CHECK(room.sale.book().invoice_name(2) == "winter-" + series_of(identity) + "-0001");
    CHECK(names.insert(room.sale.book().invoice_name(2)).second);
    room.answer<Refused>(Query{wire::encode_any(Question{AskInvoices{}}), 2, true});
    room.answer<Invoices>(Query{wire::encode_any(Question{AskInvoices{"ann"}}), 2, true});
    const std::string key = key_of_payment(room, 2, "cleo");
    CHECK(payment::is_key(key));
    CHECK(keys.insert(key).second);
    CHECK(room.question<SaleView>(AskSale{}).restores ==
          std::vector<Restore>{{series_of(identity), room.now + -1h, 1}});
  }
}

TEST_CASE("the name of an invoice leads to that invoice or to none, through several restores") {
  const std::vector<Restore> restores{{"R7K2", {}, 2}, {"AAAA", {}, 3}, {"BBBB", {}, 3}};
  CHECK(invoice_name("winter", restores, 2) == "winter-0002");
  CHECK(invoice_name("winter", restores, 3) == "winter-R7K2-0001");
  CHECK(invoice_name("winter", restores, 5) == "winter-BBBB-0002");
  for (std::uint32_t number = 1; number <= 6; ++number) {
    const auto [series, serial] = place_in_series(restores, number);
    CHECK(invoice_at(restores, series, serial) == number);
  }
  CHECK(invoice_at(restores, "", 3) == 0);
  CHECK(invoice_at(restores, "R7K2", 2) == 0);
  CHECK(invoice_at(restores, "AAAA", 1) == 0);
  CHECK(invoice_at(restores, "ZZZZ", 1) == 0);
}

TEST_CASE("a declined payment of an invoice keeps the provider's reason, if that is plain text") {
  Saleroom room;
  sell_and_bill(room, "1", "ann");
  for (const auto& [given, kept] : {std::pair("the card has expired", "the card has expired"), {"\x1b[2J", ""}}) {
    Events events;
    const Command charged = Charged{key_of_payment(room, 1, "ann"), PaymentState::declined, given};
    room.sale.apply({++room.slot, room.now, {}, {}}, wire::encode_any(charged), events);
    const Payment last = room.question<Invoices>(AskInvoices{"ann"}).invoices.at(0).payments.back();
    CHECK(last.state == PaymentState::declined);
    CHECK(last.reason == kept);
  }
}

}  // namespace gavel::sale
