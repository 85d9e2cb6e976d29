// A gateway that serves nothing but the marketplace, for clients of the test's own process: the real services behind
// it, each with one replica in memory, and a payment service that says what the test wants.
#pragma once

#include <atomic>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <thread>

#include "common/bus/bus.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/services/directory.hpp"
#include "common/wire/shop/desk.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop {

class FakeShop final : private bus::Sink {
 public:
  static constexpr const char* kCluster = "shop";

  FakeShop() : thread_([this] { run(); }) { endpoint_ = opened_.get_future().get(); }
  ~FakeShop() override {
    ends_ = true;
    thread_.join();
  }
  FakeShop(const FakeShop&) = delete;
  FakeShop& operator=(const FakeShop&) = delete;

  /// "127.0.0.1:port".
  std::string node() const { return endpoint_.substr(endpoint_.find("//") + 2); }

  std::atomic<bool> declines{false};
  /// The next Buy is executed, and its caller never hears of it.
  std::atomic<bool> swallows{false};
  /// The next Buy is executed, and nobody can read what its caller is told.
  std::atomic<bool> garbles{false};
  /// The next Buy is on its way until another one has been executed, and its caller never hears of it.
  std::atomic<bool> delays{false};
  /// Whoever asks for the items of a cart, or how a purchase goes on, is told that they are not logged in.
  std::atomic<bool> hides_items{false}, hides_ends{false};
  /// So much entry time has passed by the next call.
  std::atomic<int> silent_minutes{0};
  /// The winner of an auction has something to pay.
  void settle(const std::string& auction, const std::string& winner) {
    const std::lock_guard lock(winning_);
    won_.push_back({auction, "A lot", "house", winner, eur(1000)});
  }

 private:
  static constexpr GroupId kProducts{11};
  static constexpr GroupId kCustomers{12};

  void run() {
    bus::BusOptions options;
    options.self = Uid{1};
    options.incarnation = Incarnation{1};
    options.beacon.enabled = false;
    auto opened = bus::Bus::open(options);
    bus_ = *std::move(opened);
    opened_.set_value(bus_->endpoints().client);
    while (!ends_) bus_->poll(bus::steady_now() + std::chrono::milliseconds(2), *this);
    bus_.reset();
  }

  void on_client(BytesView from, BytesView payload) override {
    const Bytes frame(payload);
    const auto opened = wire::open(frame, kCluster);
    if (!opened) return;
    const auto message = opened->body<wire::FromClient>();
    if (!message) return;
    const auto say = [&](const wire::ToClient& answer) {
      bus_->send_client(from, wire::seal({kCluster, {}, Uid{1}, Incarnation{1}}, answer));
    };
    if (std::holds_alternative<wire::Hello>(*message)) say(wire::Welcome{Uid{1}, "n1", {endpoint()}, kLevel, {5}});
    if (const auto* ping = std::get_if<wire::Ping>(&*message)) say(wire::Pong{ping->id});
    if (const auto* query = std::get_if<wire::StatusQuery>(&*message)) {
      wire::StatusReport report;
      report.id = query->id;
      report.groups.emplace_back().level = kLevel;
      say(report);
    }
    if (const auto* call = std::get_if<wire::Call>(&*message)) answer(*call, say);
    if (const auto* calls = std::get_if<wire::Calls>(&*message))
      for (const auto& one : calls->calls) answer(one, say);
  }
  void sell_won_lots() {
    const std::lock_guard lock(winning_);
    for (const auto& won : won_) products_.apply(won);
    won_.clear();
  }
  std::string endpoint() const { return bus_->endpoints().client; }

  template <class Say>
  void answer(const wire::Call& call, const Say& say) {
    wire::Answer answer;
    answer.id = call.id;
    answer.slot = Slot{1};
    if (call.kind == wire::CallKind::open) {
      answer.session = SessionId{++last_session_};
      return say(answer);
    }
    const Duration passed = std::chrono::minutes(silent_minutes.exchange(0));
    customers_.pass(passed);
    products_.pass(passed);
    customers_.meet_deadlines();
    sell_won_lots();
    settle();
    const bool commands = call.kind == wire::CallKind::command;
    if (commands && call.group == kProducts && delays.exchange(false)) {
      late_ = call.body;
      return;
    }
    answer.body = call.group == kProducts    ? (commands ? sell(call.body) : at_products(call.body))
                  : call.group == kCustomers ? (commands ? serve(call.body) : customers_.machine.query(call.body))
                                             : at_directory(call.body);
    if (commands && call.group == kProducts && !late_.empty()) products_.bytes(std::exchange(late_, {}));
    if (commands && call.group == kProducts && swallows.exchange(false)) return;
    if (commands && call.group == kProducts && garbles.exchange(false)) answer.body = "?";
    say(answer);
  }

  static Bytes at_directory(BytesView question) {
    if (wire::claimed_kind(question) == directory::AskHouseRules::kKind)
      return wire::encode_any(directory::Answer(directory::HouseRulesNow{}));
    directory::StandingGroup products;
    products.name = "shop/products";
    products.service = ServiceKind::products;
    products.group = kProducts;
    directory::StandingGroup customers = products;
    customers.name = "shop/customers";
    customers.service = ServiceKind::customers;
    customers.group = kCustomers;
    return wire::encode_any(directory::Answer(directory::Standing{{products, customers}}));
  }

  /// As the gateway's desk does, with passwords that are kept as they are.
  Bytes serve(const Bytes& body) {
    const auto request = wire::decode_any<desk::Request>(body);
    if (!request) return customers_.bytes(body);
    if (const auto* enrol = std::get_if<desk::Enrol>(&*request)) {
      passwords_.try_emplace(enrol->name, enrol->password.bytes);
      return customers_.bytes(wire::encode_any(customers::Command(customers::CreateAccount{enrol->name, {"hash"}})));
    }
    const auto& enter = std::get<desk::Enter>(*request);
    const auto known = passwords_.find(enter.name);
    const bool matched = known != passwords_.end() && known->second == enter.password.bytes;
    return customers_.bytes(
        wire::encode_any(customers::Command(customers::LogIn{enter.name, enter.session, matched, "here"})));
  }

  bool is_logged_in(const Caller& by) const {
    const auto said = customers_.machine.query(wire::encode_any(customers::Question(customers::AskSession{by})));
    return std::holds_alternative<customers::SessionNow>(wire::decode_any<customers::Answer>(said).value());
  }
  template <class Message>
  bool may(Message message) const {
    const auto* by = caller_of(message);
    return by == nullptr || is_logged_in(*by);
  }
  static Bytes no_session() {
    return wire::encode_any(products::Reply(products::Refused{Refusal::no_session, "you are not logged in"}));
  }
  Bytes sell(const Bytes& body) {
    return may(wire::decode_any<products::Command>(body).value()) ? products_.bytes(body) : no_session();
  }
  Bytes at_products(const Bytes& body) {
    const auto question = wire::decode_any<products::Question>(body).value();
    const bool hidden = (hides_items && std::holds_alternative<products::AskItems>(question)) ||
                        (hides_ends && std::holds_alternative<products::AskPurchase>(question));
    return may(question) && !hidden ? products_.machine.query(body) : no_session();
  }

  /// What was reserved is charged or declined, and what was paid is recorded.
  void settle() {
    const auto said = products_.machine.query(wire::encode_any(products::Question(products::AskDue{})));
    const auto due = wire::decode_any<products::Answer>(said).value();
    for (const auto& purchase : std::get<products::Purchases>(due).purchases) {
      const auto charge = declines ? products::Charge::declined : products::Charge::approved;
      products_.apply(products::Charged{purchase.number, purchase.attempt, charge});
      if (declines) continue;
      customers_.apply(customers::RecordPurchase{purchase});
      products_.apply(products::Recorded{purchase.number});
    }
  }

  Driver<ProductsPlay> products_;
  Driver<CustomersPlay> customers_;
  std::map<std::string, Bytes> passwords_;
  std::uint64_t last_session_ = 0;
  Bytes late_;
  std::unique_ptr<bus::Bus> bus_;
  std::promise<std::string> opened_;
  std::string endpoint_;
  std::mutex winning_;
  std::vector<products::SettleAuction> won_;
  std::atomic<bool> ends_{false};
  std::thread thread_;
};

}  // namespace gavel::shop
