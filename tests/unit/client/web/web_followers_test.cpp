// Tests what the visitors of a selective feed receive, with a simulated clock.
#include <catch2/catch.hpp>

#include "client/web/api/json.hpp"
#include "client/web/feed/followers.hpp"
#include "common/base/random.hpp"

namespace gavel::web::followers_test {

/// A visitor's connection. In these tests, a lot's view is just its price.
struct Phone : Channel {
  bool is_ready() const override { return true; }
  void close() override {}
  void accept_messages(std::size_t /*limit*/, Receiver receiver) override { say = std::move(receiver); }
  void send(SharedBytes text) override {
    const Json message = Json::parse(*text);
    const Json views = message.value("views", Json::object());
    for (auto view = views.begin(); view != views.end(); ++view) {
      if (view->get<int>() < prices[view.key()]) FAIL("A price has gone back.");
      prices[view.key()] = view->get<int>();
    }
    if (message.contains("history")) history = message["history"].dump();
    ack = message.value("ack", ack);
    bytes += text->size();
    messages.push_back(std::move(text));
  }
  void select(const std::vector<std::string>& lots, const std::string& open = {}) {
    REQUIRE(say(text_of({{"selection", 1}, {"lots", lots}, {"open", open}})).empty());
    selected = lots;
    if (!open.empty()) selected.push_back(open);
  }

  Receiver say;
  std::vector<std::string> selected;
  std::vector<SharedBytes> messages;
  std::map<std::string, int> prices;
  std::string history;
  std::size_t bytes = 0;
  int ack = 0;
  bool is_stalled = false;
};

struct Saleroom {
  Phone& join() {
    followers.join(phones.emplace_back(std::make_shared<Phone>()), head, {}, board.broadcast_version());
    return *phones.back();
  }
  void change(const std::string& lot, int price, Board::Reach reach = Board::Reach::followers,
              bool at_rostrum = false) {
    board.put("views", lot, std::to_string(price), Slot{1}, reach);
    followers.on_view_changed(lot, at_rostrum);
  }
  void wait(Duration time) {
    for (const TimePoint end = now + time; now < end; now += 5ms) {
      for (const auto& phone : phones)
        if (phone->ack != 0 && !phone->is_stalled)
          REQUIRE(phone->say(text_of({{"ack", std::exchange(phone->ack, 0)}})).empty());
      if (now < alarm) continue;
      alarm = kNever;
      followers.send_due(head);
    }
  }

  const std::string head = R"({"place":"1")";
  TimePoint now = TimePoint() + 1h;
  TimePoint alarm = kNever;
  Board board;
  std::vector<std::shared_ptr<Phone>> phones;
  std::vector<Followers::HistoryRead> reads;
  Followers followers{
      board,
      {[this] { return now; }, [this](Duration time) { alarm = std::min(alarm, now + time); },
       [this](const std::string& /*lot*/, const Followers::HistoryRead& done) { reads.push_back(done); }}};
};

TEST_CASE_METHOD(Saleroom, "a follower gets the open lot and the rostrum immediately, and other lots twice a second") {
  Phone& phone = join();
  phone.select({"card"}, "open");
  wait(100ms);
  for (int price = 1; price <= 10; ++price) {
    change("open", price);
    wait(25ms);
    CHECK(phone.prices["open"] == price);
    change("live", price, Board::Reach::everyone, true);
    wait(25ms);
    CHECK(phone.prices["live"] == price);
  }
  phone.messages.clear();
  for (int price = 1; price <= 100; ++price) {
    change("card", price);
    change("other", price);
    change("corrected", price, Board::Reach::everyone);
    wait(20ms);
  }
  CHECK(phone.messages.size() == 4);
  wait(500ms);
  CHECK(phone.prices == std::map<std::string, int>{{"card", 100}, {"corrected", 100}, {"live", 10}, {"open", 10}});
  phone.messages.clear();
  wait(10s);
  CHECK(phone.messages.size() == 10);
}

TEST_CASE_METHOD(Saleroom, "a follower who stops acknowledging gets a few KB, and then skips to the newest price") {
  Phone& phone = join();
  phone.select({}, "1");
  phone.is_stalled = true;
  for (int price = 1; price <= 2000; ++price) {
    change("1", price);
    wait(25ms);
  }
  CHECK(phone.bytes < Followers::kWindowBytes + Followers::kAckBytes);
  phone.messages.clear();
  phone.is_stalled = false;
  wait(5ms);
  CHECK(phone.messages.size() == 1);
  CHECK(phone.prices["1"] == 2000);
}

TEST_CASE_METHOD(Saleroom, "followers share one read of a history, which delays no price and is retried") {
  for (int count = 0; count < 20; ++count) join().select({}, "1");
  wait(100ms);
  change("1", 7);
  wait(1s);
  REQUIRE(reads.size() == 1);
  CHECK(phones.back()->prices["1"] == 7);
  reads[0]("6");
  wait(1s);
  REQUIRE(reads.size() == 2);
  reads[1]({});
  wait(3s);
  REQUIRE(reads.size() == 3);
  reads[2]("7");
  wait(3s);
  CHECK(reads.size() == 3);
  for (const auto& phone : phones) CHECK(phone->history == R"({"1":7})");
}

TEST_CASE_METHOD(Saleroom, "followers share one copy of a large update") {
  for (int count = 0; count < 20; ++count) join();
  board.put("sale", {}, text_of(std::string(100'000, 'x')));
  wait(1s);
  for (const auto& phone : phones) CHECK(phone->messages.at(1) == phones.front()->messages.at(1));
}

TEST_CASE_METHOD(Saleroom, "a follower's messages are checked, and their number and rate are limited") {
  for (const char* text : {"", "[]", "{}", "\xff", R"({"ack":1})", R"({"ack":-1})", R"({"selection":1,"lots":[1]})",
                           R"({"selection":1,"lots":"1"})", R"({"selection":1,"lots":[],"open":1})"})
    CHECK(join().say(text).starts_with("invalid message"));
  CHECK(join().say(R"({"open":)" + std::string(12'000, '[') + std::string(12'000, ']') + "}").starts_with("invalid"));
  const std::vector<std::string> lots(Followers::kMaxLots + 1, "1");
  CHECK(join().say(text_of({{"selection", 1}, {"lots", lots}})).starts_with("too many lots"));

  Phone& phone = join();
  for (int count = 0; count < 100; ++count) {
    phone.select({std::to_string(count)}, "not a lot number!");
    wait(10ms);
  }
  CHECK(phone.messages.size() == 1 + 5);
  for (int count = 0; count < 200; ++count) phone.select({});
  CHECK(phone.say(R"({"ack":0})").starts_with("too many messages"));
}

TEST_CASE_METHOD(Saleroom, "followers who select, stall and leave at random end with the current prices") {
  Random random(GENERATE(1U, 2U, 3U, 4U, 5U));
  const auto any_lot = [&] { return std::to_string(random.next() % 12); };
  std::map<std::string, int> prices;
  for (int count = 0; count < 6; ++count) join();
  for (int step = 1; step <= 600; ++step) {
    Phone& phone = *phones[random.next() % phones.size()];
    const auto choice = random.next() % 50;
    if (choice < 10) phone.select({any_lot(), any_lot(), any_lot()}, any_lot());
    if (choice >= 45) phone.is_stalled = !phone.is_stalled;
    if (choice == 10) board.put("sale", {}, text_of(std::string(Followers::kWindowBytes, 'x') + std::to_string(step)));
    if (choice == 11) {
      phones.erase(phones.begin());
      join();
    }
    const std::string lot = any_lot();
    change(lot, prices[lot] = step, choice % 10 == 0 ? Board::Reach::everyone : Board::Reach::followers);
    wait(15ms);
  }
  for (const auto& phone : phones) phone->is_stalled = false;
  wait(1s);
  CHECK(followers.size() == phones.size());
  for (const auto& phone : phones)
    for (const std::string& lot : phone->selected) CHECK(phone->prices[lot] == prices[lot]);
}

}  // namespace gavel::web::followers_test
