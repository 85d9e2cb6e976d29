// The service and its client, over a real socket.
#include <poll.h>

#include <algorithm>
#include <catch2/catch.hpp>
#include <map>

#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/envelope.hpp"
#include "node/process/network/payment_client.hpp"
#include "tests/own_ports.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tools/payment/service.hpp"

namespace gavel::payment {
namespace {

using bus::steady_now;
using node::PaymentClient;

const Money kAmount{1250, {}};

/// A service and one who asks it, in one thread.
struct Market {
  explicit Market(const SetFaults& faults = {}) {
    settings.data_directory = directory.path();
    settings.listen = ports::own_address();
    settings.chances.percent = 100;
    settings.faults = faults;
    settings.allow_faults = true;
    open();
    client = std::make_unique<PaymentClient>(node::PaymentService{service->endpoint(), "gavel", Uid{7}}, 1,
                                             outbox::PaymentOptions{.first_repeat = 100ms, .last_repeat = 200ms});
  }
  void open() {
    auto opened = Service::open(settings);
    if (!opened) FAIL(opened.error().message);
    service = *std::move(opened);
  }
  void charge(const std::string& key) { REQUIRE(client->ask(Charge{key, "ann", kAmount}, steady_now())); }
  /// One look at both; the client's only if its descriptor or its clock says so, as a node does.
  void turn() {
    if (service) REQUIRE(service->turn(steady_now() + 1ms));
    pollfd ready{client->fd(), POLLIN, 0};
    if (::poll(&ready, 1, service ? 0 : 1) == 0 && client->next() > steady_now()) return;
    for (const auto& outcome : client->turn(steady_now())) {
      if (const auto* charged = std::get_if<Charged>(&outcome)) ++outcomes[charged->key][charged->verdict];
      if (const auto* refunded = std::get_if<Refunded>(&outcome)) ++outcomes[refunded->key][refunded->verdict];
    }
  }
  bool run_until(const std::function<bool()>& done, Duration limit = 10s) {
    const TimePoint end = steady_now() + limit;
    while (!done() && steady_now() < end) turn();
    return done();
  }

  store::Directory directory;
  Settings settings;
  std::unique_ptr<Service> service;
  std::unique_ptr<PaymentClient> client;
  std::map<std::string, std::map<Verdict, int>> outcomes;
};

using Once = std::map<Verdict, int>;

}  // namespace

TEST_CASE("many charges at once are each answered once") {
  Market market;
  constexpr std::size_t kCharges = 3'000;  // more than the socket's queue
  for (std::size_t i = 0; i < kCharges; ++i) market.charge("k" + std::to_string(i));
  REQUIRE(market.run_until([&] { return market.outcomes.size() == kCharges; }));
  for (const auto& [key, outcome] : market.outcomes) CHECK(outcome == Once{{Verdict::approved, 1}});
  CHECK_FALSE(market.client->waits());
  // From now on, the client wakes only to ask for the provider's updates, every two seconds.
  CHECK(market.run_until([&] { return market.client->next() > steady_now() + 1s; }));
  CHECK(market.client->trouble().empty());
}

TEST_CASE("charges outlast a service that is gone for a while, and its answers that were lost") {
  Market market({.delay = 1h, .outage = Outage::none, .length = {}});
  market.charge("one");
  REQUIRE_FALSE(market.run_until([&] { return !market.outcomes.empty(); }, 300ms));  // made, and not answered
  market.service.reset();
  REQUIRE(market.run_until([&] { return !market.client->trouble().empty(); }));
  market.charge("two");
  market.settings.faults = {};
  market.settings.chances.percent = 0;
  market.open();
  REQUIRE(market.run_until([&] { return market.outcomes.size() == 2; }));
  CHECK(market.outcomes["one"] == Once{{Verdict::approved, 1}});
  CHECK(market.outcomes["two"] == Once{{Verdict::declined, 1}});
  CHECK(market.client->trouble().empty());
}

TEST_CASE("a service that takes charges and answers none is a trouble") {
  Market market({.delay = {}, .outage = Outage::mute, .length = {}});
  market.charge("one");
  REQUIRE(market.run_until([&] { return !market.client->trouble().empty(); }, 20s));
  CHECK(market.client->trouble().ends_with("does not respond"));
}

TEST_CASE("a charge is answered when an outage ends by itself, of whatever kind") {
  for (const Outage outage : {Outage::silent, Outage::mute, Outage::refusing}) {
    const TimePoint start = steady_now();
    Market market({.delay = {}, .outage = outage, .length = 400ms});
    market.charge("one");
    REQUIRE(market.run_until([&] { return !market.outcomes.empty(); }));
    CHECK(steady_now() - start >= 400ms);
    CHECK(market.outcomes["one"] == Once{{Verdict::approved, 1}});
  }
}

TEST_CASE("a refund under way makes its charge's outcome nobody's") {
  Market market;
  market.charge("one");
  REQUIRE(market.client->ask(Refund{"one"}, steady_now()));
  REQUIRE(market.run_until([&] { return !market.outcomes.empty(); }));
  CHECK(market.outcomes["one"] == Once{{Verdict::undone, 1}});
}

TEST_CASE("a refund that fails is retried until it succeeds, while charges go on and nothing else is reported") {
  Market market({.delay = {}, .outage = Outage::refunds, .length = {}});
  REQUIRE(market.client->ask(Refund{"one"}, steady_now()));
  market.charge("two");
  const auto& failed = market.client->calls().failed_refunds();
  REQUIRE(market.run_until([&] { return failed.contains("one") && market.outcomes.contains("two"); }));
  CHECK(failed.at("one") == "the merchant's balance is too low");
  CHECK_FALSE(market.outcomes.contains("one"));
  CHECK(market.client->trouble().empty());
  market.service.reset();
  market.settings.faults = {};
  market.open();
  REQUIRE(market.run_until([&] { return failed.empty(); }));
  CHECK(market.outcomes["one"] == Once{{Verdict::undone, 1}});
}

TEST_CASE("the pause before a failed refund is retried does not count as the service's silence") {
  Market market({.delay = {}, .outage = Outage::refunds, .length = {}});
  market.client = std::make_unique<PaymentClient>(node::PaymentService{market.service->endpoint(), "gavel", Uid{7}}, 1,
                                                  outbox::PaymentOptions{.first_repeat = 1h, .last_repeat = 1h});
  REQUIRE(market.client->ask(Refund{"one"}, steady_now()));
  REQUIRE(market.run_until([&] { return !market.client->calls().failed_refunds().empty(); }));
  CHECK(market.client->turn(steady_now() + 30s).empty());
  CHECK(market.client->trouble().empty());
}

namespace {

/// Whoever sends frames of their own making.
struct Stranger final : bus::ClientSink {
  void on_message(BytesView payload) override {
    const auto opened = wire::open(payload, "gavel");
    REQUIRE(opened);
    const auto body = opened->body<Answer>();
    REQUIRE(body);
    answers.push_back(*body);
  }
  void on_lost() override { ++lost; }

  std::vector<Answer> answers;
  int lost = 0;
};

}  // namespace

TEST_CASE("what the service does not understand is answered with what is wrong, and the others are served") {
  Market market;
  bus::ClientSocket socket;
  Stranger stranger;
  REQUIRE(socket.connect(market.service->endpoint()));
  const auto answers = [&](std::size_t count) {
    return market.run_until([&] {
      socket.poll(steady_now(), stranger);
      return stranger.answers.size() == count;
    });
  };
  socket.send("no frame");
  socket.send(wire::seal({"another", {}, {}, {kLevel}}, Charge{"k", "ann", kAmount}));
  socket.send(wire::seal({"gavel", {}, {}, {kLevel}}, Refunded{}));
  REQUIRE(answers(3));
  for (const auto& answer : stranger.answers) {
    REQUIRE(std::holds_alternative<Refused>(answer));
    CHECK_FALSE(std::get<Refused>(answer).message.empty());
  }
  socket.send(std::string(kMaxRequestBytes + 1, 'x'));
  REQUIRE(market.run_until([&] {
    socket.poll(steady_now(), stranger);
    return stranger.lost == 1;
  }));
  market.charge("one");
  REQUIRE(market.run_until([&] { return market.outcomes.size() == 1; }));
}

TEST_CASE("faults are taken by a service that allows them, within bounds, and heard in every outage") {
  Market market({.delay = {}, .outage = Outage::silent, .length = {}});
  bus::ClientSocket socket;
  Stranger stranger;
  REQUIRE(socket.connect(market.service->endpoint()));
  const auto set = [&](const SetFaults& faults) {
    const std::size_t before = stranger.answers.size();
    socket.send(wire::seal({"gavel", {}, {}, {kLevel}}, faults));
    REQUIRE(market.run_until([&] {
      socket.poll(steady_now(), stranger);
      return stranger.answers.size() > before;
    }));
    return std::get<FaultsSet>(stranger.answers.back()).done;
  };
  market.charge("one");
  CHECK_FALSE(set({.delay = -1us, .outage = Outage::none, .length = {}}));
  CHECK_FALSE(set({.delay = {}, .outage = Outage::none, .length = Duration::max()}));
  CHECK(market.outcomes.empty());
  CHECK(set({}));
  REQUIRE(market.run_until([&] { return market.outcomes.size() == 1; }));
  market.service.reset();
  market.settings.allow_faults = false;
  market.open();
  REQUIRE(socket.connect(market.service->endpoint()));
  CHECK_FALSE(set({.delay = {}, .outage = Outage::silent, .length = {}}));
}

}  // namespace gavel::payment
