#include <catch2/catch.hpp>
#include <string>

#include "common/order/invariants.hpp"

namespace gavel::order {
namespace {

const Progress kSoundLeader{.self = Uid{1},
                            .promised = {5, Uid{1}},
                            .leads = true,
                            .level = 2,
                            .snapshot = Slot{2},
                            .commit = Slot{7},
                            .match = Slot{9},
                            .last = Slot{9},
                            .view = {5, Uid{1}}};

std::string broken_by(void (*change)(Progress&), const Progress& before = kSoundLeader) {
  Progress after = kSoundLeader;
  change(after);
  const char* const invariant = broken_invariant(before, after);
  return invariant != nullptr ? invariant : "";
}

}  // namespace

TEST_CASE("ordinary progress breaks no invariant") {
  CHECK(broken_by([](Progress& p) { p.commit = p.match = p.last = Slot{12}; }).empty());
  CHECK(broken_by([](Progress& p) { p.leads = false, p.promised = {6, Uid{2}}, p.match = p.last = p.commit; }).empty());
}

TEST_CASE("each invariant of a step fires on what breaks it") {
  CHECK(broken_by([](Progress& p) { p.promised.round = 4; }) == "I1: the promised term never decreases");
  CHECK(broken_by([](Progress& p) { p.snapshot = Slot{8}; }) == "I3: a snapshot contains only committed entries");
  CHECK(broken_by([](Progress& p) { p.commit = Slot{10}; }).starts_with("I3: a replica commits only"));
  CHECK(broken_by([](Progress& p) { p.match = Slot{10}; }) == "I2: the match index is within the log");
  CHECK(broken_by([](Progress& p) { p.commit = Slot{6}; }) == "I4: the commit index never decreases");
  CHECK(broken_by([](Progress& p) { p.level = 1; }) == "I4: the feature level never decreases");
  CHECK(broken_by([](Progress& p) { p.match = p.last = Slot{8}; }).starts_with("I3: a leader never removes"));
  CHECK(broken_by([](Progress& p) { p.promised.uid = Uid{2}; }) == "I1: a replica leads only its own term");
  CHECK(broken_by([](Progress& p) { p.promised.round = 6; }) == "I3: a leader's log contains the view of its term");
  CHECK(broken_by([](Progress& p) { p.match = Slot{8}; }) == "I2: a leader's whole log matches itself");
}

TEST_CASE("a malformed message to a leader that shares its log with others does not stop it") {
  CHECK(broken_by([](Progress& p) { p.takes_orders = true, p.last = Slot{10}; }).empty());
}

TEST_CASE("a replica that has diverged may go back to an older copy of the state") {
  Progress diverged = kSoundLeader;
  diverged.diverged = true;
  CHECK(broken_by([](Progress& p) { p.commit = Slot{3}, p.level = 1; }, diverged).empty());
}

}  // namespace gavel::order
