#include <catch2/catch.hpp>
#include <set>
#include <string>
#include <utility>

#include "common/base/print.hpp"
#include "common/keys/join_code.hpp"
#include "common/keys/key_text.hpp"

namespace gavel::keys {
namespace {

constexpr const char* kSampleCode = "7KQ0-M9XD-4TB1-HE1B";

TEST_CASE("join code: a generated code is new and valid") {
  std::set<std::string> codes;
  for (int i = 0; i < 2000; ++i) {
    const std::string text = JoinCode::generate().text();
    REQUIRE(JoinCode::parse(text).value().text() == text);
    REQUIRE(codes.insert(text).second);
  }
}

TEST_CASE("join code: its key never changes, because laptops may run different releases") {
  CHECK(in_hex(JoinCode::parse(kSampleCode).value().cluster_key().secret) ==
        "835ef3aa9ad861fbea67e7c9ffab38a1aa19a2453f2c3782b7b51351a608e971");
}

TEST_CASE("join code: case, separators and characters that look alike do not matter") {
  for (const char* typed : {"7kq0m9xd4tb1he1b", " 7KQO M9XD 4TBI HE1B\r", "7kqo\u2013m9xd\u20134tbl\u2013he1B."})
    CHECK(JoinCode::parse(typed).value().text() == kSampleCode);
}

TEST_CASE("join code: every wrong, swapped, missing or extra character is detected") {
  std::string digits = kSampleCode;
  std::erase(digits, '-');
  for (std::size_t at = 0; at < digits.size(); ++at) {
    for (const char other : std::string("0123456789ABCDEFGHJKMNPQRSTUVWXYZ"))
      CHECK(JoinCode::parse(std::string(digits).replace(at, 1, 1, other)).has_value() == (other == digits[at]));
    for (std::size_t other = 0; other < at; ++other) {
      std::string swapped = digits;
      std::swap(swapped[at], swapped[other]);
      CHECK(JoinCode::parse(swapped).has_value() == (swapped == digits));
    }
    CHECK(JoinCode::parse(std::string(digits).erase(at, 1)).error().message.ends_with("has 15"));
  }
  CHECK(!JoinCode::parse("0" + digits));
  CHECK(!JoinCode::parse("0000-0000-0000-0000"));
}

TEST_CASE("join code: every key file says whether its cluster has one, and none contains it") {
  const Key cluster = JoinCode::parse(kSampleCode).value().cluster_key();
  for (const Holder holder : {Holder::nodes, Holder::operators, Holder::everybody}) {
    const std::string text = text_of(share_of(cluster, holder));
    CHECK(parse_key(text).value().has_join_code);
    CHECK(text.find(kSampleCode) == std::string::npos);
    CHECK(!parse_key(text_of(share_of(key_from(cluster.secret), holder))).value().has_join_code);
  }
}

}  // namespace
}  // namespace gavel::keys
