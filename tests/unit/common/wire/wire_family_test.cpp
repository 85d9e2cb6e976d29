#include <catch2/catch.hpp>

#include "common/wire/family.hpp"
#include "common/wire/sale/messages.hpp"

namespace gavel::wire {

TEST_CASE("a message encodes to the same bytes with and without its variant") {
  const sale::AskLots ask{"12A"};
  const sale::Question any = ask;
  CHECK(encode_as<sale::Question>(ask) == encode_any(any));
  CHECK(encode_as<sale::Question>(any) == encode_any(any));
}

TEST_CASE("a decoded message is found under its own type only") {
  const Decoded<sale::Question> decoded(encode_as<sale::Question>(sale::AskLots{"12A"}));
  REQUIRE(decoded.get_if<sale::AskLots>() != nullptr);
  CHECK(decoded.get_if<sale::AskLots>()->after == "12A");
  CHECK(decoded.get_if<sale::AskSale>() == nullptr);
  CHECK(std::holds_alternative<sale::AskLots>(*decoded));
}

TEST_CASE("bytes that cannot be decoded give no message, and the error of decode_any") {
  const Bytes whole = encode_as<sale::Question>(sale::AskLots{"12A"});
  for (const Bytes& bytes : {Bytes(), whole.substr(0, whole.size() - 1), whole + "x"}) {
    const Decoded<sale::Question> decoded(bytes);
    REQUIRE_FALSE(decoded);
    CHECK(decoded.get_if<sale::AskLots>() == nullptr);
    CHECK(decoded.get_if<sale::AskSale>() == nullptr);
    CHECK(decoded.error().message == decode_any<sale::Question>(bytes).error().message);
  }
}

}  // namespace gavel::wire
