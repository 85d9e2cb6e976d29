// Messages that grew: what programs of different releases make of each other's bytes.
#include <catch2/catch.hpp>
#include <variant>

#include "common/wire/codec.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::wire {
namespace {

/// As the first release had it, and as it is since level 2.
struct Former {
  static constexpr std::uint64_t kKind = 1;
  std::uint64_t amount = 0;
  GAVEL_FIELDS(amount);
};
struct Present {
  static constexpr std::uint64_t kKind = 1;
  std::uint64_t amount = 0;
  std::uint32_t count = 1;  ///< absent: one
  std::optional<Bytes> word;
  GAVEL_FIELDS(amount, count, word);
  static constexpr std::size_t fields_at(Level level) { return level < 2 ? 1 : 3; }
};
struct Later {
  static constexpr std::uint64_t kKind = 2;
  static constexpr Level kSince = 2;
  GAVEL_FIELDS();
};
using FormerCommand = std::variant<Former>;
using PresentCommand = std::variant<Present, Later>;

}  // namespace

TEST_CASE("a message whose later fields have their defaults is written as it always was, and read again") {
  CHECK(encode(Present{7, 1, {}}) == encode(Former{7}));
  const auto read = decode<Present>(encode(Former{7}));
  REQUIRE(read);
  CHECK(read->amount == 7);
  CHECK(read->count == 1);
  CHECK_FALSE(read->word);
}

TEST_CASE("later fields are written up to the last that says something, and come back") {
  for (const Present& message : {Present{7, 3, {}}, Present{7, 1, "a"}, Present{7, 0, "b"}}) {
    const auto read = decode<Present>(encode(message));
    REQUIRE(read);
    CHECK(read->fields() == message.fields());
  }
  CHECK(encode(Present{7, 3, {}}) == Bytes("\x92\x07\x03"));
}

TEST_CASE("whoever speaks the first level gets no later field") {
  const Envelope envelope{"gavel", {}, {1}, {}};
  CHECK(seal(envelope, Present{7, 3, "a"}, kFirstLevel) == seal(envelope, Former{7}));
  CHECK(seal(envelope, Present{7, 3, "a"}) != seal(envelope, Former{7}));
}

TEST_CASE("at the first level a program understands and refuses what the first release did, in the same words") {
  const auto as_former = [](const PresentCommand& command) {
    const Bytes bytes = encode_any(command);
    const auto former = decode_any<FormerCommand>(bytes, kFirstLevel);
    const auto present = decode_any<PresentCommand>(bytes, kFirstLevel);
    REQUIRE(former.has_value() == present.has_value());
    // (The types' names differ here; a type keeps its name.)
    if (!former) CHECK(former.error().message.substr(0, 6) == present.error().message.substr(0, 6));
    return former.has_value();
  };
  CHECK(as_former(Present{7, 1, {}}));
  CHECK_FALSE(as_former(Present{7, 2, {}}));
  CHECK_FALSE(as_former(Later{}));
  CHECK(decode_any<PresentCommand>(encode_any(PresentCommand{Later{}}), kFirstLevel).error().message ==
        "kind 2 is not known here");
  CHECK(decode_any<PresentCommand>(encode_any(PresentCommand{Present{7, 2, {}}}), kFirstLevel).error().message ==
        "kind 1, Present: 1 fields expected, 2 found");
  CHECK(decode_any<PresentCommand>(encode_any(PresentCommand{Later{}})));
}

TEST_CASE("an array has so many elements, or the fault says how many it should have") {
  const auto bytes = Bytes("\x92\x07\x03");
  const auto document = Document::parse(bytes);
  REQUIRE(document);
  Fault fault;
  CHECK(has_arity(document->root(), 2, fault));
  CHECK_FALSE(has_arity(document->root(), 3, fault));
  CHECK(fault.what() == "3 fields expected, 2 found");
}

TEST_CASE("more fields than a program knows, or fewer than there always were, are refused") {
  CHECK_FALSE(decode<Present>(Bytes("\x94\x07\x01\xc0\x01", 5)));
  CHECK_FALSE(decode<Present>(Bytes("\x90", 1)));
}

}  // namespace gavel::wire
