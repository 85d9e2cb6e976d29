// The doubts that the ledger, a sale and the people group decide.
#include "common/text/house/link_keys.hpp"
#include "common/wire/people/links.hpp"
#include "common/wire/recovery.hpp"
#include "tests/unit/node/ledger/bank_room.hpp"

namespace gavel::sale::doubts_test {
namespace {

using doubt_answers::codes_of;
using doubt_answers::with_answers;
using Codes = std::vector<std::string>;

constexpr Level kLevelWithoutDoubts = level_of(Feature::doubts) - 1;
constexpr Paddle kMei = 5;

Bytes encoded(wire::MessageRef<ledger::Command> command) { return wire::encode_as(command); }
Bytes encoded(wire::MessageRef<ledger::TransferCommand> command) { return wire::encode_as(command); }
Bytes encoded(wire::MessageRef<ledger::OfficeCommand> command) { return wire::encode_as(command); }
Bytes encoded(const ledger::BookBankLines& command) { return wire::encode_as<ledger::BankCommand>(command); }
Bytes encoded(const cards::RefundCard& command) { return wire::encode_as<cards::Command>(command); }
Bytes encoded(const EnterResults& command) { return wire::encode_as<Command>(command); }

/// A negative amount is a refund.
Bytes transfer_of(const std::string& number, Amount euros, ledger::Method method = ledger::Method::bank) {
  return encoded(ledger::RecordPayment{number, std::abs(euros) * 100, euros < 0, method});
}
Bytes credit_of(const std::string& number, Amount euros) {
  return encoded(ledger::CorrectDocument{number, {}, euros * 100, "a mistake"});
}
Bytes result_of(const std::string& lot, Paddle buyer, Amount euros) {
  return encoded(EnterResults{{{lot, buyer, euros * 100}}, "on paper", true, true});
}
Bytes with_key(BytesView command, const std::string& key) { return with_answers(command, {}, key); }

/// Mei owes 100 euros on each of winter-0001 and winter-0002. Jan is owed winter-S0001, and Eva winter-S0002.
struct DoubtRoom : StatementRoom {
  explicit DoubtRoom(Level at = kLevel) {
    level = at;
    intended.clear();
    for (const char* name : {"Jan Roe", "Eva Dean", "Mei Abel"}) add_person(name);
    for (const std::string number : {"1", "2"}) {
      REQUIRE(trade(number, "person:" + number, "person:3") == kMei);
      done(IssueInvoices{});
      done(IssueSettlements{});
    }
  }

  Bytes send(BytesView command) {
    const std::uint64_t kind = wire::claimed_kind(command).value();
    if (kind == people::PutPeople::kKind) return to_people(command);
    return kind == EnterResults::kKind ? deliver({ServiceKind::sale, Bytes(command)})
                                       : to_ledger(command, SessionId{7});
  }
  std::string code_for(BytesView command) { return wire::refusal_code_in(send(command)); }
  wire::Doubts doubts_about(BytesView command) { return wire::doubts_in(send(command)); }
  /// Sends a command that prepares a case, whatever its own doubts are.
  Bytes insist(const Bytes& command) {
    pass(std::chrono::seconds(1));
    Bytes reply = send(command);
    if (const wire::Doubts doubts = wire::doubts_in(reply); !doubts.empty())
      reply = send(with_answers(command, codes_of(doubts), "prepared " + std::to_string(slot.value)));
    REQUIRE(wire::refusal_code_in(reply) == "");
    return command;
  }
  /// Differs after a command has booked anything.
  std::string booked() const {
    std::string all = std::format("{} {}", ledger->digest().value, records.digest().value);
    for (LotIndex i = 0; i < sale.book().size(); ++i)
      all += ' ' + std::to_string(sale.book().lot(i).record().notes.size());
    return all;
  }

  void pay_both(ledger::Method method = ledger::Method::bank) {
    for (const char* number : {"winter-0001", "winter-0002"}) insist(transfer_of(number, 100, method));
  }
  /// Ann pays 100 euros for winter-0003, and is then credited half of it.
  payment::Status overpay_by_card() {
    trade("3", "person:1", "ann");
    done(IssueInvoices{});
    done(Pay{3, "ann"});
    const cards::CardPayment started = ledger->store().cards().under_way("winter-0003").value();
    end_card_payment(started.key, cards::CardState::paid);
    insist(credit_of("winter-0003", 50));
    return {started.key, started.payer, started.description, started.amount};
  }
  void report_card(const payment::Status& status, bool as_receipt) {
    to_ledger(wire::encode_as<cards::Command>(cards::RecordCardUpdates{"journal", 0, 1, {status}, as_receipt}));
  }
  /// Jan owes 100 euros on winter-0003.
  Bytes offset_for_jan() {
    trade("3", "person:2", "person:1");
    done(IssueInvoices{});
    return encoded(ledger::OffsetBalances{"winter-S0001", {{"winter-0003", 1'000}}});
  }
  /// Imports Mei's payment of winter-0001, and returns the command that books its line again.
  Bytes import_payment() {
    import_rows({"100.00,Mei Abel,winter-0001"});
    REQUIRE(euros_open("winter-0001") == 0);
    const ledger::KnownBankLine line = books().known.at(0);
    return encoded(ledger::BookBankLines{{{.key = line.key,
                                           .source = line.source,
                                           .date = line.date,
                                           .parts = {{"winter-0001", 10'000, 10'000}},
                                           .again = true}}});
  }
  void import_return(const std::string& number) { import_rows({"-100.00,Mei Abel,Returned " + number}); }
};

struct DoubtCase {
  std::string code;
  std::string claim;
  Bytes (*prepare)(DoubtRoom&);  ///< Returns the doubtful command.
  /// Null if nothing changes the facts and keeps the doubt.
  void (*change_facts)(DoubtRoom&, const Bytes& command) = nullptr;
  Level since = kFirstLevel;
};

void book_it_again(DoubtRoom& room, const Bytes& command) { room.insist(with_key(command, "a colleague's")); }

std::vector<DoubtCase> repeats() {
  return {{"payment_repeated", "a payment", [](DoubtRoom& room) { return room.insist(transfer_of("winter-0001", 30)); },
           book_it_again},
          {"payment_repeated", "a payment of two invoices",
           [](DoubtRoom& room) {
             room.insist(transfer_of("winter-0002", 30));
             return encoded(ledger::RecordTransfer{{{"winter-0001", 1'000}, {"winter-0002", 3'000}}});
           },
           [](DoubtRoom& room, const Bytes&) { room.insist(transfer_of("winter-0002", 5)); }},
          {"entry_repeated", "an extra line",
           [](DoubtRoom& room) {
             return room.insist(encoded(ledger::AddExtra{
                 {.sale = "winter", .party = {1, "person:1"}, .kind = ledger::LineKind::fee, .amount = 2'500}}));
           },
           book_it_again},
          {"entry_repeated", "a credit", [](DoubtRoom& room) { return room.insist(credit_of("winter-0001", 10)); },
           book_it_again},
          {"entry_repeated", "a write-off",
           [](DoubtRoom& room) {
             return room.insist(encoded(ledger::WriteOff{"winter-0001", 150, "bank fee"}));
           },
           book_it_again},
          {"entry_repeated", "a card refund",
           [](DoubtRoom& room) {
             room.overpay_by_card();
             return room.insist(encoded(cards::RefundCard{"winter-0003", 1'000}));
           },
           book_it_again},
          {"entry_repeated", "an offset",
           [](DoubtRoom& room) {
             room.pay_both();
             return room.insist(room.offset_for_jan());
           },
           book_it_again},
          {"entry_repeated", "an advance",
           [](DoubtRoom& room) {
             return room.insist(encoded(ledger::RecordAdvance{3, euros(20)}));
           },
           book_it_again, level_of(Feature::recorded_advances)}};
}

std::vector<DoubtCase> payments_and_refunds() {
  return {
      {"already_imported", "a typed payment",
       [](DoubtRoom& room) {
         room.insist(transfer_of("winter-0002", 100, ledger::Method::cash));
         room.import_payment();
         return encoded(ledger::RecordPayment{
             .document = "winter-0001", .amount = 10'000, .reference = "r", .allow_excess = true});
       },
       [](DoubtRoom& room, const Bytes&) { room.insist(credit_of("winter-0001", 5)); }},
      {"already_imported", "a typed payout",
       [](DoubtRoom& room) {
         room.pay_both(ledger::Method::cash);
         room.import_rows({"-30.00,,winter-S0001"});
         REQUIRE(room.book_line({1, "payout"}) == "");
         return transfer_of("winter-S0001", 30);
       },
       [](DoubtRoom& room, const Bytes&) { room.insist(transfer_of("winter-S0001", 5)); }},
      {"early_date", "a payment",
       [](DoubtRoom& room) {
         return encoded(ledger::RecordPayment{.document = "winter-0001", .date = room.now + -std::chrono::days(30)});
       }},
      {"early_date", "a payment at the desk",
       [](DoubtRoom& room) {
         return encoded(
             ledger::RecordTransfer{.parts = {{"winter-0001", 10'000}}, .date = room.now + -std::chrono::days(30)});
       }},
      {"refund_not_due", "a refund of too much",
       [](DoubtRoom& room) {
         room.pay_both();
         room.insist(credit_of("winter-0001", 5));
         return transfer_of("winter-0001", -50);
       },
       [](DoubtRoom& room, const Bytes&) { room.insist(credit_of("winter-0001", 6)); }},
      {"refund_not_due", "a refund for a lot that is still sold",
       [](DoubtRoom& room) {
         room.pay_both();
         room.insist(credit_of("winter-0001", 0));
         return transfer_of("winter-0001", -100);
       }},
      {"refund_not_due", "a card refund of too much",
       [](DoubtRoom& room) {
         room.overpay_by_card();
         return encoded(cards::RefundCard{"winter-0003", 6'000});
       },
       [](DoubtRoom& room, const Bytes&) { room.insist(credit_of("winter-0003", 6)); }},
      {"earlier_refund", "a second refund of an unmatched card payment",
       [](DoubtRoom& room) {
         room.report_card({"found", "ann", "A payment", euros(100)}, true);
         room.insist(encoded(cards::RefundCard{"found", 1'000}));
         return encoded(cards::RefundCard{"found", 2'000});
       },
       [](DoubtRoom& room, const Bytes&) {
         room.insist(encoded(cards::RefundCard{"found", 500}));
       }},
      {"refund_disputed", "a refund by bank",
       [](DoubtRoom& room) {
         payment::Status status = room.overpay_by_card();
         status.disputes = {{"dispute", 3'000, payment::DisputeState::open, "general"}};
         room.report_card(status, false);
         return transfer_of("winter-0003", -20);
       }},
      {"credit_returned", "a bank line that is booked again", [](DoubtRoom& room) {
         Bytes again = room.import_payment();
         room.import_return("winter-0001");
         REQUIRE(room.book_line({room.books().lines.back().id, "reversal"}) == "");
         return again;
       }}};
}

void restore_books(DoubtRoom& room) {
  room.restore_ledger(*BilledRoom::copy_of(*room.database), wire::kRecoverySlots);
  REQUIRE(room.submit<payouts::Command>(payouts::CheckRestore{}) == "");
}

std::vector<DoubtCase> payouts_at_risk() {
  return {{"unpaid_lots", "a payout",
           [](DoubtRoom&) { return encoded(ledger::RecordPayment{.document = "winter-S0001", .force = true}); },
           [](DoubtRoom& room, const Bytes&) { room.insist(credit_of("winter-0001", 0)); }},
          {"unpaid_lots", "an offset", [](DoubtRoom& room) { return room.offset_for_jan(); }},
          {"paid_before", "a payout to the corrected seller",
           [](DoubtRoom& room) {
             room.pay_both();
             room.insist(transfer_of("winter-S0001", 100));
             LotTerms terms = room.sale.book().lot(0).terms();
             terms.seller = "person:" + std::to_string(room.add_person("Uma Vogt"));
             room.must(PutLot{terms, "wrong consignor"});
             room.done(IssueSettlements{});
             return transfer_of(room.due().back().number, 100);
           }},
          {"open_debit", "a payout under a debit that names it",
           [](DoubtRoom& room) {
             room.pay_both();
             room.import_rows({"-30.00,,winter-S0001"});
             return transfer_of("winter-S0001", 100);
           },
           [](DoubtRoom& room, const Bytes&) {
             room.dismiss(1);
             room.import_rows({"-31.00,,winter-S0001"});
           }},
          {"open_debit", "a payout beside a debit that fits nothing",
           [](DoubtRoom& room) {
             room.pay_both();
             room.import_rows({"-40.00,,Cheque 12"});
             return transfer_of("winter-S0001", 100);
           },
           [](DoubtRoom& room, const Bytes&) { room.import_rows({"-41.00,,Cheque 13"}); }},
          {"dismissed_debit", "a payout",
           [](DoubtRoom& room) {
             room.pay_both();
             room.import_rows({"-100.00,,Cheque 12"});
             room.dismiss(1);
             return transfer_of("winter-S0001", 100);
           }},
          {"after_restore", "a payout",
           [](DoubtRoom& room) {
             room.pay_both();
             restore_books(room);
             return transfer_of("winter-S0001", 100);
           }},
          {"after_restore", "a refund",
           [](DoubtRoom& room) {
             room.pay_both();
             room.insist(credit_of("winter-0001", 5));
             restore_books(room);
             return transfer_of("winter-0001", -5);
           }},
          {"after_restore", "a card refund", [](DoubtRoom& room) {
             room.overpay_by_card();
             restore_books(room);
             return encoded(cards::RefundCard{"winter-0003"});
           }}};
}

Bytes change_guests_address(DoubtRoom& room) {
  const std::string account = "bidder-123456789";
  const people::PersonId id = room.change(people::PutOwnDetails{account, {.name = "Gus", .email = "old@example.org"}});
  room.to_people(wire::encode_as<people::LinkCommand>(
      people::IssueLink{people::LinkPurpose::verify, id, {people::address_hash("old@example.org")}, {"token"}}));
  room.to_people(wire::encode_as<people::LinkCommand>(people::VerifyAddress{account, {"token"}}));
  REQUIRE(room.person({id}).email_verified);
  return wire::encode_as<people::Command>(
      people::PutPeople{{{.id = id, .details = {.name = "Gus", .email = "new@example.org"}}}});
}

std::vector<DoubtCase> lots_and_people() {
  return {{"payment_debited", "a handover",
           [](DoubtRoom& room) {
             room.pay_both();
             room.import_return("winter-0001");
             return encoded(ledger::MarkLots{.sale = "winter", .paddle = kMei});
           },
           [](DoubtRoom& room, const Bytes&) { room.import_return("winter-0002"); }},
          {"already_handed_over", "a handover to the new buyer",
           [](DoubtRoom& room) {
             Bytes handover =
                 room.insist(encoded(ledger::MarkLots{.sale = "winter", .lots = {"1"}, .allow_unpaid = true}));
             room.insist(result_of("1", 1, 100));
             room.done(IssueInvoices{});
             return handover;
           }},
          {"already_handed_over", "a new buyer",
           [](DoubtRoom& room) {
             EnterResults enter{{{"1", 1, 10'000}}, "on paper", true, true};
             if (has(room.level, Feature::doubts)) enter.handed_over = {"1"};
             return encoded(enter);
           },
           [](DoubtRoom& room, const Bytes&) { room.insist(result_of("1", 2, 100)); }},
          {"unusual_amount", "a result",
           [](DoubtRoom& room) {
             room.done(PutLot{lot_from("7", 100), {}});
             return result_of("7", 1, 45'000);
           },
           [](DoubtRoom& room, const Bytes&) {
             room.done(PutLot{lot_from("7", 200), "a higher start"});
           }},
          {"unusual_amount", "a correction upwards", [](DoubtRoom&) { return result_of("1", kMei, 2'000); },
           [](DoubtRoom& room, const Bytes&) { room.insist(result_of("1", kMei, 110)); }},
          {"unusual_amount", "a correction downwards", [](DoubtRoom&) { return result_of("1", kMei, 10); },
           [](DoubtRoom& room, const Bytes&) { room.insist(result_of("1", kMei, 110)); }},
          {"old_address_keeps_access", "a new address", change_guests_address}};
}

std::vector<DoubtCase> all_cases() {
  std::vector<DoubtCase> all;
  for (const auto list : {repeats, payments_and_refunds, payouts_at_risk, lots_and_people}) all.append_range(list());
  return all;
}

bool takes_key(BytesView command) { return with_key(command, "key") != command; }

/// A refusal changes nothing, so these checks share one room.
void check_refusals(DoubtRoom& room, const DoubtCase& one, const Bytes& command) {
  const std::string before = room.booked();
  const Bytes reply = room.send(command);
  CHECK(wire::refusal_code_in(reply) == one.code);
  REQUIRE(codes_of(wire::doubts_in(reply)) == Codes{one.code});
  CHECK(room.code_for(with_answers(command, {one.code + ":0"}, "key")) == one.code);
  if (!one.code.ends_with("_repeated"))
    for (const wire::Despite& despite : {wire::Despite{}, {"open_work"}})
      CHECK(room.code_for(with_answers(command, despite, "key")) == one.code);
  if (takes_key(command)) CHECK(room.code_for(with_answers(command, {one.code}, "")) == "idempotency_key_required");
  CHECK(room.booked() == before);
}

void check_books_once(DoubtRoom& room, const Bytes& command, const std::string& answer) {
  const Bytes named = with_answers(command, {answer}, "key");
  const std::string before = room.booked();
  const Bytes reply = room.send(named);
  CHECK(wire::refusal_code_in(reply) == "");
  const std::string after = room.booked();
  CHECK(after != before);
  if (!takes_key(command)) return;
  CHECK(room.send(named) == reply);
  CHECK(room.booked() == after);
}

}  // namespace

TEST_CASE("doubts: each refuses its command until that names the code, and then it books once") {
  for (const DoubtCase& one : all_cases()) {
    DYNAMIC_SECTION(one.code << ": " << one.claim) {
      DoubtRoom room;
      const Bytes command = one.prepare(room);
      check_refusals(room, one, command);
      check_books_once(room, command, one.code);
    }
  }
}

TEST_CASE("doubts: an answer passes only while the facts stay the same") {
  for (const DoubtCase& one : all_cases()) {
    if (one.change_facts == nullptr) continue;
    DYNAMIC_SECTION(one.code << ": " << one.claim) {
      DoubtRoom room;
      const Bytes command = one.prepare(room);
      const Bytes stale = with_answers(command, {room.doubts_about(command).at(0).answer}, "key");
      one.change_facts(room, command);
      const std::string before = room.booked();
      const wire::Doubts doubts = room.doubts_about(stale);
      REQUIRE(codes_of(doubts) == Codes{one.code});
      CHECK(room.booked() == before);
      check_books_once(room, command, doubts.front().answer);
    }
  }
}

TEST_CASE("doubts: below level 11 there is none, and only a repeated payment is refused") {
  for (const DoubtCase& one : all_cases()) {
    if (one.since > kLevelWithoutDoubts) continue;
    DYNAMIC_SECTION(one.code << ": " << one.claim) {
      DoubtRoom room(kLevelWithoutDoubts);
      const Bytes reply = room.send(one.prepare(room));
      CHECK(wire::doubts_in(reply).empty());
      CHECK(wire::refusal_code_in(reply) == (one.code == "payment_repeated" ? one.code : ""));
    }
  }
}

TEST_CASE("doubts: a refusal lists all of them, and each needs its answer") {
  DoubtRoom room;
  const Bytes payout = room.insist(transfer_of("winter-S0001", 20));
  room.import_rows({"-30.00,,winter-S0001", "-80.00,,Cheque 12"});
  room.dismiss(2);
  restore_books(room);
  const Codes all{"after_restore", "dismissed_debit", "open_debit", "payment_repeated", "unpaid_lots"};
  for (const std::string& missing : all) {
    Codes others = all;
    std::erase(others, missing);
    const Bytes reply = room.send(with_answers(payout, others, "key"));
    CHECK(wire::refusal_code_in(reply) == missing);
    CHECK(codes_of(wire::doubts_in(reply)) == all);
  }
  CHECK(room.euros_open("winter-S0001") == 80);
  CHECK(room.code_for(with_answers(payout, all, "key")) == "");
  CHECK(room.euros_open("winter-S0001") == 60);
}

TEST_CASE("doubts: an ordinary refusal comes first") {
  DoubtRoom room;
  const Bytes reply = room.send(transfer_of("winter-S0001", 101));
  CHECK(wire::refusal_code_in(reply) == "payment_exceeds_balance");
  CHECK(wire::doubts_in(reply).empty());
}

TEST_CASE("doubts: a cashier learns which lots have a debit, and nothing about its bank line") {
  DoubtRoom room;
  room.pay_both();
  room.import_rows({"-77.00,Lee Lord,Wages", "-103.50,Mei Abel,Returned winter-0002 no funds"});
  const Bytes reply = room.send(encoded(ledger::MarkLots{.sale = "winter", .paddle = kMei}));
  const wire::Doubts doubts = wire::doubts_in(reply);
  REQUIRE(codes_of(doubts) == Codes{"payment_debited"});
  CHECK(doubts.front().facts == Codes{"2"});
  for (const std::string& secret : Codes{"103.50", "77.00", "no funds", "Wages", "line", room.today()})
    CHECK_FALSE(reply.contains(secret));
  CHECK(room.code_for(encoded(ledger::MarkLots{.sale = "winter", .lots = {"1"}})) == "");
}

TEST_CASE("doubts: a client of level 10 can decode the refusal, and gets its code") {
  const auto check = []<class Family>(std::type_identity<Family> /*replies*/, Bytes reply, const std::string& code) {
    CHECK_FALSE(wire::Decoded<Family>(reply, kLevelWithoutDoubts));
    wire::fit_refusal_to_level(reply, kLevelWithoutDoubts);
    CHECK(wire::Decoded<Family>(reply, kLevelWithoutDoubts));
    CHECK(wire::refusal_code_in(reply) == code);
  };
  DoubtRoom room;
  room.overpay_by_card();
  check(std::type_identity<ledger::Reply>(), room.send(transfer_of("winter-S0001", 100)), "unpaid_lots");
  check(std::type_identity<ledger::OfficeReply>(), room.send(credit_of("winter-0003", 50)), "entry_repeated");
  check(std::type_identity<cards::Reply>(), room.send(encoded(cards::RefundCard{"winter-0003", 6'000})),
        "refund_not_due");
  check(std::type_identity<Reply>(), room.send(result_of("1", kMei, 2'000)), "unusual_amount");
  check(std::type_identity<people::Reply>(), room.send(change_guests_address(room)), "old_address_keeps_access");
}

TEST_CASE("doubts: a sale's own command for payments cannot bypass them") {
  DoubtRoom room;
  const EnterPayment part{1, 3'000, false, Method::cash, {}};
  room.done(part);
  CHECK(room.ask(part).code == "payment_repeated");
  CHECK(room.ask(EnterPayment{1, 1'000, true, Method::cash, {}}).code == "refund_not_due");
  CHECK(room.euros_open("winter-0001") == 70);
}

TEST_CASE("doubts: two equal instalments with their own keys raise none") {
  DoubtRoom room;
  for (const char* key : {"first", "second"}) CHECK(room.code_for(with_key(transfer_of("winter-0001", 50), key)) == "");
  CHECK(room.euros_open("winter-0001") == 0);
}

TEST_CASE("doubts: a club without a tax table bills, is paid and pays out without one") {
  DoubtRoom room;
  room.trade("3", "person:1", "ann");
  CHECK(room.done(IssueInvoices{}).doubts.empty());
  CHECK(room.done(IssueSettlements{}).doubts.empty());
  for (const char* number : {"winter-0003", "winter-S0003"}) {
    CHECK(room.code_for(transfer_of(number, 100)) == "");
    CHECK(room.euros_open(number) == 0);
  }
}

TEST_CASE("doubts: a payout that closes an open debit raises none") {
  DoubtRoom room;
  if (GENERATE(false, true)) room.pay_both();
  room.import_rows({"-100.00,,winter-S0001"});
  CHECK(room.code_for(transfer_of("winter-S0001", 100)) == "");
  CHECK(room.books().lines.at(0).state != ledger::BankLineState::open);
}

TEST_CASE("doubts: bank bookings and confirmed runs raise none, although the lots are unpaid") {
  DoubtRoom room;
  const payouts::Payout eva{2, {"Eva Dean", "5678"}, {{"winter-S0002", 10'000}}};
  REQUIRE(room.submit<payouts::Command>(payouts::CreatePayoutRun{.day = room.today(), .transfers = {eva}}) == "");
  room.import_rows({"-30.00,,winter-S0001"});
  CHECK(room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1}) == "");
  CHECK(room.book_line({1, "payout"}) == "");
  CHECK(room.euros_open("winter-S0001") == 70);
  CHECK(room.euros_open("winter-S0002") == 0);
}

TEST_CASE("doubts: a booking that staff reversed by mistake is booked again without one") {
  DoubtRoom room;
  const Bytes again = GENERATE(false, true) ? room.import_payment() : room.insist(transfer_of("winter-0001", 100));
  room.reverse("winter-0001");
  CHECK(room.code_for(again) == "");
  CHECK(room.euros_open("winter-0001") == 0);
}

}  // namespace gavel::sale::doubts_test
