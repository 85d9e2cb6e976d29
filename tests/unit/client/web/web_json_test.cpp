// JSON that is written directly from a message equals the JSON that is built as a tree.
#include <catch2/catch.hpp>
#include <random>

#include "client/web/feed/lot_json.hpp"
#include "client/web/route.hpp"
#include "client/web/storefront/encoded_lots.hpp"
#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::web {
namespace {

/// A record may have a field fewer or more than its shape, as it does between versions.
void write_specimen(const Shape& shape, std::mt19937& random, wire::Writer& out) {
  constexpr std::array<std::string_view, 9> kTexts{"",     "Vase </b>", "12\" \\", "a\nb\t",      {"\0\x1f", 2},
                                                   "\x7f", "Größe 😀",   "\xff",    "cut \xe2\x82"};
  constexpr std::array<std::int64_t, 6> kNumbers{0, 1, -1500, 1'798'180'000'000'999, INT64_MIN, INT64_MAX};
  switch (shape.form) {
    case Form::boolean:
      return out.boolean(random() % 2 == 0);
    case Form::id:
      return out.number(UINT64_MAX >> random() % 64);
    case Form::word:
      return out.number(random() % (shape.words.size() + 1));
    case Form::text:
    case Form::bytes:
      return out.bin(kTexts[random() % kTexts.size()]);
    case Form::optional:
      return random() % 2 == 0 ? out.nil() : write_specimen(shape.parts.front(), random, out);
    case Form::wrapper:
    case Form::list: {
      const std::size_t count = shape.form == Form::list ? random() % 3 : 1;
      out.array(count);
      for (std::size_t i = 0; i < count; ++i) write_specimen(shape.parts.front(), random, out);
      return;
    }
    case Form::record: {
      const std::size_t count = std::max<std::size_t>(shape.parts.size(), 1) - 1 + random() % 3;
      out.array(count);
      for (std::size_t i = 0; i < count; ++i)
        i < shape.parts.size() ? write_specimen(shape.parts[i], random, out) : out.bin("new");
      return;
    }
    default:
      return out.signed_number(kNumbers[random() % kNumbers.size()]);
  }
}

TEST_CASE("the JSON of every reply is the same with and without a tree") {
  std::mt19937 random(GENERATE(range(0U, 8U)));
  Bytes other = "\xc0";
  for (const Route& route : all_routes()) {
    if (!route.reply.shape) continue;
    INFO(route.path);
    const Shape& shape = *route.reply.shape;
    Bytes own;
    wire::Writer writer(own);
    write_specimen(shape, random, writer);
    for (const Bytes& encoded : {own, other, Bytes("\x90")}) {
      const auto document = wire::Document::parse(encoded, wire::kAtRest);
      REQUIRE(document);
      std::string json = "[";
      CHECK(append_json(json, shape, encoded));
      CHECK(json == '[' + text_of(read_as(shape, document->root())));
    }
    std::string untouched = "[";
    CHECK_FALSE(append_json(untouched, shape, BytesView(own).substr(0, own.size() - 1)));
    CHECK(untouched == "[");
    other = own;
  }
}

TEST_CASE("a text of any length is written whole") {
  sale::LotTerms terms;
  for (std::size_t length = 600; length < 1100; ++length) {
    terms.title.assign(length, 'x');
    REQUIRE(Json::parse(json_of(terms))["title"].get<std::string>() == terms.title);
  }
}

TEST_CASE("the JSON of a listed lot is the same with and without decoding it") {
  sale::Lots listed{3, std::vector<sale::LotEntry>(3)};
  listed.lots[0].photos.resize(2);
  listed.lots[0].photos[0].hash = "first";
  listed.lots[0].photos[0].small.width = 320;
  listed.lots[1].terms.number = "12A";
  listed.lots[2].terms.maker = "Dürer";
  const Bytes response = wire::encode_as<sale::Answer>(listed);
  const auto entries = encoded_lot_entries(response);
  REQUIRE(entries.size() == listed.lots.size());
  for (std::size_t i = 0; i < entries.size(); ++i) {
    std::string json;
    append_listed_lot(json, entries[i].terms, entries[i].photo);
    CHECK(json == listed_lot_json(listed.lots[i]));
    CHECK(Bytes(entries[i].number) == listed.lots[i].terms.number);
  }
  CHECK(encoded_own_lots(response).empty());
  for (std::size_t size = 0; size < response.size(); ++size)
    CHECK(encoded_lot_entries(BytesView(response).substr(0, size)).empty());
}

}  // namespace
}  // namespace gavel::web
