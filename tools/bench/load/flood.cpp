#include "tools/bench/load/flood.hpp"

#include "common/bus/clock.hpp"
#include "common/keys/key.hpp"
#include "common/wire/services/auction.hpp"

namespace gavel::bench {
namespace {

struct Deaf final : bus::PoolSink {
  void on_message(std::size_t /*client*/, BytesView /*payload*/) override {}
  void on_lost(std::size_t /*client*/) override {}
};

void send_flood(const std::stop_token& stop, const CrowdOptions& where, GroupId auction) {
  constexpr std::size_t kInFrame = 100;
  constexpr Duration kBetween = Duration(1s) * kInFrame / (Flood::kRate * Flood::kClients);
  const wire::Envelope envelope{where.cluster, {}, {1}, {kLevel}};
  const wire::Call call{1,  auction, wire::CallKind::query,
                        {}, {},      wire::encode_any(auction::Question(auction::AskResult{}))};
  const Bytes frame = wire::seal(envelope, wire::Calls{std::vector(kInFrame, call)});
  bus::ClientPool pool(Flood::kClients);
  for (std::size_t i = 0; i < Flood::kClients; ++i) {
    auto pass = where.pass;
    if (pass) pass->own = keys::own_pair(bus::random_bytes(keys::kKeyBytes));
    pool.set_pass(pass);
    if (pool.connect(i, where.gateways[i % where.gateways.size()]))
      pool.send(i, wire::seal(envelope, wire::Hello{{i + 1}, "flood"}));
  }
  Deaf deaf;
  TimePoint next = bus::steady_now();
  for (std::size_t turn = 0; !stop.stop_requested(); pool.poll(next, deaf))
    for (const TimePoint now = bus::steady_now(); next <= now; next += kBetween)
      pool.send(turn++ % Flood::kClients, frame);
}

}  // namespace

Flood::Flood(const CrowdOptions& where, GroupId auction) : thread_(send_flood, where, auction) {}

}  // namespace gavel::bench
