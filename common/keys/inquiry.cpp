#include "common/keys/inquiry.hpp"

#include <utility>

#include "common/bus/client_socket.hpp"
#include "common/bus/clock.hpp"
#include "common/keys/key_text.hpp"
#include "common/wire/client_messages.hpp"
#include "common/wire/envelope.hpp"
#include "common/wire/key_messages.hpp"

namespace gavel::keys {
namespace {

struct Reception final : bus::ClientSink {
  explicit Reception(const std::string& of) : cluster(of) {}

  void on_message(BytesView payload) override {
    const auto opened = wire::open(payload, cluster);
    if (!opened) return;
    answered = true;
    if (const auto refused = opened->body<std::variant<wire::Refused>>())
      refusal = std::get<wire::Refused>(*refused).reason;
    if (opened->kind != wire::KeyShown::kKind) return;  // Only a node that requires a key responds with KeyShown.
    const auto shown = opened->body<std::variant<wire::KeyShown>>();
    if (!shown) return;
    if (auto shows = parse_key(std::get<wire::KeyShown>(*shown).key)) key = *std::move(shows);
  }
  void on_lost() override { lost = true; }

  const std::string& cluster;
  bool answered = false;
  bool lost = false;
  std::optional<Key> key;
  std::string refusal;
};

}  // namespace

Inquiry ask_for_key(const std::string& cluster, const std::vector<std::string>& gateways) {
  return ask_distant_nodes_for_key(cluster, gateways, {});
}

Inquiry ask_distant_nodes_for_key(const std::string& cluster, const std::vector<std::string>& gateways,
                                  Duration round_trip) {
  constexpr Duration kPatience = 400ms;
  constexpr int kRoundTrips = 6;  // An inquiry needs three or four, and a dead node refuses in one.
  const TimePoint end = bus::steady_now() + kPatience + kRoundTrips * round_trip;
  for (const std::string& gateway : gateways) {
    Reception reception(cluster);
    bus::ClientSocket socket;
    if (!socket.connect(gateway)) continue;
    socket.send(wire::seal({cluster, {}, {}, {kLevel}}, wire::Probe{}));
    while (!reception.answered && !reception.lost && bus::steady_now() < end) socket.poll(end, reception);
    if (reception.answered) return {gateway, std::move(reception.key), std::move(reception.refusal)};
    if (bus::steady_now() >= end) break;
  }
  return {};
}

}  // namespace gavel::keys
