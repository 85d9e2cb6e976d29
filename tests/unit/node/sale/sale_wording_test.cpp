// Replies are hashed into replica digests, so a sale words them as 1.0.0 did until its group reaches level 3.
#include "common/house/sale/terms.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

/// A sale at one feature level, with lot 1 open.
struct WordedSale : BilledRoom {
  explicit WordedSale(Level at) {
    level = at;
    put_up(lot_from("1", 100));
  }
  void refuses(const Command& command, const char* released, const char* current) {
    const Reply reply = apply(command);
    const auto* bid = std::get_if<BidReply>(&reply);
    CHECK((bid ? bid->message : std::get<Done>(reply).message) == (level < 3 ? released : current));
  }
};

}  // namespace

TEST_CASE("a sale refuses bids and changes in the words of 1.0.0 below level 3, and in the new words from then on") {
  WordedSale room(GENERATE(2U, 3U));
  room.bid("1", "ann", 100);
  room.refuses(Bid{"1", "eve", euros(200), false, false}, "only who is registered for the sale can bid",
               "you must register for the sale before you can bid");
  room.refuses(Bid{"1", "bob", euros(9000), false, false}, "110.00 EUR would be enough",
               "the minimum bid is only 110.00 EUR");
  room.refuses(VoidBid{"1", 1, ""}, "a reason is needed, of 1 to 256 bytes, which everybody sees",
               "a reason is required; give one line of at most 256 bytes, which will be public");
  room.refuses(VoidBid{"1", 7, "a slip"}, "the lot has no such bid that counts",
               "cannot void bid 7: it does not exist or is already void; check the lot's list of bids");
  room.refuses(Archive{}, "lot 1 has not ended",
               "cannot archive the sale: lot 1 has not ended, or an offer for it is pending");
  room.refuses(Schedule{}, "the sale has no lot that is still planned",
               "cannot start the sale: it has no planned lots; add or import lots first");
  LotTerms lot = lot_from("1", 100);
  lot.quantity = 0;
  room.refuses(PutLot{lot, "a slip"}, "lot 1: a quantity is 1 or more", "lot 1: the quantity must be at least 1");
  CHECK(check_lot(lot, winter_sale()).error().message == "lot 1: the quantity must be at least 1");  // As a client.
  lot.quantity = 1;
  lot.reserve = 50'000;
  room.refuses(PutLot{lot, "a slip"}, "lot 1 has bids: its reserve may only fall",
               "lot 1 has bids: you can lower its reserve, but not raise it");
}

TEST_CASE("the clerk's desk refuses in the words of the group's level") {
  WordedSale room(GENERATE(2U, 3U));
  room.refuses(clerk(Call::next), "no lot is left", "no lots are left to sell live");
  room.done(PutLot{lot_from("12A", 100), {}});
  room.done(clerk(Call::next));
  room.refuses(Intervene{{}, Action::end, {}, "late"}, "the clerk sells a lot: it ends by the hammer",
               "cannot end sale winter: lot 12A is still open; sell or pass it at the clerk's desk, then try again");
  room.refuses(clerk(Call::next), "lot 12A is still on the desk",
               "lot 12A is still on the desk; sell or pass it first");
  room.refuses(clerk(Call::hammer), "nobody has bid: pass the lot", "the lot has no bids; pass it instead");
}

TEST_CASE("billing refuses in the words of the group's level, and keeps the words that clients of 1.0.0 look for") {
  WordedSale room(GENERATE(2U, 3U));
  room.bid("1", "ann", 100);
  room.pass(std::chrono::hours(1));
  room.refuses(Archive{}, "not all that is sold is billed",
               "cannot archive the sale: some sold lots or corrections are not billed");
  room.done(IssueInvoices{});
  room.refuses(Archive{}, "winter-0001 is not settled", "cannot archive the sale: invoice winter-0001 is not settled");
  room.refuses(Pay{1, "bob"}, "that is no invoice of 'bob'",
               "the invoice does not belong to 'bob'; check the invoice number");
  room.refuses(EnterPayment{1, 20'000, false, Method::cash, {}}, "that is more than the 100.00 EUR that are open",
               "the payment exceeds the balance due of 100.00 EUR");
  room.done(EnterPayment{1, 0, false, Method::cash, {}});
  room.refuses(EnterPayment{1, 20'000, true, Method::cash, {}}, "that is more than the 100.00 EUR that were paid",
               "the refund exceeds the 100.00 EUR paid on this invoice");
  room.refuses(Pay{1, "ann"}, "nothing of the invoice is open",
               "the invoice has no balance due, so there is nothing to pay");
}

TEST_CASE("a sale stores the note about an outage in the words of the group's level") {
  WordedSale room(GENERATE(2U, 3U));
  Events events;
  room.sale.on_view({++room.slot, room.now + std::chrono::minutes(11), {}, {}, room.level},
                    {Uid{1}, {Uid{1}}, std::chrono::minutes(10)}, events);
  CHECK(room.sale.book().record().notes.back().reason ==
        (room.level < 3 ? "nobody could bid for 10 min: the end is put off by 11 min"
                        : "bidding was unavailable for 10 min, so the closing time is extended by 11 min"));
}

}  // namespace gavel::sale
