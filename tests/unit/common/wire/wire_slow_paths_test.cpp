// Inputs that the fast paths of printing and decoding must leave to the thorough ones.
#include <catch2/catch.hpp>

#include "common/wire/describe.hpp"
#include "common/wire/services/chat.hpp"

namespace gavel::wire {

TEST_CASE("a long byte string is hidden if any one of its bytes is not text") {
  const Bytes text(300, 'a');
  CHECK(shown(text + "é" + text) == '"' + text.substr(0, kShownText) + "…\"");
  for (const char other : {'\x00', '\x1f', '\x7f', '\x80', '\xff'})
    for (std::size_t at = 0; at < text.size(); ++at) {
      Bytes bytes = text;
      bytes[at] = other;
      REQUIRE(shown(bytes) == "<300 bytes>");
    }
}

TEST_CASE("decode_any_by_document reads a service's message, and refuses a truncated one") {
  const Bytes bytes = encode_any(chat::Reply{chat::Refused{"the room is closed"}});
  CHECK(encode_any(decode_any_by_document<chat::Reply>(bytes).value()) == bytes);
  CHECK_FALSE(decode_any_by_document<chat::Reply>(bytes.substr(0, bytes.size() - 1)));
}

}  // namespace gavel::wire
