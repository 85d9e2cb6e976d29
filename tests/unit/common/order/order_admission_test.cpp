// A node that starts again takes part when enough others have said that they know no more of its past than it does.
#include <catch2/catch.hpp>

#include "common/order/admission.hpp"
#include "tests/unit/common/order/order_pipe.hpp"
#include "tests/unit/common/order/order_values.hpp"

namespace gavel::order {
namespace {

constexpr GroupId kGroup{7};
constexpr Duration kPatience = 300ms;
constexpr TimePoint kStart{1s};

Incarnation life(std::uint64_t start, std::uint64_t drawn = 5, std::uint64_t replica = 0) {
  return {start << 40U | drawn << 24U | replica};
}
const wire::Member kReturning{Uid{1}, life(8)};

std::unique_ptr<Replica> replica_of(wire::Member self, const wire::Term& promised, std::vector<wire::FullEntry> entries,
                                    bool held = false) {
  Recovered kept;
  kept.promised = promised;
  kept.snapshot = genesis(voters({1, 2, 3}), ListMachine{});
  kept.entries = std::move(entries);
  return std::make_unique<Replica>(Setup{{}, kGroup, self, Participation::member, 1, held}, std::move(kept),
                                   std::make_unique<ListMachine>(), Now{kStart, {}});
}

/// Node 1 promised term 3.2 and has two entries, when it starts for the eighth time.
struct Return {
  std::unique_ptr<Replica> replica = replica_of(kReturning, term(3, 2), {noop(term(3, 2)), noop(term(3, 2))}, true);
  Admission admission{kReturning, {life(7)}, "tcp://127.0.0.1:1", kPatience};

  Return() { admission.hold(kGroup, *replica); }
  std::string hear(std::uint64_t from, Incarnation another = {}, std::vector<wire::KnownGroup> groups = {}) {
    return admission.hear(kStart, {Uid{from}, life(1)}, {kReturning.incarnation, another, false, std::move(groups)});
  }
  bool is_in(Duration later = {}) { return !admission.admitted(kStart + later).empty(); }
};

}  // namespace

TEST_CASE("a replica that holds still says and keeps nothing, and takes part when it is let in") {
  const auto replica = replica_of(kReturning, term(3, 2), {}, true);
  Effects effects;
  wire::Beat beat;
  beat.promised = beat.following = term(4, 3);
  beat.role = wire::Role::leader;
  const Received heard{{Uid{3}, life(1)}, beat};
  const Now late{kStart + 10s, {}};
  for (const Event& event : {Event(heard), Event(Tick{}), Event(Submit{{{SubmitId{1}, {}}}}), Event(BeatEarly{})})
    replica->step(late, event, effects);
  CHECK(replica->next_deadline() == kNever);
  CHECK((effects.multicasts.empty() && effects.unicasts.empty() && effects.persists.empty()));
  replica->step(late, LetIn{}, effects);
  replica->step(late, heard, effects);
  CHECK_FALSE(effects.multicasts.empty());
  CHECK(replica->promised() == term(4, 3));
}

TEST_CASE("a node takes part at once when all voters have answered, and with a majority when the others had the time") {
  Return all;
  CHECK_FALSE(all.is_in(1h));
  CHECK(all.hear(2).empty());
  CHECK_FALSE(all.is_in());
  CHECK(all.hear(3).empty());
  CHECK(all.is_in());

  Return most;
  CHECK(most.hear(3).empty());
  CHECK_FALSE(most.is_in());
  CHECK(most.admission.next_deadline() == kStart + kPatience);
  CHECK(most.is_in(kPatience));
}

TEST_CASE("who hears another process of a node is not counted") {
  Return node;
  CHECK(node.admission.hear(kStart, {Uid{2}, life(1)}, {kReturning.incarnation, {}, true, {}}).empty());
  CHECK_FALSE(node.admission.has_answered(Uid{2}));
  CHECK_FALSE(node.is_in(1h));
}

TEST_CASE("while anybody hears another process of a node it takes part in nothing") {
  Return node;
  CHECK(node.hear(2).empty());
  CHECK(node.hear(3).empty());
  CHECK(node.admission.hear(kStart, {Uid{4}, life(1)}, {kReturning.incarnation, {}, true, {}}).empty());
  CHECK_FALSE(node.is_in(100ms));
  CHECK(node.is_in(1s));
}

TEST_CASE("the only voter by its own data leaves others the time to say that there are more") {
  Recovered kept;
  kept.promised = term(1, 1);
  kept.snapshot = genesis(voters({1}), ListMachine{});
  const auto replica = std::make_unique<Replica>(Setup{{}, kGroup, kReturning, Participation::member, 1, true},
                                                 std::move(kept), std::make_unique<ListMachine>(), Now{kStart, {}});
  Admission admission{kReturning, {life(7)}, "tcp://127.0.0.1:1", kPatience};
  admission.hold(kGroup, *replica);
  CHECK(admission.admitted(kStart).empty());
  SECTION("nobody does") { CHECK(admission.admitted(kStart + kPatience).size() == 1); }
  SECTION("somebody does") {
    const wire::Remembered answer{kReturning.incarnation, {}, false, {{kGroup, term(3, 1), {}, {}, {}, {}}}};
    CHECK_FALSE(admission.hear(kStart, {Uid{2}, life(1)}, answer).empty());
    CHECK(admission.admitted(kStart + 1h).empty());
  }
}

TEST_CASE("the voters are those of the newest log that a node was told of") {
  Return node;
  CHECK(node.hear(2, {}, {{kGroup, {}, {}, term(5, 4), Slot{9}, uids({4, 5, 6})}}).empty());
  CHECK(node.hear(3).empty());
  CHECK_FALSE(node.is_in(1h));
  for (const std::uint64_t uid : {4, 5, 6}) CHECK(node.hear(uid).empty());
  CHECK(node.is_in(1h));
}

TEST_CASE("data are an old copy if somebody knows a later life, promise or ack") {
  Return node;
  CHECK(node.hear(2, {}, {{kGroup, term(3, 2), Slot{2}, {}, {}, {}}}).empty());
  CHECK(node.hear(3, life(7, 6)).find("(start 7)") != std::string::npos);
  CHECK_FALSE(node.is_in(1h));
  CHECK(node.hear(3, {}, {{kGroup, term(3, 3), {}, {}, {}, {}}}).find("vote in term 3.3") != std::string::npos);
  CHECK(node.hear(3, {}, {{kGroup, term(3, 2), Slot{3}, {}, {}, {}}}).find("log index 3") != std::string::npos);
  CHECK(node.hear(3, {}, {{kGroup, term(2, 2), Slot{3}, {}, {}, {}}}).empty());  // since then its tail was cut
}

TEST_CASE("a life is remembered from a log that nobody has committed, and the node's own are no others") {
  const auto remembered = [](Incarnation published, const Lives& lives) {
    const auto other =
        replica_of({Uid{2}, life(1)}, term(3, 2), {ordering(term(3, 2), {{Uid{1}, published, BatchNumber{1}}})});
    wire::Remembered answer;
    remember(kReturning, {lives, "", {{kGroup, {}, {}, {}}}}, kGroup, *other, answer);
    REQUIRE(answer.groups.size() == 1);
    CHECK(answer.groups[0].last == Slot{1});
    return answer.another;
  };
  CHECK(remembered(life(7, 5, 2), {life(7)}) == Incarnation{});
  CHECK(remembered(life(6, 9, 2), {life(7)}) == Incarnation{});
  CHECK(remembered(life(7, 4, 2), {life(7)}) == life(7, 4));
  CHECK(remembered(life(9, 1, 2), {life(7)}) == life(9, 1));
  CHECK(remembered(life(7, 5, 2), {}) == Incarnation{});

  const Lives several{life(3), life(5), life(7)};
  CHECK(remembered(life(2, 9), several) == Incarnation{});
  CHECK(remembered(life(5, 5, 2), several) == Incarnation{});
  CHECK(remembered(life(4), several) == life(4));
  CHECK(remembered(life(5, 6, 2), several) == life(5, 6));
}

TEST_CASE("the word of one who lacks a life that these data know of it lets nobody in") {
  const auto known = life(5, 5, 1);
  const auto replica = replica_of(kReturning, term(3, 2), {ordering(term(3, 2), {ref(2, known.value, 1)})}, true);
  Admission admission{kReturning, {life(7)}, "", kPatience};
  admission.hold(kGroup, *replica);
  const auto lets_in = [&](Incarnation answering, const Lives& before) {
    const wire::Remembered answer{kReturning.incarnation, {}, false, {}, true, before};
    CHECK(admission.hear(kStart, {Uid{2}, answering}, answer).empty());
    admission.admitted(kStart);
    return !admission.admitted(kStart + kPatience).empty();
  };
  CHECK_FALSE(lets_in(GENERATE(life(4), life(5, 4), life(5, 6), life(20)), {life(3)}));
  CHECK(admission.copies(kStart) == std::set{Uid{2}});
  CHECK(admission.copies(kStart + 1min).empty());
  SECTION("it has that life") { CHECK(lets_in(life(5), {life(3)})); }
  SECTION("it had it") { CHECK(lets_in(life(7), {life(3), life(5), life(6)})); }
  SECTION("its records begin later") { CHECK(lets_in(life(7), {life(6)})); }
  CHECK(admission.copies(kStart).empty());
}

TEST_CASE("a copy that serves keeps a node out whoever else lets it in, and one that waits does not") {
  const auto replica = replica_of(kReturning, term(3, 2), {ordering(term(3, 2), {ref(2, life(5).value, 1)})}, true);
  Admission admission{kReturning, {life(7)}, "", kPatience};
  admission.hold(kGroup, *replica);
  const auto hear = [&](std::uint64_t from, bool settled) {
    CHECK(admission.hear(kStart, {Uid{from}, life(4)}, {kReturning.incarnation, {}, false, {}, settled}).empty());
  };
  hear(3, true);
  CHECK(admission.admitted(kStart).empty());
  if (GENERATE(false, true)) {
    hear(2, true);
    hear(2, false);  // they elect just now
    CHECK(admission.admitted(kStart + 1s).empty());
    CHECK(admission.next_deadline() == kNever);
    CHECK_FALSE(admission.admitted(kStart + 1min).empty());  // it is gone
  } else {
    hear(2, false);
    CHECK_FALSE(admission.admitted(kStart + 1s).empty());
  }
}

TEST_CASE("a node that an objection keeps waiting has no deadline that has passed") {
  Return node;
  CHECK((node.hear(2).empty() && !node.is_in()));
  CHECK_FALSE(node.hear(3, life(7, 6)).empty());
  CHECK(node.admission.next_deadline() == kNever);
}

TEST_CASE("a node that takes part ends on a late objection only when the one who made it hears a leader") {
  Return node;
  CHECK((node.hear(2).empty() && !node.is_in() && node.is_in(kPatience)));
  CHECK_FALSE(node.hear(3, life(7, 6)).empty());
  CHECK_FALSE(node.admission.is_overtaken());
  CHECK(node.admission.objections(kStart).contains(Uid{3}));
  CHECK(node.admission.objections(kStart + 1min).empty());
  const wire::Remembered nothing{kReturning.incarnation, {}, false, {}, true};
  SECTION("even if that has forgotten it meanwhile") {
    CHECK_THAT(node.admission.hear(kStart, {Uid{3}, life(1)}, nothing), Catch::Contains("(start 7)"));
    CHECK(node.admission.is_overtaken());
  }
  SECTION("but not if that was started again, on other data") {
    CHECK(node.admission.hear(kStart, {Uid{3}, life(2)}, nothing).empty());
    CHECK_FALSE(node.admission.is_overtaken());
    CHECK(node.admission.objections(kStart).empty());
  }
}

TEST_CASE("a node that takes part asks again for other lives, ever more rarely") {
  Return node;
  CHECK_FALSE(node.admission.follow_up(kStart + 1h));
  CHECK((node.hear(2).empty() && node.hear(3).empty() && node.is_in()));
  std::vector<Duration> asked;
  for (Duration later{}; later < 5s; later += 100ms)
    if (node.admission.follow_up(kStart + later)) asked.push_back(later);
  CHECK(asked == std::vector<Duration>{300ms, 600ms, 1200ms, 2400ms, 4800ms});
}

TEST_CASE("a copy is found out by a member that gets a beat of the later life only after it has answered") {
  Return node;
  const auto other = replica_of({Uid{2}, life(1)}, term(3, 2), {});
  const auto objection_to = [&](const wire::Returning& question) {
    wire::Remembered answer;
    answer.settled = true;
    remember(kReturning, question, kGroup, *other, answer);
    return node.admission.hear(kStart, {Uid{2}, life(1)}, answer);
  };
  const auto beats = [&](Incarnation incarnation) {
    wire::Beat beat;
    beat.promised = term(4, 2);
    Effects effects;
    other->step({kStart, {}}, Received{{kReturning.uid, incarnation}, beat}, effects);
  };
  CHECK((objection_to(node.admission.question()).empty() && node.hear(3).empty() && node.is_in()));

  beats(kReturning.incarnation);
  CHECK(objection_to(node.admission.follow_up(kStart + 1s).value()).empty());
  beats(life(8, 6));
  CHECK(objection_to(node.admission.follow_up(kStart + 2s).value()).find("(start 8)") != std::string::npos);
}

TEST_CASE("a node that was let in does not end for a lower life, nor on the word of one who hears no leader") {
  Return node;
  CHECK((node.hear(2).empty() && node.hear(3).empty() && node.is_in()));
  const auto objects = [&](Incarnation another, bool settled) {
    return !node.admission.hear(kStart, {Uid{2}, life(1)}, {kReturning.incarnation, another, false, {}, settled})
                .empty();
  };
  CHECK_FALSE(objects(life(8, 4), true));
  CHECK_FALSE(objects(life(8, 6), false));
  CHECK(objects(life(8, 6), true));
}

TEST_CASE("a replica whose group is given up applies all that its log holds, also after a restart") {
  const auto replica = replica_of(kReturning, term(3, 2), {noop(term(3, 2)), noop(term(3, 2))}, true);
  CHECK(replica->commit() == Slot{});
  replica->apply_all({kStart, {}});
  CHECK(replica->snapshot().slot == Slot{2});
}

TEST_CASE("who led a term is known to have promised it") {
  const auto other = replica_of({Uid{2}, life(1)}, term(4, 2), {noop(term(3, 1)), noop(term(4, 2))});
  CHECK(other->acquaintance(Uid{1}).promised == term(3, 1));
}

}  // namespace gavel::order
