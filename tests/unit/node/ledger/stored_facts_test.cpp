// The closing date, the dates of offsets, and a consignor's VAT, at feature levels 6 and 7.
#include "common/house/ledger/standing_terms.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/gateway/older_clients.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale::stored_facts_test {
namespace {

using ledger::ConsignorVat;
using Euros = std::vector<Amount>;

Terms sale_with_payout_tax() {
  Terms terms = winter_sale();
  terms.tax_treatment = "standard";
  return terms;
}

/// Mei has an invoice of 100 euros for each of two lots from Jan, who has a VAT number. Ten days have passed since.
struct DatedRoom : PartyRoom {
  explicit DatedRoom(Level at = kLevel) : PartyRoom(sale_with_payout_tax()) {
    level = at;
    in_office(ledger::PutSettings{{.tax = {.treatments = {{.name = "standard", .payout_rate = 19'000}}}}});
    change(people::PutPeople{{people::Put{.details = {.name = "Jan", .vat_number = "NL000000000B01"}}}});
    add_person("Mei");
    for (const char* number : {"1", "2"}) {
      trade(number, "person:1", "person:2");
      done(IssueInvoices{});
    }
    billed = now;
    pass(std::chrono::days(10));
  }

  WallTime billed = {};

  WallTime day(int number) const { return billed + std::chrono::days(number); }
  /// Returns the code of the refusal, if any.
  template <class Family>
  std::string submit(wire::MessageRef<Family> command) {
    const Bytes reply = to_ledger(wire::encode_as(command));
    REQUIRE(ledger->digest() == ledger->count_digest());
    return wire::refusal_code_in(reply);
  }
  std::string close_at(WallTime end, const std::optional<std::string>& seen = {}) {
    return submit<ledger::OfficeCommand>(ledger::SetClosingDate{{"2026-12-31", "2027-01-01", end}, seen});
  }
  std::string pay_first(Amount euros, WallTime date) {
    return submit<ledger::Command>(
        ledger::RecordPayment{.document = "winter-0001", .amount = euros * 100, .allow_excess = true, .date = date});
  }
  WallTime last_row_of(std::size_t document) const {
    const auto rows = statements().at(document).payments;
    return rows.at(rows.size() - 1).time;
  }
  void choose(ConsignorVat vat, std::uint64_t id = 1) {
    in_office(ledger::SetStandingTerms{{.person = id, .vat = vat}});
  }
  Euros settle(const IssueSettlements& command = {}) {
    const std::size_t before = statements().size();
    done(command);
    Euros totals;
    for (const auto& one : statements())
      if (one.document.id > before) totals.push_back(ledger::total_of(one.document) / 100);
    return totals;
  }
};

TEST_CASE("every typed date in a closed period is refused until the period is reopened") {
  DatedRoom room;
  REQUIRE(room.pay_first(10, room.day(1)) == "");
  REQUIRE(room.close_at(room.day(5)) == "");
  room.restore_ledger(*BilledRoom::copy_of(*room.database), 0);
  const WallTime date = room.day(4);
  CHECK(room.pay_first(10, date) == "period_closed");
  CHECK(room.submit<ledger::Command>(ledger::WriteOff{
            .document = "winter-0001", .amount = 1, .reason = "fee", .date = date}) == "period_closed");
  CHECK(room.submit<ledger::TransferCommand>(ledger::RecordTransfer{.parts = {{"winter-0001", 1}}, .date = date}) ==
        "period_closed");
  CHECK(room.submit<ledger::TransferCommand>(ledger::ReverseTransfer{.document = "winter-0001", .date = date}) ==
        "period_closed");
  CHECK(room.submit<ledger::TransferCommand>(ledger::ReverseTransfer{"winter-0001"}) == "");
  CHECK(room.pay_first(10, room.day(5)) == "");
  room.in_office(ledger::SetClosingDate{});
  CHECK(room.pay_first(10, date) == "");
}

TEST_CASE("a closing date needs level 7, a day that has ended, and the date that its author saw") {
  DatedRoom room(6);
  CHECK(room.close_at(room.day(5)) == "malformed");
  room.level = kLevel;
  CHECK(room.close_at(room.day(11)) == "closing_date_invalid");
  CHECK(room.close_at({}) == "closing_date_invalid");
  CHECK(room.close_at(room.day(5), "") == "");
  CHECK(room.close_at(room.day(3), "") == "edit_conflict");
  CHECK(room.close_at(room.day(3), "2026-12-31") == "");
}

TEST_CASE("a closed bank line and its offset move to the first open day, and the line keeps its own date") {
  DatedRoom room;
  room.close_at(room.day(5));
  room.submit<ledger::BankCommand>(
      ledger::BookBankLines{{{.key = "a", .date = room.day(2), .parts = {{"winter-0001", 15'000, 10'000}}}}});
  CHECK(room.statements().at(0).payments.at(0).time == room.day(5) + std::chrono::hours(12));
  CHECK(room.last_row_of(1) == room.day(5) + std::chrono::hours(12));
  const wire::Decoded<ledger::BankAnswer> known(
      room.ledger->query(wire::encode_as<ledger::BankQuestion>(ledger::AskBankLines{})));
  CHECK(known.get_if<ledger::KnownBankLines>()->lines.at(0).date == room.day(2));
}

TEST_CASE("a payout run of a closed day moves to the first open day, unless staff type a date") {
  DatedRoom room;
  room.settle();
  const payouts::Payout payout{1, {"Jan", "12345678"}, {{"winter-S0001", 23'800}}};
  REQUIRE(room.submit<payouts::Command>(payouts::CreatePayoutRun{.day = "1970-01-01", .transfers = {payout}}) == "");
  room.pass(std::chrono::days(10));
  room.close_at(room.day(15));
  CHECK(room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1, room.day(12)}) == "period_closed");
  Bytes reply = room.to_ledger(wire::encode_as<payouts::Command>(payouts::ConfirmPayoutRun{1}));
  CHECK(std::get<payouts::PayoutRun>(wire::decode_any<payouts::Reply>(reply).value()).moved_to == "2027-01-01");
  CHECK(room.last_row_of(2) == room.day(15) + std::chrono::hours(12));
  gateway::fit_reply_to_level(reply, 6);
  CHECK(wire::decode_any<payouts::Reply>(reply, 6).has_value());
}

TEST_CASE("a change of the address for SEPA files does not undo a colleague's change") {
  DatedRoom room;
  const auto set = [&room](const payouts::PayerAddress& address, const std::optional<payouts::PayerAddress>& seen) {
    return room.submit<payouts::Command>(payouts::SetPayerAddress{.address = address, .seen = seen});
  };
  const payouts::PayerAddress first{"Kai 1", "20457", "Hamburg", "DE"};
  const payouts::PayerAddress moved{"Kai 2", "20457", "Hamburg", "DE"};
  const payouts::PayerAddress corrected{"Kai 1", "20459", "Hamburg", "DE"};
  REQUIRE(set(first, std::nullopt) == "");
  CHECK(set(moved, first) == "");
  CHECK(set(corrected, first) == "edit_conflict");
  CHECK(set(corrected, moved) == "");
}

TEST_CASE("an automatic entry has the date of its payment, but does not precede its documents or its money") {
  DatedRoom room(GENERATE(Level{6}, kLevel));
  const auto from_level_7 = [&room](WallTime time) { return room.level == 6 ? room.now : time; };
  const auto just_after = [](WallTime time) { return time + std::chrono::microseconds(1); };
  SECTION("an excess") {
    room.pay_first(150, room.day(2));
    CHECK(room.last_row_of(0) == from_level_7(room.day(2)));
    CHECK(room.last_row_of(1) == from_level_7(room.day(2)));
  }
  SECTION("a payment before the second invoice") {
    room.intended = {"early_date"};
    room.pay_first(150, room.day(-2));
    CHECK(room.last_row_of(1) == from_level_7(just_after(room.statements().at(1).document.issued)));
  }
  SECTION("payments that are recorded out of order") {
    room.pay_first(60, room.day(6));
    room.pay_first(60, room.day(2));
    CHECK(room.last_row_of(1) == from_level_7(room.day(6)));
  }
  SECTION("a later credit note") {
    room.in_office(ledger::CorrectDocument{"winter-0001", {}, 1'000, "chipped"});
    room.pass(std::chrono::days(1));
    room.pay_first(100, room.day(2));
    CHECK(room.last_row_of(1) == from_level_7(just_after(room.statements().at(2).document.issued)));
  }
  SECTION("a write-off that the payment reverses") {
    room.submit<ledger::Command>(
        ledger::WriteOff{.document = "winter-0001", .amount = 500, .reason = "fee", .date = room.day(1)});
    room.pay_first(100, room.day(2));
    CHECK(room.last_row_of(0) == from_level_7(room.day(2)));
  }
}

TEST_CASE("a consignor's VAT choice replaces the VAT number, and changes an issued settlement only in a reissue") {
  DatedRoom room(6);
  CHECK(room.settle() == Euros{238});
  CHECK(ledger::unconfirmed_vat_of(room.statements().back().document) == 3'800);
  room.level = kLevel;
  room.choose(ConsignorVat::no);
  CHECK(room.settle().empty());
  CHECK(room.settle({.reissue = true}) == Euros{-238, 200});
  CHECK(room.settle({.reissue = true}).empty());
  room.choose(ConsignorVat::yes);
  room.in_office(ledger::CorrectDocument{"winter-0001", {}, 0, "wrong address"});
  CHECK(room.bill_and_settle() == Euros{100});
  room.in_office(ledger::CorrectDocument{"winter-S0003", {}, 0, "wrong address"});
  CHECK(room.settle() == Euros{200});
  CHECK(room.settle({.reissue = true}) == Euros{-200, 238});
  CHECK(ledger::unconfirmed_vat_of(room.statements().back().document) == 0);
}

TEST_CASE("the VAT that a consignor loses by removing their VAT number is reported until staff choose") {
  DatedRoom room;
  const auto reported = [&room] { return ledger::unconfirmed_vat_of(room.statements().back().document); };
  room.change(people::PutPeople{{{1, 0, {.name = "Jan"}}}});
  CHECK(room.settle() == Euros{200});
  CHECK(reported() == 3'800);
  room.choose(ConsignorVat::no);
  const std::string seller = GENERATE(as<std::string>{}, "person:1", "sue");
  room.trade("3", seller, "person:2");
  CHECK(room.bill_and_settle() == Euros{100, 100});
  CHECK(reported() == 0);
}

TEST_CASE("a VAT choice survives a merge and an older client's change of the commission") {
  DatedRoom room;
  const auto duplicate = room.add_person("Jan Vos");
  room.choose(ConsignorVat::no, duplicate);
  room.in_office(ledger::SetStandingTerms{{1, Bands{{0, 10'000}}}});
  room.change(people::MergePeople{duplicate, 1});
  room.catch_up();
  CHECK(room.settle() == Euros{180});
  room.in_office(ledger::SetStandingTerms{{1}});
  CHECK(room.settle({.reissue = true}) == Euros{-180, 200});
  room.choose(ConsignorVat::by_vat_id);
  CHECK(room.settle({.reissue = true}) == Euros{-200, 238});
}

TEST_CASE("a settlement names its waiting lots, which alone issue nothing") {
  DatedRoom room(GENERATE(Level{6}, kLevel));
  CHECK(room.settle({.paid_only = true}).empty());
  room.pay_first(100, {});
  room.trade("3", "person:1", "person:2");
  room.trade("4", "sue", "person:2");
  CHECK(room.settle({.paid_only = true}) == Euros{119});
  CHECK(room.statements().back().document.waiting ==
        (room.level == 6 ? PartyRoom::Numbers() : PartyRoom::Numbers{"2", "3"}));
  CHECK(room.settle({.paid_only = true}).empty());
  room.in_office(ledger::CorrectDocument{"winter-S0001", {}, 0, "wrong address"});
  CHECK(room.statements().back().document.waiting.empty());
}

TEST_CASE("a client of level 6 can read waiting lots' settlements and terms with a VAT choice") {
  DatedRoom room;
  room.choose(ConsignorVat::no);
  room.pay_first(100, {});
  room.settle({.paid_only = true});
  Bytes documents = room.ledger->query(wire::encode_as<ledger::Question>(ledger::AskDocuments{}));
  Bytes terms = room.ledger->query(wire::encode_as<ledger::OfficeQuestion>(ledger::AskStandingTerms{}));
  CHECK(!wire::decode_any<ledger::Answer>(documents, 6).has_value());
  for (Bytes* response : {&documents, &terms}) gateway::fit_reply_to_level(*response, 6);
  CHECK(wire::decode_any<ledger::Answer>(documents, 6).has_value());
  CHECK(wire::decode_any<ledger::OfficeAnswer>(terms, 6).has_value());
}

}  // namespace
}  // namespace gavel::sale::stored_facts_test
