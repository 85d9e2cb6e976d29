// Standing services in the directory: opened once, founded by who is fit, kept for ever, and restored with the cluster.
#include "tests/unit/node/directory/services_directory.hpp"

namespace gavel::standing_test {
namespace {

using namespace directory;

StandingGroup open(DirectoryDriver& service, const std::string& name) {
  return service.expect<StandingOpened>(OpenStanding{name}).standing;
}

TEST_CASE("a standing service is opened once, in a group of its own, by the voters that are fit") {
  DirectoryDriver service(3);
  service.seen(2, Life::down);
  service.events.clear();
  const auto lobby = open(service, "lobby");
  CHECK(lobby.service == ServiceKind::lobby);
  CHECK(lobby.genesis == uids({1, 3}));
  REQUIRE(service.events.size() == 1);
  CHECK(std::get<StandingChanged>(service.events[0]).standing.group == lobby.group);
  service.events.clear();
  CHECK(open(service, "lobby").group == lobby.group);
  CHECK(service.events.empty());
  CHECK(open(service, "likes").group > lobby.group);
  CHECK(service.machine.standing_of(lobby.group)->name == "lobby");
  CHECK(service.machine.standing_of(kDirectoryGroup) == nullptr);
  CHECK(service.ask<Standing>(AskStanding{}).groups.size() == 2);
}

TEST_CASE("at most seven nodes found a standing service, the first that joined") {
  DirectoryDriver service(9);
  CHECK(open(service, "lobby").genesis == uids({1, 2, 3, 4, 5, 6, 7}));
}

TEST_CASE("an unknown standing service, or one that no node could serve, is refused") {
  DirectoryDriver service;
  CHECK(service.refusal(OpenStanding{"lobbies"}) == Refusal::unknown_service);
  CHECK(service.refusal(OpenStanding{"lobby"}) == Refusal::no_free_node);
  service.expect<Done>(node_record(1));
  service.session = SessionId{7};  // a client may open it
  CHECK(open(service, "lobby").genesis == uids({1}));
}

TEST_CASE("no item takes the name of a group that the cluster has") {
  DirectoryDriver service(1);
  for (const std::string id : {"directory", "lobby", "likes"})
    CHECK(service.refusal(AddItem{id, "A lamp", "selma", eur(10000), eur(500)}) == Refusal::bad_id);
}

TEST_CASE("standing services are in the snapshot, and one that does not fit is no directory") {
  DirectoryDriver service(3);
  const auto lobby = open(service, "lobby");
  DirectoryDriver other;
  REQUIRE(other.machine.restore(service.machine.snapshot()).has_value());
  CHECK(other.shown() == service.shown());
  CHECK(other.machine.digest() == service.machine.digest());
  CHECK(other.machine.standing_of(lobby.group) != nullptr);
}

TEST_CASE("a cluster that is founded anew keeps the standing services that it has, and opens the others again") {
  DirectoryDriver service(3);
  const auto lobby = open(service, "lobby");
  const auto likes = open(service, "likes");
  service.machine.found_anew(Uid{9}, {lobby.group});
  CHECK(service.machine.standing_of(lobby.group)->genesis == uids({9}));
  CHECK(service.machine.standing_of(lobby.group)->restored);
  CHECK(service.machine.standing_of(likes.group) == nullptr);
  service.expect<Done>(node_record(9));
  CHECK(open(service, "likes").group > likes.group);
}

}  // namespace
}  // namespace gavel::standing_test
