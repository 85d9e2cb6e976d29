// The bidding screen's keys and layout, without a terminal.
#include <catch2/catch.hpp>

#include "client/cli/bid_screen/drawing.hpp"

namespace gavel::cli::bid_screen {
namespace {

using KeyCode = screen::Key::Code;
using Catch::Contains;

Snapshot snapshot_listing(const std::vector<std::string>& ids) {
  Listings listings;
  for (const std::string& id : ids) listings.push_back({id, "A lamp", WallTime{} + 90s});
  return {std::make_shared<const Listings>(std::move(listings))};
}

struct Keyboard {
  Keyboard() { state.update(snapshot_listing({"lot-2", "lot-10"})); }

  void type(const std::string& text) {
    for (const char letter : text) {
      const Effect effect = state.press({KeyCode::text, std::string(1, letter)});
      REQUIRE_FALSE((effect.quit || effect.request.has_value() || effect.answer.has_value()));
    }
  }
  Effect enter(const std::string& text) {
    type(text);
    return state.press({KeyCode::enter});
  }

  State state;
};

TEST_CASE_METHOD(Keyboard, "the bidding screen's selection does not move while you type") {
  type("2");
  state.press({KeyCode::down});
  state.update(snapshot_listing({"lot-1", "lot-2", "lot-10"}));
  state.update(snapshot_listing({"lot-1", "lot-10"}));
  CHECK(enter("5").request == Request{Request::Kind::bid, "lot-2", "25"});
}

TEST_CASE_METHOD(Keyboard, "an amount that was typed before the first auction appeared is not bid") {
  state = {};
  type("25");
  state.update(snapshot_listing({"lot-1"}));
  CHECK_FALSE(enter("").request);
}

TEST_CASE_METHOD(Keyboard, "a chat line never becomes a bid") {
  state.press({KeyCode::tab});
  CHECK(enter("quite lovely?").request == Request{Request::Kind::say, "lot-2", "quite lovely?"});
  type("25");
  state.press({KeyCode::tab});
  CHECK(enter("").request == Request{Request::Kind::say, "lot-2", "25"});
}

TEST_CASE_METHOD(Keyboard, "only a line that says yes confirms a bid") {
  state.progress = {.pending = true, .question = "bid 2500.00 EUR anyway?"};
  CHECK(enter("").answer == false);
  CHECK(enter("you there?").answer == false);
  CHECK(enter("y").answer == true);
  type("y");
  CHECK(state.press({KeyCode::escape}).answer == false);
}

TEST_CASE_METHOD(Keyboard, "a chat line that was typed before a question appeared does not answer it") {
  state.set_progress({.pending = true});
  state.press({KeyCode::tab});
  type("yes");
  state.set_progress({.pending = true, .question = "bid 2500.00 EUR anyway?"});
  CHECK(enter("").answer == false);
}

TEST_CASE_METHOD(Keyboard, "a second bid stays in the line while the first is pending") {
  state.progress.pending = true;
  CHECK_FALSE(enter("30").request);
  CHECK(state.input == "30");
}

TEST_CASE_METHOD(Keyboard, "the bidding screen keeps the price and the input visible at every usable size") {
  state.snapshot.details = {state.snapshot.listings->front(), "25.00 EUR"};
  state.snapshot.details.bids.assign(50, {{}, std::string(64, 'x'), "92233720368547758.07 EUR"});
  state.snapshot.details.chat.assign(50, "eve: \x1b[2J" + std::string(500, 'y'));
  type(std::string(300, '1') + "9");
  for (const screen::Size size : {screen::Size{50, 16}, {80, 24}, {201, 70}}) {
    const screen::Frame frame = draw(state, size, {});
    CHECK(frame.lines.size() == size.rows);
    CHECK_THAT(frame.text(), Contains("25.00 EUR") && Contains("1m30s left") && Contains("119\n") && !Contains("\x1b"));
    for (std::size_t row = 0; row + 1 < size.rows; ++row)
      CHECK(screen::width_of(frame.lines[row].text()) <= size.columns);
  }
  CHECK_THAT(draw(state, {1, 1}, {}).text(), Contains("Enlarge"));
}

TEST_CASE_METHOD(Keyboard, "long terms of a sale scroll to their last line") {
  state.progress.question = "first" + std::string(30, '\n') + "last";
  CHECK_THAT(draw(state, {}, {}).text(), Contains("first") && Contains("read more") && !Contains("last"));
  for (int page = 0; page < 5; ++page) state.press({KeyCode::page_down});
  CHECK_THAT(draw(state, {}, {}).text(), Contains("last"));
}

}  // namespace
}  // namespace gavel::cli::bid_screen
