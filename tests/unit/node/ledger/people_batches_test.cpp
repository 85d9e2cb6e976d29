// A batch must decide each row as the single command does.
#include "common/base/random.hpp"
#include "common/requests/batches.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/sale/parties.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/node/ledger/parties_driver.hpp"

namespace gavel::sale::batch_test {

/// The people 1 to 6 exist. Person 5 has the account "eve", and person 6 was merged into person 1.
struct Room : PartyRoom {
  Room() {
    for (const char* name : {"Al", "Bo", "Cy", "Di"}) add_person(name);
    sign_up("eve", "Eve");
    change(people::MergePeople{add_person("Al again"), 1});
    catch_up();
  }
  /// Returns the encoded reply of the people group or the ledger.
  template <class Family>
  Bytes send(wire::MessageRef<Family> command) {
    const Bytes bytes = wire::encode_as(command);
    return std::same_as<Family, people::Command> || std::same_as<Family, people::BankCommand>
               ? to_people(bytes)
               : to_ledger(bytes, SessionId{7});
  }
  Bytes bank_accounts() const {
    Bytes all;
    for (people::PersonId id = 1; id <= 6; ++id)
      all += records.query(wire::encode_any(people::BankQuestion(people::AskBankAccount{id})));
    return all;
  }
  std::vector<std::uint64_t> settled(std::vector<std::uint64_t> ids) const {
    const wire::Decoded<ledger::Answer> found(
        ledger->query(wire::encode_as<ledger::Question>(ledger::AskSettledPeople{std::move(ids)})));
    return found.get_if<ledger::SettledPeople>()->people;
  }
};

people::PersonId any_person(Random& random, std::int64_t last = 7) {
  return static_cast<people::PersonId>(random.between(1, last));
}

/// Sends the rows to one room singly and to the other in batches, and continues after each refusal. `applied` reads a
/// batch's reply.
template <class RowFamily, class Family, class Batch, class Applied>
void send_both_ways(Room& single, Room& batched, Batch batch, const Applied& applied) {
  std::vector<std::string> expected;
  for (const auto& row : batch.rows) expected.push_back(wire::refusal_code_in(single.send<RowFamily>(row)));
  std::vector<std::string> codes;
  while (!batch.rows.empty()) {
    const Bytes reply = batched.send<Family>(batch);
    const std::string code = wire::refusal_code_in(reply);
    const std::size_t done = code.empty() ? applied(reply, batch.rows.size()) : 1;
    REQUIRE(done != 0);
    codes.insert(codes.end(), done, code);
    batch.rows.erase(batch.rows.begin(), batch.rows.begin() + static_cast<std::ptrdiff_t>(done));
  }
  CHECK(codes == expected);
}

TEST_CASE("batches: registrations get the paddles and the refusals of single commands") {
  std::set<std::string> seen;
  for (std::uint64_t seed = 1; seed <= random_cases(60); ++seed) {
    INFO("seed " << seed);
    Random random(seed);
    Room single;
    Room batched;
    const bool is_clerk = random.chance(0.5);
    RegisterBidders batch;
    std::vector<std::string> expected;
    for (int i = 0; i < 12; ++i) {
      const people::PersonId id = any_person(random, 6);
      Register row{.bidder = id == 5 ? "eve" : people::name_for(id), .person = id};
      if (random.chance(0.2)) row = {.bidder = "ann"};
      if (random.chance(0.5)) row.paddle = static_cast<Paddle>(random.between(1, 9));
      batch.rows.push_back(row);
      expected.push_back(single.enter(row, "office", is_clerk).message);
    }
    std::vector<std::string> messages;
    while (!batch.rows.empty()) {
      const Done reply = batched.enter(batch, "office", is_clerk);
      const std::size_t done = reply.message.empty() ? requests::rows_applied(reply, batch.rows.size()) : 1;
      REQUIRE(done != 0);
      seen.insert(reply.code);
      messages.insert(messages.end(), done, reply.message);
      batch.rows.erase(batch.rows.begin(), batch.rows.begin() + static_cast<std::ptrdiff_t>(done));
    }
    CHECK(messages == expected);
    CHECK(wire::encode(batched.question<Bidders>(AskBidders{})) ==
          wire::encode(single.question<Bidders>(AskBidders{})));
    CHECK(wire::encode(batched.question<Parties>(AskParties{})) ==
          wire::encode(single.question<Parties>(AskParties{})));
  }
  CHECK(seen.contains(""));
  CHECK(seen.contains("paddle_taken"));
}

TEST_CASE("batches: the gateway's objection to one registration refuses them all") {
  Room room;
  const Register valid{.bidder = "person:1", .person = 1};
  for (const Register& invalid :
       {Register{.bidder = "person:9", .person = 9}, Register{.bidder = "eve", .person = 2}}) {
    const std::string objection = room.enter(invalid, "office", true).message;
    REQUIRE(!objection.empty());
    CHECK(room.enter(RegisterBidders{{valid, invalid, valid}}, "office", true).message == objection);
  }
  CHECK(room.sale.book().paddle_of_person(1) == 0);
}

TEST_CASE("batches: bank accounts, links and commissions end as after single commands") {
  const auto saved = [](BytesView reply, std::size_t rows) {
    return requests::rows_applied(*wire::Decoded<people::Reply>(reply).get_if<people::Saved>(), rows);
  };
  const auto finished = [](BytesView reply, std::size_t rows) {
    return requests::rows_applied(*wire::Decoded<ledger::Reply>(reply).get_if<ledger::Finished>(), rows);
  };
  for (std::uint64_t seed = 1; seed <= random_cases(60); ++seed) {
    INFO("seed " << seed);
    Random random(seed);
    Room single;
    Room batched;
    people::FillBankAccounts accounts;
    people::LinkAccounts links;
    ledger::ImportStandingTerms commissions;
    for (int i = 0; i < 10; ++i) {
      const char* iban = random.chance(0.7) ? "DE89370400440532013000" : "DE02120300000000202051";
      accounts.rows.push_back({any_person(random), {random.chance(0.9) ? "Holder" : "", iban}});
      links.rows.push_back({any_person(random), random.chance(0.5) ? "" : "eve", random.chance(0.5) ? "" : "eve"});
      const Bands rate{{0, random.chance(0.8) ? 1'000U * static_cast<std::uint32_t>(i) : 200'000U}};
      commissions.rows.push_back({{any_person(random), rate}});
    }
    send_both_ways<people::BankCommand, people::Command>(single, batched, accounts, saved);
    send_both_ways<people::Command, people::Command>(single, batched, links, saved);
    send_both_ways<ledger::OfficeCommand, ledger::Command>(single, batched, commissions, finished);
    CHECK(batched.bank_accounts() == single.bank_accounts());
    for (people::PersonId id = 1; id <= 6; ++id) CHECK(batched.person({id}) == single.person({id}));
    const Bytes ask_terms = wire::encode_as<ledger::OfficeQuestion>(ledger::AskStandingTerms{});
    CHECK(batched.ledger->query(ask_terms) == single.ledger->query(ask_terms));
    CHECK(batched.records.digest() == batched.records.count_digest());
  }
}

TEST_CASE("batches: an older level and too many rows are refused") {
  Room room;
  RegisterBidders bidders{{Register{.bidder = "zoe"}}};
  people::LinkAccounts links{{people::LinkAccount{5}}};
  ledger::ImportStandingTerms commissions{{ledger::SetStandingTerms{{1, Bands{{0, 1'000}}}}}};
  const bool is_older = GENERATE(false, true);
  if (is_older) {
    room.level = level_of(Feature::batched_people) - 1;
  } else {
    bidders.rows.resize(kMaxPage + 1, bidders.rows.front());
    links.rows.resize(people::kPage + 1, links.rows.front());
    commissions.rows.resize(people::kPage + 1, commissions.rows.front());
  }
  const Bytes registered = room.deliver({ServiceKind::sale, wire::encode_as<Command>(bidders)});
  for (const Bytes& reply : {registered, room.send<people::Command>(links), room.send<ledger::Command>(commissions)})
    CHECK((is_older ? !wire::refusal_code_in(reply).empty() : wire::refusal_code_in(reply) == "batch_too_large"));
  CHECK(room.sale.book().paddle_of("zoe") == 0);
  CHECK(room.person({5}).account == "eve");
}

TEST_CASE("batches: a settlement marks its consignor under each of their IDs, and an invoice marks no buyer") {
  Room room;
  room.trade("1", "person:1", "person:2");
  CHECK(room.settled({1, 2, 3, 6}).empty());
  room.bill_and_settle();
  CHECK(room.settled({0, 1, 2, 3, 6, 99}) == std::vector<std::uint64_t>{1, 6});
}

TEST_CASE("batches: recording an owner changes nothing else, replaces no owner, and needs level 11") {
  Room room;
  room.sign_up("zoe");
  const auto terms_of = [&room](const char* lot) {
    return room.sale.book().lot(room.sale.book().find(lot).value()).terms();
  };
  for (const char* lot : {"1", "2", "3"}) room.trade(lot, "", "person:2");
  LotTerms expected = terms_of("1");
  expected.seller = "zoe";
  room.must(RecordOwner{.lot = "1", .seller = "zoe"});
  CHECK(terms_of("1") == expected);
  CHECK(Roster(parties_of(room.sale.book())).seller("zoe")->key == PartyKey::of_account("zoe"));
  room.must(RecordOwner{.lot = "2", .ownership = Ownership::own});
  for (const char* lot : {"1", "2"})
    CHECK_THAT(room.enter(RecordOwner{.lot = lot, .seller = "person:3"}).message, Catch::Contains("has an owner"));
  CHECK_THAT(room.enter(RecordOwner{.lot = "3", .seller = "person:2"}).message, Catch::Contains("has bid"));
  CHECK(room.enter(RecordOwner{.lot = "4", .seller = "person:3"}).verdict == Verdict::unknown_lot);
  room.level = level_of(Feature::recorded_owners) - 1;
  room.deliver({ServiceKind::sale, wire::encode_as<Command>(RecordOwner{.lot = "3", .seller = "person:3"})});
  CHECK(terms_of("3").seller.empty());
}

TEST_CASE("batches: a repeated pledge is recognized after a removal, a merge, a link and another amount") {
  Room room;
  const auto pledge = [&room](Paddle paddle, const PartyKey& key, Amount amount = 500) {
    const ledger::AddPledge add{"winter", paddle, {.account = key.text(), .key = key}, amount};
    const wire::Decoded<ledger::OfficeReply> reply(room.send<ledger::OfficeCommand>(add));
    return std::get<ledger::OfficeDone>(*reply).extra;
  };
  CHECK(pledge(11, PartyKey::of_person(1)) == 1);
  CHECK(pledge(11, PartyKey::of_person(1)) == 0);
  CHECK(pledge(12, PartyKey::of_person(6)) == 0);
  CHECK(pledge(11, PartyKey::of_person(1), 700) == 2);
  CHECK(pledge(11, PartyKey::of_person(1)) == 0);
  room.in_office(ledger::RemovePledge{"winter", 1});
  CHECK(pledge(11, PartyKey::of_person(1)) == 3);

  CHECK(pledge(13, PartyKey::of_person(3)) == 4);
  room.change(people::MergePeople{3, 2});
  room.catch_up();
  CHECK(pledge(14, PartyKey::of_person(2)) == 0);
  CHECK(pledge(15, PartyKey::of_account("zoe")) == 5);
  room.change(people::LinkAccount{4, "zoe"});
  room.catch_up();
  CHECK(pledge(16, PartyKey::of_person(4)) == 0);
}

}  // namespace gavel::sale::batch_test
