// Plays random corrections, credit notes, payments and refunds on the ledger service. The test keeps its own account of
// the results and of the money, and compares the ledger with it.
#include <SQLiteCpp/SQLiteCpp.h>

#include <catch2/catch.hpp>
#include <map>
#include <stdexcept>

#include "common/base/random.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "tests/doubt_answers.hpp"
#include "tests/random_cases.hpp"

namespace gavel::ledger {
namespace {

constexpr int kSteps = 40;
constexpr Paddle kPeople = 4;

void require(bool holds, const char* claim) {
  if (!holds) throw std::runtime_error(claim);
}

Amount sum_of(const Document& document) {
  Amount sum = 0;
  for (const Line& line : document.lines) sum += line.amount + line.amount_tax + line.premium + line.premium_tax;
  return sum;
}

Amount open_on(const Statement& statement) {
  Amount open = sum_of(statement.document) - statement.credited;
  for (const Payment& payment : statement.payments) open -= payment.amount;
  return statement.document.corrects == 0 ? open : 0;
}

class Play {
 public:
  explicit Play(std::uint64_t seed) : random_(seed) {
    TaxTable& table = settings_.tax;
    table.treatments = {{"standard", 19'000, 19'000, false, false, 19'000, 19'000},
                        {"margin", 0, 19'000, true, true, 19'000},
                        {"export"}};
    table.rules = {{"export", "", "export"}};
    table.royalty = {{}, {{0, 4'000}, {50'000, 3'000}}, 10'000, 5'000};
    change_table();
    change_terms();
    for (int i = 1; i <= 6; ++i) draw_result(lots_.emplace_back(LotResult{.lot = std::to_string(i)}));
  }

  void run() {
    for (int i = 0; i < kSteps; ++i) {
      step();
      check_always();
    }
    through_sale(sale::IssueInvoices{{}, 0, true});
    through_sale(sale::IssueSettlements{});
    check_always();
    const std::size_t issued = documents_.size();
    through_sale(sale::IssueInvoices{{}, 0, true});
    through_sale(sale::IssueSettlements{});
    for (const Statement& one : documents_)
      if (const Amount open = open_on(one); open != 0)
        require(pay(one.document, std::abs(open), open < 0), "every balance can be paid");
    check_always();
    require(documents_.size() == issued, "billing and settling again issues nothing");
    check_closed();
    for (const Statement& one : documents_) tell(CorrectDocument{one.document.number, {}, 0, "the end"});
    check_always();
    for (const Statement& one : documents_)
      require(one.document.corrects != 0 || one.credited == sum_of(one.document),
              "a cancelled document adds up to zero");
  }

 private:
  Amount draw(Amount least, Amount most) { return random_.between(least, most); }
  template <class T>
  T draw_below(std::size_t count) {
    return static_cast<T>(draw(0, static_cast<Amount>(count) - 1));
  }
  Paddle draw_paddle() { return 1 + draw_below<Paddle>(kPeople); }
  Bands draw_bands() { return {{0, draw_below<Rate>(30'000)}, {draw(1, 90'000), draw_below<Rate>(30'000)}}; }
  /// Everybody both buys and consigns.
  static Party party(Paddle paddle) { return {.account = "p" + std::to_string(paddle)}; }

  void draw_result(LotResult& lot) {
    const bool is_sold = random_.chance(0.8);
    lot.state = is_sold ? sale::State::sold : sale::State::passed;
    lot.paddle = is_sold ? draw_paddle() : 0;
    lot.buyer = is_sold ? party(lot.paddle) : Party();
    lot.hammer = !is_sold ? 0 : lot.hammer != 0 && random_.chance(0.5) ? lot.hammer : draw(1, 200'000);
    if (lot.consignor.account.empty()) draw_terms(lot);
  }
  void draw_terms(LotResult& lot) {
    if (lot.consignor.account.empty() || random_.chance(0.4)) lot.consignor = party(draw_paddle());
    lot.taxed = draw_below<sale::Taxed>(2);
    lot.billing = {.tax_treatment = std::array{"", "standard", "margin"}[draw_below<std::size_t>(3)],
                   .ownership = random_.chance(0.3) ? draw_below<Ownership>(3) : Ownership::consigned,
                   .resale_right = draw_below<ResaleRight>(3)};
    if (random_.chance(0.3)) lot.billing.premium = draw_bands();
    if (random_.chance(0.3)) lot.billing.commission = draw_bands();
  }
  void change_terms() {
    terms_ = {.sale = "s", .premium = draw_bands(), .commission = draw_bands(), .tax = draw_below<Rate>(25'000)};
  }
  void change_table() {
    settings_.tax.treatments[draw_below<std::size_t>(2)].premium_rate = draw_below<Rate>(25'000);
    settings_.tax.treatments[0].gross_premium = random_.chance(0.3);
    settings_.tax.treatments[0].hammer_tenths = random_.chance(0.5) ? 0 : 5;
    require(tell(PutSettings{settings_}), "valid settings are accepted");
    ++settings_.revision;
  }

  void step() {
    const Paddle paddle = draw_paddle();
    const Paddle buyer = random_.chance(0.6) ? paddle : 0;
    LotResult& lot = lots_[draw_below<std::size_t>(lots_.size())];
    const auto limit = draw_below<std::uint32_t>(4);
    switch (const Amount choice = draw(0, documents_.empty() ? 9 : 16)) {
      case 0:
        return draw_result(lot);
      case 1:
        return draw_terms(lot);
      case 2:
        return random_.chance(0.5) ? change_terms() : change_table();
      case 3:
        require(tell(AddExtra{{0, "s", buyer, party(paddle), static_cast<LineKind>(draw(1, 5)), "", draw(1, 50'000)}}),
                "a valid extra line is accepted");
        return;
      case 4:
        tell(RemoveExtra{"s", 1 + draw_below<std::uint64_t>(3)});
        return;
      case 5:
        tell(PutAgreement{{"s", buyer, party(paddle), random_.chance(0.5) ? "export" : "", draw_bands()}});
        return;
      case 6:
      case 7:
        return through_sale(sale::IssueInvoices{.bidder = {}, .limit = limit, .reissue = random_.chance(0.3)},
                            choice == 6 ? paddle : 0);
      case 8:
      case 9:
        return through_sale(sale::IssueSettlements{choice == 8 ? party(paddle).account : "", random_.chance(0.3),
                                                   random_.chance(0.5), limit});
      default:
        return change_document(documents_[draw_below<std::size_t>(documents_.size())].document, lot.lot);
    }
  }
  void change_document(const Document& document, const std::string& lot) {
    const Amount amount = random_.chance(0.5) ? draw(1, 60'000) : 0;
    if (random_.chance(0.4))
      tell(CorrectDocument{document.number, random_.chance(0.4) ? std::vector{lot} : std::vector<std::string>(), amount,
                           "a reason"});
    else if (random_.chance(0.2))
      apply(wire::encode_as<Command>(WriteOff{document.number, draw(0, 900), "a reason", random_.chance(0.2)}));
    else
      pay(document, amount == 0 ? draw(1, 300'000) : amount, random_.chance(0.3));
  }

  Bytes apply(const Bytes& command) {
    const wire::Despite intended{"payment_repeated", "entry_repeated", "unpaid_lots", "paid_before", "refund_not_due"};
    now_ = now_ + std::chrono::seconds(1);
    return doubt_answers::send_despite(intended, std::to_string(slot_.value), command, [this](BytesView bytes) {
      Events events;
      return service_.apply({++slot_, now_, {}, {}, kLevel}, bytes, events);
    });
  }
  bool tell(wire::MessageRef<OfficeCommand> command) {
    return wire::claimed_kind(apply(wire::encode_as(command))) == OfficeDone::kKind;
  }
  bool pay(const Document& document, Amount amount, bool refund) {
    const Method method =
        std::array{Method::bank, Method::cash, Method::terminal, Method::cheque}[draw_below<std::size_t>(4)];
    const Bytes reply =
        apply(wire::encode_as<Command>(RecordPayment{document.number, amount, refund, method, "", true, "", {}, true}));
    if (wire::claimed_kind(reply) != Done::kKind) return false;
    money_ += refund == is_for_consignor(document.kind) ? amount : -amount;
    return true;
  }

  /// Does what a sale's leader does. A new leader repeats the last command.
  void through_sale(wire::MessageRef<sale::Command> command, Paddle paddle = 0) {
    const Stamp stamp{"s", "", ++ticket_};
    ResultsPage page;
    for (const LotResult& lot : lots_) page.lots.push_back({lot});
    const Bytes offer = wire::encode_as<Command>(OfferResults{stamp, terms_, "id", {digest_of(wire::encode(page))}});
    for (const Bytes& one : {offer, wire::encode_as<Command>(PutResults{stamp, 0, page}), offer}) apply(one);
    RunSaleRequest run{.stamp = stamp, .ticket = ticket_, .command = wire::encode_as(command), .paddle = paddle};
    for (int round = 0; round < 10; ++round) {
      const Bytes request = wire::encode_as<Command>(run);
      if (random_.chance(0.2)) apply(request);
      const wire::Decoded<Reply> reply(apply(request));
      if (const auto* finished = reply.get_if<Finished>())
        return require(finished->refusal.empty(), "billing succeeds");
      require(reply.get_if<PartiesNeeded>() != nullptr, "the ledger has the results");
      run.parties = reply.get_if<PartiesNeeded>()->parties;
      for (Party& one : run.parties) one.vat_id = one.account == "p1" ? "DE1" : "";
    }
    require(false, "a request finishes");
  }

  void check_always() {
    std::vector<Statement> now;
    for (DocumentId after = 0; now.empty() || after != 0;) {
      const wire::Decoded<Answer> answer(service_.query(wire::encode_as<Question>(AskDocuments{.after = after})));
      for (DocumentView& view : answer.get_if<Documents>()->documents) now.push_back(std::move(view.statement));
      after = answer.get_if<Documents>()->next;
      if (now.empty()) break;
    }
    require(service_.store().balance_guard().refusals().refusals.empty(), "every new document balances");
    require(now.size() >= documents_.size(), "no document disappears");
    for (std::size_t i = 0; i < documents_.size(); ++i)
      require(now[i].document == documents_[i].document, "an issued document never changes");
    documents_ = std::move(now);

    std::map<DocumentId, Amount> corrections;
    std::map<bool, std::size_t> numbers;
    Amount owed = 0;
    for (const Statement& one : documents_) {
      const bool is_consignors = is_for_consignor(one.document.kind);
      const std::string& number = one.document.number;
      require(std::stoul(number.substr(number.size() - 4)) == ++numbers[is_consignors], "numbers have no gaps");
      for (const TaxTotal& row : totals_of(one.document).by_rate)
        require(one.document.kind != DocumentKind::invoice ||
                    (row.tax >= 0 && std::abs(row.tax * 1'000'000 - row.net * row.rate.millionths) < 1'000'000),
                "an invoice's tax is not negative, and is less than a cent from its rate of its base");
      corrections[one.document.corrects] -= sum_of(one.document);
      owed += is_consignors ? -open_on(one) : open_on(one);
    }
    for (const Statement& one : documents_)
      require(one.credited == corrections[one.document.id], "a document is credited by exactly its corrections");
    accounts_.clear();
    Amount kept = 0;
    for (const JournalRow& row : journal_of(documents_)) {
      accounts_[row.account] += row.amount;
      if ((row.account >= Account::unsettled && row.account <= Account::donations) ||
          row.account == Account::write_offs)
        kept -= row.amount;
    }
    require(accounts_[Account::transfers] == 0, "offsets and netting create no money");
    require(accounts_[Account::bank] + accounts_[Account::cash] + accounts_[Account::card_terminal] +
                    accounts_[Account::cheques] ==
                money_,
            "the journal has all money that was paid in and out");
    require(money_ + owed == kept, "money and open balances equal income, tax, royalties and unsettled lots");
  }

  void check_closed() {
    // By side, lot and party, the hammer prices on all documents less the current results.
    std::map<std::tuple<bool, std::string, std::string>, Amount> hammer;
    for (const LotResult& lot : lots_) {
      hammer[{false, lot.lot, lot.buyer.account}] -= lot.hammer;
      if (lot.billing.ownership == Ownership::consigned) hammer[{true, lot.lot, lot.consignor.account}] -= lot.hammer;
    }
    for (const auto& [document, credited, payments] : documents_)
      for (const Line& line : document.lines)
        if (line.kind == LineKind::lot)
          hammer[{is_for_consignor(document.kind), line.lot, document.party.account}] += line.amount;
    for (const auto& [key, difference] : hammer)
      require(difference == 0, "each lot is billed and settled exactly once");
    require(accounts_[Account::unsettled] == 0, "consignors receive all hammer prices");
    for (const Summary& sums : summaries_of(documents_)) {
      require(sums.buyers_owe == 0 && sums.owed_to_consignors == 0, "nothing stays open");
      require(sums.invoiced == sums.settled + sums.income + sums.tax + sums.royalties,
              "what buyers owe equals payouts, income, tax and royalties");
      require(money_ + sums.written_off == sums.income + sums.tax + sums.royalties,
              "the house keeps its income, the tax and royalties");
    }
    require(service_.digest() == service_.count_digest(), "the digest covers all rows");
  }

  Random random_;
  SQLite::Database database_{":memory:", SQLite::OPEN_READWRITE};
  LedgerService service_{database_};
  Slot slot_;
  WallTime now_{1'767'297'600'000'000};
  std::uint64_t ticket_ = 0;
  Settings settings_;
  SaleTerms terms_;
  std::vector<LotResult> lots_;
  std::vector<Statement> documents_;
  std::map<Account, Amount> accounts_;
  Amount money_ = 0;  ///< What the house has received, less what it has paid.
};

/// Returns the first seed and the claim that it broke, or an empty text.
std::string first_failure(std::uint64_t seeds) {
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    try {
      Play(seed).run();
    } catch (const std::runtime_error& broken) {
      return "seed " + std::to_string(seed) + ": " + broken.what();
    }
  }
  return {};
}

TEST_CASE("every cent balances after any sequence of corrections, credit notes, payments and refunds") {
  CHECK(first_failure(random_cases(200)) == "");
}

TEST_CASE("the balance checks find a lot that stays billed to its former buyer") {
  const InjectedBug injected(sale::Mistake::never_credits);
  CHECK_THAT(first_failure(20), Catch::Contains("seed"));
}

}  // namespace
}  // namespace gavel::ledger
