// What a client does with a second watch, with progress and with a refusal.
#include "tests/unit/client/core/client_script.hpp"

namespace gavel::client::watches_test {
namespace {

wire::Pushed event_at(std::uint64_t slot) { return {kGroup, Slot{slot}, 1, "event"}; }

std::vector<std::uint64_t> slots_of(const std::vector<Event>& events) {
  std::vector<std::uint64_t> slots;
  for (const Event& event : events) slots.push_back(event.slot.value);
  return slots;
}

}  // namespace

TEST_CASE("client: a second watch ignores the frames of the first") {
  Script s({kA});
  s.client.watch(s.now, kGroup, Slot{1}, 0);
  s.welcome();
  s.expect<wire::Watch>();
  s.say(event_at(1));
  if (GENERATE(false, true)) s.client.unwatch(kGroup);
  s.client.watch(s.now, kGroup, Slot{1}, 0);
  s.expect<wire::Unwatch>();
  auto ping = s.expect<wire::Ping>();
  s.say(event_at(3));
  s.say(wire::WatchProgress{kGroup, Slot{4}, kWholeSlot});
  s.say(wire::PushedGap{kGroup, Slot{9}});
  s.say(wire::Pong{ping.id - 1});
  CHECK_FALSE(s.sent_any<wire::Watch>());
  if (GENERATE(false, true)) {  // The Ping was dropped, and other frames keep the connection busy.
    s.sent.clear();
    for (int i = 0; i < 11; ++i) {
      s.pass(100ms);
      s.say(event_at(3));
    }
    ping = s.expect<wire::Ping>();
  }
  s.say(wire::Pong{ping.id});
  CHECK(s.expect<wire::Watch>().slot == Slot{1});
  for (const std::uint64_t slot : {1U, 2U, 3U}) s.say(event_at(slot));
  CHECK(slots_of(s.events) == std::vector<std::uint64_t>{1, 1, 2, 3});
  CHECK(s.resyncs.empty());
}

TEST_CASE("client: a quiet watch resumes from its reported progress, even one that began from now on") {
  Script s({kA});
  s.client.watch(s.now, kGroup, Slot{GENERATE(0U, 4U)});
  s.welcome({kB});
  s.say(wire::WatchProgress{kGroup, Slot{900}, kWholeSlot});
  s.say(wire::WatchProgress{kGroup, Slot{800}, kWholeSlot});
  s.lose();
  s.welcome();
  CHECK(s.expect<wire::Watch>().slot == Slot{900});
  s.say(wire::PushedGap{kGroup, Slot{901}});
  CHECK(s.resyncs.empty());
}

TEST_CASE("client: a watch reports an unknown group once, after the nodes have had time to learn of it") {
  Script s({kA});
  s.client.watch(s.now, kGroup, Slot{4});
  s.welcome();
  const auto refuse_for = [&s](int times) {
    for (int i = 0; i < times; ++i) {
      s.say(wire::WatchRefused{kGroup});
      s.pass(100ms);
    }
  };
  refuse_for(5);
  s.say(wire::WatchProgress{kGroup, Slot{4}, kWholeSlot});
  refuse_for(5);
  CHECK(s.resyncs.empty());
  refuse_for(5);
  REQUIRE(s.resyncs.size() == 1);
  CHECK(s.resyncs[0].refusal.value().status == wire::AnswerStatus::unknown_group);
}

TEST_CASE("client: the work for a command does not grow with the number that wait for a request number") {
  Calls calls;
  std::size_t tries = 0;
  std::size_t room = 0;
  std::vector<CallId> sent;
  const auto send = [&] {
    calls.send([&](Call& call) {
      ++tries;
      if (room == 0) return false;
      --room;
      call.number = RequestNumber{1};
      sent.push_back(call.id);
      return true;
    });
  };
  constexpr std::size_t kCommands = 1000;
  for (std::size_t i = 0; i < kCommands; ++i) {
    Call call;
    call.kind = wire::CallKind::command;
    calls.add(std::move(call));
    send();
  }
  calls.erase(CallId{500});
  for (std::size_t i = 0; i < kCommands / 2; ++i) {
    room = 2;
    send();
  }
  CHECK(sent.size() == kCommands - 1);
  CHECK(std::ranges::is_sorted(sent));
  CHECK(tries <= 4 * kCommands);
}

}  // namespace gavel::client::watches_test
