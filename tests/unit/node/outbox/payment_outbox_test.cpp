// The outbox by itself, with a source whose jobs the test sets.
#include <catch2/catch.hpp>

#include "node/outbox/outbox.hpp"

namespace gavel::outbox {
namespace {

struct ScriptedSource final : Source {
  ScriptedSource() : Source({1s}) {}
  bool list(const View& /*view*/, Jobs& due) override {
    due = jobs;
    return complete;
  }

  Jobs jobs;
  bool complete = true;
};

struct Leader {
  /// Lists the jobs after `pause`, and forgets what was sent before.
  void run(Duration pause = 1s) {
    turn.now += pause;
    payments.clear();
    turn.proposals.clear();
    box.run(turn);
  }
  void hear(const std::string& key, payment::Verdict verdict) {
    box.on_payment(turn, payment::Charged{key, verdict, {}, {}});
  }

  ScriptedSource* source = new ScriptedSource;
  Outbox box{std::unique_ptr<Source>(source)};
  std::map<std::string, directory::Auction> auctions;
  std::uint64_t last_ticket = 0;
  std::vector<payment::Call> payments;
  Turn turn{{}, {kLevel, {}, auctions, {}}, last_ticket, payments};
};

/// A payment whose response becomes a command. The command's body is the job's key.
Job paying(const std::string& key, payment::Call call) {
  const auto then = [key](const View&, const payment::Outcome&, Jobs& next) {
    next.push_back({key, Command{ServiceKind::sale, key}});
  };
  return {key, Payment{std::move(call), then}};
}
Job charging() { return paying("charge", payment::Charge{"key", "ann", {100, {}}}); }

TEST_CASE("the outbox repeats the step that a job has reached, until its command is answered") {
  Leader leader;
  leader.source->jobs = {charging()};
  leader.run();
  CHECK(leader.payments.size() == 1);
  leader.run();
  CHECK(leader.payments.empty());
  leader.hear("key", payment::Verdict::unavailable);
  leader.hear("another", payment::Verdict::approved);
  CHECK(leader.turn.proposals.empty());
  leader.run();
  CHECK(leader.payments.size() == 1);

  leader.hear("key", payment::Verdict::approved);
  leader.hear("key", payment::Verdict::approved);
  REQUIRE(leader.turn.proposals.size() == 1);
  CHECK_FALSE(leader.box.awaits_payment());
  const std::uint64_t ticket = leader.turn.proposals.front().ticket;
  leader.run(100ms);
  CHECK(leader.turn.proposals.empty());
  leader.run(5s);
  CHECK(leader.payments.empty());
  REQUIRE(leader.turn.proposals.size() == 1);
  CHECK(leader.turn.proposals.front().ticket == ticket);
  leader.box.on_reply(leader.turn, ticket, {});
  CHECK_FALSE(leader.box.awaits_reply(ticket));
}

TEST_CASE("the outbox drops a job only when a complete list lacks it") {
  Leader leader;
  leader.source->jobs = {charging()};
  leader.run();
  leader.source->jobs.clear();
  leader.source->complete = false;
  leader.run();
  CHECK(leader.box.awaits_payment());
  leader.source->complete = true;
  leader.run();
  CHECK_FALSE(leader.box.awaits_payment());
  leader.hear("key", payment::Verdict::approved);
  CHECK(leader.turn.proposals.empty());
}

TEST_CASE("a refund job takes over the payment key of a charge, and ignores the charge's late response") {
  Leader leader;
  leader.source->jobs = {charging()};
  leader.run();
  leader.source->jobs = {paying("refund", payment::Refund{"key"})};
  leader.run();
  leader.hear("key", payment::Verdict::approved);
  CHECK(leader.turn.proposals.empty());
  leader.box.on_payment(leader.turn, payment::Refunded{"key", payment::Verdict::undone, {}, {}});
  REQUIRE(leader.turn.proposals.size() == 1);
  CHECK(leader.turn.proposals.front().body == "refund");
}

TEST_CASE("a command is retried with the body that its source listed last, under one ticket") {
  Leader leader;
  for (const char* body : {"first", "second"}) {
    leader.source->jobs = {{"job", Command{ServiceKind::products, body}}};
    leader.run();
    REQUIRE(leader.turn.proposals.size() == 1);
    CHECK(leader.turn.proposals.front().body == body);
    CHECK(leader.turn.proposals.front().ticket == 1);
  }
}

}  // namespace
}  // namespace gavel::outbox
