#include <catch2/catch.hpp>
#include <cctype>

#include "common/base/escape.hpp"
#include "common/base/hex.hpp"
#include "common/base/print.hpp"

namespace gavel {

TEST_CASE("escaped text cannot end an element or an attribute, and is valid XML") {
  CHECK(html_escaped("<a b=\"c\" d='é'>&lt;") == "&lt;a b=&quot;c&quot; d=&#39;é&#39;&gt;&amp;lt;");
  CHECK(html_escaped("x\x01y\tz\n") == "x y\tz\n");
  CHECK(html_escaped("a\nb", "<br>") == "a<br>b");
}

TEST_CASE("every byte is decoded from hexadecimal, and only pairs of digits are accepted") {
  for (int code = 0; code < 256; ++code) {
    const Bytes byte(1, static_cast<char>(code));
    CHECK(from_hex(in_hex(byte)) == byte);
    CHECK(from_hex(byte + "0").has_value() == (std::isxdigit(code) != 0));
    CHECK(from_hex("000" + byte).has_value() == (std::isxdigit(code) != 0));
  }
  CHECK(from_hex("4A4f") == "JO");
  CHECK(from_hex("") == "");
  CHECK_FALSE(from_hex("abc"));
}

}  // namespace gavel
