// Encodes and decodes fielded aggregates. An aggregate is an array of exactly its fields (strict arity: neither short
// nor long is accepted), but for those that it got later: these are absent while they and all after them have their
// defaults, and are refused where a lower feature level is spoken. Numbers are unsigned unless the field is signed;
// byte strings are `bin`; an optional is nil or its value; an enum is refused unless `is_known` accepts it. Decoding
// never throws, and keeps a pointer to its input only in a BytesView. It is tried the quick way first (take.hpp); what
// that does not take is parsed into a document, which has the last word. Variants are coded by tables (layout.hpp).
#pragma once

#include <algorithm>
#include <array>
#include <concepts>
#include <limits>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/result.hpp"
#include "common/base/rope.hpp"
#include "common/base/time.hpp"
#include "common/wire/fault.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/limits.hpp"
#include "common/wire/msgpack.hpp"
#include "common/wire/take.hpp"

namespace gavel::wire {

// ---- encoding, one overload a type ------------------------------------------------------------------------------

inline void put(Writer& w, bool value) { w.boolean(value); }
template <std::unsigned_integral T>
requires(!std::same_as<T, bool>) void put(Writer& w, T value) { w.number(value); }
template <std::signed_integral T>
void put(Writer& w, T value) {
  w.signed_number(value);
}
template <class T>
requires std::is_enum_v<T>
void put(Writer& w, T value) { w.number(static_cast<std::uint64_t>(value)); }
template <class Tag>
void put(Writer& w, Id<Tag> value) {
  w.number(value.value);
}
template <class Tag>
void put(Writer& w, Position<Tag> value) {
  w.number(value.value);
}
inline void put(Writer& w, Duration value) { w.signed_number(value.count()); }
inline void put(Writer& w, WallTime value) { w.signed_number(value.micros); }
inline void put(Writer& w, const Bytes& value) { w.bin(value); }
inline void put(Writer& w, BytesView value) { w.bin(value); }
inline void put(Writer& w, const SharedBytes& value) { w.shared(value); }
inline void put(Writer& w, const Rope& value) { w.rope(value); }
template <class T>
void put(Writer& w, const std::optional<T>& value);
template <class T>
void put(Writer& w, const std::vector<T>& values);
template <Fielded T>
void put(Writer& w, const T& value) {
  value.visit_fields([&w](const auto&... field) {
    w.array(sizeof...(field));
    (put(w, field), ...);
  });
}
template <Grown T>
void put(Writer& w, const T& value) {
  const std::size_t count = std::min(fields_that_speak(value), T::fields_at(w.level()));
  w.array(count);
  value.visit_fields([&w, count](const auto&... field) {
    std::size_t index = 0;
    ((index++ < count ? put(w, field) : void()), ...);
  });
}
template <class T>
void put(Writer& w, const std::optional<T>& value) {
  if (value)
    put(w, *value);
  else
    w.nil();
}
/// From this length on, the writer makes room for a list as if all elements were as long as the first.
inline constexpr std::size_t kManyElements = 8;
template <class T>
void put(Writer& w, const std::vector<T>& values) {
  w.array(values.size());
  bool guesses = values.size() >= kManyElements;
  const std::size_t before = w.size();
  for (const auto& value : values) {
    put(w, value);
    if (std::exchange(guesses, false)) w.expect((w.size() - before) * values.size());
  }
}

// ---- decoding ---------------------------------------------------------------------------------------------------

inline constexpr std::string_view kBinType = "a byte string (bin)";

inline bool get(Value v, bool& out, Fault& fault) {
  const auto value = v.boolean();
  if (!value) return fault.expected("true or false", v);
  out = *value;
  return true;
}
template <std::unsigned_integral T>
requires(!std::same_as<T, bool>) bool get(Value v, T& out, Fault& fault) {
  const auto value = v.number();
  if (!value) return fault.expected("a number of 0 or more", v);
  if (*value > std::numeric_limits<T>::max())
    return fault.expected("at most " + std::to_string(std::numeric_limits<T>::max()), v);
  out = static_cast<T>(*value);
  return true;
}
template <std::signed_integral T>
bool get(Value v, T& out, Fault& fault) {
  const auto value = v.signed_number();
  if (!value || *value > std::numeric_limits<T>::max() || *value < std::numeric_limits<T>::min())
    return fault.expected("a whole number within " + std::to_string(sizeof(T) * 8) + " bits", v);
  out = static_cast<T>(*value);
  return true;
}
template <class T>
requires std::is_enum_v<T>
bool get(Value v, T& out, Fault& fault) {
  std::underlying_type_t<T> raw{};
  if (!get(v, raw, fault)) return false;
  if (!is_known(static_cast<T>(raw)))
    return fault.set(std::to_string(raw) + " is no value of " + std::string(type_name<T>()), "a listed value expected");
  out = static_cast<T>(raw);
  return true;
}
template <class Tag>
bool get(Value v, Id<Tag>& out, Fault& fault) {
  return get(v, out.value, fault);
}
template <class Tag>
bool get(Value v, Position<Tag>& out, Fault& fault) {
  return get(v, out.value, fault);
}
inline bool get(Value v, Duration& out, Fault& fault) {
  std::int64_t micros = 0;
  if (!get(v, micros, fault)) return false;
  out = Duration(micros);
  return true;
}
inline bool get(Value v, WallTime& out, Fault& fault) { return get(v, out.micros, fault); }
inline bool get(Value v, Bytes& out, Fault& fault) {
  const auto value = v.bin();
  if (!value) return fault.expected("a byte string", v, kBinType);
  out.assign(*value);
  return true;
}
inline bool get(Value v, BytesView& out, Fault& fault) {
  const auto value = v.bin();
  if (!value) return fault.expected("a byte string", v, kBinType);
  out = *value;
  return true;
}
inline bool get(Value v, SharedBytes& out, Fault& fault) {
  const auto value = v.bin();
  if (!value) return fault.expected("a byte string", v, kBinType);
  static const SharedBytes kEmpty = share({});
  out = value->empty() ? kEmpty : share(Bytes(*value));
  return true;
}
inline bool get(Value v, Rope& out, Fault& fault) {
  SharedBytes bytes;
  if (!get(v, bytes, fault)) return false;
  out = bytes;
  return true;
}
/// Room that an array gets before its first element was read.
inline constexpr std::size_t kReservedBytes = 4096;
template <class T>
bool get(Value v, std::optional<T>& out, Fault& fault);
template <class T>
bool get(Value v, std::vector<T>& out, Fault& fault);

/// Strict: neither less than `least` nor more than `most` is accepted.
bool has_arity(Value v, std::size_t least, std::size_t most, Fault& fault, std::string_view names = {});
inline bool has_arity(Value v, std::size_t expected, Fault& fault) { return has_arity(v, expected, expected, fault); }

/// A field that is to be read, whatever its type. A document decides seldom: what it takes is little code, not little
/// time.
struct FieldReader {
  void* field;
  bool (*get)(Value v, void* field, Fault& fault);
};
template <class T>
bool get_erased(Value v, void* field, Fault& fault) {
  return get(v, *static_cast<T*>(field), fault);
}
/// Reads an array of at least `least` and at most `most` fields; those that are absent are left alone.
bool get_fields(Value v, std::span<const FieldReader> fields, std::size_t least, std::size_t most,
                std::string_view names, Fault& fault);

/// `out` is as it was made: fields that are absent keep their defaults.
template <Fielded T>
bool get(Value v, T& out, Fault& fault) {
  return out.visit_fields([&]<class... Field>(Field&... field) {
    const std::array<FieldReader, sizeof...(field)> readers{FieldReader{&field, &get_erased<Field>}...};
    return get_fields(v, readers, fields_at<T>(kFirstLevel), fields_at<T>(fault.level()), T::kFieldNames, fault);
  });
}
template <class T>
bool get(Value v, std::optional<T>& out, Fault& fault) {
  if (v.is_nil()) return out.reset(), true;
  return get(v, out.emplace(), fault);
}
template <class T>
bool get(Value v, std::vector<T>& out, Fault& fault) {
  const auto elements = v.elements();
  if (!elements) return fault.expected("an array", v);
  // What the header claims is not paid for before the elements turn out to be what they should.
  out.clear();
  out.reserve(std::min(*elements, kReservedBytes / sizeof(T) + 1));
  for (std::size_t i = 0; i < *elements; ++i)
    if (!get(v[i], out.emplace_back(), fault)) return fault.within(i);
  return true;
}

// ---- whole messages ---------------------------------------------------------------------------------------------

template <Fielded T>
void encode_to(Bytes& out, const T& message) {
  Writer::append(out, [&message](Writer& writer) { put(writer, message); });
}
template <Fielded T>
Bytes encode(const T& message) {
  Bytes out;
  encode_to(out, message);
  return out;
}
/// The same bytes, of which the ropes' pieces in the message are shared.
template <Fielded T>
Rope encode_shared(const T& message) {
  RopeBuilder out;
  Writer writer(out);
  put(writer, message);
  return std::move(out).finish();
}

/// How large a T may be that stands by itself: its own kLimits, or as long as it is.
template <Fielded T>
constexpr Limits limits_of() {
  if constexpr (requires { T::kLimits; })
    return T::kLimits;
  else
    return kAtRest;
}

/// The last word on whether bytes are a T.
template <Fielded T>
Result<T> decode_by_document(BytesView bytes, Level level = kLevel) {
  const auto document = Document::parse(bytes, limits_of<T>());
  if (!document) return tl::unexpected<Error>(document.error());
  Result<T> out{T{}};
  Fault fault(level);
  if (!get(document->root(), *out, fault)) {
    fault.within(type_name<T>());
    return fail(fault.what());
  }
  return out;
}
/// Error: names the field, what was expected there, and what was found.
template <Fielded T>
Result<T> decode_at(BytesView bytes, Level level) {
  Result<T> out{T{}};
  Cursor cursor(bytes, limits_of<T>(), level);
  if (take(cursor, *out) && cursor.done()) return out;
  return decode_by_document<T>(bytes, level);
}
template <Fielded T>
Result<T> decode(BytesView bytes) {
  return decode_at<T>(bytes, kLevel);
}

/// Why a body was refused; `name`: of the message that has this kind, if one does.
Error refusal_of_kind(std::uint64_t kind, std::string_view name, Fault& fault);

/// The variant that a decoder fills, whatever its type.
struct AnyVariant {
  void* variant;
  Alternative (*emplace)(std::uint64_t kind, Level level, void* variant);
};
template <class Variant>
Alternative emplace_erased(std::uint64_t kind, Level level, void* variant) {
  return emplace_kind(kind, level, *static_cast<Variant*>(variant));
}
/// The variant that `decode` fills, or the error that it returns.
template <class Variant, class... Parameter, class... Argument>
Result<Variant> filled_by(std::optional<Error> (*decode)(AnyVariant, Parameter...), const Argument&... argument) {
  Result<Variant> out(tl::in_place);
  if (auto error = decode({&*out, emplace_erased<Variant>}, argument...))
    out = tl::unexpected<Error>(*std::move(error));
  return out;
}
std::optional<Error> fill_kind(AnyVariant out, std::uint64_t kind, Value body, Level level);
std::optional<Error> fill_by_document(AnyVariant out, BytesView bytes, Level level);
std::optional<Error> fill_any(AnyVariant out, BytesView bytes, Level level);

/// Decodes the body of kind `kind` into whichever alternative of `Variant` has that kind, as a program of that level
/// does: with the same result, and the same words where it is refused.
template <class Variant>
Result<Variant> decode_kind(std::uint64_t kind, Value body, Level level = kLevel) {
  return filled_by<Variant>(fill_kind, kind, body, level);
}

Bytes encode_alternative(const Alternative& one, Level level);
/// Encodes [kind, body] for a reader of this feature level. Fields that the reader does not know are left out.
template <class... T>
Bytes encode_any_at(const std::variant<T...>& message, Level level) {
  return encode_alternative(alternative_in(message), level);
}
/// A message that may be any of several: [kind, body].
template <class... T>
Bytes encode_any(const std::variant<T...>& message) {
  return encode_any_at(message, kLevel);
}
/// Whether bytes that should be [kind, body] say that they are one of these, without a look at the body: whom to hand
/// them to, which then decodes them.
template <class Variant>
bool claims_to_be(BytesView bytes) {
  const auto kind = claimed_kind(bytes);
  return [kind]<class... T>(std::in_place_type_t<std::variant<T...>> /*variant*/) {
    return kind && ((*kind == T::kKind) || ...);
  }(std::in_place_type<Variant>);
}
template <class Variant>
Result<Variant> decode_any_by_document(BytesView bytes, Level level = kLevel) {
  return filled_by<Variant>(fill_by_document, bytes, level);
}
/// `level`: what is to be understood. Replicas of a group must all understand the same.
template <class Variant>
Result<Variant> decode_any(BytesView bytes, Level level = kLevel) {
  return filled_by<Variant>(fill_any, bytes, level);
}

/// What family.hpp needs to know of a variant.
struct FamilyTable {
  void* (*create)();
  void (*destroy)(void* variant);
  Alternative (*emplace)(std::uint64_t kind, Level level, void* variant);
  Alternative (*held)(const void* variant);
  const Layout* (*layout_of)(std::uint64_t kind);
};
template <class Variant>
const FamilyTable& family_table() {
  static constexpr FamilyTable kTable{
      []() -> void* { return new Variant; }, [](void* variant) { delete static_cast<Variant*>(variant); },
      emplace_erased<Variant>,
      [](const void* variant) { return alternative_in(*static_cast<const Variant*>(variant)); },
      [](std::uint64_t kind) { return layout_of_kind(kind, std::in_place_type<Variant>); }};
  return kTable;
}

}  // namespace gavel::wire

// To code a family of messages is much to compile, and the same in each file that does. So a family's header declares
// its codecs (GAVEL_CODECS(extern, …)), and one source has them (GAVEL_CODECS(, …)). To stand outside of namespaces.
#define GAVEL_CODECS(extern_or_nothing, Family)                                                                        \
  extern_or_nothing template gavel::Bytes gavel::wire::encode_any_at(const Family&, gavel::Level);                     \
  extern_or_nothing template gavel::wire::Alternative gavel::wire::emplace_erased<Family>(std::uint64_t, gavel::Level, \
                                                                                          void*);                      \
  extern_or_nothing template const gavel::wire::FamilyTable& gavel::wire::family_table<Family>();                      \
  extern_or_nothing template gavel::Result<Family> gavel::wire::decode_any<Family>(gavel::BytesView, gavel::Level)

// All that a service hears and says.
#define GAVEL_SERVICE_CODECS(extern_or_nothing, service)     \
  GAVEL_CODECS(extern_or_nothing, gavel::service::Command);  \
  GAVEL_CODECS(extern_or_nothing, gavel::service::Reply);    \
  GAVEL_CODECS(extern_or_nothing, gavel::service::Event);    \
  GAVEL_CODECS(extern_or_nothing, gavel::service::Question); \
  GAVEL_CODECS(extern_or_nothing, gavel::service::Answer)
