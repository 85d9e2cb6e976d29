// What a message looks like, as data, taken from its field list. By it JSON becomes a message, a message becomes JSON,
// and the OpenAPI document is written, so that the three cannot differ.
#pragma once

#include <string_view>
#include <vector>

#include "client/print/schema.hpp"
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
  bytes,   ///< hexadecimal in JSON
  word,    ///< an enumeration
  phrase,  ///< the JSON inside a PhraseJson
  optional,
  list,
  record,
  wrapper  ///< a record of one field, which stands for it
};

/// Describes a field in the OpenAPI document. A record lists its notes in `static constexpr FieldNote kNotes[]`.
struct FieldNote {
  std::string_view field;
  std::string_view text;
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
  /// How many fields at the end of a record feature level 3 does not have.
  std::size_t new_parts = 0;
  std::span<const FieldNote> notes = {};

  bool has_field(std::string_view name) const;
  /// The name of an enumeration's value, or "unknown".
  std::string_view word(std::int64_t value) const;

  static constexpr std::int64_t kMicrosInMilli = 1000;
  static constexpr std::int64_t kMaxExact = (std::int64_t{1} << 53) - 1;
};

/// The shape of any value with this schema, without initial values. `owner` names the record that has `field`.
Shape shape_from(const cli::Schema& schema, std::string_view field, std::string_view owner = {});

/// Copies the numbers in `value` to the shape of its type, as initial values.
template <class T>
void set_initial(const T& value, Shape& shape) {
  constexpr cli::FieldType kType = cli::kSchema<T>.type;
  if constexpr (wire::Grown<T>) shape.new_parts = T::fields_at(kLevel) - T::fields_at(3);
  if constexpr (requires { T::kNotes[0].text; }) shape.notes = T::kNotes;
  if constexpr (kType == cli::FieldType::record)
    value.visit_fields([next = shape.parts.data()](const auto&... part) mutable {
      static_cast<void>(next);
      (set_initial(part, *next++), ...);
    });
  else if constexpr (kType == cli::FieldType::list || kType == cli::FieldType::optional)
    set_initial(typename T::value_type{}, shape.parts.front());
  else if constexpr (std::is_enum_v<T> || std::is_integral_v<T>)
    shape.initial = static_cast<std::int64_t>(value);
}

template <class T>
Shape shape_of(const T& initial, std::string_view field = {}) {
  Shape shape = shape_from(cli::kSchema<T>, field);
  set_initial(initial, shape);
  return shape;
}

template <class T>
const Shape& default_shape() {
  static const Shape kShape = shape_of(T{});
  return kShape;
}

/// Error: names the field, and what it takes. What is absent has its initial value.
Result<void> write_as(const Shape& shape, const Json& json, wire::Writer& out);
/// A parameter in an address, as the JSON that it stands for.
Json from_parameter(const Shape& shape, const std::string& text);
/// What does not fit the shape has its initial value.
Json read_as(const Shape& shape, std::optional<wire::Value> value);

/// Appends the text of read_as() without building a tree. Returns false, and appends nothing, if `encoded` is corrupt.
bool append_json(std::string& out, const Shape& shape, BytesView encoded);
/// Appends a quoted and escaped string, as text_of() writes it.
void append_json_string(std::string& out, std::string_view text);

template <wire::Fielded T>
void append_json(std::string& out, const T& message) {
  append_json(out, default_shape<T>(), wire::encode(message));
}

/// `encoded` must be a value of this shape.
std::string json_from(const Shape& shape, const Bytes& encoded);

template <wire::Fielded T>
std::string json_of(const T& message) {
  return json_from(default_shape<T>(), wire::encode(message));
}

}  // namespace gavel::web
