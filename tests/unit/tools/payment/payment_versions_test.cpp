// A node's client and payment services of both versions, over a real socket, and Stripe's webhook signature.
#include <catch2/catch.hpp>

#include "common/bus/clock.hpp"
#include "common/bus/server_socket.hpp"
#include "common/wire/envelope.hpp"
#include "node/process/network/payment_client.hpp"
#include "tools/payment/stripe/signature.hpp"

namespace gavel::payment::versions {
namespace {

/// A service of version 1.0.0, which approves every charge. It refuses or ignores the messages that it does not know.
struct OldService final : bus::ServerSink {
  explicit OldService(bool refuses_unknown) : refuses(refuses_unknown) {
    bus::ServerOptions options;
    options.listen = "127.0.0.1";
    socket = *bus::ServerSocket::open(options);
    client.emplace(node::PaymentService{socket->endpoint(), "gavel", Uid{7}}, 1);
  }

  void on_message(BytesView routing_id, BytesView payload) override {
    const auto request = wire::open(payload, "gavel")->body<Request>();
    const auto* charge = std::get_if<Charge>(&*request);
    if (std::holds_alternative<RefundPart>(*request)) ++partial_refunds;
    Answer answer = Refused{"unknown message"};
    if (charge && charge->description.empty()) answer = Charged{charge->key, Verdict::approved, charge->amount, {}};
    if (refuses || charge) socket->send(routing_id, wire::seal({"gavel", {}, {}, {}}, answer, kFirstLevel));
  }
  void on_fd(int /*fd*/) override {}

  template <class Wanted>
  std::optional<Wanted> wait_for() {
    for (const TimePoint end = bus::steady_now() + 30s; bus::steady_now() < end;) {
      for (const auto& outcome : outcomes)
        if (const auto* found = std::get_if<Wanted>(&outcome)) return *found;
      socket->poll(bus::steady_now() + 1ms, *this);
      for (auto& outcome : client->turn(bus::steady_now())) outcomes.push_back(std::move(outcome));
    }
    return {};
  }

  bool refuses;
  std::unique_ptr<bus::ServerSocket> socket;
  std::optional<node::PaymentClient> client;
  std::vector<Outcome> outcomes;
  int partial_refunds = 0;
};

}  // namespace

TEST_CASE("a payment service of version 1.0.0 gets only the charges that it understands") {
  for (const bool refuses : {true, false}) {
    OldService service(refuses);
    REQUIRE(service.client->ask(RefundPart{"part", "earlier", {100, {}}}, bus::steady_now()));
    REQUIRE(service.client->ask(Charge{"key", "ann", {100, {}}, "Invoice 1", "/account"}, bus::steady_now()));
    CHECK(service.wait_for<Charged>().has_value());
    CHECK(service.partial_refunds == 0);
    if (refuses) CHECK(service.wait_for<Provider>().value_or(Provider{}).info.name == kUnknownProvider);
  }
}

TEST_CASE("a webhook is accepted only with a matching signature and a timestamp within five minutes") {
  const std::string good = "v1=4c15fb2a43f93ef61eaa3e0893866d57cad9cad4223242cfb96f362480cb4021";
  const auto is_accepted = [](const std::string& header, Duration age = {}) {
    return stripe::verify_signature(header, R"({"id":"evt_1","object":"event"})", {"whsec_old", "whsec_test"},
                                    WallTime{1'700'000'000'000'000} + age)
        .has_value();
  };
  CHECK(is_accepted("t=1700000000," + good));
  CHECK(is_accepted("t=1700000000,v1=00," + good + ",v0=00", 300s));
  CHECK_FALSE(is_accepted("t=1700000000," + good, 301s));
  CHECK_FALSE(is_accepted("t=1700000000," + good, -301s));
  for (const std::string& header :
       {std::string(), good, "t=1700000001," + good, "t=," + good, std::string("t=1700000000,v1=")})
    CHECK_FALSE(is_accepted(header));
}

}  // namespace gavel::payment::versions
