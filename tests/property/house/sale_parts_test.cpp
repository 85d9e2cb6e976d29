// The ledger reads only the part of a sale that a request concerns (node/house/ledger/sale_index.hpp).
#include <catch2/catch.hpp>
#include <map>
#include <utility>

#include "common/base/random.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/family.hpp"
#include "common/wire/ledger/transfers.hpp"
#include "tests/property/house/compared_ledger.hpp"
#include "tests/property/house/run.hpp"
#include "tests/random_cases.hpp"

namespace gavel::house::sale_parts {
namespace {

using ledger::Paddle;

ledger::Settings settings_with_tax_table() {
  ledger::Settings settings;
  settings.issuer.party.company = "The auction house";
  settings.tax.treatments = {
      {.name = "standard", .hammer_rate = 19'000, .premium_rate = 19'000, .commission_rate = 19'000},
      {.name = "reduced", .hammer_rate = 7'000, .premium_rate = 19'000, .commission_rate = 19'000},
      {.name = "free"}};
  settings.tax.rules = {{"export", "", "free"}};
  return settings;
}

/// Sends a ledger the requests that one sale would send.
class PassedSale {
 public:
  PassedSale(ComparedLedger& books, Level level) : books_(books), level_(level) {}

  std::vector<ledger::LotResult> lots;
  std::vector<SaleParty> parties;
  ledger::Stamp stamp{"winter"};
  /// The details that the people's group has, by the text of a key.
  std::map<std::string, ledger::Party> details;

  template <class Family>
  Bytes send(const Family& command) {
    time_ = time_ + std::chrono::seconds(1);
    return books_.apply({++slot_, time_, {}, {}, level_}, wire::encode_any_at(command, level_));
  }
  bool enter(const ledger::OfficeCommand& command) {
    return wire::claimed_kind(send(command)) == ledger::OfficeDone::kKind;
  }

  void pass() {
    std::vector<ledger::ResultsPage> pages(2);
    for (const ledger::LotResult& lot : lots) pages[0].lots.push_back({lot});
    pages[1].parties = parties;
    ++stamp.version;
    ledger::OfferResults offer{
        stamp, {.sale = stamp.sale, .premium = {{0, 25'000}}, .commission = {{0, 15'000}}, .tax = 19'000}, "identity"};
    for (const ledger::ResultsPage& page : pages) offer.pages.push_back(digest_of(wire::encode(page)));
    send<ledger::Command>(offer);
    for (std::uint32_t i = 0; i < pages.size(); ++i) send<ledger::Command>(ledger::PutResults{stamp, i, pages[i]});
    send<ledger::Command>(offer);
  }

  /// Runs a request to its end. A reply has the details of at most `most_details` parties.
  ledger::Finished run(const sale::Command& command, Paddle paddle = 0, std::size_t most_details = 100) {
    ledger::RunSaleRequest request{stamp, ++ticket_, wire::encode_any_at(command, level_), paddle};
    for (int round = 0; round < 200; ++round) {
      const wire::Decoded<ledger::Reply> reply(send<ledger::Command>(request));
      if (const auto* finished = reply.get_if<ledger::Finished>()) return *finished;
      const auto* needed = reply.get_if<ledger::PartiesNeeded>();
      if (needed == nullptr) break;
      request.parties.clear();
      for (const ledger::Party& party : needed->parties)
        if (request.parties.size() < most_details) request.parties.push_back(with_details(party));
    }
    throw std::runtime_error("a request does not finish");
  }

  Bytes show(Paddle paddle, const std::string& exemption = {}) const {
    return books_.query(
        wire::encode_as<ledger::TransferQuestion>(ledger::AskBuyerSales{stamp.sale, paddle, exemption}));
  }

 private:
  ledger::Party with_details(const ledger::Party& party) const {
    const auto known = details.find(party.key.text());
    ledger::Party full = known == details.end() ? ledger::Party{.name = "Name of " + party.account} : known->second;
    full.person = party.key.person;
    full.account = party.account;
    full.key = party.key;
    return full;
  }

  ComparedLedger& books_;
  Level level_;
  Slot slot_;
  WallTime time_{1'700'000'000'000'000};
  std::uint64_t ticket_ = 0;
};

SaleParty person_with(Paddle paddle, std::uint64_t person) {
  return {paddle, "person:" + std::to_string(person), PartyKey::of_person(person)};
}

void sell(ledger::LotResult& lot, const SaleParty& buyer, ledger::Amount hammer) {
  lot.state = sale::State::sold;
  lot.hammer = hammer;
  lot.paddle = buyer.paddle;
  lot.buyer = {.person = buyer.key.person, .account = buyer.name};
}

/// A small sale in which staff do anything, in any order.
class RandomStaff {
 public:
  RandomStaff(std::uint64_t seed, std::map<std::string, int>& seen)
      : random_(seed), seen_(seen), sale_(books_, seed % 4 == 0 ? 9 : kLevel) {
    sale_.enter(ledger::PutSettings{settings_});
    for (Paddle paddle = 1; paddle <= kBuyers; ++paddle) sale_.parties.push_back(any_party(paddle));
    for (int i = 0; i < kSellers; ++i) sale_.parties.push_back(any_party(0));
    sale_.lots.resize(kLots);
    for (std::size_t i = 0; i < kLots; ++i) {
      sale_.lots[i].lot = std::to_string(kLots - i);
      consign(sale_.lots[i]);
      end(sale_.lots[i]);
    }
    sale_.pass();
  }

  void step() {
    static constexpr std::array kActions{
        &RandomStaff::bill,   &RandomStaff::bill,         &RandomStaff::bill,          &RandomStaff::settle,
        &RandomStaff::settle, &RandomStaff::check_out,    &RandomStaff::check_out,     &RandomStaff::pay,
        &RandomStaff::credit, &RandomStaff::change_extra, &RandomStaff::change_result, &RandomStaff::change_people,
        &RandomStaff::agree,  &RandomStaff::change_terms};
    (this->*pick(kActions))();
    if (random_.chance(0.02)) REQUIRE(books_.reload());
    const auto index = books_.store().indexes().find(sale_.stamp.sale);
    count("the sale is divided", index && index->is_divided());
  }

  void count_payments() {
    for (const ledger::Statement& one : books_.store().documents().of_sale(sale_.stamp.sale))
      for (const ledger::Payment& payment : one.payments) {
        count("money is offset", payment.method == ledger::Method::offset && !payment.is_rebooking());
        count("a lot is rebooked", payment.is_rebooking());
        count("an invoice is netted", payment.method == ledger::Method::netting);
      }
  }

 private:
  static constexpr Paddle kBuyers = 12;
  static constexpr int kSellers = 8;
  static constexpr std::size_t kLots = 16;
  static constexpr std::int64_t kPeople = 24;

  template <class List>
  auto pick(List&& list) -> decltype(list[0]) {
    return std::forward<List>(list)[random_.next() % list.size()];
  }
  void count(const std::string& what, bool happened = true) { seen_[what] += happened ? 1 : 0; }
  std::uint64_t any_person() { return static_cast<std::uint64_t>(random_.between(1, kPeople)); }
  SaleParty& any_buyer() { return sale_.parties[random_.next() % kBuyers]; }
  SaleParty& any_seller() { return sale_.parties[kBuyers + (random_.next() % kSellers)]; }
  static ledger::Party entered(const SaleParty& party) {
    return {.person = party.key.person, .account = party.name, .key = party.key};
  }
  SaleParty any_party(Paddle paddle) {
    const std::uint64_t id = any_person();
    const std::string name = (random_.chance(0.5) ? "ann" : "Ann") + std::to_string(id);
    if (random_.chance(0.7)) return person_with(paddle, id);
    return {paddle, name, random_.chance(0.5) ? PartyKey::of_name(name) : PartyKey::of_account(name)};
  }
  std::optional<ledger::Statement> any_document() {
    const auto all = books_.store().documents().of_sale(sale_.stamp.sale);
    return all.empty() ? std::nullopt : std::optional(pick(all));
  }

  void consign(ledger::LotResult& lot) {
    lot.consignor.account = random_.chance(0.9) ? any_seller().name : "";
    lot.billing.ownership = random_.chance(0.9) ? sale::Ownership::consigned : sale::Ownership::own;
    lot.billing.tax_treatment = random_.chance(0.1) ? "reduced" : "";
  }
  void end(ledger::LotResult& lot) {
    lot = {.lot = lot.lot, .state = sale::State::passed, .consignor = lot.consignor, .billing = lot.billing};
    if (random_.chance(0.85)) sell(lot, any_buyer(), 1'000 * random_.between(1, 9));
  }

  /// Other work often comes between two batches.
  void run_batches(const sale::Command& command, const std::string& name) {
    for (int batch = 0; batch < 6; ++batch) {
      const ledger::Finished done = sale_.run(command, 0, static_cast<std::size_t>(random_.between(1, 3)));
      count(name + " is refused", !done.refusal.empty());
      count(name + " continues", batch > 0 && done.remaining != 0);
      if (done.remaining == 0 || random_.chance(0.2)) return;
      if (random_.chance(0.5))
        (this->*pick(std::array{&RandomStaff::pay, &RandomStaff::change_extra, &RandomStaff::credit,
                                &RandomStaff::check_out, &RandomStaff::change_terms}))();
    }
  }
  std::uint32_t any_limit() { return static_cast<std::uint32_t>(random_.between(0, 3)); }
  void bill() {
    run_batches(sale::IssueInvoices{.bidder = {}, .limit = any_limit(), .reissue = random_.chance(0.1)}, "billing");
  }
  void settle() {
    run_batches(sale::IssueSettlements{.consignor = random_.chance(0.2) ? any_seller().name : "",
                                       .paid_only = random_.chance(0.4),
                                       .net = random_.chance(0.4),
                                       .limit = any_limit(),
                                       .reissue = random_.chance(0.1)},
                "settling");
  }
  void check_out() {
    const SaleParty buyer = any_buyer();
    sale_.run(sale::PassResults{});
    const wire::Decoded<ledger::TransferAnswer> shown(sale_.show(buyer.paddle, random_.chance(0.3) ? "EX-1" : ""));
    const auto* found = shown.get_if<ledger::BuyerSales>();
    count("the desk is refused", found == nullptr);
    count("a buyer has several paddles", found != nullptr && found->sales.front().bidders.size() > 1);
    if (random_.chance(0.6)) sale_.run(sale::IssueInvoices{buyer.name}, buyer.paddle);
    ledger::MarkLots mark{.sale = sale_.stamp.sale, .paddle = buyer.paddle, .allow_unpaid = random_.chance(0.7)};
    if (random_.chance(0.4)) mark = {.sale = mark.sale, .lots = {pick(sale_.lots).lot}, .allow_unpaid = true};
    if (random_.chance(0.2)) mark.state = ledger::Handover::waiting;
    count("lots are collected", sale_.enter(mark));
  }
  void pay() {
    const auto one = any_document();
    if (!one) return;
    const ledger::Amount excess = random_.chance(0.3) ? ledger::balance_of(*one) + 500 : 0;
    sale_.send<ledger::Command>(
        ledger::RecordPayment{.document = one->document.number, .amount = excess, .allow_excess = excess > 0});
  }
  void credit() {
    if (const auto one = any_document())
      count("a document is corrected",
            sale_.enter(ledger::CorrectDocument{one->document.number, {}, random_.chance(0.5) ? 100 : 0, "a mistake"}));
  }
  void change_extra() {
    if (random_.chance(0.3)) {
      const auto id = static_cast<std::uint64_t>(random_.between(1, extras_ + 1));
      return count("a line is removed", sale_.enter(ledger::RemoveExtra{sale_.stamp.sale, id, random_.chance(0.3)}));
    }
    const SaleParty& party = pick(sale_.parties);
    const ledger::Extra extra{
        .sale = sale_.stamp.sale,
        .paddle = party.paddle != 0 && random_.chance(0.1) ? any_buyer().paddle : party.paddle,
        .party = entered(party),
        .kind = pick(std::array{ledger::LineKind::shipping, ledger::LineKind::fee, ledger::LineKind::discount}),
        .description = "a service",
        .amount = 200,
        .treatment = random_.chance(0.2) ? "reduced" : ""};
    extras_ += sale_.enter(ledger::AddExtra{extra}) ? 1 : 0;
  }
  void change_result() {
    ledger::LotResult& lot = pick(sale_.lots);
    random_.chance(0.4) ? consign(lot) : end(lot);
    // The sale is restored from a backup.
    if (random_.chance(0.1)) sale_.stamp.epoch = "R" + std::to_string(sale_.stamp.version);
    sale_.pass();
    if (lot.state != sale::State::sold) sale_.run(sale::CancelSale{lot.lot, "returned"});
  }
  void change_people() {
    SaleParty& party = pick(sale_.parties);
    if (random_.chance(0.3)) {
      if (random_.chance(0.7)) party.former.push_back(party.key);
      party.key = PartyKey::of_person(any_person());
      return sale_.pass();
    }
    PersonLinks links{.person = any_person()};
    if (party.key.kind == PartyKind::account) links.account = party.key.name;
    if (party.key.kind == PartyKind::person) links.merged_ids = {party.key.person};
    const std::uint64_t version = people_version_++;
    sale_.send<ledger::Command>(ledger::FollowLinks{{version, version + 1, {links}}});
  }
  void agree() {
    const SaleParty& party = pick(sale_.parties);
    ledger::Agreement agreement{sale_.stamp.sale, party.paddle, entered(party)};
    if (party.paddle == 0) agreement.commission = {{{0, 5'000}}};
    if (party.paddle != 0 && random_.chance(0.8)) agreement.tax_status = pick(std::array{"export", "exempt"});
    count("terms are agreed", sale_.enter(ledger::PutAgreement{agreement}));
  }
  /// A missing treatment or rule leaves some lines without a price.
  void change_terms() {
    if (random_.chance(0.3)) {
      sale_.details[pick(sale_.parties).key.text()] =
          random_.chance(0.3) ? ledger::Party()
                              : ledger::Party{.name = "Bob", .vat_id = "DE1", .tax_exemption = "EX-2"};
    } else if (random_.chance(0.3)) {
      sale_.enter(ledger::SetStandingTerms{{.person = any_person(), .commission = {{{0, 10'000}}}}});
    } else {
      const std::uint32_t revision = settings_.revision + 1;
      settings_ = settings_with_tax_table();
      settings_.revision = revision;
      if (random_.chance(0.3)) settings_.tax.treatments.front().premium_rate = 16'000;
      if (random_.chance(0.6)) settings_.tax.rules.push_back({"exempt", "", "free"});
      if (random_.chance(0.1)) settings_.tax.treatments.erase(settings_.tax.treatments.begin() + 1);
      REQUIRE(sale_.enter(ledger::PutSettings{settings_}));
    }
  }

  Random random_;
  std::map<std::string, int>& seen_;
  ComparedLedger books_;
  PassedSale sale_;
  ledger::Settings settings_ = settings_with_tax_table();
  std::int64_t extras_ = 0;
  std::uint64_t people_version_ = 0;
};

/// The option --rng-seed selects other seeds than the usual ones.
std::uint64_t other_seeds() { return std::uint64_t{Catch::rngSeed()} * 100; }

struct RowsRead {
  std::uint64_t per_invoice = 0;
  std::uint64_t per_settlement = 0;
  std::uint64_t per_checkout = 0;
};

/// Each buyer has one lot, of their own consignor.
RowsRead rows_read_among(Paddle buyers) {
  ComparedLedger books(false);
  PassedSale passed(books, kLevel);
  for (Paddle paddle = 1; paddle <= buyers; ++paddle) {
    const SaleParty seller = person_with(0, buyers + paddle);
    passed.parties.insert(passed.parties.end(), {person_with(paddle, paddle), seller});
    passed.lots.push_back({.lot = std::to_string(paddle), .consignor = {.account = seller.name}});
    sell(passed.lots.back(), person_with(paddle, paddle), 1'000);
  }
  passed.pass();
  const auto rows_for_batches = [&](const sale::Command& command) {
    const std::uint64_t before = books.rows_read();
    for (Paddle left = buyers; left > 0; left -= 5) REQUIRE(passed.run(command).remaining == left - 5);
    return (books.rows_read() - before) / buyers;
  };
  RowsRead rows{.per_invoice = rows_for_batches(sale::IssueInvoices{.bidder = {}, .limit = 5}),
                .per_settlement = rows_for_batches(sale::IssueSettlements{.net = true, .limit = 5})};

  const std::uint64_t before = books.rows_read();
  const ledger::Party buyer{.person = 7, .account = "person:7"};
  REQUIRE(passed.enter(ledger::AddExtra{{0, "winter", 7, buyer, ledger::LineKind::donation, {}, 500}}));
  REQUIRE(passed.run(sale::IssueInvoices{buyer.account}, 7).first == buyers + 1);
  const wire::Decoded<ledger::TransferAnswer> shown(passed.show(7));
  REQUIRE(shown.get_if<ledger::BuyerSales>() != nullptr);
  for (const ledger::Statement& one : shown.get_if<ledger::BuyerSales>()->sales.front().documents)
    passed.send<ledger::Command>(ledger::RecordPayment{one.document.number});
  REQUIRE(passed.enter(ledger::MarkLots{.sale = "winter", .paddle = 7}));
  rows.per_checkout = books.rows_read() - before;
  return rows;
}

}  // namespace

TEST_CASE("reading parts of a sale decides as reading all of it, whatever staff enter") {
  std::map<std::string, int> seen;
  for (std::uint64_t i = 1; i <= random_cases(60); ++i) {
    const std::uint64_t seed = other_seeds() + i;
    RandomStaff staff(seed, seen);
    for (int step = 0; step < 50; ++step) {
      CAPTURE(seed, step);
      REQUIRE_NOTHROW(staff.step());
    }
    staff.count_payments();
  }
  for (const auto& [what, times] : seen) {
    INFO(what);
    CHECK((times > 0 || runs_fewer_cases()));
  }
}

TEST_CASE("reading parts of a sale decides as reading all of it, in the whole house") {
  for (std::uint64_t i = 1; i <= random_cases(12); ++i) {
    const std::uint64_t seed = other_seeds() + i;
    CAPTURE(seed);
    CHECK(run({.seed = seed, .draws_bookkeeping = true, .draws_payout_risks = true, .compares_reads = true}).failure ==
          "");
  }
}

TEST_CASE("billing and a checkout read no more rows for one party in a sale of ten times the size") {
  const RowsRead small = rows_read_among(20);
  const RowsRead large = rows_read_among(200);
  CHECK(large.per_invoice * 4 <= small.per_invoice * 5);
  CHECK(large.per_settlement * 4 <= small.per_settlement * 5);
  CHECK(large.per_checkout == small.per_checkout);
}

}  // namespace gavel::house::sale_parts
