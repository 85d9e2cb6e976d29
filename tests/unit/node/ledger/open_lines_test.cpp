// Open bank lines, from a CSV file through the real matcher to the ledger.
#include <sqlite3.h>

#include "tests/unit/node/ledger/bank_room.hpp"

namespace gavel::sale::open_lines_test {
namespace {

using Texts = std::vector<std::string>;
using Euros = std::vector<Amount>;

/// Mei owes 100 euros on each of winter-0001 and winter-0002. Jan is owed winter-S0001, and Eva winter-S0002.
struct BankRoom : StatementRoom {
  BankRoom() {
    intended = {"unpaid_lots", "open_debit", "dismissed_debit"};  // Staff type payouts whatever else is open.
    holders[2] = "Eva Dean";
    for (const char* name : {"Jan Roe", "Eva Maria Dean", "Mei Abel"}) add_person(name);
    for (const std::string number : {"1", "2"}) {
      trade(number, "person:" + number, "person:3");
      done(IssueInvoices{});
      done(IssueSettlements{});
    }
  }

  std::string create_run() {
    const payouts::Payout jan{1, {"Jan Roe", "1234"}, {{"winter-S0001", 10'000}}};
    const payouts::Payout eva{2, {"Eva Dean", "5678"}, {{"winter-S0002", 10'000}}};
    std::string code = submit<payouts::Command>(payouts::CreatePayoutRun{.day = today(), .transfers = {jan, eva}});
    if (code.empty()) ++runs;
    return code;
  }
};

TEST_CASE("a payout on a statement holds its settlement until it is booked, recorded or dismissed") {
  BankRoom room;
  const Texts rows{GENERATE("-100.00,,winter-S0001", "-100.00,J ROE,Proceeds"), "-900.00,Lee Lord,Wages"};
  CHECK(room.import_rows(rows) == Texts{"debit open", "debit open"});
  CHECK(room.held() == Texts{"winter-S0001"});
  room.dismiss(2);
  CHECK(room.create_run() == "payout_held");
  const int way = GENERATE(0, 1, 2);
  if (way == 0) CHECK(room.book_line({1}) == "");
  if (way == 1) room.type("winter-S0001");
  if (way == 2) CHECK(room.submit<ledger::BankCommand>(ledger::DismissBankLines{{1}}) == "");
  for (const bool is_other_format : {false, true}) room.import_rows(rows, is_other_format);
  CHECK(room.open_lines().empty());
  CHECK(room.held().empty());
  CHECK(room.euros_open("winter-S0001") == (way == 2 ? 100 : 0));
  for (const ledger::StatementLine& line : room.books().lines) CHECK(line.name + line.text == "");
}

TEST_CASE("a debit that fits nothing stays open without its words, stops every run, and can be booked") {
  BankRoom room;
  const Texts rows{"-40.00,,Cheque 1001",           "-41.00,MRS ROE,Proceeds",     "-42.00,Lee Lord,Wages for Jan Roe",
                   "-43.00,Eva Maria Bank,Charges", "-44.00,,Roe deer for 15 Jan", "-45.00,,VAT RETURN"};
  CHECK(room.import_rows(rows) == Texts(rows.size(), "debit open"));
  room.import_rows(rows);
  CHECK(room.unmatched() == Euros{40, 41, 42, 43, 44, 45});
  for (const ledger::StatementLine& line : room.books().lines) CHECK(line.name + line.text == "");
  CHECK(room.held().empty());
  CHECK(room.create_run() == "debits_unexplained");
  CHECK(room.book_line({1}) == "bank_line_unclear");
  CHECK(room.book_line({1, "", {"winter-S0001"}}) == "");
  room.type("winter-S0001", 41);
  CHECK(room.book_line({2, "", {"winter-S0001"}}) == "");
  CHECK(room.euros_open("winter-S0001") == 19);
  CHECK(room.unmatched() == Euros{42, 43, 44, 45});
}

TEST_CASE("neither the command nor the ledger has the words of a debit that fits nothing") {
  BankRoom room;
  const bank::StatementFile file = bank::read_statement_file(room.csv_of({"-900.00,Lee Lord,Wages"}), {"EUR"});
  auto proposals = bank::match_lines(file.lines, room.books()).value();
  bank::compare_with_kept_lines(proposals, room.books());
  ledger::KeepBankLines command = bank::lines_to_keep(proposals).at(0);
  CHECK(command.lines.at(0).name + command.lines.at(0).text == "");
  command.lines[0].name = "Lee Lord";
  REQUIRE(room.submit<ledger::BankCommand>(command) == "");
  CHECK(room.books().lines.at(0).name == "");
}

TEST_CASE("a consignor's or account holder's whole name holds the settlement at any amount") {
  BankRoom room;
  room.holders[1] = "Miller Client Account";
  const std::string amount = GENERATE("-30.00,", "-110.00,");
  room.import_rows({amount + GENERATE("Mr Jan P Roe,Advance", "ROE J,", "MILLER CLIENT ACCOUNT,", ",Paid to Jan Roe")});
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.open_lines() == Texts{"1:"});
  CHECK(room.book_line({1, "payout"}) == "");
  CHECK(room.euros_open("winter-S0001") == 100 + room.books().lines.at(0).amount.minor / 100);
}

TEST_CASE("a debit holds the settlements that have its amount, whatever its name, and books nothing") {
  BankRoom room;
  room.type("winter-S0002");
  room.import_rows({GENERATE("-100.00,ROE,", "-100.00,,Cheque 12", "-100.00,Example Auctions,To Jan Roe")});
  CHECK(!room.imported.at(0).is_unmatched_debit());
  CHECK(room.imported.at(0).reason == bank::Reason::payout_amount);
  CHECK(room.unexplained().empty());
  CHECK(room.held() == Texts{"winter-S0001"});
  for (const char* action : {"", "payout"}) CHECK(room.book_line({1, action}) == "bank_line_unclear");
  room.type("winter-S0001");
  CHECK(room.unexplained().size() == 1);
  CHECK(room.book_line({1, "", {"winter-S0001"}}) == "");
  CHECK(room.euros_open("winter-S0001") == 0);
}

TEST_CASE("a debit that fits only an amount stops the runs of other consignors, because it may be their advance") {
  BankRoom room;
  room.type("winter-S0002", 40);
  room.import_rows({"-60.00,,Cheque 12"});
  REQUIRE(room.held() == Texts{"winter-S0002"});
  const payouts::CreatePayoutRun pay_jan{.day = room.today(),
                                         .transfers = {{1, {"Jan Roe", "1234"}, {{"winter-S0001", 10'000}}}}};
  CHECK(room.submit<payouts::Command>(pay_jan) == "debits_unexplained");
  SECTION("until it is booked") { REQUIRE(room.book_line({1, "", {"winter-S0002"}}) == ""); }
  SECTION("except in an older entry") { room.level = level_of(Feature::explained_debits); }
  CHECK(room.submit<payouts::Command>(pay_jan) == "");
}

TEST_CASE("a debit holds by a consignor's sum, also after a later sale, and not by the sum of two consignors") {
  BankRoom room;
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  room.type("winter-S0003", 25);
  room.type("winter-S0002", 40);
  room.import_rows({"-175.00,,Cheque 12", "-160.00,,Cheque 13"});
  room.trade("4", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0003"});
  REQUIRE(room.unexplained().size() == 1);
  CHECK(room.unexplained()[0].id == 2);
}

TEST_CASE("the pages of unexplained debits read the settlements once, and again after a command") {
  int reads = 0;
  BankRoom room;
  room.import_rows({"-100.00,,Cheque 12", "-75.00,,Cheque 13"});
  const auto count_read = [](unsigned /*event*/, void* counter, void* /*statement*/, void* sql) {
    if (std::string_view(static_cast<const char*>(sql)).find("document_contents") != std::string_view::npos)
      ++*static_cast<int*>(counter);
    return 0;
  };
  sqlite3_trace_v2(room.database->getHandle(), SQLITE_TRACE_STMT, count_read, &reads);
  for (const std::uint64_t after : {0U, 1U})
    CHECK(room.fetch<ledger::StatementLines>(ledger::AskStatementLines{.after = after, .only_unexplained = true})
              .lines.size() == 1);
  CHECK(reads == 2);
  room.type("winter-S0001", 25);
  CHECK(room.unexplained().empty());
}

TEST_CASE("the pages of several consignors' settlements contain each one once, and no invoice") {
  BankRoom room;
  for (int lot = 3; lot <= 110; ++lot) {
    room.trade(std::to_string(lot), lot % 3 == 0 ? "person:1" : "person:2", "person:3");
    room.done(IssueInvoices{});
    room.done(IssueSettlements{});
  }
  for (const std::vector<people::PersonId>& people : {std::vector<people::PersonId>{0, 1, 99}, {3, 2, 1, 1}}) {
    Texts expected;
    for (const ledger::Statement& one : room.statements())
      if (is_for_consignor(one.document.kind) && std::ranges::count(people, one.document.party.key.person) > 0)
        expected.push_back(one.document.number);
    CHECK(expected.size() == (people.size() == 3 ? 37U : 110U));
    Texts listed;
    payouts::AskConsignorStatements ask{.people = people};
    do {
      const auto page = room.fetch<payouts::ConsignorStatements, payouts::Reply, payouts::Question>(ask);
      for (const ledger::Statement& one : page.statements) listed.push_back(one.document.number);
      ask.after = page.next;
    } while (ask.after != 0);
    CHECK(listed == expected);
  }
  const payouts::AskConsignorStatements too_many{std::vector<people::PersonId>(payouts::kMaxConsignors + 1, 1)};
  CHECK(wire::refusal_code_in(room.ledger->query(wire::encode_as<payouts::Question>(too_many))) == "batch_too_large");
}

TEST_CASE("a list of bank accounts follows merges, and has an empty one for an unknown person") {
  BankRoom room;
  const people::PersonId duplicate = room.add_person("Jan Roe");
  room.to_people(wire::encode_any(people::BankCommand(people::SetBankAccount{duplicate, {"Jan Roe", "1234"}})));
  room.change(people::MergePeople{duplicate, 1});
  const auto ask = [&room](std::vector<people::PersonId> ids) {
    return room.records.query(wire::encode_any(people::BankQuestion(people::AskBankAccounts{std::move(ids)})));
  };
  const auto found = wire::decode_any<people::BankAnswer>(ask({99, duplicate, 2, 0, 1})).value();
  Texts numbers;
  for (const auto& one : std::get<people::ListedBankAccounts>(found).accounts)
    numbers.push_back(one.bank_account.number);
  CHECK(numbers == Texts{"", "1234", "", "", "1234"});
  CHECK(wire::refusal_code_in(ask(std::vector<people::PersonId>(people::kMaxBankAccounts + 1, 1))) ==
        "batch_too_large");
}

TEST_CASE("a later fee, reissue or partial payout ends no hold by amount, and no doubt about a dismissed debit") {
  BankRoom room;
  const bool is_sum = GENERATE(false, true);
  if (is_sum) room.trade("3", "person:2", "person:3");
  room.bill_and_settle();
  const Amount paid = GENERATE(0, 10);
  if (paid != 0) room.type("winter-S0002", paid);
  room.pass(std::chrono::days(2));
  room.import_rows({std::to_string(paid - (is_sum ? 200 : 100)) + ".00,E DEA,"});
  const bool is_dismissed = GENERATE(false, true);
  if (is_dismissed) room.dismiss(1);
  room.pass(std::chrono::days(2));
  const int change = GENERATE(0, 1, 2);
  if (change != 2) room.in_office(ledger::AddExtra{{.sale = "winter", .party = {2, "person:2"}, .amount = 2'500}});
  if (change == 1) room.in_office(ledger::CorrectDocument{"winter-S0002", {}, 0, "address"});
  if (change == 2) room.type("winter-S0002", 7);
  room.bill_and_settle();
  Amount due = 0;
  for (const payouts::DueSettlement& one : room.due()) {
    if (one.person != 2) continue;
    due += one.balance.minor;
    INFO(one.number << " after change " << change);
    CHECK((is_dismissed ? room.doubted().contains(one.number) : !one.hold.empty()));
  }
  CHECK(due > 0);
  CHECK(due < -room.books().lines.at(0).amount.minor);
  CHECK(room.unexplained().empty());
}

TEST_CASE("a hold by amount follows the reissue of a typed name's settlement") {
  BankRoom room;
  room.trade("3", "Old Tom", "person:3");
  room.bill_and_settle();
  room.type("winter-S0003", 10);
  room.import_rows({"-90.00,,Cheque 12"});
  room.in_office(ledger::CorrectDocument{"winter-S0003", {}, 0, "address"});
  room.bill_and_settle();
  room.type("winter-S0005", 7);
  CHECK(room.held() == Texts{"winter-S0005"});
}

TEST_CASE("the advice on a debit names a command that books it") {
  BankRoom room;
  room.trade("3", "person:2", "person:3");
  room.bill_and_settle();
  room.type("winter-S0001", 10);
  room.import_rows({"-90.00,,Cheque 1", "-30.00,Jan Roe,", "-130.00,Jan Roe,", "-200.00,,Cheque 2", "-31.00,,Cheque 3",
                    "-32.00,,Cheque 4", "-33.00,,Wages"});
  REQUIRE(room.mark_advance(5, room.add_person("Ida New")) == "");
  REQUIRE(room.mark_advance(6, 1) == "");
  auto advice = bank::advice_on_booking(room.books());
  const std::string book = "To book it, run gavel ledger bank book ";
  CHECK(advice[1] == book + "1 winter-S0001");
  CHECK(advice[2] == book + "2 winter-S0001");
  CHECK(advice[3] == book + "3 winter-S0001 --as payout");
  CHECK(advice[4] == book + "4 winter-S0002 winter-S0003");
  CHECK_THAT(advice[5], Catch::Contains("after you have settled"));
  CHECK(advice[6] == book + "6");
  CHECK(!advice.contains(7));
  const auto advance = bank::plan_open_line(room.books(), {6});
  CHECK(advance.value().reason == bank::Reason::advance);
  CHECK(room.book_line({4, "", {"winter-S0002", "winter-S0003"}}) == "");
  CHECK(room.book_line({2, "", {"winter-S0001"}}) == "");
  CHECK(room.book_line({3, "payout", {"winter-S0001"}}) == "");
}

TEST_CASE("a debit of a consignor's sum holds all of it, although it names only one settlement") {
  BankRoom room;
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  room.import_rows({"-200.00,,winter-S0001"});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0003"});
}

TEST_CASE("an advance holds its payee's next settlement, although its text has the number of a paid one") {
  BankRoom room;
  room.type("winter-S0001");
  room.import_rows({"-30.00,JAN ROE,winter-S0001"});
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.held() == Texts{"winter-S0003"});
}

TEST_CASE("an equal debit that is older than the sale fits nothing") {
  BankRoom room;
  room.import_rows({"-100.00,,Cheque 12"});
  for (const char* number : {"winter-S0001", "winter-S0002"}) room.type(number);
  room.pass(std::chrono::days(2));
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.held().empty());
  CHECK(room.unexplained().size() == 1);
}

TEST_CASE("an equal debit holds a settlement that was reissued after its day") {
  BankRoom room;
  room.type("winter-S0002");
  const std::string csv = room.csv_of({"-100.00,ROE,"});
  room.pass(std::chrono::days(2));
  room.in_office(ledger::CorrectDocument{"winter-S0001", {}, 0, "address"});
  room.bill_and_settle();
  room.import_csv(csv);
  CHECK(room.held() == Texts{"winter-S0004"});
}

TEST_CASE("a whole name holds a consignor's first settlement, and a longer name that the bank may have cut") {
  BankRoom room;
  for (const char* name : {"Peter Hansen", "Peter Hansen Antiques"}) room.consignors[room.add_person(name)].name = name;
  room.import_rows({"-30.00,PETER HANSEN ANTI,"});
  CHECK(room.create_run() == "");
  room.trade("3", "person:4", "person:3");
  room.trade("4", "person:5", "person:3");
  room.bill_and_settle();
  CHECK(room.held() == Texts{"winter-S0003", "winter-S0004"});
  CHECK(room.book_line({1, "payout"}) == "bank_line_unclear");
  CHECK(room.book_line({1, "", {"winter-S0004"}}) == "");
  CHECK(room.held().empty());
}

TEST_CASE("a marked advance holds only its person's settlements, through a merge, until it is booked") {
  BankRoom room;
  room.import_rows({GENERATE("-30.00,,Cheque 12", "-100.00,,Cheque 12", "-30.00,Eva Dean,"), "5.00,,Interest"});
  if (GENERATE(false, true)) room.dismiss(1, true);
  const people::PersonId twin = room.add_person("J. Roe");
  CHECK(room.mark_advance(2, twin) == "bank_line_invalid");
  CHECK(room.mark_advance(3, twin) == "unknown_bank_line");
  CHECK(room.mark_advance(1, 2) == "");
  CHECK(room.held() == Texts{"winter-S0002"});
  CHECK(room.mark_advance(1, twin) == "");
  CHECK(room.held().empty());
  CHECK(room.unexplained().empty());
  room.change(people::MergePeople{twin, 1});
  room.catch_up();
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.book_line({1}) == "");
  CHECK(room.euros_open("winter-S0001") == 100 + room.books().lines.at(0).amount.minor / 100);
  CHECK(room.mark_advance(1, 2) == "bank_line_closed");
}

TEST_CASE("an advance that staff have since recorded on its settlement is linked, and not booked again") {
  BankRoom room;
  room.import_rows({"-30.00,,Cheque 12"});
  REQUIRE(room.mark_advance(1, 1) == "");
  room.type("winter-S0001", 30);
  CHECK(room.open_lines() == Texts{"1:link"});
}

TEST_CASE("a dismissed debit casts doubt on an equal settlement, unless staff named it after the issue") {
  BankRoom room;
  room.import_rows({"-100.00,,Cheque 12"});
  const bool by_name = GENERATE(false, true);
  room.dismiss(1, by_name);
  CHECK(room.doubted().size() == (by_name ? 0 : 2));
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.doubted().contains("winter-S0003"));
  room.pass(std::chrono::days(2));
  const WallTime opened = room.now;
  room.trade("4", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(!room.doubted(opened).contains("winter-S0004"));
}

TEST_CASE("below level 10, the ledger decides about runs as before, and knows no advances") {
  BankRoom room;
  room.level = 9;
  room.import_rows({"-100.00,,Cheque 12", "-900.00,Lee Lord,Wages"});
  CHECK(room.mark_advance(1, 1) == "request_unknown");
  CHECK(room.create_run() == "");
}

TEST_CASE("a debit links its recorded payout, unless it may have paid a consignor with a longer name") {
  BankRoom room;
  const bool has_namesake = GENERATE(false, true);
  room.holders = {{1, "Anna Horn"}, {2, has_namesake ? "Anna Horn Antiques" : "Eva Dean"}};
  room.type("winter-S0001");
  CHECK(room.import_rows({"-100.00,ANNA HORN,"}) == Texts{has_namesake ? "debit open" : "debit reconciled"});
  CHECK(room.held() == (has_namesake ? Texts{"winter-S0002"} : Texts{}));
}

TEST_CASE("every refusal to book a wage that fits a consignor's name offers to dismiss it") {
  BankRoom room;
  room.holders[2] = "Jan Roe";
  room.import_rows({"-2400.00,Jan Roe,Wages"});
  for (const char* action : {"", "payment", "payout", "refund", "reversal", "run", "link"}) {
    const auto refused = bank::plan_open_line(room.books(), {1, action});
    REQUIRE(!refused);
    CHECK_THAT(refused.error().message, Catch::Contains("dismiss"));
  }
}

TEST_CASE("a partial payout is suggested by its number, wherever the row has it") {
  BankRoom room;
  if (GENERATE(false, true))
    room.import_rows({"-30.00,Jan Roe," + std::string(300, 'x') + " winter-S0001"});
  else
    room.import_csv("Date,Amount,Name,Text,Info 9\n" + room.today() + ",-30.00,Jan Roe,Advance,winter-S0001\n");
  CHECK(room.book_line({1}) == "");
  CHECK(room.euros_open("winter-S0001") == 70);
}

TEST_CASE("a name that two consignors share holds both settlements, and staff choose one") {
  BankRoom room;
  room.holders[2] = "Jan Roe";
  room.import_rows({GENERATE("-100.00,Jan Roe,", "-200.00,Jan Roe,", "-30.00,Jan Roe,")});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});
  for (const char* action : {"", "payout"}) CHECK(room.book_line({1, action}) == "bank_line_unclear");
  CHECK(room.book_line({1, "payout", {"winter-S0002"}}) == "");
  CHECK(room.euros_open("winter-S0001") == 100);
}

TEST_CASE("importing a file again refits an open debit, but not a dismissed one") {
  BankRoom room;
  const std::string csv = room.csv_of({"-30.00,Uma Vogt,Advance", "-31.00,Uma Vogt,Wages"});
  room.import_csv(csv);
  REQUIRE(room.unmatched() == Euros{30, 31});
  room.dismiss(2);
  room.trade("3", "person:" + std::to_string(room.add_person("Uma Vogt")), "person:3");
  room.bill_and_settle();
  CHECK(room.held().empty());
  CHECK(room.import_csv(csv) == Texts{"debit open", "debit dismissed"});
  CHECK(room.held() == Texts{"winter-S0003"});
  REQUIRE(room.books().lines.size() == 2);
  CHECK(room.books().lines[0].text == "Advance");
  CHECK(room.books().lines[1].text == "");
}

TEST_CASE("a dismissed wage does not swallow an equal payout in another format") {
  BankRoom room;
  room.import_rows({"-100.00,Lee Lord,Wages"});
  room.dismiss(1);
  if (GENERATE(false, true)) {
    room.import_rows({"-100.00,Jan Roe,Proceeds"}, true);
  } else {
    // This is what a client of version 1.6.0 sends.
    ledger::StatementLine line = room.books().lines.at(0);
    line.key = "other";
    line.documents = {"winter-S0001"};
    line.duplicate_of = 1;
    REQUIRE(room.submit<ledger::BankCommand>(ledger::KeepBankLines{{line}, 1}) == "");
  }
  CHECK(room.held() == Texts{"winter-S0001"});
  room.import_rows({"-100.00,,Cheque 1001"}, true);
  CHECK(room.unmatched() == Euros{100});
}

TEST_CASE("staff reopen a dismissed debit, and it holds its settlement again") {
  BankRoom room;
  const Texts rows{"-100.00,,winter-S0001", "5.00,,Interest"};
  room.import_rows(rows);
  for (const std::uint64_t line : {1U, 2U}) room.dismiss(line);
  room.import_rows(rows);
  REQUIRE(room.held().empty());
  for (int times = 0; times < 2; ++times) CHECK(room.reopen(1) == "");
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.reopen(2) == "bank_line_not_reopenable");
  CHECK(room.reopen(3) == "unknown_bank_line");
  CHECK(room.book_line({1}) == "");
}

TEST_CASE("a reopened partial payout has lost its number, so the refusal names two ways to book it") {
  BankRoom room;
  room.import_rows({"-30.00,,winter-S0001"});
  room.dismiss(1);
  REQUIRE(room.reopen(1) == "");
  const auto refused = bank::plan_open_line(room.books(), {1});
  REQUIRE(!refused);
  CHECK_THAT(refused.error().message, Catch::Contains("documents") && Catch::Contains("--as payout"));
  const bool names_document = GENERATE(false, true);
  CHECK((names_document ? room.book_line({1, "", {"winter-S0001"}}) : room.book_line({1, "payout"})) == "");
  CHECK(room.euros_open("winter-S0001") == 70);
}

TEST_CASE("a booked debit reopens only on request, and after all its bookings are reversed") {
  BankRoom room;
  for (const char* number : {"winter-S0001", "winter-S0002"}) room.type(number, 40);
  const Texts rows{"-80.00,,Cheque 1001"};
  room.import_rows(rows);
  REQUIRE(room.book_line({1, "link", {"winter-S0001", "winter-S0002"}}) == "");
  for (const char* number : {"winter-S0001", "winter-S0002"}) {
    CHECK(room.reopen(1) == "bank_line_not_reopenable");
    room.reverse(number);
  }
  CHECK(room.import_rows(rows) == Texts{"debit reconciled"});
  CHECK(room.reopen(1) == "");
  CHECK(room.book_line({1, "", {"winter-S0002"}}) == "");
  CHECK(room.euros_open("winter-S0001") == 100);
  CHECK(room.euros_open("winter-S0002") == 20);
}

TEST_CASE("below level 9, an import stores only the debits that fit, and none can be reopened") {
  BankRoom room;
  room.level = 8;
  const Texts rows{"-30.00,Jan Roe,Advance", "-900.00,Lee Lord,Wages"};
  CHECK(room.import_rows(rows) == Texts{"debit open", "debit"});
  ledger::StatementLine line = room.books().lines.at(0);
  line.documents.clear();
  CHECK(room.submit<ledger::BankCommand>(ledger::KeepBankLines{{line}, 1}) == "bank_line_invalid");
  room.dismiss(1);
  CHECK(room.reopen(1) == "request_unknown");
  room.level = kLevel;
  CHECK(room.import_rows(rows) == Texts{"debit dismissed", "debit open"});
}

TEST_CASE("a return with a buyer's name holds all their lots if no payment has its amount") {
  BankRoom room;
  room.type("winter-0001");
  room.import_rows({"-8.00,Mei Abel,Return fee"});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});
  CHECK(room.open_lines() == Texts{"1:"});
}

TEST_CASE("a record explains one debit, and a second payout is booked only on request") {
  BankRoom room;
  room.type("winter-S0001");
  CHECK(room.import_rows({"-100.00,,winter-S0001", "-100.00,,winter-S0001"}) ==
        Texts{"debit reconciled", "debit open"});
  CHECK(room.book_line({2}) == "bank_line_unclear");
  CHECK(room.book_line({2, "link"}) == "bank_line_unclear");
  CHECK(room.book_line({2, "payout"}) == "");
  CHECK(room.euros_open("winter-S0001") == -100);
  room.import_rows({"100.00,Jan Roe,winter-S0001"});
  CHECK(room.book_line({3, "refund"}) == "");
  CHECK(room.euros_open("winter-S0001") == 0);
}

TEST_CASE("a supposed duplicate opens when one statement shows both debits") {
  BankRoom room;
  room.import_rows({"-50.00,,winter-S0001 first"});
  room.import_rows({"-50.00,,winter-S0001 second"});
  CHECK(room.open_lines() == Texts{"1:payout"});
  room.import_rows({"-50.00,,winter-S0001 second", "-50.00,,winter-S0001 first"});
  CHECK(room.open_lines() == Texts{"1:payout", "2:payout"});
}

TEST_CASE("a reversed payout explains a debit only once a statement shows its return") {
  BankRoom room;
  room.type("winter-S0001");
  room.reverse("winter-S0001");
  room.import_rows({"-100.00,,winter-S0001"});
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.import_rows({"95.00,,Returned winter-S0001"}) == Texts{"unmatched reconciled"});
  CHECK(room.open_lines().empty());
}

TEST_CASE("a bounce with a fee holds the lots through reissued documents, and reverses only the payment") {
  BankRoom room;
  room.type("winter-0001");
  room.import_rows({GENERATE("-108.00,,Returned winter-0001", "-108.00,Mei Abel,Returned cheque")});
  for (const char* number : {"winter-0001", "winter-S0001"})
    room.in_office(ledger::CorrectDocument{number, {}, 0, "address"});
  room.bill_and_settle();
  CHECK(room.held() == Texts{"winter-S0004"});
  CHECK(room.fetch<ledger::DebitedLots>(ledger::AskDebitedLots{"winter"}).lots == Texts{"1"});
  if (GENERATE(true, false))
    CHECK(room.book_line({1}) == "");
  else
    room.reverse("winter-0004");
  CHECK(room.open_lines().empty());
  CHECK(room.euros_open("winter-0004") == 100);
}

TEST_CASE("a bounce without a number fits although its payment is not booked yet") {
  BankRoom room;
  const auto [credit, bounce] =
      GENERATE(table<std::string, std::string>({{"100.00,Mei Abel,winter-0001", "-108.00,Mei Abel,Returned cheque"},
                                                {"100.00,Mei Abel,winter-0001", "-100.00,Mei Abel,Returned cheque"},
                                                {"40.00,Mei Abel,winter-0001", "-48.00,M ABEL,Returned cheque"},
                                                {"100.00,Aunt May,winter-0001", "-108.00,Aunt May,Returned cheque"}}));
  Texts rows{credit, bounce, "-101.00,Mei Abel,Wages", "-102.00,Lee Lord,Returned"};
  if (GENERATE(false, true)) {
    room.import_csv(room.csv_of({credit}), {}, {.skip = {1}});
    rows.erase(rows.begin());
  }
  room.import_rows(rows);
  REQUIRE(room.unmatched() == Euros{101, 102});
  CHECK(room.held() == Texts{"winter-S0001"});
  if (room.euros_open("winter-0001") == 100) CHECK(room.book_line({1, "payment"}) == "");
  CHECK(room.book_line({2}) == "");
  CHECK(room.open_lines().empty());
  CHECK(room.euros_open("winter-0001") == 100);
}

TEST_CASE("a bounce fits the buyer's unpaid invoices if its payment has no number or is not imported yet") {
  BankRoom room;
  room.import_rows(GENERATE(Texts{"200.00,Mei Abel,Cheque", "-200.00,Mei Abel,Returned cheque"},
                            Texts{"-108.00,Mei Abel,Returned cheque"}));
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});
}

TEST_CASE("a bounce without a name or a number fits a payment of exactly its amount, however old") {
  BankRoom room;
  room.type("winter-0002", 90);
  const std::string credit = GENERATE("100.00,Mei Abel,winter-0001", "100.00,,DEPOSIT");
  Texts rows{"-100.00,,DEPOSITED ITEM RETURNED", "-101.00,,Tax return", "-100.00,Lee Lord,Wages"};
  const int way = GENERATE(0, 1, 2);
  if (way == 0) room.import_csv(room.csv_of({credit}), {{1, {"winter-0001"}}});
  if (way == 1) room.import_csv(room.csv_of({credit}), {}, {.skip = {1}});
  if (way == 2) rows.insert(rows.begin(), credit);
  room.pass(std::chrono::days(70));
  room.import_rows(rows);
  REQUIRE(room.unmatched() == Euros{101, 100});
  room.dismiss(4, true);  // The wage has the amount of both settlements.
  if (way != 0) CHECK(room.book_line({1, "payment", {"winter-0001"}}) == "");
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.book_line({2}) == "");
  CHECK(room.euros_open("winter-0001") == 100);
  CHECK(room.euros_open("winter-0002") == 10);
}

TEST_CASE("an old correction of another invoice does not close a bounce without a name") {
  BankRoom room;
  const bool was_typed_twice = GENERATE(true, false);
  room.type("winter-0002", 40);
  if (was_typed_twice) room.type("winter-0001", 40);
  room.submit<ledger::Command>(
      ledger::RecordPayment{.document = "winter-0001", .amount = was_typed_twice ? 4'000 : 3'000, .reference = "typo"});
  REQUIRE(room.submit<ledger::TransferCommand>(
              ledger::ReverseTransfer{.document = "winter-0001", .reference = "typo"}) == "");
  if (!was_typed_twice) room.type("winter-0001", 40);
  room.pass(std::chrono::days(GENERATE(6, 365)));
  CHECK(room.import_rows({"-40.00,,DEPOSITED ITEM RETURNED"}) == Texts{"debit open"});
  CHECK(room.held() == Texts{"winter-S0002"});
}

TEST_CASE("a second bounce without a name holds the invoice that the buyer has paid again") {
  BankRoom room;
  room.type("winter-0001");
  room.reverse("winter-0001");
  room.type("winter-0001");
  room.pass(std::chrono::days(10));
  room.import_rows({"-100.00,,DEPOSITED ITEM RETURNED"});
  CHECK(room.held() == Texts{"winter-S0001"});
}

TEST_CASE("staff choose among the payments that a bounce without a name fits") {
  BankRoom room;
  room.type("winter-0001");
  const bool is_open = GENERATE(false, true);
  room.import_csv(room.csv_of({"100.00,Mei Abel,winter-0002"}), {},
                  is_open ? bank::Choices{.skip = {1}} : bank::Choices{});
  const Texts rows{"-100.00,,DEPOSITED ITEM RETURNED"};
  room.import_rows(rows);
  REQUIRE(room.held() == Texts{"winter-S0001", "winter-S0002"});
  CHECK(room.open_lines().back() == "2:");
  CHECK(room.book_line({2, "reversal", {"winter-0001"}}) == "");
  room.import_rows(rows, true);
  CHECK(room.held().empty());
  CHECK(room.euros_open("winter-0001") == 100);
}

TEST_CASE("a stated fee is a part of a debit only if the rest is the amount in the books") {
  BankRoom room;
  const std::string amount = GENERATE("-104.50", "-100.00");
  const std::string text = GENERATE("Sent money", "winter-S0001");
  const std::string csv = "Date,Amount,Description,Payer Name,Payee Name,Total fees\n" + room.today() + ',' + amount +
                          ',' + text + ",,Jan Roe,4.50\n" + room.today() + ",-104.50,Wages,,Lee Lord,4.50\n";
  const bool is_recorded = GENERATE(false, true);
  if (is_recorded) room.type("winter-S0001");
  REQUIRE(room.import_csv(csv) == Texts{is_recorded ? "debit reconciled" : "debit open", "debit open"});
  if (!is_recorded) CHECK(room.book_line({1}) == "");
  CHECK(room.import_csv(csv) == Texts{"debit reconciled", "debit open"});
  CHECK(room.euros_open("winter-S0001") == 0);
}

TEST_CASE("a refund without a number fits if it has the buyer's name and the exact overpayment") {
  BankRoom room;
  room.type("winter-0002");  // Otherwise the ledger would pay it with the excess.
  const std::string credit = "180.00,Mei Abel,winter-0001";
  Texts rows{"-80.00,Mei Abel,Overpayment", "-81.00,Mei Abel,Wages", "-80.00,Lee Lord,Wages"};
  const int way = GENERATE(0, 1, 2);
  if (way == 0) rows.insert(rows.begin(), credit);
  if (way != 0) room.import_rows({credit});
  if (way == 2) CHECK(room.book_line({1}) == "");
  room.import_rows(rows);
  REQUIRE(room.unmatched() == Euros{81, 80});
  if (way != 2) CHECK(room.book_line({1}) == "");
  CHECK(room.open_lines() == Texts{"2:refund"});
  CHECK(room.book_line({2}) == "");
  CHECK(room.euros_open("winter-0001") == 0);
}

TEST_CASE("the refund of a double payment fits in the statement that has both payments") {
  BankRoom room;
  room.type("winter-0002");
  const std::string credit = "100.00,Mei Abel,winter-0001";
  room.pass(std::chrono::days(30));
  CHECK(room.import_rows({credit, credit, "-100.00,Mei Abel,Paid twice"}).back() == "debit open");
  CHECK(room.unmatched().empty());
}

TEST_CASE("the refund of an excess that has paid another invoice reopens that invoice") {
  BankRoom room;
  const Amount prepaid = GENERATE(0, 70);  // With 70, only a part of the excess moves.
  if (prepaid != 0) room.type("winter-0002", prepaid);
  const std::string credit = "180.00,Mei Abel,winter-0001";
  Texts rows{GENERATE("-80.00,Mei Abel,Thank you", "-80.00,,winter-0001"), "-81.00,Mei Abel,Wages"};
  if (GENERATE(false, true)) {
    room.import_csv(room.csv_of({credit}), {{1, {"winter-0001"}}});
    room.import_rows(rows);
  } else {
    rows.insert(rows.begin(), credit);
    room.import_csv(room.csv_of(rows), {{1, {"winter-0001"}}});
  }
  REQUIRE(room.open_lines() == Texts{"2:refund"});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});
  CHECK(room.book_line({2}) == "");
  room.import_rows(rows, true);
  CHECK(room.open_lines().empty());
  CHECK(room.euros_open("winter-0001") == 0);
  CHECK(room.euros_open("winter-0002") == 100 - prepaid);
}

TEST_CASE("a refund that staff have recorded on the invoice that the excess paid is not booked again") {
  BankRoom room;
  room.import_csv(room.csv_of({"180.00,Mei Abel,winter-0001"}), {{1, {"winter-0001"}}});
  room.intended = {"refund_not_due"};
  room.type("winter-0002", 80, true);
  room.type("winter-0002");
  const bool has_number = GENERATE(false, true);
  room.import_rows({has_number ? "-80.00,,winter-0001" : "-80.00,Mei Abel,Thank you"});
  CHECK(room.books().lines.size() == 2);
  CHECK(room.open_lines() == (has_number ? Texts{"2:link"} : Texts{}));
}

TEST_CASE("a refund without a number fits although no invoice is overpaid") {
  BankRoom room;
  const std::string credit = "100.00,Mei Abel,winter-0002";
  Texts rows{GENERATE("-100.00,Mei Abel,Paid twice", "-100.00,M ABEL,"), "-35.00,Mei Abel,Refund of expenses"};
  if (GENERATE(false, true))
    room.import_rows({credit});
  else
    rows.insert(rows.begin(), credit);
  room.import_rows(rows);
  REQUIRE(room.open_lines() == Texts{"2:"});
  CHECK(room.books().lines.at(1).documents == Texts{"winter-0002"});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});  // The first one only has its amount.
  CHECK(room.book_line({2, "refund"}) == "");
  CHECK(room.euros_open("winter-0002") == -room.books().lines.at(1).amount.minor / 100);
}

TEST_CASE("last month's payout explains an equal debit only if it is a cheque or staff link it") {
  BankRoom room;
  const bool is_cheque = GENERATE(false, true);
  room.submit<ledger::Command>(
      ledger::RecordPayment{.document = "winter-S0001",
                            .amount = 5'000,
                            .method = is_cheque ? ledger::Method::cheque : ledger::Method::bank});
  room.pass(std::chrono::days(28));
  CHECK(room.import_rows({"-50.00,,winter-S0001"}) == Texts{is_cheque ? "debit reconciled" : "debit open"});
  if (is_cheque) return;
  CHECK(room.held() == Texts{"winter-S0001"});
  CHECK(room.open_lines() == Texts{"1:"});
  const std::string action = GENERATE("payout", "link");
  CHECK(room.book_line({1, action}) == "");
  CHECK(room.euros_open("winter-S0001") == (action == "link" ? 50 : 0));
}

TEST_CASE("the credit of a typed payment pays nothing after its bounce is booked, but a later credit does") {
  BankRoom room;
  room.type("winter-0001");
  const Texts rows{"100.00,Mei Abel,winter-0001", "-108.00,Mei Abel,Returned cheque"};
  room.import_rows(rows);
  CHECK(room.book_line({2}) == "");
  room.pass(std::chrono::days(2));
  room.import_rows({"100.00,Mei Abel,winter-0001 again"});
  CHECK(room.open_lines() == Texts{"1:link", "3:payment"});
  CHECK(room.book_line({1}) == "");
  CHECK(room.euros_open("winter-0001") == 100);
  CHECK(room.book_line({3}) == "");
  CHECK(room.euros_open("winter-0001") == 0);
}

TEST_CASE("a refused reversal advises booking the open line of its payment first") {
  BankRoom room;
  room.import_rows({"100.00,,winter-0001", "-100.00,,Returned winter-0001"});
  const auto refused = bank::plan_open_line(room.books(), {2, "reversal"});
  REQUIRE(!refused);
  CHECK_THAT(refused.error().message, Catch::Contains("still open, book it first"));
  CHECK(room.book_line({1, "payment"}) == "");
  CHECK(room.book_line({2, "reversal"}) == "");
}

TEST_CASE("the bounce of a cheque holds the lots of all its invoices") {
  BankRoom room;
  room.submit<ledger::TransferCommand>(
      ledger::RecordTransfer{{{"winter-0001", 10'000}, {"winter-0002", 10'000}}, ledger::Method::cheque, "CHQ 004711"});
  room.import_rows({GENERATE("-200.00,,Debit winter-0001", "-200.00,,CHQ004711")});
  CHECK(room.held() == Texts{"winter-S0001", "winter-S0002"});
  CHECK(room.book_line({1}) == "bank_line_unclear");
  CHECK(room.book_line({1, "reversal"}) == "");
  CHECK(room.euros_open("winter-0002") == 100);
}

TEST_CASE("an earlier reversal does not explain the bounce of a later payment") {
  BankRoom room;
  room.type("winter-0001");
  room.reverse("winter-0001");
  room.type("winter-0001");
  room.pass(std::chrono::days(10));
  room.import_rows({"-100.00,,Returned winter-0001"});
  CHECK(room.open_lines() == Texts{"1:reversal"});
}

TEST_CASE("a run links its sum or its single transfers, before or after the import") {
  BankRoom room;
  REQUIRE(room.create_run() == "");
  const std::string reference = room.books().runs.at(0).reference;
  const std::vector<Texts> forms{
      {"-200.00,,Batch"}, {"-200.00,,winter-S0001 and others"}, {"-100.00,," + reference + "-1", "-100.00,Eva Dean,"}};
  const bool is_confirmed = GENERATE(true, false);
  if (is_confirmed) room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1});
  CHECK(room.import_rows(forms[GENERATE(0U, 1U, 2U)]).back() == (is_confirmed ? "debit reconciled" : "debit open"));
  if (!is_confirmed) CHECK(room.book_line({1}) == "");
  CHECK(room.open_lines().empty());
  CHECK(room.import_rows({"100.00,,Returned " + reference + "-2"}) == Texts{"unmatched open"});
  room.submit<payouts::Command>(payouts::ReturnPayout{1, 2});
  CHECK(room.open_lines().empty());
}

TEST_CASE("the sum of an open run fits that run, although it names one of its payees") {
  BankRoom room;
  room.create_run();
  room.import_rows({"-200.00,,Jan Roe and others"});
  CHECK(room.open_lines() == Texts{"1:run"});
}

TEST_CASE("the sum of a confirmed run links that run, although the payee that it names has a new settlement") {
  BankRoom room;
  room.create_run();
  room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1});
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.import_rows({"-200.00,,Jan Roe and others"}) == Texts{"debit reconciled"});
  CHECK(room.held().empty());
}

TEST_CASE("a confirmed run's sum does not close a cheque that equals a due settlement") {
  BankRoom room;
  room.create_run();
  room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1});
  for (const char* number : {"3", "4"}) room.trade(number, "person:1", "person:3");
  room.bill_and_settle();
  CHECK(room.import_rows({"-200.00,,Cheque 12"}) == Texts{"debit open"});
  CHECK(room.held() == Texts{"winter-S0003"});
  CHECK(room.book_line({1, "link", {"winter-S0001", "winter-S0002"}}) == "");
}

TEST_CASE("the sum of a run that repeats a payout by hand books only that transfer again") {
  BankRoom room;
  room.create_run();
  room.submit<payouts::Command>(payouts::ConfirmPayoutRun{1});
  room.import_rows({"-100.00,,winter-S0001"});
  room.import_rows({"-200.00,,Batch"});
  CHECK(room.open_lines() == Texts{"2:"});
  CHECK(room.book_line({2, "payout"}) == "");
  CHECK(room.euros_open("winter-S0001") == -100);
  CHECK(room.euros_open("winter-S0002") == 0);
}

TEST_CASE("staff confirm the link to an earlier reversal if the debit has a fee and marks no return") {
  BankRoom room;
  room.type("winter-0001");
  room.reverse("winter-0001");
  room.import_rows({"-108.00,,Cheque winter-0001"});
  CHECK(room.open_lines() == Texts{"1:link"});
  CHECK(room.book_line({1}) == "");
  CHECK(room.statements().at(0).payments.size() == 2);
}

TEST_CASE("a common typed reference neither fits wages nor hides a payout to the account's holder") {
  BankRoom room;
  room.submit<ledger::Command>(ledger::RecordPayment{.document = "winter-S0001", .reference = "May 2027"});
  CHECK(room.import_rows({"-100.00,EVA DEAN,Auction May 2027", "-900.00,Lee Lord,Salary May 2027"}) ==
        Texts{"debit open", "debit open"});
  CHECK(room.unmatched() == Euros{900});
  CHECK(room.held() == Texts{"winter-S0002"});
}

TEST_CASE("a debit without a number holds a due settlement, although an equal payout is recorded") {
  BankRoom room;
  room.type("winter-S0001");
  room.trade("3", "person:1", "person:3");
  room.bill_and_settle();
  room.import_rows({"-100.00,Jan Roe,Proceeds"});
  CHECK(room.held() == Texts{"winter-S0003"});
  CHECK(room.book_line({1, "link", {"winter-S0001"}}) == "");
}

TEST_CASE("a debit of all that is due holds those settlements, although an equal payout is recorded") {
  BankRoom room;
  room.type("winter-S0001");
  for (const char* number : {"3", "4"}) {
    room.trade(number, "person:1", "person:3");
    room.bill_and_settle();
  }
  for (const char* number : {"winter-S0003", "winter-S0004"})
    room.submit<ledger::Command>(
        ledger::RecordPayment{.document = number, .amount = 5'000, .method = ledger::Method::cash});
  CHECK(room.import_rows({"-100.00,Jan Roe,Proceeds"}) == Texts{"debit open"});
  CHECK(room.held() == Texts{"winter-S0003", "winter-S0004"});
}

TEST_CASE("an old cheque does not close a debit without a number, which may be an advance") {
  BankRoom room;
  room.submit<ledger::Command>(
      ledger::RecordPayment{.document = "winter-S0001", .amount = 3'000, .method = ledger::Method::cheque});
  const bool is_paid = GENERATE(true, false);
  if (is_paid) room.type("winter-S0001");
  const bool has_new_settlement = GENERATE(true, false);
  if (has_new_settlement) {
    room.trade("3", "person:1", "person:3");
    room.bill_and_settle();
  }
  const int days = GENERATE(10, 365);
  room.pass(std::chrono::days(days));
  const bool is_linked = days == 10;
  CHECK(room.import_rows({"-30.00,Jan Roe,Advance"}) == Texts{is_linked ? "debit reconciled" : "debit open"});
  Texts held;
  if (!is_linked && !is_paid) held.emplace_back("winter-S0001");
  if (!is_linked && has_new_settlement) held.emplace_back("winter-S0003");
  CHECK(room.held() == held);
  if (!is_linked) CHECK(room.book_line({1, "link", {"winter-S0001"}}) == "");
}

TEST_CASE("the debit of a recorded payout does not pay an equal settlement that was issued later") {
  BankRoom room;
  room.type("winter-S0001");
  const std::string csv = room.csv_of({"-100.00,Jan Roe,Proceeds"});
  room.trade("3", "person:1", "person:3");
  room.pass(std::chrono::days(3));
  room.bill_and_settle();
  CHECK(room.import_csv(csv) == Texts{"debit reconciled"});
  CHECK(room.held().empty());
  CHECK(room.import_rows({"-100.00,Jan Roe,Second proceeds"}) == Texts{"debit open"});
}

TEST_CASE("one transfer without a reference does not suggest that the bank has paid its whole run") {
  BankRoom room;
  room.create_run();
  room.import_rows({"-100.00,,winter-S0001"});
  CHECK(room.book_line({1}) == "settlement_reserved");
  room.import_rows({"-100.00,,winter-S0002"});
  CHECK(room.open_lines() == Texts{"1:run", "2:run"});
}

TEST_CASE("the sum of a cancelled run holds its settlements") {
  BankRoom room;
  room.create_run();
  room.submit<payouts::Command>(payouts::CancelPayoutRun{1});
  room.import_rows({"-200.00,,Batch"});
  CHECK(room.create_run() == "payout_held");
  CHECK(room.open_lines() == Texts{"1:run"});
}

TEST_CASE("an open credit closes when it is booked from the list or from any file") {
  BankRoom room;
  const Texts rows{"30.00,Gallery,Deposit", "30.00,Museum,Deposit", "30.00,Club,Deposit"};
  room.import_rows(rows);
  CHECK(room.book_line({1, "", {"WINTER-0001"}}) == "");
  room.import_csv(room.csv_of(rows), {{2, {"winter-0001"}}});
  CHECK(room.open_lines() == Texts{"3:"});
  room.import_csv(room.csv_of(rows, true), {{3, {"winter-0002"}}});
  CHECK(room.open_lines().empty());
  CHECK(room.euros_open("winter-0001") + room.euros_open("winter-0002") == 110);
}

TEST_CASE("a second credit for one invoice in one statement is not confirmed with all the others") {
  BankRoom room;
  if (GENERATE(false, true)) room.type("winter-0002");
  room.import_rows(
      {GENERATE("100.00,Mei Abel,winter-0001", "100.00,Mei Abel,Lamp winter-0001"), "100.00,Mei Abel,winter-0001"});
  CHECK(room.imported.at(1).status == bank::Status::suggestion);
  CHECK(group_of(room.imported.at(1)) != bank::kNameAndAmount);
}

TEST_CASE("a dismissed credit is booked only if staff choose it") {
  BankRoom room;
  const std::string csv = room.csv_of({"100.00,,winter-0001"});
  room.import_csv(csv, {}, {.skip = {1}});
  room.submit<ledger::BankCommand>(ledger::DismissBankLines{{1}});
  CHECK(room.import_csv(csv) == Texts{"suggestion dismissed"});
  room.import_csv(csv, {{1, {"winter-0001"}}});
  CHECK(room.euros_open("winter-0001") == 0);
}

TEST_CASE("2 March repeats 3 February only in another date order, or if that order is unknown") {
  BankRoom room;
  const std::string year = std::to_string(std::stoi(room.today()) + 1);
  room.pass(std::chrono::days(500));
  const int way = GENERATE(0, 1, 2);
  const auto file = [&year](const std::string& day) {
    return "Date,Amount,Text\n" + day + year + ",50.00,winter-0001\n";
  };
  if (way == 2) room.level = 7;
  room.import_csv(file("03/02/"), {}, {.accept = {1}}, "dmy");
  room.level = kLevel;
  CHECK(room.import_csv(file(way == 1 ? "03/02/" : "02/03/"), {}, {}, way == 1 ? "mdy" : "dmy") ==
        Texts{way == 0 ? "booked reconciled" : "recorded open"});
}

TEST_CASE("a debit of a closed period is booked on the first open day") {
  BankRoom room;
  room.type("winter-0001");
  room.import_rows({"-100.00,,winter-0001"});
  const WallTime end = room.now + std::chrono::days(3);
  room.pass(std::chrono::days(10));
  room.in_office(ledger::SetClosingDate{{"2026-12-31", "2027-01-01", end}});
  CHECK(room.book_line({1, GENERATE("refund", "reversal")}) == "");
  CHECK(room.statements().at(0).payments.at(1).time == end + std::chrono::hours(12));
}

TEST_CASE("the ledger refuses outdated and invalid commands about lines, and all of them below level 8") {
  BankRoom room;
  room.import_rows({"-100.00,," + std::string(300, 'x') + " winter-S0001"});
  ledger::StatementLine line = room.books().lines.at(0);
  CHECK(line.text.size() == ledger::kMaxLineTextBytes);
  const auto code_of = [&room](wire::MessageRef<ledger::BankCommand> command) { return room.submit(command); };
  CHECK(code_of(ledger::KeepBankLines{{line}, 0}) == "edit_conflict");
  line.documents = {"winter-S0009"};
  CHECK(code_of(ledger::KeepBankLines{{line}, 1}) == "bank_line_invalid");
  CHECK(code_of(ledger::ReconcileBankLine{1, {{"winter-S0001", 10'000, 9'000}}}) == "bank_preview_outdated");
  CHECK(code_of(ledger::ReconcileBankLine{1, {{"winter-S0001", 9'000, 10'000}}}) == "bank_line_invalid");
  CHECK(code_of(ledger::ReconcileBankLine{.line = 1, .reverses = 99}) == "bank_line_invalid");
  CHECK(code_of(ledger::DismissBankLines{{1, 2}}) == "unknown_bank_line");
  room.level = 7;
  CHECK(code_of(ledger::DismissBankLines{{1}}) == "request_unknown");
  CHECK(room.import_rows({"-100.00,,winter-S0002"}) == Texts{"debit"});
  CHECK(room.open_lines() == Texts{"1:payout"});
}

}  // namespace
}  // namespace gavel::sale::open_lines_test
