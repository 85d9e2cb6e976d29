// Random plays for the services: commands as clients and nodes might send them, with time passing, and bytes as nobody
// should. Names, items and amounts come from small sets, so that they meet.
#pragma once

#include <rapidcheck/catch.h>

#include <string>
#include <utility>
#include <vector>

#include "tests/unit/node/services/services_driver.hpp"

namespace gavel {

/// Time that passes before a command, and the command.
using Step = std::pair<Duration, Bytes>;
using Steps = std::vector<Step>;

rc::Gen<Bytes> auction_command();
rc::Gen<Bytes> directory_command();
rc::Gen<Bytes> rooms_command();
rc::Gen<Bytes> floor_command();
rc::Gen<Bytes> likes_command();
/// Of such commands, a tenth of them spoilt.
rc::Gen<Steps> steps_of(const rc::Gen<Bytes>& command);

template <class Play>
void play(Driver<Play>& driver, const Steps& steps, std::size_t first = 0) {
  for (std::size_t i = first; i < steps.size(); ++i) {
    driver.now = driver.now + steps[i].first;
    // Whatever the bytes were, what comes back is a reply; the driver fails on anything else.
    RC_ASSERT(wire::decode_any<typename Play::Reply>(driver.bytes(steps[i].second)).has_value());
  }
}

template <class Play>
void is_deterministic(const Steps& steps) {
  Driver<Play> one;
  Driver<Play> two;
  play(one, steps);
  play(two, steps);
  RC_ASSERT(one.machine.digest() == two.machine.digest());
  RC_ASSERT(one.machine.snapshot() == two.machine.snapshot());
  RC_ASSERT(one.events.size() == two.events.size());
}

template <class Play>
void goes_on_from_a_snapshot(const Steps& steps) {
  const auto cut = *rc::gen::inRange<std::size_t>(0, steps.size() + 1);
  Driver<Play> whole;
  play(whole, Steps(steps.begin(), steps.begin() + static_cast<std::ptrdiff_t>(cut)));
  Driver<Play> restored;
  RC_ASSERT(restored.machine.restore(*Rope(whole.machine.snapshot()).joined()).has_value());
  RC_ASSERT(restored.shown() == whole.shown());
  restored.now = whole.now;
  restored.slot = whole.slot;
  play(whole, steps, cut);
  play(restored, steps, cut);
  RC_ASSERT(restored.machine.digest() == whole.machine.digest());
  RC_ASSERT(restored.machine.snapshot() == whole.machine.snapshot());
}

/// A snapshot with a byte changed is refused and changes nothing, or it makes a state that one can work with.
template <class Play>
void survives_a_spoilt_snapshot(const Steps& steps) {
  Driver<Play> source;
  play(source, steps);
  Bytes snapshot = *Rope(source.machine.snapshot()).joined();
  snapshot[*rc::gen::inRange<std::size_t>(0, snapshot.size())] = *rc::gen::arbitrary<char>();
  Driver<Play> target;
  const Rope before = target.machine.snapshot();
  if (!target.machine.restore(snapshot)) RC_ASSERT(target.machine.snapshot() == before);
  target.now = source.now;
  play(target, steps);
}

}  // namespace gavel
