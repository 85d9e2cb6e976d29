// The parts of gavel-web that need no socket. The rest is tried on real processes, in tests/web.
#include <catch2/catch.hpp>

#include "client/web/api/shape.hpp"
#include "client/web/cluster_page/bid_account.hpp"
#include "client/web/feed/board.hpp"
#include "common/base/random.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::web {

TEST_CASE("who skips any rounds of a board, or comes back from a slot, ends with the whole of it") {
  Random random(1);
  Board board;
  const auto parsed = [](const std::string& members) { return nlohmann::json::parse(R"({"":0)" + members + "}"); };
  nlohmann::json seen;
  Board::Version version = 0;
  Slot place;
  for (Slot slot{1}; slot.value < 1000; slot = slot + (random.chance(0.5) ? 1 : 0)) {
    const bool keyed = random.chance(0.8);
    board.put(keyed ? "views" : "order", keyed ? '"' + std::to_string(random.between(1, 9)) : "",
              std::to_string(random.between(1, 3)), slot);
    if (random.chance(0.8)) continue;
    seen.merge_patch(parsed(random.chance(0.5) ? board.since(version) : board.from(place)));
    version = board.version();
    place = slot;
    REQUIRE(seen == parsed(board.since(0)));
  }
  CHECK(board.since(board.version()).empty());
}

TEST_CASE("a message is the same after its way through JSON") {
  const sale::BidReply reply{sale::Verdict::outbid, {~std::uint64_t{0}}, 3,
                             sale::LotView{},       "\"Föhre\"\n",       Bytes("\0\xff", 2)};
  const Json json = Json::parse(json_of(reply));
  CHECK(json["slot"] == "18446744073709551615");
  CHECK(json["chain"] == "00ff");
  Bytes again;
  wire::Writer writer(again);
  REQUIRE(write_as(shape_of(sale::BidReply{}), json, writer));
  CHECK(again == wire::encode(reply));
}

TEST_CASE("a bid counts once in the account, and is doubled if it is acknowledged at another slot") {
  BidAccount account;
  const auto see = [&](sniffer::Seen::Body body) {
    sniffer::Seen seen;
    seen.group = {9};
    seen.body = std::move(body);
    account.take(seen);
  };
  const auto acknowledge = [&](const sale::Command& command, RequestNumber number, Slot slot) {
    see(wire::TappedClient{0, true, {1}, wire::Call::kKind, 0, {9}, 5, {7}, number, {}, {}});
    see(wire::Batch{{},
                    share(wire::encode(
                        wire::RequestList{{{wire::RequestKind::command, {7}, number, wire::encode_any(command)}}}))});
    see(wire::TappedClient{0, false, {1}, wire::Answer::kKind, 0, {}, 5, {}, {}, wire::AnswerStatus::ok, slot});
  };
  acknowledge(sale::Enrol{}, {1}, {10});
  acknowledge(sale::Bid{}, {2}, {11});
  acknowledge(sale::Bid{}, {2}, {11});
  CHECK(account.acknowledged() == 1);
  CHECK(account.doubled() == 0);
  acknowledge(sale::Bid{}, {2}, {12});
  CHECK(account.doubled() == 1);
}

struct GrownRequest {
  std::uint32_t count = 0;
  std::string note = {};
  GAVEL_FIELDS(count, note);
  static constexpr std::size_t fields_at(Level level) { return level < kLevel ? 1 : 2; }
};

TEST_CASE("a request that uses no new field can be decoded by nodes that are not upgraded yet") {
  const auto older_nodes_accept = [](const char* json) {
    Bytes bytes;
    wire::Writer writer(bytes);
    REQUIRE(write_as(shape_of(GrownRequest{}), Json::parse(json), writer));
    return wire::decode_at<GrownRequest>(bytes, kLevel - 1).has_value();
  };
  CHECK(older_nodes_accept("{}"));
  CHECK(older_nodes_accept(R"({"count": 1, "note": ""})"));
  CHECK_FALSE(older_nodes_accept(R"({"note": "new"})"));
}

}  // namespace gavel::web
