// Programs that use the installed library define messages of their own. The codec's tables must not change those.
#include <catch2/catch.hpp>

#include "common/wire/envelope.hpp"

namespace own_types {

/// Has a field list, but its overloads code it as a bare number.
struct Celsius {
  std::uint8_t degrees = 0;
  GAVEL_FIELDS(degrees);
};
inline void put(gavel::wire::Writer& out, const Celsius& value) { out.number(value.degrees); }
inline bool take(gavel::wire::Cursor& from, Celsius& out) { return take(from, out.degrees); }
inline bool get(gavel::wire::Value from, Celsius& out, gavel::wire::Fault& fault) {
  return get(from, out.degrees, fault);
}

struct Reading {
  static constexpr std::uint64_t kKind = 1;
  Celsius temperature;
  GAVEL_FIELDS(temperature);
};

struct Wide {
  static constexpr std::uint64_t kKind = 2;
  bool f0, f1, f2, f3, f4, f5, f6, f7, f8, f9, f10, f11, f12, f13, f14, f15, f16, f17, f18, f19, f20, f21, f22, f23,
      f24, f25, f26, f27, f28, f29, f30, f31, f32, f33, f34, f35, f36, f37, f38, f39, f40, f41, f42, f43, f44, f45, f46,
      f47, f48, f49, f50, f51, f52, f53, f54, f55, f56, f57, f58, f59, f60, f61, f62, f63, f64;
  GAVEL_FIELDS(f0, f1, f2, f3, f4, f5, f6, f7, f8, f9, f10, f11, f12, f13, f14, f15, f16, f17, f18, f19, f20, f21, f22,
               f23, f24, f25, f26, f27, f28, f29, f30, f31, f32, f33, f34, f35, f36, f37, f38, f39, f40, f41, f42, f43,
               f44, f45, f46, f47, f48, f49, f50, f51, f52, f53, f54, f55, f56, f57, f58, f59, f60, f61, f62, f63, f64);
};

TEST_CASE("a program's own overloads decide how its types are coded in a variant") {
  using Message = std::variant<Reading>;
  const gavel::Bytes bytes = "\x92\x01\x91\x15";  // [1, [21]]
  CHECK(gavel::wire::encode_any(Message(Reading{{21}})) == bytes);
  for (const auto& read :
       {gavel::wire::decode_any<Message>(bytes), gavel::wire::decode_any_by_document<Message>(bytes)}) {
    REQUIRE(read);
    CHECK(std::get<Reading>(*read).temperature.degrees == 21);
  }
}

TEST_CASE("a program's own message may have more fields than a table holds") {
  using Message = std::variant<Wide>;
  static_assert(gavel::wire::names_in(Wide::kFieldNames) > gavel::wire::kMostFields);
  Wide wide{};
  wide.f64 = true;
  const auto read = gavel::wire::decode_any<Message>(gavel::wire::encode_any(Message(wide)));
  REQUIRE(read);
  CHECK(std::get<Wide>(*read).f64);
}

}  // namespace own_types
