// JSON that is written directly from a message equals the JSON that is built as a tree.
#include <catch2/catch.hpp>
#include <random>

#include "client/web/route.hpp"
#include "client/web/storefront/terms_cache.hpp"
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
    case Form::phrase:
      return out.bin(random() % 2 == 0 ? R"({"code":"line {0}","values":["2"]})" : "{");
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

TEST_CASE("the JSON of a lot's terms is shared only within one sale and edition, and not for long") {
  TermsCache cache;
  const TimePoint start{};
  cache.of(start, GroupId{5}, 1)->emplace("12A", "{}");
  CHECK(cache.of(start, GroupId{6}, 1)->empty());
  CHECK(cache.of(start, GroupId{5}, 2)->empty());
  CHECK(cache.of(start + 1s, GroupId{5}, 1)->contains("12A"));
  const TimePoint later = start + TermsCache::kMaxAge;
  const auto lots = cache.of(later, GroupId{5}, 1);
  CHECK(lots->empty());
  while (lots->size() <= TermsCache::kMaxLots) lots->emplace(std::to_string(lots->size()), "{}");
  CHECK(cache.of(later, GroupId{5}, 1)->empty());
}

}  // namespace
}  // namespace gavel::web
