// Tests how a feed sends an update to many watchers.
#include <catch2/catch.hpp>
#include <csignal>
#include <set>
#include <thread>

#include "client/web/feed/feed.hpp"

namespace gavel::web::feed_test {

/// A WebSocket connection that passes each message to a function.
class Watcher : public Exchange, public Channel, public std::enable_shared_from_this<Watcher> {
 public:
  explicit Watcher(std::function<void(SharedBytes)> received) : received_(std::move(received)) {
    request.upgrades = true;
  }

  void upgrade(std::function<void(const std::shared_ptr<Channel>&)> opened) override { opened(shared_from_this()); }
  void answer(Response /*response*/) override { FAIL("The feed did not open a WebSocket."); }
  void receive(std::uint64_t /*limit*/, Response /*too_large*/, std::function<void(std::string_view)> /*piece*/,
               std::function<void()> /*complete*/) override {}
  void allow(Duration /*time*/) override {}

  bool is_ready() const override { return true; }
  void send(SharedBytes text) override { received_(std::move(text)); }
  void close() override {}
  void accept_messages(std::size_t /*limit*/, Receiver /*receiver*/) override {}

 private:
  std::function<void(SharedBytes)> received_;
};

TEST_CASE("watchers share a large update that takes longer than a time slice to build") {
  constexpr std::size_t kWatchers = 300;
  const std::string large = '"' + std::string(100'000, 'x') + '"';
  Loop loop;
  // The feed reads the clock once for each message that it builds.
  const auto feed = std::make_shared<Feed>(loop, [] {
    std::this_thread::sleep_for(2ms);
    return WallTime{};
  });

  std::vector<SharedBytes> updates;
  const auto collect = [&](SharedBytes text) {
    if (text->find(large) == std::string::npos) return;
    updates.push_back(std::move(text));
    if (updates.size() == kWatchers) REQUIRE(std::raise(SIGINT) == 0);  // Stops the loop.
  };
  std::vector<Visit> watchers(kWatchers);
  for (Visit& watcher : watchers) {
    watcher = std::make_shared<Watcher>(collect);
    feed->serve(watcher);
  }

  feed->put("lots", "1", large);
  loop.run();

  CHECK(updates.size() == kWatchers);
  CHECK(std::set(updates.begin(), updates.end()).size() <= 3);
}

}  // namespace gavel::web::feed_test
