// What three nodes do for a bid, counted and not timed, so that the same comes out on every machine. A frame stands for
// the system calls and wake-ups of its way through ZeroMQ, a write for a sync, allocated bytes for copies.
// `unit_counts -s` shows the counts; who lowers one lowers its limit.
#include <cstdlib>
#include <new>

#include "client/house/office/books/book_parts.hpp"
#include "tests/unit/node/host/host_cluster.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace {

struct Counts {
  double allocations = 0;
  double allocated_bytes = 0;
  double frames = 0;
  double sent_bytes = 0;
  double writes = 0;
  double written_bytes = 0;
  double wakes = 0;
};

Counts counted;
const gavel::host::SmallWorld* watched = nullptr;
bool counts_everything = false;

}  // namespace

void* operator new(std::size_t bytes, const std::nothrow_t& /*tag*/) noexcept {
  if (counts_everything || (watched != nullptr && watched->node_acts())) {
    ++counted.allocations;
    counted.allocated_bytes += static_cast<double>(bytes);
  }
  return std::malloc(bytes);
}
[[gnu::noinline]] void* operator new(std::size_t bytes) {
  if (void* memory = operator new(bytes, std::nothrow)) return memory;
  throw std::bad_alloc();
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t /*bytes*/) noexcept { std::free(memory); }

namespace gavel::host {
namespace {

void count_effects(const SmallWorld::Member& /*member*/, const NodeEffects& effects) {
  const auto count_frames = [](const auto& sends) {
    counted.frames += static_cast<double>(sends.size());
    for (const auto& send : sends) counted.sent_bytes += static_cast<double>(send.frame.size());
  };
  count_frames(effects.publishes);
  count_frames(effects.peers);
  count_frames(effects.clients);
  if (!effects.writes.empty()) ++counted.writes;
  for (const auto& write : effects.writes) counted.written_bytes += static_cast<double>(write.operation.bytes.size());
}

/// With a client at a node that does not lead.
struct CountedHouse {
  static constexpr int kBids = 2048;

  CountedHouse() {
    found_three(world);
    world.run(5s);
    world.client_sends(1, "ann", wire::Hello{{8}, "ann"});
  }
  ~CountedHouse() { watched = nullptr; }

  void enter(GroupId entered) {
    world.run(1s);
    group = entered;
    session = world.open_session(1, "ann", group);
  }
  void tell(Bytes body) { world.call(1, "ann", command(group, session, ++number, std::move(body))); }

  void open_sale(int lots) {
    enter(kDirectoryGroup);
    tell(wire::encode_any(directory::Command{directory::AddSale{wire::encode(sale::winter_sale())}}));
    enter(world.node(1).directory()->state().sales.at("winter").group);
    for (int i = 0; i < lots; ++i)
      tell(wire::encode_any(sale::Command{sale::PutLot{sale::lot_from(std::to_string(i + 1), 1), {}}}));
    for (const char* name : {"ann", "bob"}) tell(wire::encode_any(sale::Command{sale::Register{name, 0}}));
    tell(wire::encode_any(sale::Command{sale::Schedule{{}, {}, {}, 1h}}));
  }

  /// Returns the last answer.
  wire::Answer check(int together, const std::function<Bytes(std::int64_t)>& bid, const Counts& most) {
    const auto wakes = [&] { return static_cast<double>(world.at(1).wakes + world.at(2).wakes + world.at(3).wakes); };
    counted = {.wakes = -wakes()};
    watched = &world;
    world.on_effects = count_effects;
    wire::Answer last;
    for (int made = 0; made < kBids;) {
      wire::Calls calls;
      for (int i = 0; i < together; ++i) {
        calls.calls.push_back(command(group, session, ++number, bid(made++)));
        calls.calls.back().id = number;
      }
      world.client_sends(1, "ann", calls);
      for (int i = 0; i < together; ++i) last = world.next<wire::Answer>("ann").value();
    }
    counted.wakes += wakes();
    CHECK(counted.allocations / kBids <= most.allocations);
    CHECK(counted.allocated_bytes / kBids <= most.allocated_bytes);
    CHECK(counted.frames / kBids <= most.frames);
    CHECK(counted.sent_bytes / kBids <= most.sent_bytes);
    CHECK(counted.writes / kBids <= most.writes);
    CHECK(counted.written_bytes / kBids <= most.written_bytes);
    CHECK(counted.wakes / kBids <= most.wakes);
    CHECK(counted.allocations > 0);
    return last;
  }

  SmallWorld world;
  GroupId group;
  SessionId session;
  std::uint64_t number = 0;
};

}  // namespace

TEST_CASE("counts: exporting a bid as CSV allocates only its row, its cells and its time") {
  constexpr std::uint64_t kExported = 2 * office::kRowsInPart;
  office::SaleRecords records{.view = {}, .bids = {{"1", {}}}};
  for (std::uint64_t ordinal = 1; ordinal <= kExported; ++ordinal)
    records.bids[0].bids.bids.push_back({ordinal, {}, WallTime{1'767'297'600'000'000}, 1, 10'000, false, {}, {}});
  const office::Parts<office::Book> parts = office::bids_in_parts(records);
  counted = {};
  counts_everything = true;
  const Bytes csv = office::csv_part(parts, 1, {}, ',', '.');
  counts_everything = false;
  CHECK(csv.ends_with("\"1\",500,\"2026-01-01T20:00:00.000Z\",1,,100.00,\"EUR\",\"no\",\"online\",\"no\"\r\n"));
  CHECK(counted.allocations / office::kRowsInPart <= 8);
  counted = {};
}

TEST_CASE_METHOD(CountedHouse, "counts: a lone bid costs one round") {
  enter(start_auction(world, 1, 1h).group);
  const auto last = check(1, [](std::int64_t i) { return bid_of(1000 + 100 * i); },
                          {.allocations = 99,
                           .allocated_bytes = 7830,
                           .frames = 6.3,
                           .sent_bytes = 350,
                           .writes = 3,
                           .written_bytes = 210,
                           .wakes = 8.1});
  CHECK(verdict_of(last).ordinal == kBids);
}

TEST_CASE_METHOD(CountedHouse, "counts: 64 bids that come too late share a round") {
  enter(start_auction(world, 1, 1h).group);
  const auto last = check(64, [](std::int64_t /*i*/) { return bid_of(1000); },
                          {.allocations = 5.7,
                           .allocated_bytes = 1225,
                           .frames = 0.1,
                           .sent_bytes = 79,
                           .writes = 0.05,
                           .written_bytes = 93,
                           .wakes = 0.13});
  CHECK(verdict_of(last).verdict == auction::Verdict::too_low);
}

TEST_CASE_METHOD(CountedHouse, "counts: 64 accepted bids share a round, whichever lots of a sale they are for") {
  static constexpr int kLots = 128;
  open_sale(kLots);
  const auto bid = [](std::int64_t i) {
    const sale::Bid one{std::to_string(1 + i % kLots), i / kLots % 2 == 0 ? "ann" : "bob", sale::euros(10 * (i + 1)),
                        false, true};
    return wire::encode_any(sale::Command{one});
  };
  const auto last = check(64, bid,
                          {.allocations = 11.2,
                           .allocated_bytes = 2215,
                           .frames = 0.1,
                           .sent_bytes = 158,
                           .writes = 0.05,
                           .written_bytes = 149,
                           .wakes = 0.13});
  CHECK(std::get<sale::BidReply>(wire::decode_any<sale::Reply>(last.body).value()).ordinal == kBids / kLots);
}

}  // namespace gavel::host
