// What a node's tap tells of the client lane: enough to tell one request from another.
#include <catch2/catch.hpp>

#include "node/process/network/tap_identity.hpp"

namespace gavel::node {
namespace {

wire::TappedClient told_of(wire::CallKind kind) {
  wire::Call call;
  call.id = 7;
  call.group = GroupId{9};
  call.kind = kind;
  call.session = SessionId{21};
  call.number = RequestNumber{3};
  wire::TappedClient out;
  note_identity(call, out);
  return out;
}

}  // namespace

TEST_CASE("the tap tells session and number of a command") {
  const auto told = told_of(wire::CallKind::command);
  CHECK(told.id == 7);
  CHECK(told.group == GroupId{9});
  CHECK(told.session == SessionId{21});
  CHECK(told.number == RequestNumber{3});
}

TEST_CASE("the tap takes no other call for a command, though it names a session and a number") {
  for (const auto kind : {wire::CallKind::open, wire::CallKind::query, wire::CallKind::local, wire::CallKind::mark}) {
    const auto told = told_of(kind);
    CHECK(told.id == 7);
    CHECK(told.group == GroupId{9});
    CHECK_FALSE(told.session);
    CHECK_FALSE(told.number);
  }
}

TEST_CASE("the tap tells why a service refused a command, and nothing else of the reply") {
  const auto told_of_reply = [](const Bytes& body, wire::AnswerStatus status = wire::AnswerStatus::ok) {
    wire::Answer answer;
    answer.status = status;
    answer.body = body;
    wire::TappedClient out;
    note_identity(answer, out);
    return out.refusal;
  };
  auction::BidReply bid;
  bid.leader = "ann";
  bid.message = "a secret";
  CHECK(told_of_reply(wire::encode_any(auction::Reply{bid})).empty());
  bid.verdict = auction::Verdict::too_low;
  CHECK(told_of_reply(wire::encode_any(auction::Reply{bid})) == "too low");
  CHECK(told_of_reply(wire::encode_any(auction::Reply{bid}), wire::AnswerStatus::busy).empty());
  CHECK(told_of_reply(wire::encode_any(directory::Reply{
            directory::Refused{directory::Refusal::conflict, "a secret"}})) == words_for(directory::Refusal::conflict));
  CHECK(told_of_reply(wire::encode_any(chat::Reply{chat::Refused{"a secret"}})) == "not understood");
  CHECK(told_of_reply("").empty());
  CHECK(told_of_reply("no message at all").empty());
}

}  // namespace gavel::node
