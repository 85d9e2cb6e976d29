// Paddles, consignments, agreements and documents belong to a party, whatever happens to names and records.
#include "node/house/sale/parties.hpp"

#include <random>

#include "common/text/house/person_details.hpp"
#include "common/text/house/person_merge.hpp"
#include "node/gateway/older_clients.hpp"
#include "node/house/people/people_service.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale {
namespace {

using Numbers = PartyRoom::Numbers;
using Totals = std::vector<Amount>;

ledger::PutAgreement commission_for(const std::string& seller, std::optional<Rate> rate) {
  return {{.sale = "winter",
           .party = {people::id_in(seller), seller},
           .commission = rate ? std::optional(Bands{{0, *rate}}) : std::nullopt}};
}

ledger::AddExtra fee_for(Paddle paddle, const std::string& name) {
  return {{.sale = "winter", .paddle = paddle, .party = {people::id_in(name), name}, .amount = 700}};
}

ledger::PutAgreement export_status(Paddle paddle, const std::string& name) {
  return {{"winter", paddle, {people::id_in(name), name}, "export"}};
}

/// Buyers pay 20 % tax on the hammer price, unless they export.
struct TaxedRoom : PartyRoom {
  static Terms taxed_sale() {
    Terms terms = winter_sale();
    terms.tax_treatment = "standard";
    return terms;
  }
  TaxedRoom() : PartyRoom(taxed_sale()) {
    in_office(ledger::PutSettings{
        {.tax = {.treatments = {{"standard", 20'000}, {"free"}}, .rules = {{"export", "", "free"}}}}});
  }
};

Numbers unconfirmed_in(const std::vector<SaleParty>& parties) {
  Numbers names;
  for (const SaleParty& party : parties)
    if (party.unconfirmed) names.push_back(party.name);
  return names;
}

TEST_CASE("a paid invoice stays paid after a merge, and the account sees it") {
  PartyRoom room;
  room.add_person("Dora Lee");
  room.trade("1", "Estate", "person:1");
  room.bill_and_settle();
  room.done(EnterPayment{1, 0, false, Method::bank, {}});
  room.sign_up("dora", "Dora Lee");
  room.change(GENERATE(people::MergePeople{1, 2}, people::MergePeople{2, 1}));
  if (GENERATE(false, true)) room.must(Register{"dora"});  // The sale learns of it before the ledger does.
  CHECK(room.bill_and_settle().empty());
  room.catch_up();
  CHECK(room.bill_and_settle().empty());
  CHECK(room.documents_of("dora") == Numbers{"winter-0001"});
  CHECK(room.invoices_seen_by("dora") == 1);
  CHECK(room.enrol("dora") == 5);
  CHECK(room.statements().front().document.party.person == 1);
}

TEST_CASE("the next request passes a merge to the ledger, although no result has changed") {
  PartyRoom room;
  room.add_person("Mei");
  room.add_person("Mei");
  room.trade("1", "", "person:1");
  const Paddle duplicate = room.trade("2", "", "person:2");
  room.bill_and_settle();
  room.done(PassResults{});
  room.change(people::MergePeople{1, 2});
  room.drain(*room.link_jobs);
  room.drain(*party_jobs(room.sale));
  room.done(PassResults{});
  const Roster passed = room.ledger->store().results().roster_of("winter");
  CHECK(passed.holder(duplicate)->key == passed.holder(duplicate - 1)->key);
  CHECK(passed.all() == parties_of(room.sale.book()));
}

TEST_CASE("a merge keeps the tax status, extra lines and commission, even before its job has run") {
  TaxedRoom room;
  for (const char* name : {"Mei", "Mei", "Carl", "Carl"}) room.add_person(name);
  const Paddle paddle = room.trade("1", "person:3", "person:1");
  room.trade("2", "person:4", "person:1");
  room.in_office(export_status(paddle, "person:1"));
  room.in_office(fee_for(paddle, "person:1"));
  room.in_office(commission_for("person:3", 5'000));
  room.change(people::MergePeople{1, 2});
  room.change(people::MergePeople{4, 3});
  if (GENERATE(false, true)) room.catch_up();
  CHECK(room.bill_and_settle() == Totals{207, 190});
  room.catch_up();
  CHECK(room.bill_and_settle().empty());
  for (const people::PersonId id : {3U, 4U})
    CHECK(room.listed_by(ledger::AskDocuments{.person = id}) == Numbers{"winter-S0001"});
}

TEST_CASE("a tax status covers both paddles of a merged buyer, but reissues no invoice") {
  TaxedRoom room;
  room.add_person("Mei");
  room.add_person("Mei");
  room.in_office(export_status(room.trade("1", "", "person:1"), "person:1"));
  room.trade("2", "", "person:2");
  const bool was_billed = GENERATE(false, true);
  if (was_billed) CHECK(room.bill_and_settle() == Totals{100, 120});
  room.change(people::MergePeople{1, 2});
  room.catch_up();
  if (!was_billed) CHECK(room.bill_and_settle() == Totals{200});
  CHECK(room.bill_and_settle().empty());
}

TEST_CASE("an invoice for two paddles with different tax statuses outdates nothing, and either paddle collects all") {
  TaxedRoom room;
  room.add_person("Mei");
  room.add_person("Mei");
  const Paddle domestic = room.trade("1", "", "person:1");
  const Paddle exporter = room.trade("2", "", "person:2");
  room.in_office(export_status(exporter, "person:2"));
  room.bill_and_settle();
  room.trade("3", "", "person:1");
  room.trade("4", "", "person:2");
  room.change(people::MergePeople{1, 2});
  room.catch_up();
  CHECK(room.bill_and_settle() == Totals{220});
  CHECK(room.bill_and_settle().empty());
  room.in_office(ledger::MarkLots{"winter", {}, exporter, ledger::Handover::collected, {}, true});
  room.in_office(ledger::MarkLots{"winter", {"1", "2", "3", "4"}, domestic, ledger::Handover::waiting});
}

TEST_CASE("a person with two paddles gets one invoice, and either paddle bills and collects it") {
  PartyRoom room;
  for (const char* name : {"Mei", "Mei", "Mei"}) room.add_person(name);
  room.trade("1", "", "person:1");
  const Paddle second = room.trade("2", "", "person:2");
  room.trade("3", "", "person:3");
  room.in_office(fee_for(second, "person:2"));
  room.change(people::MergePeople{1, 2});
  room.catch_up();
  room.done(IssueInvoices{.bidder = room.sale.book().bidder(second).name});
  REQUIRE(room.statements().size() == 1);
  CHECK(room.statements().front().document.lines.size() == 3);
  CHECK(room.bill_and_settle() == Totals{100});
  room.in_office(ledger::MarkLots{"winter", {"1", "2"}, second, ledger::Handover::collected, {}, true});
  CHECK(room.ask(CancelSale{"3", "Returned", second}).verdict == Verdict::refused);
  room.done(CancelSale{"1", "Returned", second});
}

TEST_CASE("a consignor cannot bid on their own lot after a merge or a link") {
  PartyRoom room;
  room.add_person("Carl");
  room.consign("1", "person:1");
  const people::PersonId own = room.sign_up("carl", GENERATE("", "Carl"));
  room.enrol("carl");
  own != 0 ? room.change(people::MergePeople{1, own}) : room.change(people::LinkAccount{1, "carl"});
  room.catch_up();
  CHECK(room.bid("1", "carl", 100).verdict == Verdict::own_item);
}

TEST_CASE("a later account gets nothing of a typed namesake until staff confirm it") {
  PartyRoom room;
  const Paddle paddle = room.trade("1", "miller", "jones");
  room.sign_up("miller", "A Stranger");
  room.sign_up("jones", "A Stranger");
  room.trade("2", "miller", "jones");
  room.catch_up();
  CHECK(room.bill_and_settle() == Totals{200, 200});
  for (const auto& one : room.statements()) CHECK(one.document.party.name.empty());
  CHECK(room.documents_of("miller").empty());
  CHECK(room.documents_of("jones").empty());
  CHECK(room.invoices_seen_by("jones") == 0);

  room.must(ConfirmParty{.seller = "miller", .account = "miller"});
  room.must(ConfirmParty{.paddle = paddle, .person = room.add_person("The real Jones")});
  CHECK(room.enrol("jones") != paddle);
  CHECK(room.invoices_seen_by("jones") == 0);
  CHECK_THAT(room.refusal(Pay{1, "jones", true}), Catch::Contains("does not belong"));
  CHECK(room.bill_and_settle().empty());
  CHECK(room.documents_of("miller") == Numbers{"winter-S0001"});
  CHECK(room.listed_by(ledger::AskDocuments{.person = 3}) == Numbers{"winter-0001"});
}

TEST_CASE("a name that is an account on entry belongs to that account") {
  PartyRoom room;
  room.sign_up("miller");
  room.sign_up("jones");
  room.trade("1", "miller", "jones");
  room.bill_and_settle();
  CHECK(room.documents_of("miller") == Numbers{"winter-S0001"});
  room.sign_up("miller", "Max Miller");
  room.sign_up("jones", "Jo Jones");
  room.catch_up();
  CHECK(room.bill_and_settle().empty());
  CHECK(room.documents_of("jones") == Numbers{"winter-0001"});
}

TEST_CASE("proceeds pay only their own consignor's invoice") {
  PartyRoom room;
  room.add_person("Clara");
  room.trade("1", "person:1", "ann");
  room.trade("2", "Brandt", "ann");
  room.sign_up("Person:1");
  room.sign_up("brandt", "A Stranger");
  room.trade("3", "", "Person:1");
  room.trade("4", "", "brandt");
  room.trade("5", "", "person:1");
  room.bill_and_settle();
  for (const Invoice& invoice : room.invoices()) CHECK(invoice.payments.empty() == (invoice.bidder != "person:1"));
}

TEST_CASE("a settlement, a commission and a fee follow a match of sellers") {
  PartyRoom room;
  room.trade("1", "V104", "ann");
  room.in_office(commission_for("V104", 5'000));
  room.in_office(fee_for(0, "V104"));
  const bool was_settled = GENERATE(false, true);
  if (was_settled) room.bill_and_settle();
  const Bytes proof = room.sale.book().lot(0).record().chain;
  room.must(ConfirmParty{.seller = "v104", .person = room.add_person("Idris")});
  CHECK(room.bill_and_settle() == (was_settled ? Totals{} : Totals{100, 88}));
  CHECK(room.sale.book().lot(0).record().chain == proof);
  CHECK(room.listed_by(ledger::AskDocuments{.person = 1}) == Numbers{"winter-S0001"});
  room.in_office(commission_for("person:1", {}));
  room.trade("2", "person:1", "ann");
  CHECK(room.bill_and_settle() == Totals{100, 100});
}

TEST_CASE("a tax status and an extra line follow their buyer to a new paddle") {
  TaxedRoom room;
  room.add_person("Mei");
  const std::string buyer = GENERATE("person:1", "mei");
  const Paddle first = room.must(Register{buyer});
  room.in_office(export_status(first, buyer));
  room.in_office(fee_for(first, buyer));
  const bool was_billed = GENERATE(false, true);
  if (was_billed) CHECK(room.bill_and_settle() == Totals{7});
  room.must(Register{.bidder = buyer, .paddle = 70});
  REQUIRE(room.trade("1", "", "otto") == first);
  room.in_office(ledger::PutAgreement{{"winter", first, {0, "otto"}, "domestic"}});
  room.trade("2", "", buyer);
  CHECK(room.bill_and_settle() == Totals{120, was_billed ? 100 : 107});
}

TEST_CASE("a paddle and its invoice follow their person to another account") {
  PartyRoom room;
  room.sign_up("old", "Dora");
  room.sign_up("new");
  const Paddle paddle = room.trade("1", "", "old");
  room.bill_and_settle();
  room.change(people::LinkAccount{1, ""});
  if (GENERATE(false, true)) room.catch_up();
  room.change(people::LinkAccount{1, "new"});
  room.catch_up();
  CHECK(room.enrol("new") == paddle);
  CHECK(room.enrol("old") != paddle);
  CHECK(room.bill_and_settle().empty());
  CHECK(room.documents_of("new") == Numbers{"winter-0001"});
  CHECK(room.documents_of("old").empty());
  CHECK(room.invoices_seen_by("old") == 0);
}

TEST_CASE("a corrected invoice keeps its buyer's details after a deletion") {
  PartyRoom room;
  room.sign_up("dora", "Dora Lee");
  room.trade("1", "", "dora");
  room.bill_and_settle();
  room.change(people::DeletePerson{{1}});
  room.change(people::DeletionChecked{1, room.person({1}).revision});
  room.catch_up();
  room.in_office(ledger::CorrectDocument{.document = "winter-0001", .reason = "a wrong title"});
  CHECK(room.bill_and_settle() == Totals{100});
  CHECK(room.statements().back().document.party.name == "Dora Lee");
}

TEST_CASE("a restored sale and a restored ledger receive a merge again") {
  PartyRoom room;
  room.add_person("Dora");
  room.trade("1", "", "person:1");
  room.bill_and_settle();
  const Bytes sale_backup = *room.sale.snapshot().joined();
  const auto ledger_backup = PartyRoom::copy_of(*room.database);
  room.change(people::MergePeople{1, room.sign_up("dora", "Dora")});
  room.catch_up();
  room.restore_sale(sale_backup, 1);
  if (GENERATE(false, true)) room.restore_ledger(*ledger_backup, 0);
  CHECK(room.bill_and_settle().empty());
  room.pass(2min);
  room.catch_up();
  CHECK(room.question<Mine>(AskMine{"dora", 0, true}).paddle == 5);
  CHECK(room.documents_of("dora") == Numbers{"winter-0001"});
}

TEST_CASE("a clerk can neither take another bidder's paddle nor read a sealed bid") {
  PartyRoom room;
  room.consign("1", "", Kind::vickrey);
  room.must(Register{"carl"});
  room.sign_up("carl", "Carl");
  room.sign_up("friend");
  const people::PersonId dora = room.sign_up("dora", "Dora");
  room.enrol("dora");
  room.bid("1", "dora", 987);
  for (const Register& attempt :
       {Register{.bidder = "friend", .person = dora}, Register{.bidder = "later", .person = dora},
        Register{.bidder = "carl", .without_account = false}, Register{.bidder = "carl", .person = 1},
        Register{"dora", 100'000}})
    CHECK(room.enter(attempt, "carl", true).verdict == Verdict::refused);
  CHECK(room.enter(Register{.bidder = "dora", .person = dora}, "carl", true).verdict == Verdict::accepted);
  room.pass(1h);
  const auto as_clerk = [](const Question& asked) { return Query{.question = wire::encode_any(asked), .clerk = true}; };
  CHECK(room.answer<Bids>(as_clerk(AskBook{"1"})).bids.at(0).amount == 0);
  CHECK(room.answer<Mine>(as_clerk(AskMine{"dora"})).lots.at(0).highest == 0);
  CHECK(room.question<Bids>(AskBook{"1"}).bids.at(0).amount == 98'700);
}

TEST_CASE("a confirmation must name one party of the sale, and an existing person or account") {
  PartyRoom room;
  room.add_person("Carl");
  room.sign_up("dora");
  room.consign("1", "person:1");
  for (const ConfirmParty& wrong : {ConfirmParty{}, ConfirmParty{1, "x"}, ConfirmParty{99}, ConfirmParty{0, "x"},
                                    ConfirmParty{0, "person:1"}, ConfirmParty{1, "", 99}, ConfirmParty{1, "", 0, "x"},
                                    ConfirmParty{1, "", 1, "dora"}, ConfirmParty{room.enrol("dora"), "", 1}})
    CHECK(room.enter(wrong).verdict == Verdict::refused);
}

TEST_CASE("the upgrade changes no document, and lists the links that rest on a name") {
  PartyRoom room;
  room.level = 3;
  const Paddle jones = room.trade("1", "miller", "jones");
  room.sign_up("dora", "Dora");
  room.enrol("dora");
  room.trade("2", "Estate", "dora");
  room.trade("3", "Estate", "late");
  room.sign_up("miller", "A Stranger");
  room.sign_up("jones", "Jo Jones");
  room.bill_and_settle();
  const auto as_released = [&room] {
    Bytes page = room.ledger->query(wire::encode_as<ledger::Question>(ledger::AskDocuments{}));
    gateway::fit_reply_to_level(page, 3);
    return page;
  };
  const Bytes before = as_released();
  REQUIRE(room.documents_of("miller") == Numbers{"winter-S0001"});

  room.level = kLevel;
  if (GENERATE(false, true)) CHECK(room.bill_and_settle().empty());
  room.catch_up();
  CHECK(room.bill_and_settle().empty());
  CHECK(unconfirmed_in(room.question<Parties>(AskParties{}).parties) == Numbers{"jones", "miller"});
  room.sign_up("late");
  CHECK(room.documents_of("late").empty());
  CHECK(room.documents_of("dora") == Numbers{"winter-0002"});

  room.must(ConfirmParty{.seller = "miller"});
  room.must(ConfirmParty{.paddle = jones, .account = "jones"});
  CHECK(room.bill_and_settle().empty());
  CHECK(unconfirmed_in(room.question<Parties>(AskParties{}).parties).empty());
  CHECK(room.documents_of("miller").empty());
  CHECK(room.documents_of("jones") == Numbers{"winter-0001"});
  CHECK(as_released() == before);
}

TEST_CASE("billing after the upgrade pays an invoice that a merge had reissued") {
  PartyRoom room;
  room.level = 3;
  room.add_person("Dora");
  room.trade("1", "", "person:1");
  room.bill_and_settle();
  room.done(EnterPayment{1, 0, false, Method::bank, {}});
  room.change(people::MergePeople{1, room.sign_up("dora", "Dora")});
  for (const char* name : {"person:1", "dora"}) room.done(Register{.bidder = name, .person = 2});
  REQUIRE(room.bill_and_settle() == Totals{-100, 100});
  room.level = kLevel;
  room.catch_up();
  CHECK(room.bill_and_settle().empty());
  for (const auto& one : room.statements()) CHECK(ledger::balance_of(one) == 0);
}

TEST_CASE("a bidding limit gives a clerk the same results whatever the sealed bid is") {
  PartyRoom room;
  room.consign("1", "", Kind::sealed);
  room.consign("2", "");
  room.must(Register{"ann", 1000'00});
  REQUIRE(room.bid("1", "ann", GENERATE(200, 950)).verdict == Verdict::accepted);
  CHECK(room.bid("2", "ann", 900).verdict == Verdict::limit_exceeded);
  const auto bid_as_clerk = [&room](const char* lot, const char* bidder, Amount amount) {
    const Bid bid{.lot = lot, .bidder = bidder, .amount = euros(amount), .meant = true, .by_clerk = true};
    return wire::Decoded<Reply>(room.deliver({ServiceKind::sale, wire::encode_as<Command>(bid)}))
        .get_if<BidReply>()
        ->verdict;
  };
  SECTION("in a bid") {
    CHECK(bid_as_clerk("2", "ann", 901) == Verdict::limit_exceeded);
    CHECK(room.bid("2", "ann", 900).verdict == Verdict::limit_exceeded);
    CHECK(bid_as_clerk("2", "ann", 900) == Verdict::accepted);
  }
  SECTION("at the hammer") {
    room.must(PutLot{lot_from("3", 100), {}});
    room.done(clerk(Call::next, "3"));
    REQUIRE(bid_as_clerk("3", "", 900) == Verdict::accepted);
    Desk hammer = clerk(Call::hammer, "3", 0, 1);
    CHECK_THAT(room.ask(hammer).message, Catch::Contains("bidding limit"));
    hammer.by_clerk = true;
    CHECK(room.ask(hammer).verdict == Verdict::accepted);
  }
}

TEST_CASE("a namesake sees no invoice or checkout, even just after a restore") {
  PartyRoom room;
  const Bytes backup = *room.sale.snapshot().joined();
  room.sign_up("dora");
  room.trade("1", "", "miller");
  room.trade("2", "", "dora");
  room.bill_and_settle();
  room.done(Pay{.invoice = 1, .bidder = "miller"});
  room.done(Pay{.invoice = 2, .bidder = "dora"});
  room.sign_up("miller");
  REQUIRE(room.sale.restore(backup));
  room.sale.mark_restored(1, room.slot, room.now);
  for (const auto& [account, count] : {std::pair("miller", 0U), std::pair("dora", 1U)}) {
    CHECK(room.invoices_seen_by(account) == count);
    const wire::Decoded<cards::Answer> open(
        room.ledger->query(wire::encode_as<cards::Question>(cards::AskMyCheckouts{account})));
    CHECK(open.get_if<cards::CardPayments>()->payments.size() == count);
  }
}

TEST_CASE("an extra line and an agreement without a key do not pass to a namesake after a restore") {
  PartyRoom room;
  const Bytes backup = *room.sale.snapshot().joined();
  room.consign("1", "miller");
  const Paddle paddle = room.must(Register{"smith"});
  for (const ledger::OfficeCommand& entry :
       std::vector<ledger::OfficeCommand>{commission_for("miller", 50'000), fee_for(paddle, "smith")}) {
    Bytes body = wire::encode_any(entry);
    access::identify_parties(body, nullptr, {},
                             [&room](const std::string& /*sale*/, const Bytes& ask) { return room.sale.query(ask); });
    room.in_office(wire::decode_any<ledger::OfficeCommand>(body).value());
  }
  room.restore_sale(backup, 1);
  const bool are_namesakes = GENERATE(false, true);
  if (are_namesakes)
    for (const char* account : {"miller", "smith"}) room.sign_up(account);
  room.trade("1", "miller", "smith");
  CHECK(room.bill_and_settle() == (are_namesakes ? Totals{100, 100} : Totals{107, 50}));

  Bytes entries = room.ledger->query(wire::encode_as<ledger::OfficeQuestion>(ledger::AskSaleEntries{"winter"}));
  gateway::fit_reply_to_level(entries, 3);
  CHECK(wire::decode_any<ledger::OfficeAnswer>(entries, 3).has_value());
}

TEST_CASE("a tax status follows its buyer to a paddle that was billed to someone else before a restore") {
  TaxedRoom room;
  for (const char* name : {"Dora", "Eve"}) room.add_person(name);
  const Bytes backup = *room.sale.snapshot().joined();
  const Paddle reused = room.trade("1", "", "person:1");
  room.in_office(export_status(room.must(Register{.bidder = "person:2", .person = 2}), "person:2"));
  REQUIRE(room.bill_and_settle() == Totals{120});
  room.restore_sale(backup, 1);
  REQUIRE(room.trade("2", "", "person:2") == reused);
  CHECK_THAT(room.bill_and_settle(), Catch::VectorContains(Amount{100}));
}

TEST_CASE("an unlinked account's invoice stays with the person in a restored or archived sale") {
  PartyRoom room;
  room.add_person("Dora");
  room.sign_up("dora");
  room.trade("1", "", "dora");
  room.bill_and_settle();
  const Bytes backup = *room.sale.snapshot().joined();
  const bool is_archived = GENERATE(false, true);
  if (is_archived) {
    room.done(Archive{true});
    room.metadata.sales["winter"].archived = room.now;
  }
  for (const char* account : {"dora", ""}) {
    room.change(people::LinkAccount{1, account});
    room.catch_up();
  }
  if (!is_archived) {
    room.restore_sale(backup, 1);
    room.pass(2min);
    room.catch_up();
    CHECK(room.bill_and_settle().empty());
    // A new leader repeats all changes, which must not take the account's next paddle.
    const Paddle next = room.enrol("dora");
    room.sign_up("eve", "Eve");
    room.link_jobs = people::link_change_jobs();
    room.catch_up();
    CHECK(room.question<Mine>(AskMine{"dora", 0, true}).paddle == next);
  }
  CHECK(room.documents_of("dora").empty());
  CHECK(room.listed_by(ledger::AskDocuments{.person = 1}) == Numbers{"winter-0001"});
}

TEST_CASE("an unlinked account keeps its new invoice when a restore loses its paddle") {
  PartyRoom room;
  room.add_person("Dora");
  room.sign_up("dora");
  room.enrol("dora");
  for (const char* account : {"dora", ""}) {
    room.change(people::LinkAccount{1, account});
    room.catch_up();
  }
  const Bytes backup = *room.sale.snapshot().joined();
  room.trade("1", "", "dora");
  room.bill_and_settle();
  room.restore_sale(backup, 1);
  room.pass(2min);
  room.catch_up();
  room.bill_and_settle();
  CHECK(room.documents_of("dora") == Numbers{"winter-0001", "winter-0002"});
  CHECK(room.listed_by(ledger::AskDocuments{.person = 1}).empty());
}

TEST_CASE("cancelling both sides of a netting leaves nothing to refund or reclaim") {
  PartyRoom room;
  room.add_person("Dora");
  room.trade("1", "", "person:1");
  room.trade("2", "person:1", "bob");
  room.bill_and_settle();
  const bool purchase_first = GENERATE(false, true);
  room.done(CancelSale{purchase_first ? "1" : "2", "returned"});
  room.done(CancelSale{purchase_first ? "2" : "1", "returned"});
  for (const ledger::Statement& one : room.statements()) CHECK(ledger::balance_of(one) == 0);
}

TEST_CASE("the proceeds of a bad debt do not pay the consignor's own invoice") {
  PartyRoom room;
  room.add_person("Dora");
  room.trade("1", "", "person:1");
  room.trade("2", "person:1", "bob");
  room.done(IssueInvoices{});
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::WriteOff{"winter-0002", 100'00, "bad debt"}));
  room.done(IssueSettlements{.net = true});
  REQUIRE(room.statements().size() == 3);
  CHECK(room.statements().front().payments.empty());
}

TEST_CASE("a lot whose invoice was written off as a bad debt counts as unpaid") {
  PartyRoom room;
  room.trade("1", "miller", "bob");
  room.done(IssueInvoices{});
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::WriteOff{"winter-0001", 100'00, "bad debt"}));
  room.done(IssueSettlements{.paid_only = true});
  CHECK(room.statements().size() == 1);
  ledger::MarkLots release{.sale = "winter", .lots = {"1"}, .state = ledger::Handover::collected};
  CHECK_THAT(room.to_ledger(wire::encode_as<ledger::OfficeCommand>(release)), Catch::Contains("was written off"));
  release.allow_unpaid = true;
  room.in_office(release);

  room.done(IssueSettlements{});
  ledger::RecordPayment payout{"winter-S0001"};
  CHECK_THAT(room.to_ledger(wire::encode_as<ledger::Command>(payout)), Catch::Contains("was written off"));
  payout.force = true;
  room.intended = {"unpaid_lots"};
  room.to_ledger(wire::encode_as<ledger::Command>(payout));
  CHECK(ledger::balance_of(room.statements().back()) == 0);
}

TEST_CASE("the documents of a sale that was archived before the upgrade follow merges and confirmations") {
  PartyRoom room;
  room.level = 3;
  room.add_person("Dora");
  room.trade("1", "miller", "person:1");
  room.trade("2", "miller", "late");
  room.sign_up("miller", "A Stranger");
  room.bill_and_settle();
  room.done(Archive{true});
  room.metadata.sales["winter"].archived = room.now;
  room.change(people::MergePeople{1, room.sign_up("dora", "Dora")});
  REQUIRE(room.documents_of("dora").empty());
  room.level = kLevel;
  room.catch_up();
  CHECK(room.documents_of("dora") == Numbers{"winter-0001"});
  room.sign_up("late");
  CHECK(room.documents_of("late").empty());
  CHECK(room.invoices_seen_by("late") == 0);
  CHECK(room.invoices_seen_by("dora") == 1);
  const wire::Decoded<ledger::Answer> answer(
      room.ledger->query(wire::encode_as<ledger::Question>(ledger::AskRecipients{"winter"})));
  CHECK(unconfirmed_in(answer.get_if<ledger::Recipients>()->parties) == Numbers{"miller"});
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::ConfirmRecipient{"winter", 0, "miller"}), SessionId{7});
  CHECK(room.documents_of("miller").empty());
}

}  // namespace
}  // namespace gavel::sale

// A merge discards only what staff have seen and chosen.
namespace gavel::people::merge_test {
namespace {

struct TwoRecords {
  SQLite::Database database{":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE};
  PeopleService service{database};
  Slot slot;

  /// Returns the refusal's code, or an empty text.
  std::string apply(const Command& command, Level level = kLevel) {
    Events events;
    const Bytes reply = service.apply({++slot, WallTime{} + 1h, {}, {}, level}, wire::encode_any(command), events);
    const Reply decoded = wire::decode_any<Reply>(reply).value();
    const auto* refused = std::get_if<Refused>(&decoded);
    if (refused == nullptr) return {};
    return refused->code.empty() ? "refused" : refused->code;
  }
  std::vector<Person> people() const {
    return std::get<People>(wire::decode_any<Answer>(service.query(wire::encode_any(Question(AskPeople{})))).value())
        .people;
  }
};

Details random_details(std::mt19937& random) {
  Details details;
  for (const DetailField& field : kDetailFields) {
    std::array<std::string, 3> values{"", std::string(field.key) + "1", std::string(field.key) + "2"};
    if (field.key == "language") values = {"", "de", "en"};
    if (field.key == "name") values[0] = "cc";
    if (field.key == "email") values = {"", "a@example.org", "b@example.org"};
    if (field.key.ends_with("_country")) values = {"", "DE", "US"};
    field.in(details) = values.at(random() % values.size());
  }
  return details;
}

}  // namespace

TEST_CASE("a merge keeps every detail that is not listed as a conflict, and the chosen value of each conflict") {
  for (unsigned seed = 0; seed < static_cast<unsigned>(random_cases(300)); ++seed) {
    CAPTURE(seed);
    std::mt19937 random(seed);
    TwoRecords house;
    const Details into = random_details(random);
    const Details duplicate = random_details(random);
    REQUIRE(house.apply(PutPeople{.people = {{.details = into}, {.details = duplicate}}}).empty());
    const auto conflicts = merge_conflicts({.details = into}, {.details = duplicate});
    MergePeople merge{.duplicate = 2, .into = 1, .seen = SeenRecords{.duplicate = 1, .into = 1}};
    for (const MergeConflict& conflict : conflicts)
      if (random() % 2 == 0) merge.take.push_back(conflict.field);
    REQUIRE(house.apply(merge).empty());
    const Details merged = house.people().at(0).details;
    for (const DetailField& field : kDetailFields) {
      CAPTURE(field.key);
      const auto covers = [&field](const std::string& choice) { return field.key.starts_with(choice); };
      if (std::ranges::any_of(conflicts, covers, &MergeConflict::field)) {
        REQUIRE(field.of(merged) == field.of(std::ranges::any_of(merge.take, covers) ? duplicate : into));
        continue;
      }
      for (const Details* original : {&into, &duplicate})
        REQUIRE((field.of(*original).empty() || field.of(merged) == field.of(*original)));
    }
  }
}

TEST_CASE("a merge is refused after a colleague has changed or merged one of its records") {
  TwoRecords house;
  house.apply(PutPeople{.people = {{.details = {.name = "Bo"}}, {.details = {.name = "B."}}}});
  const MergePeople merge{.duplicate = 2, .into = 1, .take = {"name"}, .seen = SeenRecords{.duplicate = 1, .into = 1}};
  CHECK_FALSE(house.apply(merge, level_of(Feature::chosen_details) - 1).empty());
  SECTION("changed") { house.apply(PutPeople{.people = {{.id = 2, .details = {.name = "B.", .phone = "1"}}}}); }
  SECTION("merged") { house.apply(MergePeople{.duplicate = 2, .into = 1}); }
  CHECK(house.apply(merge) == "edit_conflict");
  CHECK(house.people().at(0).details.name == "Bo");
}

TEST_CASE("a merge never replaces a verified address, and refuses a field that is no conflict") {
  const Person verified{.details = {.email = "old@example.org"}, .email_verified = true};
  const Person other{.details = {.email = "new@example.org"}};
  CHECK(merge_conflicts(verified, other).at(0).is_fixed);
  CHECK_FALSE(merged_by_choice(verified, other, {"email"}));
  CHECK(merged_by_choice(other, verified, {}).value().details.email == "old@example.org");
  CHECK_FALSE(merged_by_choice(other, verified, {"phone"}));
}

}  // namespace gavel::people::merge_test
