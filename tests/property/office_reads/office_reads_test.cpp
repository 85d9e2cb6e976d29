// The back office reads pages, periods and changes. Each result must equal the one that all records give.
#include <catch2/catch.hpp>

#include "client/house/office/people/person_search.hpp"
#include "client/house/staff/bank_import.hpp"
#include "client/house/staff/book_totals.hpp"
#include "client/house/staff/parties.hpp"
#include "client/house/staff/people_cache.hpp"
#include "client/house/staff/reports.hpp"
#include "client/house/staff/takings.hpp"
#include "client/house/staff/unsettled_owners.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/house/people_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/requests/office_queries.hpp"
#include "common/requests/transfers.hpp"
#include "node/house/people/mistakes.hpp"
#include "node/house/people/record_changes.hpp"
#include "tests/property/house/actions.hpp"
#include "tests/property/office_reads/served_house.hpp"
#include "tests/random_cases.hpp"

namespace gavel::office_reads {
namespace {

struct Difference : std::runtime_error {
  using std::runtime_error::runtime_error;
};

template <class T>
T got(cli::ClusterResult<T> result) {
  if (!result) throw std::runtime_error(result.error().message);
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

void expect_same(bool is_same, const std::string& what) {
  if (!is_same) throw Difference(what);
}

template <class T>
Bytes all_encoded(const std::vector<T>& values) {
  Bytes all;
  for (const T& one : values) all += wire::encode(one);
  return all;
}

auto amounts_in(const ledger::Summary& one) {
  return std::tuple(one.currency, one.invoiced, one.settled, one.unsettled, one.income, one.tax, one.royalties,
                    one.buyers_owe, one.owed_to_consignors, one.written_off, one.to_refund, one.to_reclaim);
}

/// The caches last for the whole run, as in a web server.
struct OfficeRun : ServedHouse {
  using ServedHouse::ServedHouse;

  staff::PeopleCache records;
  staff::BookTotalsCache books;
  cli::FileClient files{settings()};
  Random probes{options.seed};
  std::set<std::string> filled;  ///< The results that were not empty at least once.

  // Changes.

  office::Statements all_documents() const { return world->client.documents(ledger::AskDocuments{}); }

  people::Saved change(wire::MessageRef<people::Command> command) const {
    return world->client.send(ServiceKind::people, command).as<people::Saved, people::Reply>();
  }
  people::PersonId put(const std::string& name, people::PersonId id = 0) const {
    return change(people::PutPeople{{people::Put{.id = id, .details = {.name = name}}}}).ids.at(0);
  }

  bool pay_a_little(const std::string& number, WallTime date) const {
    const ledger::RecordPayment payment{
        .document = number,
        .amount = world->random.between(1, 99),
        .method = world->random.chance(0.5) ? ledger::Method::cash : ledger::Method::bank,
        .allow_excess = true,
        .date = date,
        .recorded_by = world->pick_name()};
    return world->client.send<ledger::Command>(ServiceKind::ledger, payment).refusal.empty();
  }

  void act(int steps) const {
    house::Actions urn;
    for (const auto list : {house::people_actions, house::lot_actions, house::shop_actions, house::billing_actions,
                            house::payment_actions})
      for (const house::Action& action : list()) urn.insert(urn.end(), action.weight, action);
    for (int step = 0; step < steps; ++step) {
      // A merge can free a paddle.
      for (house::Sale& in : world->sales)
        std::erase_if(in.facts.paddles, [&in](const auto& held) { return !in.book().has_paddle(held.first); });
      try {
        world->pick(urn).perform(*world);
      } catch (const house::NoCandidate&) {
        continue;
      }
      world->cluster.turn();
    }
  }

  /// Some payments are backdated to a full hour or just before it, which can be midnight in the document's zone.
  void play_day() const {
    constexpr std::int64_t kHour = 3'600'000'000;
    world->cluster.pass_days(1);
    act(60);
    world->come_to_rest();
    if (house::Sale& in = world->pick(world->sales); !in.is_archived()) house::bill_and_settle(*world, in);
    for (const ledger::Statement& one : all_documents()) {
      const std::int64_t hour = world->cluster.time().micros / kHour - world->random.between(0, 48);
      if (world->random.chance(0.4)) pay_a_little(one.document.number, {hour * kHour - world->random.between(0, 1)});
    }
  }

  /// The model is deterministic, so replaying its first days gives the state of a backup. The future then differs.
  void restore_to_day(int days) {
    start_empty();
    for (int day = 0; day < days; ++day) play_day();
    world->random = probes.fork();
    world->cluster.pass_days(3);
  }

  // Comparisons.

  std::string days_ago(std::int64_t days) const {
    return office::day_of(world->cluster.time() + std::chrono::days(-days), "UTC");
  }

  void compare(const staff::Export& made, const office::Book& expected) {
    const office::Book book = made.book.make(0);
    if (!book.rows.empty()) filled.insert(book.name);
    if (book.columns != expected.columns || cli::Row(book.rows) != cli::Row(expected.rows))
      throw Difference(made.title + ": " + cli::Row(book.rows).dump() + " instead of " +
                       cli::Row(expected.rows).dump());
  }
  void compare_report(const staff::ReportRequest& request, const office::Book& expected) {
    compare(got(staff::export_report(cluster, files, request)), expected);
  }

  void check_takings(const office::Statements& all, const office::Period& period) {
    std::map<std::uint64_t, std::string> cashiers;
    for (const auto& row : got(cli::read_pages(cluster, ledger::AskTransfers{}, &ledger::AskTransfers::after,
                                               &ledger::TransferredPayments::payments)))
      cashiers[row.payment] = row.recorded_by;
    expect_same(got(staff::read_cashiers(cluster, all)) == cashiers, "the cashiers");
    compare_report({"takings", period}, office::takings_report(office::journal_in(all, period), cashiers));
  }

  void check_balances(const office::Statements& all, const office::Period& period) {
    const office::Journal journal = office::journal_in(all, period);
    compare_report({"open-items", period}, office::open_items_report(journal, all));
    staff::UnsettledOwners owners;
    owners.add(all, journal);
    got(owners.read_missing(cluster));
    std::vector<office::HeldAmount> held;
    for (const ledger::JournalRow& row : journal) {
      if (row.account == ledger::Account::consignors)
        held.push_back({{row.party, row.party_id}, row.sale, row.currency, true, row.amount});
      if (row.account == ledger::Account::unsettled)
        held.push_back({owners.of(staff::UnsettledOwners::key_of(row)), row.sale, row.currency, false, row.amount});
    }
    compare_report({"consignors", period}, office::held_money_report(held));
  }

  void check_reports() {
    const office::Statements all = all_documents();
    for (int days = -1; days <= 2; ++days) check_takings(all, {days_ago(days), days_ago(days)});
    const std::string day = days_ago(probes.between(0, 2));
    for (const office::Period& period : {office::Period{day, ""}, office::Period{"", day}}) {
      check_takings(all, period);
      const bool by_treatment = probes.chance(0.5);
      compare_report({.name = "tax", .period = period, .by_treatment = by_treatment},
                     office::tax_report(office::journal_in(all, period), by_treatment));
      compare(got(staff::export_journal(cluster, files, period, false)),
              office::JournalBook(period).add(all).take_parts().make(0));
      check_balances(all, {"", period.to});
    }
  }

  void check_books() {
    office::Statements all = all_documents();
    expect_same(std::ranges::equal(got(books.totals(cluster)), ledger::summaries_of(all), {}, amounts_in, amounts_in),
                "the totals");
    std::erase_if(all, [](const ledger::Statement& one) { return ledger::balance_of(one) == 0; });
    for (ledger::Statement& one : all) one.document.party.key = {};
    expect_same(got(books.open_documents(cluster)) == all, "the open documents");
  }

  void check_searches() {
    const auto everyone = got(cli::all_people(cluster));
    for (const char* words : {"", "ann", "B", "mueller, ZOE", "obrien", "?!"}) {
      std::vector<people::Person> expected = everyone;
      std::erase_if(expected, [words](const people::Person& one) { return !office::matches_search(one, words); });
      std::vector<people::Person> found;
      office::PeopleQuery query{.words = words, .limit = 3};
      do {
        const people::People page = got(records.search(cluster, query));
        found.insert(found.end(), page.people.begin(), page.people.end());
        query.after = page.next;
      } while (query.after != 0);
      expect_same(found == expected, "a search");
    }
    expect_same(got(records.everyone(cluster)) == everyone, "the list of people");
  }

  void check_reviews() {
    office::SalePeople all = got(staff::read_people(cluster));
    for (const house::Sale& in : world->sales) {
      cli::RemoteSale remote = got(cli::RemoteSale::open(cluster, in.id()));
      got(staff::read_parties(cluster, remote, all));
      const office::SalePeople some = got(staff::read_for_review(cluster, remote, records));
      const Bytes sellers = all_encoded(office::match_sellers(all));
      const Bytes findings = all_encoded(office::review_parties(all));
      expect_same(all_encoded(office::match_sellers(some)) == sellers, "the sellers of " + in.id());
      expect_same(all_encoded(office::review_parties(some)) == findings, "the review of " + in.id());
      if (!sellers.empty()) filled.insert("sellers");
      if (!findings.empty()) filled.insert("findings");
    }
  }

  void check_approvals() {
    std::vector<std::string> expected;
    for (const customers::Account& account : got(cli::all_accounts(cluster)))
      if (account.profile.role == shop::AccountRole::usual) expected.push_back(account.name);
    expect_same(got(staff::accounts_without_role(cluster)) == expected, "the accounts without a role");
  }

  void check_all() {
    check_searches();
    check_reviews();
    check_approvals();
    check_books();
    check_reports();
  }

  // Scenarios.

  void edit_merge_and_delete() {
    const people::PersonId kept = put("Zoë Müller");
    const people::PersonId duplicate = put("Zoe Mueller");
    check_searches();
    put("Zoë O'Brien", kept);
    check_searches();
    change(people::MergePeople{duplicate, kept});
    check_searches();
    change(people::DeletePerson{{kept}});
    check_searches();
    world->come_to_rest();
    REQUIRE(got(cli::find_person(cluster, {kept})).state == people::State::deleted);
    check_searches();
  }

  void play() {
    for (int day = 0; day < 3; ++day) {
      play_day();
      check_all();
    }
    for (int step = 0; step < 20; ++step) {
      act(2);
      check_books();
    }
    edit_merge_and_delete();
    check_all();
    restore_to_day(1);
    if (options.seed % 2 == 0) check_all();
    play_day();
    check_all();
  }

  office::Statements play_until_invoices(std::size_t count) const {
    for (int day = 0;; ++day) {
      REQUIRE(day < 20);
      play_day();
      office::Statements all = all_documents();
      std::erase_if(all,
                    [](const ledger::Statement& one) { return one.document.kind != ledger::DocumentKind::invoice; });
      if (all.size() >= count) return all;
    }
  }
};

}  // namespace

TEST_CASE("office reads: each report and search equals the result from all records, also after a restore") {
  std::set<std::string> filled;
  for (std::uint64_t seed = 1; seed <= random_cases(18); ++seed) {
    CAPTURE(seed);
    OfficeRun run(seed, seed % 3 != 0 ? kLevel : kOldestServedLevel);
    run.play();
    filled.merge(run.filled);
    for (const std::uint64_t kind :
         {ledger::AskDatedPayments::kKind, people::AskChangedPeople::kKind, customers::AskAccountsWithoutRole::kKind})
      CHECK(run.queries.contains(kind));
  }
  CHECK(filled ==
        std::set<std::string>{"consignors", "findings", "journal", "open-items", "sellers", "takings", "tax"});
}

TEST_CASE("office reads: the comparison finds a missed merge, and a restore that repeats a mark") {
  const auto difference_with = [](people::Mistake mistake) {
    std::string difference;
    const InjectedBug injected(mistake);
    try {
      OfficeRun run(1, kLevel);
      run.put("Ann");
      run.check_searches();
      run.restore_to_day(0);
      run.put("Bob");
      run.edit_merge_and_delete();
    } catch (const Difference& found) {
      difference = found.what();
    }
    return difference;
  };
  CHECK(difference_with(people::Mistake::none) == "");
  CHECK(difference_with(people::Mistake::hides_merged_record) == "a search");
  CHECK(difference_with(people::Mistake::repeats_marks) == "a search");
}

TEST_CASE("office reads: takings, searches and reviews read no whole table, and no page loses a payment") {
  OfficeRun run(1, kLevel);
  const office::Statements invoices = run.play_until_invoices(6);
  const WallTime same_time = run.world->cluster.time();
  for (std::size_t tries = 0, paid = 0; paid <= 200; ++tries) {
    REQUIRE(tries < 1'000);
    if (run.pay_a_little(invoices[tries % invoices.size()].document.number, same_time)) ++paid;
  }
  run.check_searches();
  run.put("Zoë Müller");
  run.queries.clear();
  run.check_takings(run.all_documents(), {run.days_ago(1), ""});
  CHECK(run.queries[ledger::AskDatedPayments::kKind] > 1);
  CHECK(got(run.records.search(run.cluster, {"mueller"})).people.size() == 1);
  cli::RemoteSale remote = got(cli::RemoteSale::open(run.cluster, "east"));
  got(staff::read_for_review(run.cluster, remote, run.records));
  for (const std::uint64_t kind :
       {ledger::AskDocuments::kKind, people::AskPeople::kKind, customers::AskAccounts::kKind})
    CHECK(run.queries[kind] == 0);
}

TEST_CASE("office reads: the people are read again only if the log of changes is too short") {
  OfficeRun run(1, kLevel);
  people::PutPeople edit;
  for (int i = 0; i < 125; ++i) edit.people.push_back({.id = run.put("Ann")});
  got(run.records.everyone(run.cluster));
  for (const std::uint64_t changes : {std::uint64_t{500}, people::kRetainedRecordChanges}) {
    run.put("The first change");
    for (std::uint64_t made = 0; made < changes; made += edit.people.size()) {
      for (people::Put& one : edit.people) one.details.name = std::to_string(made);
      run.change(edit);
    }
    run.put("The last change");
    const auto expected = got(cli::all_people(run.cluster));
    run.queries.clear();
    CHECK(got(run.records.everyone(run.cluster)) == expected);
    CHECK(run.queries.contains(people::AskPeople::kKind) == (changes == people::kRetainedRecordChanges));
  }
  CHECK(run.world->cluster.group(ServiceKind::people).machine->reload());
}

TEST_CASE("office reads: a bank import reports that it cannot read the account holders") {
  OfficeRun run(1, kLevel);
  ledger::Statement unpaid;
  unpaid.document.kind = ledger::DocumentKind::settlement;
  unpaid.document.party.person = run.put("Ann");
  unpaid.payments.push_back({.amount = -100});
  REQUIRE(ledger::balance_of(unpaid) > 0);
  bank::LedgerView books{.documents = {unpaid}};
  bank::StatementFile file;
  file.lines.push_back({.amount = {-100, unpaid.document.currency}});
  run.failing_kind = people::AskBankAccounts::kKind;
  const auto failed = staff::add_account_holders(run.cluster, file, books);
  REQUIRE(!failed);
  CHECK_THAT(failed.error().message, Catch::Contains("import the file again"));
  run.failing_kind.reset();
  CHECK(static_cast<bool>(staff::add_account_holders(run.cluster, file, books)));
  CHECK(books.holders.size() == 1);
}

TEST_CASE("office reads: an empty page does not end the list of accounts without a role") {
  OfficeRun run(1, kLevel);
  for (int i = 0; i < 1'002; ++i) {
    const auto role = i < 999 ? shop::AccountRole::bidder : shop::AccountRole::usual;
    run.world->client.send<customers::Command>(
        ServiceKind::customers, customers::CreateAccount{"User" + std::to_string(1'000 + i), {"hash"}, {}, role});
  }
  CHECK(got(staff::accounts_without_role(run.cluster)) == std::vector<std::string>{"User1999", "User2000", "User2001"});
}

}  // namespace gavel::office_reads
