// What becomes of an error of the cluster on the command line: an exit code, and words with what to do about it.
#include "client/print/advice.hpp"

#include <catch2/catch.hpp>

#include "client/remote/cluster.hpp"

namespace gavel::cli {
namespace {

client::Outcome outcome_of(client::OutcomeKind kind) {
  client::Outcome outcome;
  outcome.kind = kind;
  outcome.session = {21};
  outcome.number = {4};
  outcome.message = "no answer in 5 s";
  return outcome;
}

Failure failure_of(const ClusterError& error) {
  try {
    need(ClusterResult<int>(fail(error)));
  } catch (const Failure& failure) {
    return failure;
  }
  return {Exit::ok, ""};
}

}  // namespace

TEST_CASE("terminal: what is there is taken, and an error becomes an exit code") {
  CHECK(need(ClusterResult<int>(7)) == 7);
  CHECK_NOTHROW(need(ClusterResult<void>()));
  const std::vector<std::pair<client::OutcomeKind, Exit>> codes{
      {client::OutcomeKind::unknown, Exit::unknown},         {client::OutcomeKind::busy, Exit::no_quorum},
      {client::OutcomeKind::unknown_group, Exit::not_found}, {client::OutcomeKind::malformed, Exit::internal},
      {client::OutcomeKind::too_large, Exit::usage},         {client::OutcomeKind::no_answer, Exit::no_quorum},
      {client::OutcomeKind::unreachable, Exit::no_quorum},   {client::OutcomeKind::refused, Exit::no_quorum},
      {client::OutcomeKind::cancelled, Exit::interrupted}};
  for (const auto& [kind, code] : codes) {
    INFO(client::print(kind));
    const auto error = error_in(outcome_of(kind));
    REQUIRE(error);
    CHECK(failure_of(*error).code == code);
    CHECK(failure_of(*error).message.find("no answer in 5 s") != std::string::npos);
  }
  CHECK_FALSE(error_in(outcome_of(client::OutcomeKind::ok)));
}

TEST_CASE("terminal: an unknown outcome comes with the command that finds out") {
  const auto error = error_in(outcome_of(client::OutcomeKind::unknown), {Remedy::see_bid, "lot-7"});
  REQUIRE(error);
  CHECK(failure_of(*error).message ==
        "outcome unknown: no answer in 5 s\nto find out: gavel auction history lot-7 --session 21 --number 4");
}

TEST_CASE("terminal: advice follows what was wrong") {
  CHECK(with_advice({ErrorKind::unavailable, "all are busy", {Remedy::try_later}}) == "all are busy; try again later");
  CHECK(with_advice({ErrorKind::not_found, "lobby is not open yet", {Remedy::open_room, "lobby"}}) ==
        "lobby is not open yet; to open it, run: gavel room chat lobby");
  CHECK(with_advice({ErrorKind::not_found, "@us is not there", {Remedy::open_room, "@us"}}) ==
        "@us is not there; to open it, run: gavel room add @us");
}

TEST_CASE("terminal: a node whose name cannot be used is an error before anybody is asked") {
  Settings settings;
  settings.nodes = {"127.0.0.1"};
  const auto cluster = Cluster::at(settings);
  REQUIRE_FALSE(cluster);
  CHECK(failure_of(cluster.error()).code == Exit::usage);
  CHECK(with_advice(cluster.error()) == "--node 127.0.0.1: '127.0.0.1' should be host:port");
}

}  // namespace gavel::cli
