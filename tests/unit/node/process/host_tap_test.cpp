// What a node's tap tells of the client lane: enough to tell one request from another.
#include <catch2/catch.hpp>

#include "common/wire/envelope.hpp"
#include "common/wire/family.hpp"
#include "node/gateway/malformed.hpp"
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

TEST_CASE("the tap names the kind of an event, and nothing of its body or topic") {
  auction::NewHighest event;
  event.bid.bidder = "hidden";
  wire::TappedClient out;
  note_identity(wire::Pushed{GroupId{9}, Slot{4}, 1, wire::encode_any(auction::Event{event}), "hidden"}, out);
  CHECK(out.request == auction::NewHighest::kKind);
  CHECK_FALSE(wire::encode(out).contains("hidden"));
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
  CHECK(told_of_reply(wire::encode_any(chat::Reply{chat::Refused{"a secret"}})) == "malformed");
  CHECK(told_of_reply("").empty());
  CHECK(told_of_reply("no message at all").empty());
}

TEST_CASE("the explanation of a malformed call names the field, and never a value") {
  using namespace std::string_literals;
  const auto explained = [](const Bytes& body, wire::CallKind kind = wire::CallKind::command) {
    return gateway::explain_malformed_call(
        {.group = {}, .kind = kind, .session = SessionId{1}, .number = RequestNumber{1}, .body = body});
  };
  const Bytes bid = "\x92\xcc\x98\x92\xc4\x01z";
  CHECK(explained(bid + "\x92\x4d\xc4\x03" + "EUR").empty());
  CHECK(explained(bid + "\x92\x4d\xc4\x03" + "EUR", wire::CallKind::query) ==
        "malformed: Call.kind: 2 (command) expected");
  CHECK(explained(bid + "\x4d") == "malformed: Bid.amount: an amount expected");
  CHECK(explained(bid + "\x92\x4d\xc4\x03XQZ") == "malformed: Bid.amount: a known currency expected");
  CHECK(explained(bid + "\x92\xca\x42\x9a\0\0\xc4\x03"s + "EUR") ==
        "malformed: Bid.amount: whole minor units expected");
  CHECK(explained("\x92\xcc\x98\x81\x01\x4d") == "malformed: Bid: an array of 2 fields expected");
  CHECK(explained("\x92\xcc\x98\xdd\xff\xff\xff\xff") == "malformed: Call.body: msgpack expected");
  CHECK(explained("\x92\xcd\x01\xf7\x91\xc4\x01z") == "malformed: sale.Bid: missing field bidder");
  CHECK(explained("\x4d") == "malformed: Call.body: [kind, fields] expected");
}

TEST_CASE("an empty query is a health check only from Gavel's own probes") {
  wire::Call call{.group = {}, .kind = wire::CallKind::query, .session = {1}, .number = {1}, .body = {}};
  CHECK(is_health_check(call, "gavel-health"));
  CHECK(is_health_check(call, "gavel-web-3f2a"));
  CHECK_FALSE(is_health_check(call, "bot-3f2a"));
  CHECK_FALSE(is_health_check(call, ""));
  CHECK(gateway::explain_malformed_call(call) == "malformed: Call.body: msgpack expected");
  call.kind = wire::CallKind::command;
  CHECK_FALSE(is_health_check(call, "gavel-health"));
}

TEST_CASE("the explanation of a request to the wrong group names its kind and the group") {
  const auto explained = [](std::uint64_t kind, const Bytes& reply) {
    return gateway::explain_wrong_group(kind, GroupId{12}, reply);
  };
  const Bytes of_auction = wire::encode_as<auction::Reply>(auction::Refused{"a secret"});
  const Bytes of_sale = wire::encode_as<sale::Reply>(sale::Refused{"a secret", "malformed"});
  CHECK(explained(sale::Bid::kKind, of_auction) == "malformed: Bid (503) is for a sale, not for group 12");
  CHECK(explained(auction::Bid::kKind, of_sale) == "malformed: Bid (152) is for an auction, not for group 12");
  CHECK(explained(auction::Bid::kKind, of_auction).empty());
  CHECK(explained(auction::Bid::kKind, wire::encode_as<sale::Reply>(sale::Refused{"", "a_code"})).empty());
  CHECK(explained(0, of_auction).empty());
}

TEST_CASE("every corruption of a frame that the gateway refuses has an explanation") {
  const Bytes valid = wire::seal({.cluster = "lab", .group = {}, .from = {}, .incarnation = {}},
                                 wire::Call{.id = 7, .group = GroupId{9}, .session = {}, .number = {}, .body = "body"});
  std::size_t refused = 0;
  for (std::size_t at = 0; at < valid.size(); ++at)
    for (int byte = 0; byte < 256; ++byte) {
      Bytes frame = valid;
      frame[at] = static_cast<char>(byte);
      if (const auto opened = wire::open(frame, "lab"); opened && opened->body<wire::FromClient>()) continue;
      ++refused;
      const std::string why = gateway::explain_malformed_frame(frame, "lab");
      if (!why.starts_with("malformed: ") || why.ends_with("too many values")) FAIL(at << " " << byte << " " << why);
    }
  CHECK(refused > 1000);
}

TEST_CASE("the tap shows the refusals of commands to five services, and no others") {
  sale::BidReply outbid;
  outbid.verdict = sale::Verdict::outbid;
  CHECK(refusal_in(wire::encode_as<sale::Reply>(outbid)).empty());
  sale::Done unknown_lot;
  unknown_lot.verdict = sale::Verdict::unknown_lot;
  CHECK(refusal_in(wire::encode_as<sale::Reply>(unknown_lot)) == words_for(sale::Verdict::unknown_lot));
  CHECK(refusal_in(wire::encode_as<sale::Reply>(sale::Refused{"a secret", "a_code"})) == "a_code");
  CHECK(refusal_in(wire::encode_as<likes::Reply>(likes::Liked{likes::Verdict::bad_count, 0, "a secret"})) ==
        words_for(likes::Verdict::bad_count));
  CHECK(refusal_in(wire::encode_as<auction::Reply>(auction::CloseReply{})).empty());
  CHECK(refusal_in(wire::encode_as<chat::Answer>(chat::NoRoom{})).empty());

  customers::Refused wrong_password;
  wrong_password.refusal = shop::Refusal::wrong_password;
  const Bytes refused = wire::encode_as<customers::Reply>(wrong_password);
  CHECK(wire::refusal_words_in(refused) == words_for(shop::Refusal::wrong_password));
  CHECK(refusal_in(refused).empty());
}

}  // namespace gavel::node
