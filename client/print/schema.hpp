// The schema of a message describes its fields as constant data, taken from its field list. One walker over a schema
// and the encoded bytes can therefore handle every message, and no code is generated for a single message.
#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/money.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::cli {

enum class FieldType : std::uint8_t {
  boolean,
  number,
  counter,  ///< A 64-bit number that people read in decimal: a log index, a group or a session.
  node,
  id,  ///< Any other 64-bit identifier.
  time,
  duration,
  money,
  bytes,  ///< Text or binary data. The type does not say which.
  enumeration,
  optional,
  list,
  record
};

/// Names are kept as the compiler prints them, and are cut out at run time, because constant evaluation is slow.
struct Schema {
  FieldType type = FieldType::bytes;
  /// The fields of a record, or the element of a list or an optional.
  std::span<const Schema* const> parts = {};
  bool holds_secret = false;  ///< The value is a secret, or contains one at any depth.
  /// A function signature that ends with a record's type, or with the first 32 values of an enumeration.
  const char* signature = "";
  /// The range of a number.
  std::int64_t least = 0;
  std::int64_t most = std::numeric_limits<std::int64_t>::max();

  // For a record.
  std::string_view field_names = {};
  std::size_t required_fields = 0;  ///< The later fields were added after the first release, and may be absent.
  std::uint64_t kind = 0;           ///< 0 if the record is only a part of messages.

  /// For example "sale::Bid".
  std::string_view name() const {
    const std::string_view whole(signature);
    const std::size_t start = whole.rfind(" gavel::") + sizeof " gavel::" - 1;
    return type == FieldType::record ? whole.substr(start, whole.size() - start - 1) : std::string_view();
  }
  std::string_view short_name() const { return name().substr(name().rfind(':') + 1); }
  std::string_view field(std::size_t index) const { return wire::field_name(field_names, index); }
  /// The name of an enumeration's value. Empty if it has none.
  std::string_view word(std::size_t value) const {
    const std::string_view whole(signature);
    const std::string_view printed = wire::field_name(whole.substr(whole.rfind('=') + 1), value);
    const std::string_view last = printed.substr(printed.rfind(':') + 1);
    const bool is_named =
        type == FieldType::enumeration && last.size() != printed.size() && last.find(')') == std::string_view::npos;
    return is_named ? last.substr(0, last.find_first_of("}>")) : std::string_view();
  }
  constexpr bool wraps_bytes() const { return field_names == "bytes"; }
  /// Passwords, hashes and keys each have a type of their own, which only wraps their bytes.
  constexpr bool is_secret() const { return kind == 0 && parts.size() == 1 && wraps_bytes(); }
};

namespace schemas {

template <class T>
constexpr Schema schema_of();

}  // namespace schemas

template <class T>
inline constexpr Schema kSchema = schemas::schema_of<T>();

namespace schemas {

constexpr Schema made_of(FieldType type, const Schema* const* parts, std::size_t count, bool holds_secret) {
  return {type, {parts, count}, holds_secret};
}

template <class... Part>
struct Parts {
  static constexpr const Schema* kEach[]{&kSchema<Part>..., nullptr};
  static constexpr Schema kRecord =
      made_of(FieldType::record, kEach, sizeof...(Part), (kSchema<Part>.holds_secret || ...));
};
struct ListParts {
  template <class... Field>
  Parts<Field...> operator()(Field&... /*fields*/) const {
    return {};
  }
};

template <auto... kValue>
constexpr const char* signature_with() {
  return __PRETTY_FUNCTION__;
}
template <class E, std::size_t... kIndex>
constexpr const char* signature_with_values(std::index_sequence<kIndex...> /*indices*/) {
  return signature_with<static_cast<E>(kIndex)...>();
}

template <class T>
inline constexpr FieldType kLeafType = FieldType::bytes;
template <class Tag>
inline constexpr FieldType kLeafType<Id<Tag>> = FieldType::id;
template <class Tag>
inline constexpr FieldType kLeafType<Position<Tag>> = FieldType::counter;
template <>
inline constexpr FieldType kLeafType<GroupId> = FieldType::counter;
template <>
inline constexpr FieldType kLeafType<SessionId> = FieldType::counter;
template <>
inline constexpr FieldType kLeafType<Uid> = FieldType::node;
template <>
inline constexpr FieldType kLeafType<bool> = FieldType::boolean;
template <>
inline constexpr FieldType kLeafType<WallTime> = FieldType::time;
template <>
inline constexpr FieldType kLeafType<Duration> = FieldType::duration;
template <>
inline constexpr FieldType kLeafType<Money> = FieldType::money;

template <class T>
constexpr Schema schema_of() {
  if constexpr (wire::Fielded<T>) {
    Schema schema = decltype(std::declval<T&>().visit_fields(ListParts{}))::kRecord;
    schema.signature = __PRETTY_FUNCTION__;
    schema.field_names = T::kFieldNames;
    schema.required_fields = schema.parts.size();
    if constexpr (wire::Grown<T>) schema.required_fields = T::fields_at(kFirstLevel);
    if constexpr (wire::Kinded<T>) schema.kind = T::kKind;
    schema.holds_secret = schema.holds_secret || schema.is_secret();
    return schema;
  } else if constexpr (std::is_enum_v<T>) {
    return {.type = FieldType::enumeration, .signature = signature_with_values<T>(std::make_index_sequence<32>())};
  } else if constexpr (std::is_integral_v<T> && !std::same_as<T, bool>) {
    Schema schema{.type = FieldType::number, .least = std::numeric_limits<T>::min()};
    if constexpr (sizeof(T) < sizeof(std::int64_t)) schema.most = std::numeric_limits<T>::max();
    return schema;
  } else if constexpr (!std::same_as<T, Bytes> && requires { typename T::value_type; }) {
    Schema schema = Parts<typename T::value_type>::kRecord;
    schema.type = FieldType::optional;
    if constexpr (requires { typename T::allocator_type; }) schema.type = FieldType::list;
    return schema;
  } else {
    return {.type = kLeafType<T>};
  }
}

}  // namespace schemas
}  // namespace gavel::cli
