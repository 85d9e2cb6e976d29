// Card payments under a seeded schedule. The ledger's card payments, the shop, their outboxes and the payment simulator
// are the real ones. Messages between them are lost, repeated and reordered, leaders change, and buyers, staff and
// banks act at any moment. The ledger may be restored from a backup. At the end, the books must agree with the
// provider's journal.
#include <SQLiteCpp/Backup.h>

#include <catch2/catch.hpp>
#include <deque>
#include <map>
#include <set>

#include "common/base/random.hpp"
#include "node/house/ledger/card_jobs.hpp"
#include "node/house/ledger/card_payments.hpp"
#include "node/outbox/outbox.hpp"
#include "node/shop/jobs.hpp"
#include "node/shop/products.hpp"
#include "tests/property/seeded_runs.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tools/payment/cashier.hpp"

namespace gavel::cards {
namespace {

constexpr std::int64_t kPrice = 10'000;
constexpr std::uint32_t kStock = 100;
constexpr Duration kCheckoutTime = 5min;

using seeded::expect;

using Sums = std::map<std::string, std::int64_t>;

class World final : private Invoices {
 public:
  explicit World(std::uint64_t seed) : random_(seed), restores_(seed % 3 == 0) {
    payment::Method method{{"simulator", true, true}, false, kCheckoutTime};
    method.page = [](const std::string& key) { return "https://pay.example/" + key; };
    cashier_.emplace(*journal_, payment::Chances{}, method);
    shop(products::RegisterItem{{"sue", {}}, "lamp", "lamps", {}, {}, {kPrice, {}}, kStock});
    change_leader();
  }

  void play() {
    for (int step = 0; step < 120; ++step) {
      if (restores_ && step == 10) back_up();
      if (restores_ && step == 70) restore();
      act();
      turn(random_.chance(0.05) ? Duration(100s) : Duration(1s), 0.25);
    }
    for (int step = 0; step < 14; ++step) turn(step == 2 ? Duration(10min) : Duration(3s), 0);
    record_purchases();
    assign_found_payments();
    check_invoices();
    check_shop();
    expect(cards_.count() == sum_.stored(), "the stored digest differs from the rows");
  }

 private:
  void book(const Context& /*context*/, const Entry& entry, Events& /*events*/) override {
    expect(entries_.emplace(entry.kind, entry.reference).second || entry.kind >= Entry::Kind::chargeback,
           entry.reference + " is booked twice");
    by_card_[entry.document] += entry.amount;
    just_booked_ += entry.amount;
  }
  std::int64_t paid_on(const std::string& document) const {
    const auto in = [&document](const Sums& sums) { return sums.contains(document) ? sums.at(document) : 0; };
    return in(by_card_) + in(by_hand_);
  }
  std::int64_t balance_of(const std::string& document) const override { return kPrice - paid_on(document); }
  std::vector<InvoiceFunds> linked_to(const std::string& document) const override {
    return {{document, {}, paid_on(document), balance_of(document)}};
  }
  /// The backup has the first two invoices. The others are issued again, so staff must assign their payments.
  std::string invoice_for(const payment::Status& payment) const override {
    const auto found = invoice_of_.find(payment.key);
    return found != invoice_of_.end() && found->second < "winter-2" ? found->second : "";
  }
  void on_card_changed(const Context& /*context*/, const CardPayment& payment, Events& /*events*/) override {
    if (std::exchange(just_booked_, 0) < 0 && paid_on(payment.document) < 0)
      expect(payment.flag != Flag::none && !payment.reason.empty(), "the excess of " + payment.key + " is not flagged");
  }

  void back_up() {
    SQLite::Backup(backup_, ledger_database_).executeStep();
    backed_up_ = {by_card_, by_hand_, entries_};
  }
  void restore() {
    SQLite::Backup(ledger_database_, backup_).executeStep();
    std::tie(by_card_, by_hand_, entries_) = backed_up_;
    proposals_.clear();
    applied_.clear();
    change_leader();
  }

  void check_payback(const std::string& invoice) const {
    std::int64_t left = paid_on(invoice);
    for (const auto& payment : cards_.of_document(invoice))
      for (const auto& refund : payment.refunds)
        if (refund.state == payment::RefundState::requested) left -= refund.amount;
    expect(left >= 0, "staff paid back more than the buyer of " + invoice + " paid");
  }

  void record_purchases() {
    sum_.load();
    for (const auto& one : purchases())
      if (one.state == shop::PurchaseState::paid)
        cards_.adopt(context(), {.key = charge_key(one), .payer = "ann", .amount = one.total, .state = CardState::paid},
                     events_);
    sum_.store();
  }

  void assign_found_payments() {
    for (const auto& [key, invoice] : invoice_of_) {
      if (held_under(key).first == 0 || std::ranges::count(cards_.of_document(invoice), key, &CardPayment::key) > 0)
        continue;
      expect(is_flagged(key), key + " is neither booked nor flagged");
      for (int times = 0; times < 2; ++times)
        apply(ServiceKind::ledger, wire::encode_any(Command(AssignCardPayment{key, invoice})));
    }
  }

  Context context() const { return {{}, time_, {}, {}}; }
  std::size_t below(std::size_t count) { return static_cast<std::size_t>(random_.next() % count); }

  Bytes apply(ServiceKind to, BytesView command) {
    if (to == ServiceKind::products) return products_.apply(context(), command, events_);
    sum_.load();
    Bytes reply = cards_.apply(context(), command, events_);
    sum_.store();
    return reply;
  }
  void shop(const products::Command& command) { apply(ServiceKind::products, wire::encode_any(command)); }
  template <class Wanted>
  Wanted ask_shop(const products::Question& question) const {
    return std::get<Wanted>(*wire::decode_any<products::Answer>(products_.query(wire::encode_any(question))));
  }
  std::vector<shop::Purchase> purchases() const {
    return ask_shop<products::Purchases>(products::AskPurchases{{"ann", {}}}).purchases;
  }
  payment::Answer serve(const payment::Request& request) { return cashier_->serve({request}, time_)->front(); }

  void change_leader() {
    boxes_.clear();
    boxes_.emplace_back(job_source());
    for (auto& source : shop::job_sources(nullptr)) boxes_.emplace_back(std::move(source));
  }

  void act() {
    const std::string invoice = "winter-" + std::to_string(below(5));
    const std::size_t what = below(100);
    sum_.load();
    if (what < 15 && balance_of(invoice) > 0 && !cards_.under_way(invoice)) {
      const std::string& key = keys_.emplace_back("key-" + std::to_string(keys_.size()));
      invoice_of_[key] = invoice;
      cards_.begin(context(), {.key = key, .document = invoice, .payer = "ann", .amount = {balance_of(invoice), {}}});
    } else if (what >= 15 && what < 18) {
      by_hand_[invoice] += std::max<std::int64_t>(balance_of(invoice), 0);
      cards_.cancel(invoice);
    } else if (const std::int64_t left = cards_.left_to_pay_back(invoice); left > 0 && random_.chance(0.08)) {
      by_hand_[invoice] -= left;
      cards_.cancel(invoice);
      check_payback(invoice);
    }
    sum_.store();
    const std::string purchase = "purchase-" + std::to_string(below(8));
    if (what >= 18 && what < 30) {
      const auto amount = static_cast<std::int64_t>(below(3)) * 1'500;
      const Bytes reply = apply(ServiceKind::ledger, wire::encode_any(Command(RefundCard{invoice, amount})));
      if (std::holds_alternative<CardNow>(*wire::decode_any<Reply>(reply))) check_payback(invoice);
    } else if (what >= 30 && what < 37) {
      shop(products::Buy{{"ann", {}}, purchase, {{1, 1, {kPrice, {}}}}});
      keys_.push_back(purchase + "#1");
    } else if (what >= 37 && what < 39) {
      shop(products::CancelCheckout{{"ann", {}}, purchase});
    } else if (what >= 39 && what < 42) {
      change_leader();
    } else if (what >= 42 && !keys_.empty()) {
      const auto incident = what < 60   ? payment::Incident::pay
                            : what < 80 ? payment::Incident::fail_refund
                                        : static_cast<payment::Incident>(below(payment::kIncidentNames.size()));
      serve(payment::Simulate{keys_[below(keys_.size())], incident});
    }
  }

  /// Delivers what waits in a queue. With `trouble`, messages are also dropped, delayed and repeated.
  template <class T, class Deliver>
  void drain(std::vector<T>& queue, double trouble, const Deliver& deliver) {
    for (const T& message : std::exchange(queue, {})) {
      if (random_.chance(trouble * 2)) queue.push_back(message);
      if (!random_.chance(trouble * 2)) deliver(message);
    }
  }

  void turn(Duration pause, double trouble) {
    time_ = time_ + pause;
    now_ += pause;
    expire_reservations();
    if (!random_.chance(trouble)) provider_ = std::get<payment::Provider>(serve(payment::AskProvider{}));
    const auto query = [this](ServiceKind of, BytesView question) {
      return of == ServiceKind::ledger     ? cards_.query(question)
             : of == ServiceKind::products ? products_.query(question)
                                           : Bytes();
    };
    outbox::Turn turn{now_, {kLevel, time_, auctions_, query}, last_ticket_, calls_};
    turn.view.provider = &provider_;
    for (auto& box : boxes_) box.run(turn);
    drain(calls_, trouble, [this](const payment::Call& call) {
      std::visit(
          [this]<class T>(const T& answer) {
            if constexpr (std::is_constructible_v<payment::Outcome, T>) outcomes_.emplace_back(answer);
          },
          serve(std::visit([](const auto& one) { return payment::Request(one); }, call)));
    });
    drain(outcomes_, trouble, [&](const payment::Outcome& outcome) {
      for (auto& box : boxes_) box.on_payment(turn, outcome);
    });
    for (auto& proposal : std::exchange(turn.proposals, {}))
      if (proposal.to != ServiceKind::customers) proposals_.push_back(std::move(proposal));
    // A command of a former leader can arrive much later.
    if (!applied_.empty() && random_.chance(trouble * 3)) proposals_.push_back(applied_[below(applied_.size())]);
    drain(proposals_, trouble, [&](const outbox::Turn::Proposal& proposal) {
      const Bytes reply = apply(proposal.to, proposal.body);
      applied_.push_back(proposal);
      for (auto& box : boxes_) box.on_reply(turn, proposal.ticket, reply);
    });
  }

  std::vector<products::Checkout> checkouts() const {
    products::AskCheckouts question{{"ann", {}}};
    for (const auto& purchase : purchases()) question.keys.push_back(purchase.key);
    return ask_shop<products::Checkouts>(question).checkouts;
  }

  void expire_reservations() {
    if (products_.next_deadline().value_or(time_ + 1s) > time_) return;
    const auto before = checkouts();
    shop(products::Expire{});
    const auto after = checkouts();
    for (const auto& checkout : before)
      expect(checkout.expires <= time_ || std::ranges::count(after, checkout.key, &products::Checkout::key) == 1,
             "the reservation of " + checkout.key + " ended before its checkout");
  }

  /// The money that the provider holds for the house under a key, and whether staff must know about it.
  std::pair<std::int64_t, bool> held_under(const std::string& key) {
    std::optional<payment::Entry> entry;
    REQUIRE(journal_->together([&] { entry = journal_->find(key); }));
    if (!entry) return {0, false};
    std::int64_t held = received_for(*entry).value_or(Money{}).minor;
    bool is_disputed = false;
    for (const auto& refund : entry->details.refunds)
      if (refund.status.state != payment::RefundState::failed) held -= refund.status.amount;
    const bool kept_by_mistake =
        entry->state == payment::State::undone && held > 0 && entry->details.refunds.size() == 1;
    for (const auto& dispute : entry->details.disputes) {
      if (dispute.state == payment::DisputeState::lost) held -= dispute.amount;
      is_disputed = is_disputed || dispute.state != payment::DisputeState::won;
    }
    return {held,
            is_disputed || (kept_by_mistake && entry->details.refunds[0].status.state == payment::RefundState::failed)};
  }

  bool is_flagged(const std::string& key) const {
    const auto answer = wire::decode_any<Answer>(cards_.query(wire::encode_any(Question(AskCardPayments{key, true}))));
    const auto* found = std::get_if<CardPayments>(&*answer);
    return found && !found->payments.empty();
  }

  void check_invoices() {
    for (int number = 0; number < 5; ++number) {
      const std::string invoice = "winter-" + std::to_string(number);
      std::int64_t held = 0;
      for (const auto& payment : cards_.of_document(invoice)) held += held_under(payment.key).first;
      expect(!cards_.under_way(invoice), "a payment of " + invoice + " never ends");
      expect(held == by_card_[invoice], invoice + " has " + std::to_string(by_card_[invoice]) +
                                            " booked, but the provider holds " + std::to_string(held));
    }
    for (const auto& key : keys_) expect(!held_under(key).second || is_flagged(key), key + " is not flagged");
  }

  void check_shop() {
    std::uint64_t sold = 0;
    for (const auto& purchase : purchases()) {
      const auto [held, needs_staff] = held_under(charge_key(purchase));
      const bool is_paid = purchase.state == shop::PurchaseState::paid;
      expect(purchase.state > shop::PurchaseState::cancelling, purchase.key + " never ends");
      expect(needs_staff || is_flagged(charge_key(purchase)) || held == (is_paid ? kPrice : 0),
             purchase.key + " and its money disagree");
      sold += is_paid ? 1 : 0;
    }
    expect(ask_shop<products::ItemNow>(products::AskItem{1}).item.units + sold == kStock, "stock was lost or made up");
  }

  Random random_;
  const bool restores_;
  WallTime time_{1'700'000'000'000'000};
  TimePoint now_{};
  store::Directory directory_;
  std::unique_ptr<payment::Journal> journal_ = *payment::Journal::open(directory_.path() + "/payments.db");
  std::optional<payment::Cashier> cashier_;
  SQLite::Database ledger_database_{":memory:", SQLite::OPEN_READWRITE};
  SQLite::Database shop_database_{":memory:", SQLite::OPEN_READWRITE};
  shop::RowSum sum_{ledger_database_};
  Cards cards_{ledger_database_, sum_, *this};
  ProductsService products_{shop_database_};
  Events events_;

  std::deque<outbox::Outbox> boxes_;
  std::map<std::string, directory::Auction> auctions_;
  std::uint64_t last_ticket_ = 0;
  payment::Provider provider_;
  std::vector<payment::Call> calls_;
  std::vector<payment::Outcome> outcomes_;
  std::vector<outbox::Turn::Proposal> proposals_;
  std::vector<outbox::Turn::Proposal> applied_;

  std::vector<std::string> keys_;
  std::map<std::string, std::string> invoice_of_;  ///< By payment key.
  Sums by_card_;
  Sums by_hand_;
  std::int64_t just_booked_ = 0;
  std::set<std::pair<Entry::Kind, std::string>> entries_;
  SQLite::Database backup_{":memory:", SQLite::OPEN_READWRITE};
  std::tuple<Sums, Sums, decltype(entries_)> backed_up_;
};

constexpr std::uint64_t kSeeds = 30;

}  // namespace

TEST_CASE("whatever is lost, repeated or late, every card payment is booked once and trouble is flagged") {
  seeded::require_no_violation<World>(kSeeds);
}

TEST_CASE("the checks of card payments find each injected bug") {
#define X(name, text) seeded::check_finds<World>(shop::Mistake::name, text, kSeeds);
  GAVEL_CARD_MISTAKES(X)
#undef X
}

}  // namespace gavel::cards
