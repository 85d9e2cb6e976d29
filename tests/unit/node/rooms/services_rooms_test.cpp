#include <catch2/catch.hpp>

#include "tests/unit/node/rooms/services_talk.hpp"

namespace gavel::rooms_test {
namespace {

using namespace chat;

struct RoomsDriver : Talk<RoomsPlay> {
  /// Opens the room, under the key of that letter.
  RoomReply open(const std::string& name, const std::string& by, char key = 'K') {
    return reply(OpenRoom{name, speaker(by), secret_of(key)});
  }
  RoomReply enter_room(const std::string& name, const std::string& who) { return reply(Enter{name, speaker(who)}); }
  RoomReply invite(const std::string& name, const std::string& by, const std::string& whom, bool invited = true) {
    return reply(Invite{name, speaker(by), whom, invited});
  }
  std::vector<std::string> rooms_of(const std::string& who) const {
    std::vector<std::string> names;
    for (const auto& each : ask<Rooms>(AskRooms{speaker(who), {}}).rooms) names.push_back(each.room);
    return names;
  }
  bool may_read(const std::string& name, const std::string& who) const {
    const auto answer =
        wire::decode_any<Answer>(machine.query(wire::encode_any(Question{AskRoom{name, speaker(who), 9}})));
    return std::holds_alternative<RoomState>(answer.value());
  }
};

/// A key of its own for each number.
Secret key_of(std::size_t i) {
  Secret key = secret_of('K');
  key.bytes.replace(0, 6, std::to_string(100'000 + i));
  return key;
}

using Names = std::vector<std::string>;

}  // namespace

TEST_CASE("the lobby is always there, and open to everybody") {
  RoomsDriver service;
  CHECK(service.rooms_of("ada") == Names{"lobby"});
  CHECK(service.may_read("lobby", "ada"));
  CHECK(service.enter("ada").verdict == Verdict::done);
  CHECK(service.invite("lobby", "ada", "bob").verdict == Verdict::bad_room);
}

TEST_CASE("whoever opens a private room is in it and moderates it") {
  RoomsDriver service;
  const auto opened = service.open("@friends", "ada");
  CHECK(opened.verdict == Verdict::done);
  CHECK(opened.number == 1);
  CHECK(opened.present == 1);
  CHECK(opened.topic == "room:" + Bytes(kSecretBytes, 'K'));
  CHECK(service.topics == std::vector<Bytes>{opened.topic});
  CHECK(service.line().kind == LineKind::entered);
  const auto state = service.ask<RoomState>(AskRoom{"@friends", speaker("ada"), 9});
  REQUIRE(state.members.size() == 1);
  CHECK(state.members[0].moderator);
}

TEST_CASE("a private room has a name of its own, an item's id after the mark, and a key of its own") {
  RoomsDriver service;
  for (const char* name : {"", "@", "friends", "@Friends", "@my friends", "@-", "@a--b", "lobby"})
    CHECK(service.open(name, "ada").verdict == Verdict::bad_room);
  CHECK(service.open("@" + std::string(33, 'x'), "ada").verdict == Verdict::bad_room);
  CHECK(service.reply(OpenRoom{"@friends", speaker("ada"), {"short"}}).verdict == Verdict::bad_secret);
  CHECK(service.reply(OpenRoom{"@friends", {"ada", {"short"}}, secret_of('K')}).verdict == Verdict::bad_secret);
  CHECK(service.open("@friends", std::string(kAuctioneer)).verdict == Verdict::bad_name);
  CHECK(service.events.empty());
  CHECK(service.open("@friends", "ada", 'K').verdict == Verdict::done);
  CHECK(service.open("@friends", "bob", 'L').verdict == Verdict::room_taken);
  CHECK(service.open("@others", "bob", 'K').verdict == Verdict::bad_secret);
  CHECK(service.open("@" + std::string(32, 'x'), "bob", 'L').verdict == Verdict::done);
}

TEST_CASE("only who is invited enters a private room, and the invitation reaches whoever watches for that name") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.lines();
  const auto refused = service.enter_room("@friends", "bob");
  CHECK(refused.verdict == Verdict::not_invited);
  CHECK(refused.present == 0);
  CHECK(service.invite("@friends", "ada", "bob").number == 2);
  REQUIRE(service.events.size() == 2);
  CHECK(service.topics == std::vector<Bytes>{"room:" + Bytes(kSecretBytes, 'K'), "invited:bob"});
  CHECK(std::get<Said>(service.events[0]).line.text == "invites bob");
  CHECK(std::get<Invited>(service.events[1]).room == "@friends");
  CHECK(std::get<Invited>(service.events[1]).by == "ada");
  service.lines();
  CHECK(service.invite("@friends", "ada", "bob").number == 0);
  CHECK(service.events.empty());
  CHECK(service.enter_room("@friends", "bob").verdict == Verdict::done);
  CHECK(service.invite("@friends", "bob", "carl").verdict == Verdict::not_moderator);
  CHECK(service.invite("@friends", "ada", "a\nb").verdict == Verdict::bad_name);
}

TEST_CASE("an invitation that is withdrawn lets nobody in any more, and puts nobody out") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.invite("@friends", "ada", "bob");
  service.enter_room("@friends", "bob");
  service.invite("@friends", "ada", "bob", false);
  CHECK(service.reply(Say{"@friends", speaker("bob"), "hello"}).verdict == Verdict::done);
  service.reply(Leave{"@friends", speaker("bob")});
  CHECK(service.enter_room("@friends", "bob").verdict == Verdict::not_invited);
}

TEST_CASE("the founder comes in again without an invitation, and so does under another name who is in") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.invite("@friends", "ada", "bob");
  service.enter_room("@friends", "bob");
  CHECK(service.enter_room("@friends", "bert").verdict == Verdict::done);
  service.reply(Leave{"@friends", speaker("ada")});
  CHECK(service.enter_room("@friends", "ada").verdict == Verdict::done);
}

TEST_CASE("a private room is neither shown nor told to who is not in it, and listed to who is invited") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.invite("@friends", "ada", "bob");
  CHECK(service.rooms_of("carl") == Names{"lobby"});
  CHECK(service.rooms_of("bob") == Names{"@friends", "lobby"});
  CHECK(service.rooms_of("ada") == Names{"@friends", "lobby"});
  CHECK(service.ask<Rooms>(AskRooms{speaker("bob"), {}}).rooms[0].invited);
  CHECK_FALSE(service.ask<Rooms>(AskRooms{speaker("ada"), {}}).rooms[0].invited);
  CHECK(service.may_read("@friends", "ada"));
  CHECK_FALSE(service.may_read("@friends", "bob"));
  const auto impostor = service.ask<NoRoom>(AskRoom{"@friends", {"ada", secret_of('x')}, 9});
  CHECK(impostor.verdict == Verdict::not_present);
  const auto stranger = service.reply(Say{"@friends", {"ada", secret_of('x')}, "hello"});
  CHECK(stranger.verdict == Verdict::not_present);
  CHECK(stranger.present == 0);
  CHECK(stranger.topic.empty());
  CHECK(service.ask<NoRoom>(AskRoom{"@none", speaker("ada"), 9}).verdict == Verdict::unknown_room);
  CHECK(service.enter_room("@none", "ada").message ==
        "room '@none' does not exist; use lobby, or a private room whose name begins with @");
  CHECK(service.enter_room("", "ada").verdict == Verdict::unknown_room);
}

TEST_CASE("no secret stands in an event, a line or a message") {
  RoomsDriver service;
  std::vector<Bytes> said;
  const auto note = [&](const Command& command) {
    const auto reply = std::get<RoomReply>(service.apply(command));
    said.push_back(reply.message);
    said.push_back(reply.room);
  };
  const Speaker ada{"ada", {"sixteen letters!"}};
  for (int round = 0; round < 2; ++round) {
    note(OpenRoom{"@friends", ada, {"the key to it all"}});
    note(OpenRoom{"@friends", ada, {"the key to it al"}});
    note(Enter{"lobby", ada});
    note(Invite{"@friends", ada, "bob", true});
    note(Say{"lobby", {"ada", secret_of('x')}, "hello"});
    note(Mute{"@friends", ada, "ada", 1s});
    note(Appoint{"@friends", ada, "ada", false});
    note(SetRules{"@friends", ada, {}});
    note(Leave{"lobby", ada});
  }
  for (const auto& event : service.events) said.push_back(wire::encode_any(event));
  for (const auto& text : said) {
    CHECK(text.find("letters") == Bytes::npos);
    CHECK(text.find("the key") == Bytes::npos);
  }
}

TEST_CASE("lines of different rooms have numbers of their own, and topics of their own") {
  RoomsDriver service;
  service.open("@friends", "ada");
  CHECK(service.enter("ada").number == 1);
  CHECK(service.reply(Say{"@friends", speaker("ada"), "here"}).number == 2);
  CHECK(service.say("ada", "there").number == 2);
}

TEST_CASE("rooms are listed in pages") {
  RoomsDriver service;
  for (std::size_t i = 0; i < kPage + 10; ++i)
    REQUIRE(service.reply(OpenRoom{"@r" + std::to_string(1000 + i), speaker("ada"), key_of(i)}).verdict ==
            Verdict::done);
  service.reply(OpenRoom{"@q", speaker("bob"), key_of(9999)});
  const auto first = service.ask<Rooms>(AskRooms{speaker("ada"), {}});
  REQUIRE(first.rooms.size() == kPage);
  CHECK(first.next == "@r1256");
  const auto second = service.ask<Rooms>(AskRooms{speaker("ada"), *first.next});
  CHECK(second.rooms.size() == 11);
  CHECK(second.rooms.back().room == "lobby");
  CHECK_FALSE(second.next.has_value());
}

TEST_CASE("above the limit the private room goes that has been empty longest, never one with people in it") {
  RoomsDriver service;
  const auto name = [](std::size_t i) { return "@r" + std::to_string(i); };
  for (std::size_t i = 0; i < kMaxRooms; ++i) {
    service.events.clear();
    REQUIRE(service.reply(OpenRoom{name(i), speaker("ada"), key_of(i)}).verdict == Verdict::done);
  }
  CHECK(service.open("@one-more", "bob").verdict == Verdict::limit_exceeded);
  for (const std::size_t i : {7, 3, 5}) {
    service.pass(1s);
    service.reply(Leave{name(i), speaker("ada")});
  }
  service.pass(1s);
  CHECK(service.enter_room(name(7), "ada").verdict == Verdict::done);
  service.pass(1s);
  service.reply(Leave{name(7), speaker("ada")});
  const auto there = [&](std::size_t i) { return service.machine.rooms().contains(name(i)); };
  CHECK(service.open("@one-more", "bob", 'L').verdict == Verdict::done);
  CHECK_FALSE(there(3));
  CHECK(service.open("@two-more", "bob", 'M').verdict == Verdict::done);
  CHECK_FALSE(there(5));
  CHECK(there(7));
  CHECK(service.machine.rooms().size() == kMaxRooms + 1);
  CHECK(service.open("@three-more", "bob", 'N').verdict == Verdict::done);
  CHECK(service.open("@four-more", "bob", 'O').verdict == Verdict::limit_exceeded);
}

TEST_CASE("one sweep takes all whose lease is over, in whichever room, the room that was due first before the others") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.pass(1s);
  service.enter("bob");
  service.pass(1s);
  service.reply(Enter{"@friends", speaker("ada")});
  service.lines();
  CHECK(service.machine.next_deadline() == at_seconds(241));
  service.now = at_seconds(242);
  service.sweep();
  const auto gone = service.lines();
  REQUIRE(gone.size() == 2);
  CHECK(gone[0].who == "bob");
  CHECK(gone[1].who == "ada");
  CHECK_FALSE(service.machine.next_deadline().has_value());
}

TEST_CASE("a new leader and other servers are told in the lobby, and shown by every room") {
  RoomsDriver service;
  service.open("@friends", "ada");
  service.lines();
  service.view({Uid{3}, {Uid{1}, Uid{3}}});
  CHECK(service.topics == std::vector<Bytes>{"room:lobby"});
  const auto line = service.line();
  CHECK(line.kind == LineKind::serving);
  CHECK(line.node == Uid{3});
  CHECK(line.who.empty());
  CHECK(line.text.empty());
  service.view({Uid{3}, {Uid{1}, Uid{3}}});
  CHECK(service.events.empty());
  service.view({Uid{3}, {Uid{1}, Uid{2}, Uid{3}}});
  CHECK(service.line().node == Uid{3});
  for (const char* room : {"lobby", "@friends"}) {
    const auto state = service.ask<RoomState>(AskRoom{room, speaker("ada"), 0});
    CHECK(state.leader == Uid{3});
    CHECK(state.since == Slot{2});
    CHECK(state.serving == std::vector{Uid{1}, Uid{2}, Uid{3}});
  }
  CHECK(service.ask<RoomState>(AskRoom{"lobby", speaker("ada"), 9}).lines.empty());
}

TEST_CASE("rooms go on from their snapshot as if nothing had been") {
  RoomsDriver service;
  service.enter("ada");
  service.enter("bob");
  service.appoint("ada", "ada");
  service.mute("ada", "bob", 1h);
  for (int i = 0; i < 4; ++i) service.say("ada", "hello");
  service.open("@friends", "ada");
  service.invite("@friends", "ada", "carl");
  service.open("@empty", "bob", 'L');
  service.reply(Leave{"@empty", speaker("bob")});
  service.view({Uid{3}, {Uid{1}, Uid{3}}});
  RoomsDriver other;
  REQUIRE(other.machine.restore(service.machine.snapshot()).has_value());
  other.slot = service.slot;
  other.now = service.now;
  CHECK(other.shown() == service.shown());
  CHECK(other.machine.digest() == service.machine.digest());
  CHECK(other.machine.snapshot() == service.machine.snapshot());
  CHECK(other.machine.next_deadline() == service.machine.next_deadline());
  for (RoomsDriver* each : {&service, &other}) {
    CHECK(each->say("bob", "hello").verdict == Verdict::muted);
    CHECK(each->say("ada", "hello").verdict == Verdict::done);
    CHECK(each->say("ada", "hello").verdict == Verdict::too_fast);
    CHECK(each->enter_room("@friends", "carl").verdict == Verdict::done);
    each->pass(1h);
    each->sweep();
  }
  CHECK(other.machine.digest() == service.machine.digest());
  CHECK(other.machine.snapshot() == service.machine.snapshot());
}

TEST_CASE("a snapshot of rooms that is cut short, goes on, or breaks a rule is refused and changes nothing") {
  RoomsDriver service;
  service.enter("ada");
  service.say("ada", "hello");
  service.open("@friends", "ada");
  const Bytes good = service.machine.snapshot();
  RoomsDriver other;
  other.enter("bob");
  const Bytes before = other.machine.snapshot();
  for (std::size_t length = 0; length < good.size(); ++length)
    REQUIRE_FALSE(other.machine.restore(BytesView(good).substr(0, length)).has_value());
  CHECK_FALSE(other.machine.restore(good + "x").has_value());
  const auto without = [&](const std::string& found, const std::string& instead) {
    Bytes changed = good;
    for (std::size_t at = changed.find(found); at != Bytes::npos; at = changed.find(found, at + found.size()))
      changed.replace(at, found.size(), instead);
    return other.machine.restore(changed);
  };
  CHECK_FALSE(without("lobby", "hobby").has_value());
  CHECK_FALSE(without("@friends", "lfriends").has_value());
  CHECK_FALSE(without("ada", "a\na").has_value());
  CHECK_FALSE(without("hello", "he\nlo").has_value());
  CHECK(without("hello", "hullo").has_value());
  CHECK(other.machine.restore(before).has_value());
  CHECK(other.machine.snapshot() == before);
}

TEST_CASE("what is refused counts in the digest, and so do views") {
  RoomsDriver service;
  const auto before = service.machine.digest();
  const auto reply = wire::decode_any<Reply>(service.bytes("garbage"));
  CHECK(std::get<Refused>(reply.value()).message.starts_with("invalid chat command: "));
  const auto after = service.machine.digest();
  CHECK(after != before);
  service.say("ada", "I am not here");
  CHECK(service.machine.digest() != after);
  const auto then = service.machine.digest();
  service.view({Uid{3}, {Uid{3}}});
  CHECK(service.machine.digest() != then);
  const auto answer = wire::decode_any<Answer>(service.machine.query("garbage"));
  CHECK(std::get<Refused>(answer.value()).message.starts_with("invalid chat query: "));
}

TEST_CASE("there is no auctioneer beside the lobby") {
  RoomsDriver service;
  CHECK(service.reply(Call{}).verdict == Verdict::done);
  CHECK(service.events.empty());
}

}  // namespace gavel::rooms_test
