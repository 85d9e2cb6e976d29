#include <catch2/catch.hpp>
#include <cctype>

#include "common/base/ascii.hpp"
#include "common/base/escape.hpp"
#include "common/base/hex.hpp"
#include "common/base/print.hpp"
#include "common/base/utf8.hpp"

namespace gavel {

TEST_CASE("percent-encoding keeps only unreserved characters, and writes capital digits") {
  CHECK(percent_encoded("azAZ09-._~") == "azAZ09-._~");
  CHECK(percent_encoded("a+b@c/ %é") == "a%2Bb%40c%2F%20%25%C3%A9");
  CHECK(percent_encoded(std::string_view("\0`{[:", 5)) == "%00%60%7B%5B%3A");
}

TEST_CASE("only ASCII letters change their case") {
  for (int byte = 0; byte < 256; ++byte) {
    CHECK(ascii_lower(static_cast<char>(byte)) == static_cast<char>(std::tolower(byte)));
    CHECK(ascii_upper(static_cast<char>(byte)) == static_cast<char>(std::toupper(byte)));
  }
  CHECK(lower_case("ÄRGER@Z") == "Ärger@z");
  CHECK(upper_case("ärger`z") == "äRGER`Z");
  CHECK(equal_ignoring_case("Zoë", "zOë"));
  CHECK_FALSE(equal_ignoring_case("Zoë", "ZOË"));
  CHECK_FALSE(equal_ignoring_case("Zo", "Zoe"));
}

TEST_CASE("a cut splits no UTF-8 character") {
  constexpr std::string_view kText = "aé€𝄞";
  const std::vector<std::size_t> sizes{0, 1, 1, 3, 3, 3, 6, 6, 6, 6, 10, 10};
  for (std::size_t limit = 0; limit < sizes.size(); ++limit)
    CHECK(utf8_prefix(kText, limit) == kText.substr(0, sizes[limit]));
  CHECK(utf8_prefix("", 3).empty());
  CHECK(utf8_prefix("\x80\x80\x80", 2).empty());
}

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
