// After a gap in their events, a watcher and a chat print what they missed before anything later.
#include <catch2/catch.hpp>

#include "client/remote/chat_gap.hpp"
#include "client/remote/follower.hpp"
#include "tests/terminal/scripted_gateway.hpp"

namespace gavel::cli::gaps_test {
namespace {

constexpr GroupId kGroup{7};
using Numbers = std::vector<std::uint64_t>;

auction::BidRecord bid(std::uint64_t ordinal) {
  auction::BidRecord record;
  record.ordinal = ordinal;
  return record;
}

wire::Pushed pushed(std::uint64_t slot, const auction::Event& event) {
  return {kGroup, Slot{slot}, 1, wire::encode_any(event)};
}

/// The auction has one bid when the watcher starts, and has closed with five when it reads again.
ScriptedGateway::Script auction_script() {
  return [shown = false](const wire::Call& call, const std::string& /*endpoint*/) mutable {
    const wire::Decoded<auction::Question> question(call.body);
    if (const auto* ask = question.get_if<auction::AskHistory>()) {
      auction::History history{.total = 5, .bids = {}};
      for (auto ordinal = ask->from; ordinal <= history.total; ++ordinal) history.bids.push_back(bid(ordinal));
      return wire::encode_as<auction::Answer>(history);
    }
    auction::Summary summary;
    summary.bids = 1;
    if (call.group == kGroup && std::exchange(shown, true)) summary.outcome.emplace();
    return wire::encode_as<auction::Answer>(summary);
  };
}

chat::Line line(std::uint64_t number, std::size_t bytes = 1) {
  chat::Line made;
  made.number = number;
  made.text.resize(bytes);
  return made;
}

chat::RoomState room(std::uint64_t first, std::uint64_t last, std::size_t bytes = 1) {
  chat::RoomState state;
  state.rules.keep = 100;
  state.last = last;
  for (auto number = first; number <= last; ++number) state.lines.push_back(line(number, bytes));
  return state;
}

Numbers numbers_of(const ChatGap::Repair& repair) {
  Numbers numbers;
  for (const chat::Line& one : repair.lines) numbers.push_back(one.number);
  return numbers;
}

}  // namespace

TEST_CASE("terminal: a watcher prints the bids of a gap before later events and the close") {
  const ScriptedGateway gateway(
      auction_script(), {}, kLevel,
      {wire::PushedGap{kGroup, Slot{10}}, pushed(10, auction::NewHighest{"lamp", bid(4)}),
       pushed(11, auction::Joined{"lamp", "ann"}), pushed(12, auction::NewHighest{"lamp", bid(5)}),
       pushed(13, auction::Closed{"lamp", {}})});
  Settings settings;
  settings.cluster = ScriptedGateway::kCluster;
  settings.nodes = {gateway.address()};
  settings.timeout = 60s;
  Cluster cluster = *Cluster::at(settings);
  std::string printed;
  Follower follower(
      cluster,
      [&printed](const Telling& telling) {
        const Row& row = telling.row;
        printed += (row.contains("ordinal") ? row.at("ordinal").dump() : row.at("event").get<std::string>()) + ' ';
      },
      false);
  directory::Auction lamp;
  lamp.id = "lamp";
  lamp.group = kGroup;
  REQUIRE(follower.follow(lamp, false));
  // The events precede this response, so the follower has them all before it can catch up.
  cluster.connection().query(kDirectoryGroup, {});
  cluster.connection().turn_without_waiting();
  REQUIRE(follower.catch_up());
  CHECK(printed == "2 3 4 5 gap joined closed ");
}

TEST_CASE("terminal: a chat holds later lines until it has read those of a gap, and of a second gap") {
  ChatGap gap;
  CHECK_FALSE(gap.hold(line(1)));
  gap.open();
  CHECK(gap.hold(line(4)));
  const auto first = gap.count();
  gap.open();
  CHECK(gap.hold(line(7)));
  CHECK(numbers_of(gap.repair(first, room(2, 4), 1)) == Numbers{2, 3, 4});
  CHECK(gap.is_open());
  CHECK(numbers_of(gap.repair(gap.count(), room(5, 6), 4)) == Numbers{5, 6, 7});
  CHECK_FALSE(gap.hold(line(8)));
}

TEST_CASE("terminal: a chat knows when the room has dropped messages of a gap") {
  const auto is_incomplete = [](const chat::RoomState& state) { return ChatGap().repair(0, state, 1).is_incomplete; };
  CHECK_FALSE(is_incomplete(room(5, 9)));  // Lines 2 to 4 were arrivals, which no room keeps.
  CHECK_FALSE(is_incomplete(room(2, 101)));
  CHECK(is_incomplete(room(5, 104)));
  CHECK(is_incomplete(room(5, 20, chat::kMostBytes)));
  auto keeps_nothing = room(10, 9);
  keeps_nothing.rules.keep = 0;
  CHECK(is_incomplete(keeps_nothing));
}

}  // namespace gavel::cli::gaps_test
