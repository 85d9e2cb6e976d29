// Replies are hashed into replica digests, so a service words them as 1.0.0 did until its group reaches level 3.
#include <limits>

#include "common/text/wording.hpp"
#include "tests/unit/node/directory/services_directory.hpp"
#include "tests/unit/node/rooms/services_talk.hpp"

namespace gavel {
namespace {

void check_wording(Level level, const std::string& found, const char* released, const char* current) {
  CHECK(found == (level < 3 ? released : current));
}

}  // namespace

TEST_CASE("the released wording applies only within a scope below level 3, and scopes nest") {
  CHECK(worded("old", "new") == "new");
  {
    const WordingScope outer(2);
    CHECK(worded("old", "new") == "old");
    {
      const WordingScope inner(3);
      CHECK(worded("old", "new") == "new");
    }
    CHECK(worded("old", "new") == "old");
  }
  CHECK(worded("old", "new") == "new");
}

TEST_CASE("placeholders take any order and any integer, and an argument is never read as a template") {
  CHECK(worded("", "{2} {1}{1} {0}", {std::numeric_limits<std::uint64_t>::max(), "{0}", -7, "unused"}) ==
        "-7 {0}{0} 18446744073709551615");
}

TEST_CASE("a room replies in the words of the group's level, and answers queries in the new words") {
  Talk<RoomsPlay> lobby;
  const Level level = lobby.level = GENERATE(1U, 2U, 3U);
  check_wording(level, lobby.say("ada", "hi").message, "'ada' is not in lobby; enter it first",
                "'ada' is not in lobby; join the room first");
  check_wording(level, lobby.enter("auctioneer").message,
                "'auctioneer' is no name here: the auctioneer is nobody in a room",
                "the name 'auctioneer' is reserved for the auctioneer; choose another name");
  lobby.enter("ada");
  check_wording(level, lobby.appoint("ada", "bob").message, "nobody in lobby is called 'bob'",
                "'bob' is not in lobby; check the name in the list of members");
  lobby.enter("bob");
  lobby.appoint("ada", "ada");
  check_wording(level, lobby.mute("bob", "ada", std::chrono::minutes(5)).message, "bob does not moderate lobby",
                "bob is not a moderator of lobby; ask a moderator to do this");
  lobby.mute("ada", "bob", std::chrono::minutes(5));
  lobby.pass(std::chrono::milliseconds(56));
  check_wording(level, lobby.say("bob", "hi").message, "bob is muted in lobby for another 299944 ms",
                "bob is muted in lobby; try again in 5 min");
  check_wording(level, lobby.set_rules("ada", {}).message,
                "the rules of lobby: texts of at most 500 bytes, 5 in a row and then one in 1 s; 200 lines are kept; "
                "who is silent for 90 s has left",
                "the rules of lobby: messages of at most 500 bytes, 5 in a row and then one every 1 s; the history "
                "keeps 200 lines; a disconnected member is removed after 90 s");
  lobby.appoint("ada", "ada", false);
  check_wording(level, lobby.lines().back().text, "takes moderating from ada", "removes ada as a moderator");
  lobby.room = "@none";
  const char* const unknown = "room '@none' does not exist; use lobby, or a private room whose name begins with @";
  check_wording(level, lobby.enter("ada").message,
                "there is no room '@none' here; there is lobby, and private rooms begin with @", unknown);
  CHECK(lobby.ask<chat::NoRoom>(chat::AskRoom{"@none", speaker("ada"), 1}).message == unknown);
}

TEST_CASE("an auction and its room reply and announce in the words of the group's level") {
  Talk<FloorPlay> floor;
  const Level level = floor.level = GENERATE(2U, 3U);
  check_wording(level, floor.expect<auction::Presence>(auction::Join{"ada"}).message, "ada takes part",
                "ada has joined");
  check_wording(level, floor.expect<auction::Presence>(auction::Leave{"bob"}).message, "'bob' did not take part",
                "'bob' is not a participant");
  check_wording(level, floor.enter("ada").message, "there is no room 'lobby' here, only the auction's own, lot-7",
                "room 'lobby' does not exist in this auction; use the auction's room, lot-7");
  floor.now = at_seconds(190);
  floor.view({Uid{1}, {Uid{1}}, std::chrono::seconds(20)});
  check_wording(level, floor.lines().back().text, "nobody could bid for 20 s: the end is put off by 45 s",
                "bidding was unavailable for 20 s, so the closing time is extended by 45 s");
}

TEST_CASE("likes are refused in the words of the group's level") {
  Driver<LikesPlay> service;
  service.level = GENERATE(1U, 2U, 3U);
  check_wording(service.level, service.expect<likes::Liked>(likes::Like{"lot-7", 0}).message,
                "0 likes at once are not taken, 1 to 1000000 are",
                "cannot add 0 likes in one request; send 1 to 1000000");
  const auto malformed = std::get<likes::Refused>(wire::decode_any<likes::Reply>(service.bytes("?")).value());
  CHECK(malformed.message.starts_with(service.level < 3 ? "not a command of the likes: " : "invalid likes command: "));
}

TEST_CASE("the metadata group replies in the words of its level") {
  DirectoryDriver service;
  const Level level = service.level = GENERATE(1U, 2U, 3U);
  const auto refusal = [&](const directory::Command& command) {
    return service.expect<directory::Refused>(command).message;
  };
  for (std::uint64_t uid = 1; uid <= 3; ++uid) service.apply(node_record(uid));
  service.add("lamp");
  check_wording(level, refusal(directory::AddItem{"lamp", "A lamp", "selma", eur(1), eur(1)}),
                "there is an item lamp already", "item lamp already exists; choose another ID");
  check_wording(level, refusal(directory::StartAuction{"lamp", {}, at_seconds(1), "olga"}),
                "an auction of an end that is past: from 0.100 s to 31536000.000 s is right",
                "invalid auction duration (its end is in the past); it must be between 0.100 s and 365 days");
  check_wording(level, service.start("lamp").safety, "3 nodes: one failure is survived without a pause",
                "3 nodes: the auction tolerates one node failure");
  // The cluster scripts look for "free slot".
  check_wording(level, refusal(directory::StartAuction{service.add(), std::chrono::hours(1), {}, "olga"}),
                "no living node has a free slot for an auction; wait until one ends, or add a node",
                "cannot start the auction: no running node has a free slot; wait until an auction ends, or add a node");
  check_wording(level, refusal(directory::RemoveNode{Uid{1}, false}),
                "node node-1 is up: drain it, stop it, and remove it when it is down",
                "cannot remove node node-1: it is still up; drain it, stop it, and try again when it is down");
}

}  // namespace gavel
