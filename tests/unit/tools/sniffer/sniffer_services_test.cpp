#include <catch2/catch.hpp>

#include "common/wire/kind_ranges.hpp"
#include "common/wire/passed_messages.hpp"
#include "common/wire/services/catalogue.hpp"
#include "tests/unit/tools/sniffer/sniffer_frames.hpp"
#include "tools/sniffer/capture/secrets.hpp"
#include "tools/sniffer/message/body_json.hpp"
#include "tools/sniffer/message/filter.hpp"
#include "tools/sniffer/message/public_fields.hpp"
#include "tools/sniffer/message/words.hpp"
#include "tools/sniffer/screen/message_text.hpp"

namespace gavel::sniffer {
namespace {

using namespace testing;

constexpr std::string_view kMarkedText = "marked-text";
constexpr std::uint64_t kMarkedNumber = 98765;

using FieldTest = bool (*)(const Schema& record, std::string_view field);

/// Recordings also keep lot numbers and purchase keys.
bool is_recorded(const Schema& record, std::string_view field) {
  const std::set<std::string_view> purchases{"products::Buy", "products::Pay", "shop::Purchase"};
  return is_public(record, field) || (field == "lot" && record.kind != 0) ||
         (field == "key" && purchases.contains(record.name()));
}

Bytes packed_number(std::uint64_t number) {
  Bytes bytes;
  wire::Writer(bytes).number(number);
  return bytes;
}

Capture as_recorded(Capture capture) {
  capture.payload = without_secrets(capture.payload).value_or(capture.payload);
  return capture;
}

/// Writes a value of this schema. Every private text, number and amount in it has a marked value.
void write_sample(const Schema& schema, bool is_private, wire::Writer& out, FieldTest is_open) {
  const std::uint64_t number = is_private ? kMarkedNumber : 1;
  if (schema.type == FieldType::boolean) return out.boolean(true);
  if (schema.type == FieldType::bytes) return out.bin(is_private ? kMarkedText : "open");
  if (schema.type == FieldType::money) return wire::put(out, Money{static_cast<std::int64_t>(number) * 100, {}});
  if (schema.type == FieldType::optional) return write_sample(*schema.parts[0], is_private, out, is_open);
  if (schema.type != FieldType::list && schema.type != FieldType::record) return out.number(number);
  out.array(schema.parts.size());
  for (std::size_t i = 0; i < schema.parts.size(); ++i)
    write_sample(*schema.parts[i],
                 is_private || (schema.type == FieldType::record && !is_open(schema, schema.field(i))), out, is_open);
}

Bytes sample_of(const Schema& schema, FieldTest is_open = is_public) {
  Bytes bytes;
  wire::Writer out(bytes);
  out.array(2);
  out.number(schema.kind);
  write_sample(schema, false, out, is_open);
  return bytes;
}

struct Catalogued {
  std::string_view family;
  std::uint64_t kind = 0;
};

struct ServiceMessages {
  template <class... Message>
  void operator()(std::string_view family, wire::Form form, std::type_identity<std::variant<Message...>> /*all*/) {
    for (const std::uint64_t kind : {Message::kKind...})
      if (form == wire::Form::service) all.push_back({family, kind});
  }
  ServiceMessages() { wire::for_each_family(*this); }

  std::vector<Catalogued> all;
};

Capture carrying(const Bytes& message, wire::RequestKind kind = wire::RequestKind::command) {
  const wire::RequestList list{{{kind, SessionId{12}, RequestNumber{3}, message}}};
  return on_lane('b', kN2, kLot, wire::Batch{{kN2, kLife, BatchNumber{4}}, share(wire::encode(list))});
}

Bytes purchase_by_ann() {
  return wire::encode_any(
      products::Command{products::Buy{{"ann", {"session-key"}}, "purchase-key", {{3, 2, {2500, {}}}}}});
}

Bytes maximum_bid_on(const std::string& lot) {
  return wire::encode_any(sale::Command{sale::Bid{lot, "ann", {777700, {}}, true}});
}

bool selects(const std::string& term, const Capture& capture) {
  Names names;
  names.learn_group(kLot, "spring");
  auto filter = Filter::parse({term});
  REQUIRE(filter);
  return filter->passes(seen(as_recorded(capture)), names);
}

}  // namespace

TEST_CASE("every message of every service is decoded, and none shows a field that is not listed as public") {
  const ServiceMessages messages;
  REQUIRE(messages.all.size() > 200);
  for (const auto& [family, kind] : messages.all) {
    CAPTURE(family, kind);
    const Schema* schema = schema_of_kind(kind);
    REQUIRE(schema != nullptr);
    const Seen batch = seen(carrying(sample_of(*schema)));
    const cli::Row body = body_as_json(batch, {});
    // A sale's Query is shown as the query that it wraps, and the sample wraps none.
    if (kind != sale::Query::kKind) CHECK(body["decoded"][0]["fields"].size() == schema->parts.size());
    CHECK_THAT(body.dump() + words_for(batch, {}) + cli::joined(field_lines(batch, {})),
               !Catch::Contains(std::string(kMarkedText)) && !Catch::Contains(std::to_string(kMarkedNumber)));
  }
}

TEST_CASE("no value that is planted in a private field of any request or reply reaches a recording") {
  const Bytes text(kMarkedText);
  for (const ServiceMessages messages; const auto& [family, kind] : messages.all) {
    const Schema& schema = *schema_of_kind(kind);
    CAPTURE(schema.name());
    const Bytes message = sample_of(schema, is_recorded);
    const wire::Batch batch = *seen(carrying(message)).as<wire::Batch>();
    wire::Entries entries;
    entries.entries.push_back({{}, {batch.payload}});
    wire::PassedCall call;
    call.call.body = message;
    wire::Answer answer;
    answer.body = message;
    answer.message = text;
    Bytes recorded;
    for (const Capture& capture :
         {carrying(message), carrying(wire::encode_any(sale::Question{sale::Query{message}})),
          unicast(kN1, kN2, kLot, wire::Repair{{batch}}), unicast(kN1, kN2, kLot, entries),
          unicast(kN1, kN2, {}, wire::PassedCalls{{call}}), unicast(kN1, kN2, {}, wire::PassedAnswers{kLife, {answer}}),
          unicast(kN1, kN2, {}, wire::ForwardedJob{kLot, 1, message}),
          unicast(kN1, kN2, {}, wire::ForwardedJobReply{kLife, 1, message})})
      recorded += as_recorded(capture).payload;
    for (const Bytes& planted : {text, packed_number(kMarkedNumber), packed_number(kMarkedNumber * 100)})
      CHECK(recorded.find(planted) == Bytes::npos);
    if (const auto service = wire::service_of_kind(kind);
        service != "people" && service != "ledger" && kind != sale::Bid::kKind)
      CHECK(words_for(seen(as_recorded(carrying(message))), {}) == words_for(seen(carrying(message)), {}));
  }
}

TEST_CASE("a recording has no text of a private room, an unknown request or a truncated one") {
  const Bytes whisper = wire::encode_any(chat::Command{chat::Say{"@friends", {"ann", {}}, "hidden text"}});
  for (const Bytes& message :
       {whisper, whisper.substr(0, whisper.find("text")), Bytes("\x92\xcd\xff\xff\x91\xc4\x06hidden")})
    CHECK(as_recorded(carrying(message)).payload.find("hidden") == Bytes::npos);
}

TEST_CASE("a recording has a bidder's own account name, but no name that staff have typed") {
  const sale::Bid entered{"3", "Ann Lee", {100, {}}, false, false, sale::Via::absentee};
  CHECK(words_for(seen(as_recorded(carrying(wire::encode_any(sale::Command{entered})))), {}) ==
        "bid for lot 3 by ******* (session 12 #3)");
  CHECK(words_for(seen(as_recorded(carrying(maximum_bid_on("3")))), {}) == "bid for lot 3 by ann (session 12 #3)");
}

TEST_CASE("filters accept the glossary's words") {
  wire::Beat beat;
  beat.last = Slot{17};
  for (const char* term : {"channel=beat", "channel=heartbeat", "channel!=ack", "index=10..20", "type=Heartbeat"}) {
    CAPTURE(term);
    CHECK(selects(term, on_lane('h', kN1, kLot, beat)));
    CHECK_FALSE(selects(term, on_lane('a', kN1, kLot, ack_of(3))));
  }
}

TEST_CASE("a request's row lists only fields that the request has") {
  for (const ServiceMessages messages; const auto& [family, kind] : messages.all) {
    const Schema& schema = *schema_of_kind(kind);
    const bool is_sent = family.ends_with("command") || family.ends_with("question") || family.ends_with("request");
    if (!is_sent || schema.parts.empty()) continue;
    CAPTURE(schema.name());
    const std::string_view listed = public_fields_of(schema).value_or("missing");
    CHECK(listed != "missing");
    std::ptrdiff_t known = 0;
    for (std::size_t i = 0; i < schema.parts.size(); ++i) known += is_public(schema, schema.field(i)) ? 1 : 0;
    CHECK(known == (listed.empty() ? 0 : std::ranges::count(listed, ' ') + 1));
  }
}

TEST_CASE("a purchase shows what is bought, but neither its buyer nor its keys") {
  const Seen batch = seen(carrying(purchase_by_ann()));
  CHECK(words_for(batch, {}) == "Buy wanted=[{item=3 units=2 price=25.00 EUR}] (session 12 #3)");
  CHECK(body_as_json(batch, {})["decoded"].dump() ==
        R"json([{"service":"products","type":"Buy","fields":{"by":"(private)","key":"(private)",)json"
        R"json("wanted":[{"item":3,"units":2,"price":"25.00 EUR"}],"recipient":"(private)"}}])json");
}

TEST_CASE("a forwarded request is decoded like one in a batch") {
  wire::PassedCall passed;
  passed.call.body = purchase_by_ann();
  passed.owner = "owner-word";
  const Capture capture = unicast(kN1, kN2, {}, wire::PassedCalls{{passed}});
  CHECK_THAT(words_for(seen(capture), {}), Catch::StartsWith("forwards: Buy wanted="));
  CHECK_THAT(body_as_json(seen(capture), {}).dump(),
             Catch::Contains("calls") && !Catch::Contains("owner-word") && !Catch::Contains("-key"));
  CHECK(selects("type=Buy", capture));
}

TEST_CASE("maximum bids, reserves, consignors and the text of private rooms are never displayed") {
  sale::PutLot put;
  put.lot.number = "3";
  put.lot.seller = "hidden";
  put.lot.reserve = 777700;
  for (const Bytes& message : {maximum_bid_on("3"), wire::encode_any(sale::Command{put}),
                               wire::encode_any(chat::Command{chat::Say{"@friends", {"ann", {}}, "hidden"}})}) {
    const Seen batch = seen(carrying(message));
    CHECK_THAT(body_as_json(batch, {}).dump() + words_for(batch, {}),
               Catch::Contains("(private)") && !Catch::Contains("7777") && !Catch::Contains("hidden"));
  }
}

TEST_CASE("a message that contradicts its schema shows only its length") {
  CHECK(words_for_message(Bytes("\x92\xcd\x01\x38\x91\xc4\x02no"), {}) == "9 bytes");
}

TEST_CASE("session keys are blanked in raw frames, and so is the proof in a query that a gateway has wrapped") {
  const Bytes chain(sale::kHashBytes, 'c');
  const Bytes query = wire::encode_any(
      sale::Question{sale::Query{wire::encode_any(sale::Question{sale::AskReceipt{"3", 1, "", chain}})}});
  const Capture asked = carrying(query, wire::RequestKind::query);
  CHECK(words_for(seen(asked), {}) == "query: AskReceipt lot=3");
  CHECK(without_secrets(asked.payload).value_or(asked.payload).find(chain) == Bytes::npos);
  const Bytes bought = carrying(purchase_by_ann()).payload;
  CHECK(without_secrets(bought).value_or(bought).find("session-key") == Bytes::npos);
}

TEST_CASE("filters select a sale, a lot and the type of a request") {
  const Capture bid = carrying(maximum_bid_on("12A"));
  for (const char* term : {"sale=spring", "lot=12A", "lot=1,12a", "lot=spring/12A", "type=Bid", "type=sale.bid",
                           "type=Batch", "type=503", "type!=Buy"}) {
    CAPTURE(term);
    CHECK(selects(term, bid));
  }
  for (const char* term : {"sale=winter", "lot=12", "lot=winter/12A", "type=Buy", "type=auction.Bid", "type!=Bid"}) {
    CAPTURE(term);
    CHECK_FALSE(selects(term, bid));
  }
}

TEST_CASE("filters select a bidder and words of the summary, but no private field") {
  const Capture bid = carrying(maximum_bid_on("12A"));
  for (const char* term : {"bidder=ann", "bidder=ben,Ann", "bidder!=an", "text=BY ann", "text!=7777", "text!=0"}) {
    CAPTURE(term);
    CHECK(selects(term, bid));
  }
  auto filter = Filter::parse({"bidder=marked-text,98765,0 or text=marked-text,98765"});
  for (const Schema* schema : all_schemas()) {
    if (schema == nullptr || is_frame(schema->kind)) continue;
    CAPTURE(schema->name());
    const Capture capture = carrying(sample_of(*schema));
    CHECK_FALSE(filter->passes(seen(capture), {}));
    CHECK_FALSE(filter->passes(seen(as_recorded(capture)), {}));
  }
}

TEST_CASE("a name that a frame and a request share selects the frame, as it did in 1.0.0") {
  const Capture call = carrying(wire::encode_any(chat::Command{chat::Call{}}));
  CHECK_FALSE(selects("type=Call", call));
  CHECK(selects("type=chat.Call", call));
}

}  // namespace gavel::sniffer
