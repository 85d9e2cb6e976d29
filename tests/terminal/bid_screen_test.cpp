// The bidding screen's keys and layout, without a terminal.
#include <catch2/catch.hpp>
#include <map>

#include "client/cli/bid_screen/drawing.hpp"
#include "client/cli/bid_screen/outcome.hpp"
#include "client/remote/checkout_cluster.hpp"
#include "client/screen/key_decoder.hpp"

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

  /// Sends bytes as a terminal does, and returns the requests that they cause.
  std::string send(std::string_view bytes) {
    screen::KeyDecoder decoder([&bytes](Duration /*wait*/) -> std::optional<char> {
      if (bytes.empty()) return std::nullopt;
      return std::exchange(bytes, bytes.substr(1)).front();
    });
    std::string sent;
    while (const auto key = decoder.read({}))
      if (const auto request = state.press(*key).request) sent += request->target + " " + request->text;
    return sent;
  }
  /// Lists 2,000 lots, with the user's standing on some.
  void list_sale(std::map<int, std::string> standings = {}) {
    Listings lots;
    for (int number = 1; number <= 2000; ++number)
      lots.push_back({.id = "winter/" + std::to_string(number),
                      .title = number == 3 ? "12 Löffel" : "A lamp",
                      .status = standings[number] == "lost" ? "sold" : "live",
                      .price = *parse_money("150 EUR", {}),
                      .standing = standings[number],
                      .ended = standings[number] == "lost"});
    state.update({std::make_shared<const Listings>(std::move(lots))});
  }
  std::string shown() const { return draw(state, {}, {}).text(); }

  State state;
};

TEST_CASE_METHOD(Keyboard, "the bidding screen's selection does not move while you type") {
  type("2");
  state.press({KeyCode::down});
  state.update(snapshot_listing({"lot-1", "lot-2", "lot-10"}));
  state.update(snapshot_listing({"lot-1", "lot-10"}));
  CHECK(enter("5").request == Request{Request::Kind::bid, "lot-2", "25"});
}

TEST_CASE_METHOD(Keyboard, "the bidding screen names its cluster, and says if that is only a sample") {
  state.cluster = "blue";
  state.snapshot.connection.text = "Leader n2 replaced n1.";
  CHECK_THAT(shown(), Contains("replaced n1.   Cluster blue") && !Contains("this machine"));
  state.snapshot.connection = {};
  state.cluster = "local-0123abcd";
  state.is_sample_cluster = true;
  CHECK_THAT(draw(state, {44, 11}, {}).text(), Contains("local-0123abcd: sample on this machine only"));
  state.snapshot.connection.text = "Leader n2 replaced n1.";
  CHECK_THAT(draw(state, {44, 11}, {}).text(), Contains("replaced n1.   Sample cluster"));
  CHECK(is_sample_cluster(state.cluster, {"tcp://127.0.0.1:7400"}));
  CHECK_FALSE(is_sample_cluster(state.cluster, {"tcp://127.0.0.1:7400", "tcp://10.0.0.2:7400"}));
  CHECK_FALSE(is_sample_cluster("local-auctions", {"tcp://127.0.0.1:7400"}));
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
  CHECK(state.input.text() == "30");
  state.set_progress({.result = {"too low"}});
  CHECK_THAT(draw(state, {}, {}).text(), Contains("too low") && !Contains("pending"));
}

TEST_CASE_METHOD(Keyboard, "an amount that was not sent can be sent, edited or replaced, but not extended by mistake") {
  const std::map<std::string, std::string> requests{
      {"", "lot-2 30"},      {"35", "lot-2 35"},       {"max 35", "lot-2 35"},   {"\033[200~35\033[201~", "lot-2 35"},
      {"\1775", "lot-2 35"}, {"\033[B35", "lot-2 35"}, {"/10\r35", "lot-10 35"}, {"\0335", "lot-2 30?5"}};
  for (const auto& [keys, request] : requests) {
    CAPTURE(keys);
    state = Keyboard().state;
    state.set_progress({.pending = true});
    CHECK(send("30\r").empty());
    state.set_progress({.result = {"accepted"}});
    CHECK_THAT(shown(), Contains("30  (not sent)"));
    CHECK(send(keys + "\r") == request);
    CHECK_THAT(shown(), !Contains("not sent"));
  }
}

TEST_CASE_METHOD(Keyboard, "a chat message that was not sent keeps its text, even across a question") {
  state.set_progress({.pending = true});
  CHECK(send("\tI paid\r 2").empty());
  state.set_progress({.pending = true, .question = "bid 2500.00 EUR anyway?"});
  CHECK(enter("y").answer == true);
  state.set_progress({});
  CHECK(send("5\r") == "lot-2 I paid 25");
}

TEST_CASE_METHOD(Keyboard, "Enter on an empty line asks for an amount, and does not hide the last result") {
  state.set_progress({.result = {"too low"}});
  CHECK(send("\r").empty());
  CHECK_THAT(shown(), Contains("too low") && Contains("type an amount"));
}

TEST_CASE_METHOD(Keyboard, "the bidding screen keeps the price and the input visible at every usable size") {
  state.snapshot.details = {state.snapshot.listings->front(), "25.00 EUR"};
  state.snapshot.details.bids.assign(50, {{}, std::string(64, 'x'), "92233720368547758.07 EUR"});
  state.snapshot.details.chat.assign(50, "eve: \x1b[2J" + std::string(500, 'y'));
  type(std::string(300, '1') + "9");
  for (const screen::Size size : {screen::Size{44, 11}, {46, 30}, {120, 11}, {50, 16}, {80, 24}, {201, 70}}) {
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

TEST_CASE_METHOD(Keyboard, "an edited amount is bid as it was edited, on every kind of terminal") {
  for (const std::string keys :
       {"50\033[H1", "50\033OH1", "50\033[1~1", "50\033[7~1", "50\0011", "190\033[D\1775", "5\0011\0050",
        "5\0011\033[4~0", "1950\001\033[C\033[3~", "15099\033OD\033[1;2D\013", "9 9\027\027150", "99\033[D\025150",
        "\033Oq\033Ou\033Op", "1€50\033[D\033[D\177", "10\033[D\033[200~5\r\033[201~", "1\033[15~5\033[[D0",
        "\177\033[D\033[3~\033[C\027150"}) {
    CAPTURE(keys);
    CHECK(send(keys + "\r") == "lot-2 150");
  }
  CHECK(send("2\033On5\033OM") == "lot-2 2.5");
}

TEST_CASE_METHOD(Keyboard, "a shell's keys for words edit the line, and do not turn a search into a bid") {
  for (const std::string keys : {"50\033[1;5D1", "50\033[1;3D1", "50\033b1", "50\033Od1", "max 50\033b1",
                                 "15\001\033[1;5C0", "max 15\001\033f\033f\033f0"}) {
    CAPTURE(keys);
    CHECK(send(keys + "\r") == "lot-2 150");
  }
  list_sale();
  CHECK(send("/12\033\177300\r").empty());
  CHECK(state.selected == "winter/300");
}

TEST_CASE_METHOD(Keyboard, "Alt with a key never leaves another valid amount in the line") {
  CHECK(send("1\033250\r") == "lot-2 1?250");
  CHECK(send("max \033400\r") == "lot-2 ?400");
  CHECK(send("12\033\r") == "lot-2 12?");
  for (const char* marked : {"1?250 EUR", "?400 EUR", "12? EUR"}) CHECK_FALSE(parse_money(marked, {}).has_value());
  send("99\033");
  CHECK(send("150\r") == "lot-2 150");
  CHECK(send("\tI paid \033\t200\r") == "lot-2 I paid 200");
  CHECK(state.mode == Mode::chat);
}

TEST_CASE_METHOD(Keyboard, "an amount is not bid on a lot that the list of your own lots hides") {
  list_sale({{7, "outbid"}});
  CHECK(send("/5\r*200\r").empty());
  CHECK_THAT(shown(), Contains("winter/5 is not in this list"));
  send("\033");
  CHECK(send("\033[B200\r") == "winter/7 200");
}

TEST_CASE_METHOD(Keyboard, "pasted text of any length is no command, and is cut between characters") {
  std::string text = "/";
  for (int count = 0; count < 3000; ++count) text += "花";
  CHECK(send("\033[200~" + text + "\02525\r\033[201~").empty());
  CHECK(state.input.text() == text.substr(0, 499));
}

TEST_CASE_METHOD(Keyboard, "the cursor stays in view in a long line") {
  send("花" + std::string(200, '9') + "\001\033[C");
  CHECK_THAT(shown(), Contains(" Bid on lot-2: 花9"));
  CHECK(draw(state, {}, {}).cursor_column == screen::width_of(" Bid on lot-2: 花"));
}

TEST_CASE_METHOD(Keyboard, "a search selects one of 2,000 lots, and its Enter never bids") {
  list_sale();
  CHECK(send("/12").empty());
  CHECK(state.selected == "lot-2");
  CHECK(send("\r\r").empty());
  CHECK(send("200\r") == "winter/12 200");
  CHECK(send("/LOFFEL\r200\r") == "winter/3 200");
  CHECK(send("/199\033[B\r200\r") == "winter/1199 200");
  CHECK(send("/piano\r200\r").empty());
  CHECK_THAT(shown(), Contains("Nothing matches"));
  send("\033");
  CHECK_THAT(shown(), Contains("1199 of 2000") && Contains("Bid on winter/1199: \n"));
}

TEST_CASE_METHOD(Keyboard, "a search for a number asks before it selects another number or another sale") {
  state.update(snapshot_listing({"autumn/12", "autumn/13", "winter/12", "winter/145", "winter/450"}));
  CHECK(send("/12\r200\r\033").empty());
  CHECK(send("/145\r/12\r200\r") == "winter/12 200");
  for (const std::string closed : {"/45", "/winter/45", "/13"}) CHECK(send(closed + "\r200\r\033").empty());
  send("/45\r");
  CHECK_THAT(shown(), Contains("Did you mean winter/145?"));
  CHECK(send("\r200\r") == "winter/145 200");
  CHECK(send("/autumn/12\r200\r") == "autumn/12 200");
}

TEST_CASE_METHOD(Keyboard, "neither Alt nor the help turns a search into a bid on the previous lot") {
  list_sale();
  for (const std::string alt : {"\033\033[D", "\0331", "\033d\177"}) CHECK(send("/9" + alt + "300\r\033").empty());
  CHECK(send("?/77\r200\r") == "winter/77 200");
}

TEST_CASE_METHOD(Keyboard, "being outbid on another lot is reported, and moves neither the selection nor the line") {
  list_sale({{7, "outbid"}, {900, "leads"}, {1500, "leads"}});
  send("/5\r20");
  list_sale({{7, "outbid"}, {900, "leads"}, {1500, "outbid"}});
  CHECK_THAT(shown(), Contains("Outbid on winter/1500 (now 150.00 EUR) and 1 more"));
  CHECK(send("0\r") == "winter/5 200");
  for (int update = 0; update < 2; ++update) list_sale({{7, "lost"}, {900, "lost"}, {1500, "leads"}});
  send("*");
  CHECK_THAT(shown(), Contains("Outbid on winter/900 (sold for 150.00 EUR).") && Contains("Your lots (3)"));
  CHECK(state.selected == "winter/5");
}

TEST_CASE_METHOD(Keyboard, "a question names its bid, even under long terms and after the selection has moved") {
  list_sale();
  send("/12\rmax 1.200,5\r\033[B");
  state.set_progress({.pending = true, .question = "terms" + std::string(90, '\n') + "accept these terms?"});
  CHECK_THAT(shown(), Contains("a maximum bid of 1200.50 EUR on winter/12."));
  CHECK(draw(state, {50, 16}, {}).lines.size() == 16);
  state.snapshot.login_problem = std::string(200, 'x');
  CHECK(draw(state, {44, 11}, {}).lines.size() == 11);
  CHECK_THAT(draw(state, {44, 11}, {}).text(), Contains("terms") && Contains("1200.50 EUR") && Contains("read more"));
}

TEST_CASE_METHOD(Keyboard, "a compact bidding screen shows the bids, the chat, the help and a search in turn") {
  const auto compact = [this] { return draw(state, {44, 11}, {}).text(); };
  state.snapshot.details = {state.snapshot.listings->front(), "25.00 EUR"};
  state.snapshot.details.bids.assign(1, {{}, "ben", "24.00 EUR"});
  state.snapshot.details.chat.assign(1, "eve: hello");
  CHECK_THAT(compact(), Contains("lot-2 (1 of 2)") && Contains("ben") && !Contains("hello"));
  send("\t");
  CHECK_THAT(compact(), Contains("eve: hello"));
  state.progress.result = {std::string(900, 'x')};
  CHECK_THAT(compact(), Contains("25.00 EUR") && Contains("1m30s left") && Contains("x…"));
  send("\t?");
  CHECK_THAT(compact(), Contains("Every bid is binding"));
  send("/");
  CHECK_THAT(compact(), Contains("lot-10"));
}

TEST_CASE_METHOD(Keyboard, "a long result hides neither a lot's warning nor, while you type, your own bid") {
  Listings lots = *state.snapshot.listings;
  lots.front().rule = "You pay your full bid";
  state.update({std::make_shared<const Listings>(lots)});
  state.snapshot.details = {lots.front(), "25.00 EUR"};
  state.snapshot.details.own_bid = "Your bid is 24.00 EUR";
  state.progress.result = {std::string(900, 'x')};
  CHECK_THAT(draw(state, {46, 11}, {}).text(), Contains("You pay your full bid"));
  type("3");
  CHECK_THAT(draw(state, {46, 11}, {}).text(),
             Contains("You pay your full bid") && Contains("1m30s left") && Contains("Your bid is 24.00 EUR"));
}

TEST_CASE("the bidding screen says that no bid was placed only if that is certain") {
  const Request bid{Request::Kind::bid, "lamp", "70"};
  for (const Exit code : {Exit::usage, Exit::rejected, Exit::not_found, Exit::no_quorum, Exit::not_authorised})
    CHECK(failed_bid(bid, {code, "why"}, true).text == "no bid was placed (70 on lamp): why");
  for (const Exit code : {Exit::unknown, Exit::internal, Exit::interrupted}) {
    CHECK(failed_bid(bid, {code, "why"}, true).text == "outcome unknown (70 on lamp): why");
    CHECK(failed_bid(bid, {code, "outcome unknown: why"}, false).text == "no bid was placed (70 on lamp): why");
  }
  CHECK(failed_bid(bid, {Exit::rejected, "no bid was placed"}, true).text == "no bid was placed (70 on lamp)");
  CHECK(placed_bid({Request::Kind::maximum_bid, "winter/1", "70"}, "outbid immediately").text ==
        "bid placed (max 70 on winter/1): outbid immediately");
}

}  // namespace
}  // namespace gavel::cli::bid_screen
