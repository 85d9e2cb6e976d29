#include "tools/payment/order_faults.hpp"

#include <iostream>
#include <optional>

#include "client/print/failure.hpp"
#include "client/print/output.hpp"
#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/envelope.hpp"
#include "tools/payment/key.hpp"

namespace gavel::payment {
namespace {

constexpr Duration kPatience = 5s;

struct Listening final : bus::ClientSink {
  explicit Listening(const std::string& from) : cluster(from) {}

  void on_message(BytesView payload) override {
    const auto opened = wire::open(payload, cluster);
    const auto body = opened ? opened->body<Answer>() : fail(opened.error().message);
    if (!body)
      answer = FaultsSet{false, body.error().message};
    else if (const auto* set = std::get_if<FaultsSet>(&*body))
      answer = *set;
    else if (const auto* refused = std::get_if<Refused>(&*body))
      answer = FaultsSet{false, refused->message};
  }
  void on_lost() override { lost = true; }

  const std::string cluster;
  std::optional<FaultsSet> answer;
  bool lost = false;
};

int failed(cli::Exit code, const std::string& why) {
  std::cerr << "gavel-payment: " << cli::harmless(why) << '\n';
  return static_cast<int>(code);
}

}  // namespace

int order_faults(const FaultsOrder& order) {
  const auto address = bus::resolve(order.address);
  if (!address) return failed(cli::Exit::usage, order.address + ": " + address.error().message);
  if (address->port == 0) return failed(cli::Exit::usage, order.address + ": the port is missing; use HOST:PORT");
  bus::ClientSocket socket;
  if (!order.key.empty()) {
    const auto key = payment_key(order.key);
    if (!key) return failed(cli::Exit::usage, key.error().message);
    const auto service = keys::lock_of_payments(*key).nodes;
    socket.set_pass(bus::Pass{service, service.open, 0});
  }
  if (const auto begun = socket.connect(bus::to_endpoint(*address)); !begun)
    return failed(cli::Exit::usage, begun.error().message);
  Listening listening(order.cluster);
  const Request request = order.incident ? Request(*order.incident) : Request(order.faults);
  socket.send(wire::seal({order.cluster, {}, {}, {kLevel}}, request));
  const TimePoint end = bus::steady_now() + kPatience;
  while (!listening.answer && !listening.lost && bus::steady_now() < end) socket.poll(end, listening);
  if (!listening.answer)
    return failed(cli::Exit::no_quorum,
                  "no payment service responds at " + order.address + "; check the address and --key");
  if (!listening.answer->done) return failed(cli::Exit::rejected, listening.answer->message);
  return 0;
}

}  // namespace gavel::payment
