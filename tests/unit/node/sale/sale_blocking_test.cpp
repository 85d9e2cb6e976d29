// Staff block a paddle.
#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/office.hpp"
#include "node/access/house/cross_group_rules.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {

TEST_CASE("a blocked paddle keeps its bids, and cannot bid until it is unblocked") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.done(BlockBidder{1});
  CHECK(room.maximum("1", "ann", 300).code == "bidder_blocked");
  CHECK(room.lead("1") == Lead{"ann", 100});
  CHECK(room.question<Bidders>(AskBidders{}).bidders.front().blocked);
  CHECK(room.bid("1", "bob", 110).verdict == Verdict::accepted);
  room.done(BlockBidder{1, false});
  CHECK(room.bid("1", "ann", 120).verdict == Verdict::accepted);
}

TEST_CASE("a blocked bidder stays blocked after registering again or changing the paddle") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.done(BlockBidder{1});
  room.done(Enrol{"ann", room.question<SaleView>(AskSale{}).revision});
  room.done(Register{.bidder = "ann", .paddle = 50});
  CHECK(room.bid("1", "ann", 100).code == "bidder_blocked");
  CHECK(room.ask(BlockBidder{1}).code == "unknown_paddle");
}

TEST_CASE("the gateway refuses the pledge of a blocked paddle, and waits for a sale that does not respond") {
  Saleroom room;
  room.done(BlockBidder{1});
  const DirectoryState metadata;
  const auto pledge = [&](Paddle paddle, bool responds) {
    Bytes body = wire::encode_as<ledger::OfficeCommand>(ledger::AddPledge{"winter", paddle, {}, 50'00});
    const auto in_sale = [&](const std::string& /*sale*/, const Bytes& question) {
      return responds ? std::optional(room.sale.query(question)) : std::nullopt;
    };
    return access::apply_cross_group_rules(body, {}, {metadata, {}, {}, in_sale, {}});
  };
  CHECK(pledge(1, true).reply.find("bidder_blocked") != Bytes::npos);
  CHECK(pledge(2, true).reply.empty());
  CHECK(pledge(2, false).pending);
}

TEST_CASE("the gateway refuses another currency for a draft with charges") {
  DirectoryState metadata;
  metadata.sales["winter"].id = "winter";
  metadata.sale_by_group[GroupId{7}] = "winter";
  const std::size_t extras = GENERATE(0U, 1U);
  const auto in_ledger = [extras](ServiceKind /*service*/, const Bytes& /*question*/) {
    return std::optional(
        wire::encode_as<ledger::OfficeAnswer>(ledger::SaleEntries{std::vector<ledger::Extra>(extras)}));
  };
  Bytes body = wire::encode_as<Command>(SetCurrency{"USD"});
  const auto outcome = access::apply_cross_group_rules(body, GroupId{7}, {metadata, {}, in_ledger, {}, {}});
  CHECK((outcome.reply.find("sale_has_charges") != Bytes::npos) == (extras > 0));
}

TEST_CASE("only a payout without force waits until its sale has passed its results") {
  DirectoryState metadata;
  metadata.sales["winter"].id = "winter";
  const auto waits = [&metadata](ledger::DocumentKind kind, bool force, bool has_passed) {
    const auto in_ledger = [kind](ServiceKind /*service*/, const Bytes& /*question*/) {
      ledger::Documents found;
      found.documents.emplace_back().statement.document = {.kind = kind, .sale = "winter"};
      return std::optional(wire::encode_as<ledger::Answer>(found));
    };
    const auto pass = [has_passed](GroupId /*sale*/, access::IfSaleIsSilent if_silent) {
      return has_passed || if_silent == access::IfSaleIsSilent::proceed;
    };
    Bytes body = wire::encode_as<ledger::Command>(ledger::RecordPayment{.document = "winter-1", .force = force});
    return access::apply_cross_group_rules(body, {}, {metadata, in_ledger, in_ledger, {}, pass}).pending;
  };
  CHECK(waits(ledger::DocumentKind::settlement, false, false));
  CHECK_FALSE(waits(ledger::DocumentKind::settlement, false, true));
  CHECK_FALSE(waits(ledger::DocumentKind::settlement, true, false));
  CHECK_FALSE(waits(ledger::DocumentKind::invoice, false, false));
}

TEST_CASE("a blocked paddle cannot buy from the floor") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  room.done(Schedule{room.now, {}, {}});
  room.done(clerk(Call::next));
  REQUIRE(room.bid("1", "", 100).verdict == Verdict::accepted);
  room.done(BlockBidder{1});
  CHECK(room.ask(clerk(Call::hammer, "1", 10'000, 1)).code == "bidder_blocked");
  room.done(clerk(Call::hammer, "1", 10'000, 2));
}

TEST_CASE("a blocked paddle cannot accept an offer") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.bid("1", "bob", 110);
  room.pass(std::chrono::hours(1));
  room.done(Intervene{"1", Action::offer_next, room.now + std::chrono::hours(1), "not paid"});
  room.done(BlockBidder{1});
  CHECK(room.ask(Respond{"1", "ann", true}).code == "bidder_blocked");
  room.done(Respond{"1", "ann", false});
}

TEST_CASE("a block covers both paddles of a merged person") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  const Paddle first = room.done(Register{.bidder = "person:7", .person = 7}).paddle;
  const Paddle second = room.done(Register{.bidder = "person:8", .person = 8}).paddle;
  const bool blocks_first = GENERATE(false, true);
  if (blocks_first) room.done(BlockBidder{second});
  room.apply(FollowPeople{{0, 1, {{7, {}, {8}}}}});
  if (!blocks_first) room.done(BlockBidder{second});
  CHECK(room.bid("1", "person:7", 100).code == "bidder_blocked");
  CHECK(room.bid("1", "ann", 100).verdict == Verdict::accepted);
  room.done(BlockBidder{first, false});
  CHECK(room.bid("1", "person:8", 110).verdict == Verdict::accepted);
}

}  // namespace gavel::sale
