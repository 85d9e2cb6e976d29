// What a message looks like, as data, taken from its field list. By it JSON becomes a message, a message becomes JSON,
// and the OpenAPI document is written, so that the three cannot differ.
#pragma once

#include <string_view>
#include <vector>

#include "client/web/api/json.hpp"
#include "common/wire/describe.hpp"
#include "common/wire/money_field.hpp"

namespace gavel::web {

enum class Form : std::uint8_t {
  boolean,
  number,
  id,        ///< 64 bits, which JSON holds as a string
  time,      ///< microseconds on the wire, milliseconds in JSON
  duration,  ///< likewise
  text,
  bytes,  ///< hexadecimal in JSON
  word,   ///< an enumeration
  optional,
  list,
  record,
  wrapper  ///< a record of one field, which stands for it
};

struct Shape {
  Form form = Form::text;
  std::string_view field = {};  ///< in the record around it
  std::string_view type = {};   ///< of a record
  std::vector<Shape> parts = {};
  std::vector<std::string> words = {};
  std::int64_t least = 0;
  std::int64_t most = kMaxExact;
  std::int64_t initial = 0;  ///< where it is not given
  std::string_view initial_text = {};

  static constexpr std::int64_t kMaxExact = (std::int64_t{1} << 53) - 1;
};

/// Bytes and text are one type in a message; the field's name tells them apart.
Shape shape_of(const std::string& initial, std::string_view field);
Shape shape_of(const Money& initial, std::string_view field);
Shape shape_around(Form form, Shape part);

template <class T>
Shape shape_of(const T& initial, std::string_view field = {}) {
  Shape shape{Form::number, field};
  if constexpr (wire::Fielded<T>) {
    constexpr bool kWraps = T::kFieldNames == "bytes";
    shape.form = kWraps ? Form::wrapper : Form::record;
    shape.type = wire::type_name<T>();
    initial.visit_fields([&](const auto&... part) {
      (shape.parts.push_back(shape_of(part, kWraps ? field : wire::field_name(T::kFieldNames, shape.parts.size()))),
       ...);
    });
  } else if constexpr (requires { typename T::value_type; }) {
    constexpr bool kList = requires { initial.size(); };
    return shape_around(kList ? Form::list : Form::optional, shape_of(typename T::value_type{}, field));
  } else if constexpr (std::is_enum_v<T>) {
    shape.form = Form::word;
    shape.initial = static_cast<std::int64_t>(initial);
    for (std::uint8_t i = 0; is_known(static_cast<T>(i)); ++i) shape.words.push_back(wire::shown(static_cast<T>(i)));
  } else if constexpr (std::is_integral_v<T>) {
    if (std::same_as<T, bool>) shape.form = Form::boolean;
    if (std::is_signed_v<T>) shape.least = -Shape::kMaxExact;
    if constexpr (sizeof(T) < sizeof(std::int64_t)) shape.most = std::numeric_limits<T>::max();
    shape.initial = static_cast<std::int64_t>(initial);
  } else {
    shape.form = std::same_as<T, WallTime> ? Form::time : std::same_as<T, Duration> ? Form::duration : Form::id;
  }
  return shape;
}

/// Error: names the field, and what it takes. What is absent has its initial value.
Result<void> write_as(const Shape& shape, const Json& json, wire::Writer& out);
/// A parameter in an address, as the JSON that it stands for.
Json from_parameter(const Shape& shape, const std::string& text);
/// What does not fit the shape has its initial value.
Json read_as(const Shape& shape, std::optional<wire::Value> value);

template <wire::Fielded T>
std::string json_of(const T& message) {
  static const Shape kShape = shape_of(T{});
  const Bytes bytes = wire::encode(message);
  return text_of(read_as(kShape, wire::Document::parse(bytes, wire::kAtRest)->root()));
}

}  // namespace gavel::web
