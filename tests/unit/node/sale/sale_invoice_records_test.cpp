// An issued invoice never changes.
#include "common/house/sale/charges.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

void sell_and_bill(Saleroom& room, const std::string& lot, const std::string& buyer) {
  room.put_up(lot_from(lot, 100));
  room.bid(lot, buyer, 100);
  room.pass(1h);
  room.done(IssueInvoices{});
}

void change_letterhead(Saleroom& room, const std::string& letterhead) {
  Terms terms = room.sale.book().terms();
  terms.letterhead = letterhead;
  terms.title = "Sale of " + letterhead;
  room.done(SetTerms{terms, room.sale.book().record().revision, "a new owner"});
}

}  // namespace

TEST_CASE("an invoice keeps the letterhead, title and zone with which it was issued") {
  BilledRoom room;
  change_letterhead(room, "First Ltd");
  sell_and_bill(room, "1", "ann");
  change_letterhead(room, "Second Ltd");
  sell_and_bill(room, "2", "bob");
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  const auto invoices = room.question<Invoices>(AskInvoices{}).invoices;
  CHECK(invoices.at(0).head == InvoiceHead{"First Ltd", "Sale of First Ltd", "UTC"});
  CHECK(invoices.at(1).head == InvoiceHead{"Second Ltd", "Sale of Second Ltd", "UTC"});
}

TEST_CASE("an invoice of level 2 is stored as 1.0.0 stored it, and is frozen before the terms next change") {
  BilledRoom room;
  room.level = 2;
  change_letterhead(room, "First Ltd");
  sell_and_bill(room, "1", "ann");
  CHECK_FALSE(room.question<Invoices>(AskInvoices{}).invoices.at(0).head);
  room.level = 3;
  change_letterhead(room, "Second Ltd");
  room.run_jobs();
  CHECK(room.question<Invoices>(AskInvoices{}).invoices.at(0).head.value().letterhead == "First Ltd");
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
  BilledRoom room;
  sell_and_bill(room, "1", "ann");
  for (const auto& [given, kept] : {std::pair("the card has expired", "the card has expired"), {"\x1b[2J", ""}}) {
    room.done(Pay{1, "ann"});
    room.end_card_payment(room.invoices().at(0).payments.back().reference, cards::CardState::declined, given);
    const Payment last = room.question<Invoices>(AskInvoices{"ann"}).invoices.at(0).payments.back();
    CHECK(last.state == PaymentState::declined);
    CHECK(last.reason == kept);
  }
}

}  // namespace gavel::sale
