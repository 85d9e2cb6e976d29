#include <catch2/catch.hpp>

#include "common/base/nearest.hpp"
#include "tests/unit/tools/sniffer/sniffer_frames.hpp"
#include "tools/sniffer/message/filter.hpp"
#include "tools/sniffer/message/open_calls.hpp"

namespace gavel::sniffer {
namespace {

using namespace testing;

bool passes(const std::vector<std::string>& terms, const Seen& message, const Names& names = usual_names()) {
  auto filter = Filter::parse(terms);
  REQUIRE(filter);
  return filter->passes(message, names);
}

std::string refusal_of(const std::string& term) {
  const auto filter = Filter::parse({term});
  REQUIRE_FALSE(filter);
  return filter.error().message;
}

const Seen kOrder = seen(on_lane('o', kN1, kLot, order_after(9, 3)));  // slots 10 to 12
const Seen kAck = seen(on_lane('a', kN2, kLot, ack_of(17)));
const Seen kFetch = seen(unicast(kN2, kN3, kDirectoryGroup, wire::Fetch{wire::Term{3, kN1}, Slot{9}, false}));

Seen call_of(std::uint64_t client, bool incoming) {
  wire::TappedClient call;
  call.client = ClientId{client};
  call.incoming = incoming;
  call.group = kLot;
  call.kind = incoming ? wire::Call::kKind : wire::Answer::kKind;
  return seen(tap(kN1, call));
}

}  // namespace

TEST_CASE("without terms everything passes but the tap's own marks") {
  CHECK(passes({}, kOrder));
  CHECK(passes({}, kFetch));
  CHECK_FALSE(passes({}, seen(tap(kN1, wire::TapMark{1}))));
  CHECK_FALSE(passes({"node=n1"}, seen(tap(kN1, wire::TapMark{1}))));
  CHECK_FALSE(passes({"lane!=beat"}, seen(tap(kN1, wire::TapMark{1}))));
  CHECK(passes({"lane=tap"}, seen(tap(kN1, wire::TapMark{1}))));
  CHECK(passes({"type=tapmark"}, seen(tap(kN1, wire::TapMark{1}))));
}

TEST_CASE("a lane is chosen or left out, and several are any of them") {
  CHECK(passes({"lane=order"}, kOrder));
  CHECK_FALSE(passes({"lane=order"}, kAck));
  CHECK(passes({"lane=order,ack"}, kAck));
  CHECK_FALSE(passes({"lane!=order,ack"}, kAck));
  CHECK(passes({"lane!=order,ack"}, kFetch));
}

TEST_CASE("all terms must hold") {
  CHECK(passes({"lane=ack", "node=n2"}, kAck));
  CHECK_FALSE(passes({"lane=ack", "node=n1"}, kAck));
  CHECK_FALSE(passes({"lane=ack", "lane=order"}, kAck));
}

TEST_CASE("a default name also matches without its prefix, as a narrow screen shows it") {
  Names names;
  names.learn_node(kN2, "node-43ec87");
  CHECK(passes({"node=43ec87"}, kAck, names));
  CHECK(passes({"node=node-43ec87"}, kAck, names));
  CHECK_FALSE(passes({"node=43ec88"}, kAck, names));
}

TEST_CASE("a node is at either end, or at one of them") {
  CHECK(passes({"node=n2"}, kFetch));
  CHECK(passes({"node=n3"}, kFetch));
  CHECK_FALSE(passes({"node=n1"}, kFetch));
  CHECK(passes({"from=n2"}, kFetch));
  CHECK_FALSE(passes({"from=n3"}, kFetch));
  CHECK(passes({"to=n3"}, kFetch));
  CHECK_FALSE(passes({"to=n2"}, kFetch));
  CHECK_FALSE(passes({"node!=n3"}, kFetch));
  CHECK(passes({"node!=n3"}, kAck));
  CHECK(passes({"from=22"}, kFetch));  // by its uid
}

TEST_CASE("on the client lane the gateway is spoken to or speaks") {
  CHECK(passes({"to=n1"}, call_of(5, true)));
  CHECK_FALSE(passes({"from=n1"}, call_of(5, true)));
  CHECK(passes({"from=n1"}, call_of(5, false)));
  CHECK(passes({"node=n1"}, call_of(5, true)));
}

TEST_CASE("a group is named by its auction, by number, or as the directory") {
  CHECK(passes({"auction=lot-7"}, kAck));
  CHECK(passes({"group=lot-7"}, kAck));
  CHECK(passes({"group=7"}, kAck));
  CHECK_FALSE(passes({"group=7"}, kFetch));
  CHECK(passes({"group=directory"}, kFetch));
  CHECK(passes({"group=directory,lot-7"}, kAck));
  CHECK_FALSE(passes({"group!=directory"}, kFetch));
}

TEST_CASE("a response belongs to the group of the call with its node, client and ID") {
  OpenCalls calls;
  const auto paired = [&calls](Uid node, std::uint64_t client, std::uint64_t id, GroupId group = {}) {
    Seen message = call_of(client, static_cast<bool>(group));
    auto& frame = std::get<wire::TappedClient>(message.body);
    message.from = node;
    message.group = frame.group = group;
    frame.id = id;
    calls.pair(message);
    return message;
  };
  paired(kN1, 5, 1, kLot);
  for (const Seen& other : {paired(kN2, 5, 1), paired(kN1, 6, 1), paired(kN1, 5, 2)}) CHECK_FALSE(other.group);
  const Seen response = paired(kN1, 5, 1);
  CHECK(passes({"auction=lot-7", "sale=lot-7", "group=7"}, response));
  CHECK_FALSE(passes({"type=Call or to=n1"}, response));

  Seen call = paired(kN1, 5, 1, kLot);
  for (auto& id = std::get<wire::TappedClient>(call.body).id; id++ <= 2 * OpenCalls::kGeneration;) calls.pair(call);
  CHECK_FALSE(paired(kN1, 5, 1).group);
  CHECK(paired(kN1, 5, OpenCalls::kGeneration + 1).group == kLot);
}

TEST_CASE("a name that becomes known later matches from then on") {
  auto filter = Filter::parse({"auction=lot-9"});
  REQUIRE(filter);
  Names names;
  Seen later = kAck;
  later.group = GroupId{12};
  CHECK_FALSE(filter->passes(later, names));
  CHECK(filter->unknown(names) == std::vector<std::string>{"lot-9"});
  names.learn_group(GroupId{12}, "lot-9");
  CHECK(filter->passes(later, names));
  CHECK(filter->unknown(names).empty());
}

TEST_CASE("types are named in any case, or by number") {
  CHECK(passes({"type=Order"}, kOrder));
  CHECK(passes({"type=order"}, kOrder));
  CHECK(passes({"type=2"}, kOrder));
  CHECK(passes({"type=99"}, [] {
    Seen unknown = kOrder;
    unknown.kind = 99;
    return unknown;
  }()));
  CHECK_FALSE(passes({"type=ack,beat"}, kOrder));
  CHECK(passes({"type!=ack,beat"}, kOrder));
}

TEST_CASE("slots are one, or a range with or without ends, and what overlaps passes") {
  CHECK(passes({"slot=12"}, kOrder));
  CHECK_FALSE(passes({"slot=13"}, kOrder));
  CHECK(passes({"slot=12..40"}, kOrder));
  CHECK(passes({"slot=..10"}, kOrder));
  CHECK_FALSE(passes({"slot=..9"}, kOrder));
  CHECK(passes({"slot=11.."}, kOrder));
  CHECK_FALSE(passes({"slot=13.."}, kOrder));
  CHECK(passes({"slot=1,17"}, kAck));
  CHECK_FALSE(passes({"slot!=10..12"}, kOrder));
  const Seen without = seen(unicast(kN1, kN2, kLot, wire::TokenAck{1}));
  CHECK_FALSE(passes({"slot=1.."}, without));
  CHECK(passes({"slot!=1.."}, without));
}

TEST_CASE("a message is named by its number, or by a range of them") {
  Seen message = kAck;
  message.number = 4711;
  CHECK(passes({"number=4711"}, message));
  CHECK(passes({"number=1,4700..4711"}, message));
  CHECK(passes({"number=4711.."}, message));
  CHECK_FALSE(passes({"number=..4710"}, message));
  CHECK_FALSE(passes({"number!=4711"}, message));
}

TEST_CASE("a time is of any day or of one, and what is left out at its end stands for all of it") {
  Seen message = kAck;
  message.at = WallTime{1'763'741'285'250'000};  // 2025-11-21T16:08:05.25Z
  for (const auto* yes :
       {"16", "16:08", "16:08:05", "16:08:05.2", "16:08:05.250000", "16:08..16:09", "..16:08", "16:08:05.25..",
        "23:00..17:00", "2025-11-21", "2025-11-21T16:08Z", "2025-11-21T16:00Z..2025-11-22"}) {
    CAPTURE(yes);
    CHECK(passes({std::string("time=") + yes}, message));
  }
  for (const auto* no : {"17", "16:07", "16:08:06", "16:08:05.24", "..16:07", "16:08:05.3..", "23:00..16:00",
                         "2025-11-22", "2025-11-21T16:09Z.."}) {
    CAPTURE(no);
    CHECK_FALSE(passes({std::string("time=") + no}, message));
  }
  for (const auto* wrong : {"time=soon", "time=25:00", "time=16:8", "time=..", "time=16:08..2025-11-21",
                            "time=2025-02-30", "time=2025-11-22..2025-11-21", "time=16:08:05.1234567"}) {
    CAPTURE(wrong);
    CHECK_FALSE(Filter::parse({wrong}));
  }
}

TEST_CASE("terms are joined by or, and, not and parentheses, typed as words or quoted as one") {
  CHECK(passes({"lane=order", "or", "lane=ack"}, kAck));
  CHECK(passes({"lane=order or lane=ack"}, kAck));
  CHECK_FALSE(passes({"lane=order", "and", "lane=ack"}, kAck));
  CHECK_FALSE(passes({"lane=order lane=ack"}, kAck));
  CHECK(passes({"not", "lane=order"}, kAck));
  CHECK_FALSE(passes({"not (lane=order or lane=ack)"}, kAck));
  // `and`, written or not, binds more closely.
  CHECK(passes({"lane=ack", "or", "lane=order", "node=n9"}, kAck));
  CHECK_FALSE(passes({"(lane=ack or lane=order) node=n9"}, kAck));
  CHECK_FALSE(passes({"(", "lane=ack", "or", "lane=order", ")", "and", "node=n9"}, kAck));
  CHECK(passes({"((lane=ack))"}, kAck));
  // What is quoted as one belongs together.
  CHECK_FALSE(passes({"lane=ack or lane=order", "node=n9"}, kAck));
  CHECK_FALSE(passes({"node=n9", "lane=order or lane=ack"}, kAck));
  CHECK(passes({"lane=order", "or", "lane=ack node=n2"}, kAck));
  CHECK(passes({"(lane=order", "or", "lane=ack)"}, kAck));
}

TEST_CASE("a name with a space or with parentheses in it is one name") {
  Names names;
  names.learn_node(kN2, "n 2 (old)");
  CHECK(passes({"node=n 2 (old)"}, kAck, names));
}

TEST_CASE("what is wrong between terms is named") {
  CHECK_THAT(refusal_of("lane=ack or"), Catch::Contains("missing after 'or'"));
  CHECK_THAT(refusal_of("or lane=ack"), Catch::Contains("missing at the beginning"));
  CHECK_THAT(refusal_of("(lane=ack"), Catch::Contains("missing ')'"));
  CHECK_THAT(refusal_of("lane=ack )"), Catch::Contains("unmatched ')'"));
  CHECK_THAT(refusal_of("( )"), Catch::Contains("missing after '('"));
  CHECK_THAT(refusal_of("lane=ack or ordr"), Catch::Contains("invalid filter 'ordr'"));
  std::string nested(500, '(');
  nested += "lane=ack";
  CHECK_THAT(refusal_of(nested), Catch::Contains("levels deep"));
}

TEST_CASE("a client is named by the first digits of its id") {
  CHECK(passes({"client=00000000c0ffee00"}, call_of(0xc0ffee00, true)));
  CHECK(passes({"client=abcdef01"}, call_of(0xabcdef0123456789, true)));
  CHECK_FALSE(passes({"client=abcdef02"}, call_of(0xabcdef0123456789, true)));
  CHECK_FALSE(passes({"client=0000"}, kAck));
  CHECK(passes({"client!=abcd"}, kAck));
}

TEST_CASE("what is wrong with a term is named, with what would be right") {
  CHECK_THAT(refusal_of("order"), Catch::Contains("KEY=VALUE"));
  CHECK_THAT(refusal_of("=order"), Catch::Contains("KEY=VALUE"));
  CHECK_THAT(refusal_of("nod=n1"), Catch::Contains("did you mean node?"));
  CHECK_THAT(refusal_of("colour=red"), Catch::Contains("auction"));
  CHECK_THAT(refusal_of("lane=ordr"), Catch::Contains("did you mean order?") && Catch::Contains("unicast"));
  CHECK_THAT(refusal_of("type=Tokn"), Catch::Contains("did you mean Token?"));
  CHECK_THAT(refusal_of("slot=ten"), Catch::Contains("10..20"));
  CHECK_THAT(refusal_of("slot=20..10"), Catch::Contains("10..20"));
  CHECK_THAT(refusal_of("slot=.."), Catch::Contains("10..20"));
  CHECK_THAT(refusal_of("slot=-3"), Catch::Contains("slot"));
  CHECK_THAT(refusal_of("client=xyz"), Catch::Contains("hexadecimal"));
  CHECK_THAT(refusal_of("client=abc"), Catch::Contains("4 to 16"));
  CHECK_THAT(refusal_of("lane="), Catch::Contains("value is missing"));
  CHECK_THAT(refusal_of("lane=order,"), Catch::Contains("value is missing"));
  CHECK_THAT(refusal_of("la\x1bne=x"), !Catch::Contains("\x1b"));
}

TEST_CASE("a slip is recognised, and a word that is nothing like the others is not") {
  CHECK(nearest("beet", {"batch", "beat"}) == "beat");
  CHECK(nearest("ORDER", {"order"}) == "order");
  CHECK(nearest("zebra", {"batch", "beat"}).empty());
  CHECK(nearest("", {"beat"}).empty());
}

}  // namespace gavel::sniffer
