// The history stores consecutive events together. Watchers must not be able to tell.
#include <catch2/catch.hpp>

#include "common/base/random.hpp"
#include "common/hosting/event_history.hpp"

namespace gavel::host {
namespace {

/// Returns events for one log entry. Most are of the main topic, some are empty, and some replace earlier ones.
std::vector<order::Happened> random_entry_events(Random& random, Slot slot) {
  std::vector<order::Happened> events(static_cast<std::size_t>(random.between(0, 12)));
  std::uint32_t index = 0;
  for (auto& one : events) {
    const Bytes body = random.chance(0.1) ? "" : std::to_string(random.next());
    one = {slot, ++index, {body, random.chance(0.8) ? "" : "chat", random.chance(0.05)}};
  }
  return events;
}

std::string events_after(const EventHistory& history, const Bytes& topic, EventPlace place) {
  std::string text;
  while (const auto event = history.next(topic, place)) {
    REQUIRE(place < event->place);
    place = event->place;
    text += std::to_string(place.slot.value) + '.' + std::to_string(place.index) + (event->replaces ? '!' : '=') +
            event->body + ' ';
  }
  return text;
}

}  // namespace

TEST_CASE("a watcher resumes in the middle of events that were appended together") {
  EventHistory history(Slot{4});
  std::vector<order::Happened> events{
      {Slot{5}, 1, {"one"}}, {Slot{5}, 2, {""}}, {Slot{5}, 3, {"three"}}, {Slot{6}, 1, {"four"}}};
  history.append(events);
  CHECK(events_after(history, "", after_slot(Slot{4})) == "5.1=one 5.2= 5.3=three 6.1=four ");
  CHECK(events_after(history, "", {Slot{5}, 2}) == "5.3=three 6.1=four ");
  CHECK(events_after(history, "", after_slot(Slot{5})) == "6.1=four ");
}

TEST_CASE("events that are appended together are kept and dropped as if they were appended one by one") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Random random(seed);
    const EventHistory::Bounds bounds{static_cast<std::size_t>(random.between(5, 40)),
                                      static_cast<std::size_t>(random.between(100, 800))};
    EventHistory together(Slot{}, bounds);
    EventHistory singly(Slot{}, bounds);
    for (std::uint64_t slot = 1; slot <= 40; ++slot) {
      INFO("seed " << seed << ", log index " << slot);
      auto events = random_entry_events(random, Slot{slot});
      for (const auto& one : events) singly.append({one.slot, one.index}, one.event);
      together.append(events);
      REQUIRE(together.size() == singly.size());
      REQUIRE(together.complete_after() == singly.complete_after());
      for (const char* topic : {"", "chat"})
        REQUIRE(events_after(together, topic, {}) == events_after(singly, topic, {}));
      if (random.chance(0.5)) REQUIRE(together.take_fresh().topics == singly.take_fresh().topics);
    }
  }
}

}  // namespace gavel::host
