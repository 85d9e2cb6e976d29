// A sale and the ledger: what passes between them arrives once, whichever side fails or is restored.
#include <set>

#include "common/base/random.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/recovery.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

using Names = std::vector<std::string>;

Names numbers_in(const std::vector<ledger::Statement>& statements) {
  Names numbers;
  for (const auto& one : statements) numbers.push_back(one.document.number);
  return numbers;
}

Names own_numbers(const BilledRoom& room, const ledger::AskOwnDocuments& ask) {
  const wire::Decoded<ledger::Answer> answer(room.ledger->query(wire::encode_as<ledger::Question>(ask)));
  Names numbers;
  for (const auto& one : answer.get_if<ledger::Documents>()->documents)
    numbers.push_back(one.statement.document.number);
  return numbers;
}

std::string unpaid_of(BilledRoom& room, const ledger::CheckUnpaid& check) {
  const wire::Decoded<ledger::Reply> reply(room.to_ledger(wire::encode_as<ledger::Command>(check)));
  return reply.get_if<ledger::Unpaid>()->what;
}

/// Queues a command without running the job.
void queue(BilledRoom& room, const Command& command) {
  Events unused;
  room.sale.apply({++room.slot, room.now, SessionId{7}, {}}, wire::encode_any(command), unused);
}

void check_billed_as_sold(const BilledRoom& room) {
  std::map<std::string, Amount> difference;
  const SaleBook& book = room.sale.book();
  for (LotIndex i = 0; i < book.size(); ++i)
    if (const LotRecord& lot = book.lot(i).record(); lot.state == State::sold)
      difference[book.bidder(lot.buyer).name] += lot.price;
  for (const Invoice& invoice : room.invoices()) difference[invoice.bidder] -= sum_of(invoice).hammer;
  for (const auto& [buyer, amount] : difference) CHECK(std::pair(buyer, amount) == std::pair(buyer, Amount{0}));
}

}  // namespace

TEST_CASE("a sale does not use the ledger before its first billing") {
  BilledRoom room;
  room.level = 3;
  room.sell("1", "ann");
  room.done(Archive{true});
  room.run_jobs();
  CHECK(room.delivered.empty());
  CHECK(SaleService::read(*room.sale.snapshot().joined()));
}

TEST_CASE("invoices of level 2 move once, with their payments and pending charges, wherever the leader dies") {
  BilledRoom room;
  room.level = 2;
  room.sell("1", "ann");
  room.sell("2", "bob");
  room.done(IssueInvoices{});
  room.done(EnterPayment{1, 2'000, false, Method::bank, "17"});
  room.done(Pay{1, "ann"});
  room.done(Pay{2, "bob"});
  room.done(Intervene{"2", Action::withdraw, {}, "a fake"});
  room.done(IssueInvoices{});
  const auto as_released = [&] { return wire::encode_any_at(Answer(Invoices{room.invoices()}), 2); };
  const Bytes before = as_released();
  const std::string pending = room.sale.book().billing().invoices().at(0).payments.back().reference;

  room.level = kLevel;
  const int dies_at = GENERATE(range(0, 5));
  for (int i = 0; i <= dies_at; ++i) room.step(i == dies_at);
  room.run_jobs();
  for (const auto& late : room.delivered) room.deliver(late);

  REQUIRE(has_invoices_in_ledger(room.sale.book()));
  CHECK(as_released() == before);
  const auto& cards = room.ledger->store().cards();
  CHECK(cards.under_way("winter-0001").value().key == pending);
  CHECK(cards.under_way("winter-0002").value().state == cards::CardState::cancelling);
  room.end_card_payment(cards.under_way("winter-0001").value().key, cards::CardState::paid);
  CHECK(open_of(room.invoices().at(0)) == 0);
  room.sell("3", "cleo");
  room.done(IssueInvoices{});
  CHECK(numbers_in(room.statements()) == Names{"winter-0001", "winter-0002", "winter-0003", "winter-0004"});
}

TEST_CASE("a restored sale keeps the ledger's documents, and its next billing credits the differences") {
  BilledRoom room;
  room.put_up(lot_from("1", 100));
  const Bytes backup = *room.sale.snapshot().joined();
  const WallTime then = room.now;
  room.done(Register{"dora", 0});
  room.bid("1", "dora", 100);
  room.pass(1h);
  room.done(IssueInvoices{});
  room.done(EnterPayment{1, 0, false, Method::cash, {}});
  const auto old_steps = room.delivered;

  room.now = then;
  room.restore_sale(backup, 11);
  CHECK(room.invoices().size() == 1);
  CHECK(room.done(Register{"emil", 0}).paddle == room.invoices().at(0).paddle);
  room.bid("1", "emil", 100);
  room.pass(2h);
  room.done(PassResults{});
  for (const auto& late : old_steps)
    if (late.to == ServiceKind::ledger) room.deliver(late);
  room.done(IssueInvoices{});
  const auto all = room.invoices();
  REQUIRE(numbers_in(room.statements()) == Names{"winter-0001", "winter-0002", "winter-0003"});
  CHECK(std::pair(all[0].bidder, open_of(all[0])) == std::pair(std::string("dora"), Amount{-10'000}));
  CHECK(all[1].corrects_name == "winter-0001");
  CHECK(std::pair(all[2].bidder, open_of(all[2])) == std::pair(std::string("emil"), Amount{10'000}));
}

TEST_CASE("a payment that was queued in a sale's backup is not recorded again after a restore") {
  BilledRoom room;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  queue(room, EnterPayment{1, 1'000, false, Method::cash, {}});
  const Bytes backup = *room.sale.snapshot().joined();
  room.run_jobs();
  room.restore_sale(backup, 11);
  room.run_jobs();
  CHECK(paid_of(room.invoices().at(0)) == 1'000);
}

TEST_CASE("each restore or recovery of the ledger starts a series, and only invoices in the backup repeat their keys") {
  BilledRoom room;
  const auto key_of_payment = [&room](std::uint32_t invoice, const std::string& buyer) {
    room.done(Pay{invoice, buyer});
    return room.invoices().at(invoice - 1).payments.back().reference;
  };
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  const auto backup = BilledRoom::copy_of(*room.database);
  const std::string key_of_ann = key_of_payment(1, "ann");
  room.sell("2", "bob");
  room.done(IssueInvoices{});
  std::set<std::string> keys{key_of_ann, key_of_payment(2, "bob")};
  std::set<std::string> names{"winter-0002"};
  for (const std::uint64_t skipped : {wire::kRecoverySlots, wire::kSlotsSkipped}) {
    room.restore_ledger(*backup, skipped);
    CHECK(key_of_payment(1, "ann") == key_of_ann);
    room.done(IssueInvoices{});
    const std::string name = room.invoices().at(1).name;
    CHECK_THAT(name, Catch::Matches("winter-[A-Z][A-Z0-9]{3}-0001"));
    CHECK(names.insert(name).second);
    const std::string key = key_of_payment(2, "bob");
    CHECK(payment::is_key(key));
    CHECK(keys.insert(key).second);
    room.answer<Refused>(Query{wire::encode_any(Question{AskInvoices{}}), 2, true});
    room.answer<Invoices>(Query{wire::encode_any(Question{AskInvoices{"ann"}}), 2, true});
  }
}

TEST_CASE("a sale that was restored before the ledger knew it bills in the restore's series") {
  BilledRoom room;
  room.level = 2;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  room.level = 3;
  room.restore_sale(*room.sale.snapshot().joined(), 11);
  room.sell("2", "bob");
  room.done(IssueInvoices{});
  CHECK(numbers_in(room.statements()) == Names{"winter-0001", "winter-" + series_of(11) + "-0001"});
}

TEST_CASE("a ledger that is opened in a restored cluster starts a series, because an earlier one may be lost") {
  const bool is_restored_first = GENERATE(true, false);
  BilledRoom room;
  room.metadata.groups += is_restored_first ? kGroupsSkipped : 0;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  room.metadata.groups += kGroupsSkipped;
  room.sell("2", "bob");
  room.done(IssueInvoices{});
  const Names numbers = numbers_in(room.statements());
  CHECK((numbers[0] != "winter-0001") == is_restored_first);
  CHECK(numbers[1] == numbers[0].substr(0, numbers[0].size() - 1) + "2");
}

TEST_CASE("a correction reaches the ledger without another command") {
  BilledRoom room;
  room.sell("1", "ann");
  room.done(IssueInvoices{});
  room.done(VoidBid{"1", 1, "a slip"});
  room.run_jobs();
  CHECK(room.ledger->store().books_of("winter", kLevel).value().results.at(0).state == State::passed);
}

TEST_CASE("an archived sale has its documents, even if a result changed while they were copied") {
  BilledRoom room;
  room.sell("1", "ann");
  room.sell("2", "bob");
  room.done(IssueInvoices{});
  for (const std::uint32_t invoice : {1U, 2U}) room.done(EnterPayment{invoice, 0, false, Method::cash, {}});
  room.done(IssueSettlements{});
  CHECK(room.refusal(Archive{}) == "cannot archive the sale: settlement winter-S0001 is not settled");
  room.to_ledger(wire::encode_as<ledger::Command>(ledger::RecordPayment{"WINTER-s0001"}), SessionId{7});

  queue(room, Archive{});
  for (int i = 0; i < 3; ++i) room.step();
  room.done(VoidBid{"2", 1, "a slip"});
  room.run_jobs();
  REQUIRE(room.sale.book().record().archived == WallTime{});

  room.done(IssueInvoices{});
  const Bytes before = wire::encode(Invoices{room.invoices()});
  room.done(Archive{true});
  room.ask_ledger = [&room](BytesView question) {  // As for an archive file, which has no ledger.
    const wire::Decoded<ledger::Question> asked(question);
    return wire::encode_any(archived_invoices(room.sale.book(), *asked.get_if<ledger::AskSaleInvoices>()));
  };
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  CHECK(wire::encode(Invoices{room.invoices()}) == before);
  CHECK(room.invoices("bob").size() == 2);
  const wire::Decoded<ledger::Answer> page(room.question<ArchivedDocuments>(AskArchivedDocuments{}).page);
  CHECK(page.get_if<ledger::Documents>()->documents.size() == 4);
  const Bytes cancel = wire::encode_any(ledger::OfficeCommand(ledger::CorrectDocument{"winter-0001", {}, 0, "late"}));
  const auto reply = wire::decode_any<ledger::OfficeReply>(room.to_ledger(cancel, SessionId{7}));
  CHECK(std::get<ledger::OfficeRefused>(*reply).message.starts_with("cannot cancel lines of an archived sale"));
}

TEST_CASE("an account reads only its own documents, and not those of a namesake or a seller") {
  BilledRoom room;
  room.done(Register{.bidder = "bob", .without_account = true});
  room.done(Register{.bidder = "person:9", .person = 9});
  room.sell("1", "ann");
  room.sell("2", "bob");
  room.sell("3", "person:9");
  room.done(IssueInvoices{});
  room.done(IssueSettlements{});
  CHECK(own_numbers(room, {"ann"}) == Names{"winter-0001"});
  CHECK(own_numbers(room, {"dora", 9}) == Names{"winter-0003"});
  for (const char* stranger : {"bob", "selma", ""}) CHECK(own_numbers(room, {stranger}).empty());
  CHECK(own_numbers(room, {"ann", 0, "winter-0001"}).size() == 1);
  for (const char* number : {"winter-0002", "winter-S0001", "nothing"})
    CHECK(own_numbers(room, {"ann", 0, number}).empty());
}

TEST_CASE("a person has something unpaid while money is owed in either direction") {
  BilledRoom room;
  room.done(Register{.bidder = "person:9", .person = 9});
  room.sell("1", "person:9");
  room.sell("2", "ann");
  room.done(PassResults{});
  CHECK(unpaid_of(room, {{9}, {}}) == "the invoice for lot 1 in sale winter");
  room.done(IssueInvoices{});
  CHECK(unpaid_of(room, {{4}, "ann"}) == "the payment of invoice winter-0001");
  CHECK(unpaid_of(room, {{4, 9}, {}}) == "the payment of invoice winter-0002");
  room.done(EnterPayment{2, 0, false, Method::cash, {}});
  CHECK(unpaid_of(room, {{9}, {}}).empty());
  room.done(VoidBid{"1", 1, "a slip"});
  room.done(IssueInvoices{});
  CHECK(unpaid_of(room, {{9}, {}}) == "the refund of invoice winter-0002");
  CHECK(unpaid_of(room, {{5}, "selma"}) == "the settlement of lot 2 in sale winter");
  room.done(Archive{true});
  CHECK(unpaid_of(room, {{5}, "selma"}).empty());
}

TEST_CASE("billing 250 buyers needs few commands, and a limit leaves the rest for the next one") {
  BilledRoom room;
  for (int i = 1; i <= 250; ++i) {
    room.done(PutLot{lot_from(std::to_string(i), 100), {}});
    room.done(Register{"buyer " + std::to_string(i), 0});
  }
  room.done(Schedule{room.now, room.now + 10min, {}});
  for (int i = 1; i <= 250; ++i) room.bid(std::to_string(i), "buyer " + std::to_string(i), 100);
  room.pass(1h);
  const Done first = room.done(IssueInvoices{{}, 30});
  CHECK(std::pair(first.invoice, first.remaining) == std::pair(1U, 220U));
  room.delivered.clear();
  const Done rest = room.done(IssueInvoices{});
  CHECK(std::pair(rest.invoice, rest.remaining) == std::pair(31U, 0U));
  CHECK(room.delivered.size() <= 8);
  const auto page = room.question<Invoices>(AskInvoices{});
  CHECK(room.question<Invoices>(AskInvoices{{}, page.next}).invoices.back().name == "winter-0250");
}

TEST_CASE("a sale refuses billing commands once too many wait for the ledger, and a client cannot finish one") {
  BilledRoom room;
  queue(room, PassResults{});
  for (std::size_t i = 0; i < LedgerLink::kMostRequests; ++i) queue(room, Pay{1, "ann"});
  CHECK(room.sale.book().billing().link().requests.size() == LedgerLink::kMostRequests - LedgerLink::kPlacesForStaff);
  for (std::size_t i = 0; i < LedgerLink::kPlacesForStaff; ++i) queue(room, PassResults{});
  CHECK(room.ask(PassResults{}).verdict == Verdict::busy);
  CHECK(room.refusal(RequestFinished{1}) == "only a node can record the ledger's response");
  CHECK(room.sale.book().billing().link().requests.size() == LedgerLink::kMostRequests);
}

TEST_CASE("every cent balances and each payment counts once, through corrections, failovers and late commands") {
  Random random(GENERATE(range<std::uint64_t>(1, 9)));
  Terms terms = winter_sale();
  terms.premium = {{0, 24'500}};
  terms.commission = {{0, 15'000}};
  terms.tax = 19'000;
  BilledRoom room(terms);
  for (const char* lot : {"1", "2", "3", "4"}) {
    room.put_up(lot_from(lot, 100));
    Amount price = 100;
    for (const char* bidder : {"ann", "bob", "cleo", "selma"})
      room.bid(lot, bidder, price += 10 * random.between(1, 9));
  }
  room.pass(1h);
  const auto any = [&random](std::int64_t most) { return static_cast<std::uint32_t>(random.between(1, most)); };
  std::map<std::uint64_t, Amount> entered;  // By ticket.
  for (int i = 0; i < 60; ++i) {
    const std::uint32_t choice = any(6);
    if (choice == 1) room.ask(VoidBid{std::to_string(any(4)), any(3), "a slip"});
    if (choice == 2) queue(room, IssueInvoices{{}, any(3)});
    if (choice == 3) queue(room, IssueSettlements{{}, false, true});
    if (choice >= 4 && i > 10) {
      const EnterPayment payment{any(4), any(999), choice == 6, Method::cash, {}};
      queue(room, payment);
      entered[room.sale.book().billing().link().tickets] = payment.refund ? -payment.amount : payment.amount;
    }
    for (std::uint32_t steps = any(5); steps > 0; --steps) room.step(random.chance(0.2));
    if (!room.delivered.empty())
      room.deliver(room.delivered[any(static_cast<std::int64_t>(room.delivered.size())) - 1]);
  }
  room.done(IssueInvoices{});
  room.done(IssueSettlements{});

  check_billed_as_sold(room);
  Amount cash = 0;
  for (const auto& [ticket, amount] : entered) {
    const wire::Decoded<Reply> outcome(outcome_of(room.sale.book().billing().link(), ticket).reply);
    if (outcome.get_if<Done>()->verdict == Verdict::accepted) cash += amount;
  }
  const ledger::Summary sum = ledger::summaries_of(room.statements()).at(0);
  CHECK(sum.unsettled == 0);
  CHECK(sum.invoiced == sum.settled + sum.income + sum.tax + sum.royalties);
  CHECK(sum.buyers_owe - sum.owed_to_consignors == sum.invoiced - sum.settled - cash);
  CHECK(room.ledger->digest() == room.ledger->count_digest());
}

}  // namespace gavel::sale
