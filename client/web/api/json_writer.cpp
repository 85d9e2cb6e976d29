// Writes JSON text directly from an encoded message. The result equals text_of(read_as(...)), which builds a tree
// first and remains the fallback for everything unusual.
#include <algorithm>
#include <array>

#include "client/web/api/shape.hpp"

namespace gavel::web {
namespace {

class JsonWriter {
 public:
  JsonWriter(std::string& out, BytesView encoded) : out_(out), in_(encoded, wire::kAtRest) {}

  /// Returns false, after writing a part, if the next value does not have this shape.
  bool write(const Shape& shape) {
    switch (shape.form) {
      case Form::boolean:
        return write_boolean();
      case Form::number:
      case Form::time:
      case Form::duration:
      case Form::word:
        return write_number(shape);
      case Form::id:
        return write_id();
      case Form::text:
      case Form::bytes:
        return write_string(shape);
      case Form::optional:
        if (!in_.nil()) return write(shape.parts.front());
        out_ += "null";
        return true;
      case Form::wrapper: {
        std::size_t count = 0;
        return in_.array(count) && count == 1 && write(shape.parts.front());
      }
      case Form::list:
        return write_list(shape.parts.front());
      case Form::record:
        return write_record(shape);
    }
    return false;
  }

  bool done() const { return in_.done(); }

 private:
  template <class Number>
  void append_digits(Number number) {
    std::array<char, 24> digits{};
    const char* end = std::to_chars(digits.data(), digits.data() + digits.size(), number).ptr;
    out_.append(digits.data(), static_cast<std::size_t>(end - digits.data()));
  }

  bool write_boolean() {
    bool value = false;
    if (!in_.boolean(value)) return false;
    out_ += value ? "true" : "false";
    return true;
  }

  bool write_number(const Shape& shape) {
    std::int64_t number = 0;
    if (!in_.signed_number(number)) return false;
    if (shape.form == Form::word)
      append_json_string(out_, shape.word(number));
    else
      append_digits(shape.form == Form::number ? number : number / Shape::kMicrosInMilli);
    return true;
  }

  bool write_id() {
    std::uint64_t id = 0;
    if (!in_.number(id)) return false;
    out_ += '"';
    append_digits(id);
    out_ += '"';
    return true;
  }

  bool write_string(const Shape& shape) {
    BytesView bytes;
    if (!in_.bin(bytes)) return false;
    if (shape.form == Form::text)
      append_json_string(out_, bytes);
    else
      out_.append("\"").append(in_hex(bytes)) += '"';
    return true;
  }

  bool write_list(const Shape& element) {
    std::size_t count = 0;
    if (!in_.array(count)) return false;
    out_ += '[';
    for (std::size_t i = 0; i < count; ++i) {
      if (i > 0) out_ += ',';
      if (!write(element)) return false;
    }
    out_ += ']';
    return true;
  }

  /// An older node sends fewer fields, and a newer one may send more.
  bool write_record(const Shape& shape) {
    std::size_t count = 0;
    if (!in_.array(count)) return false;
    out_ += '{';
    for (std::size_t i = 0; i < shape.parts.size(); ++i) {
      const Shape& part = shape.parts[i];
      if (i > 0) out_ += ',';
      out_ += '"';
      out_ += part.field;
      out_ += '"';
      out_ += ':';
      if (i >= count)
        out_ += text_of(read_as(part, {}));
      else if (!write(part))
        return false;
    }
    out_ += '}';
    for (std::size_t i = shape.parts.size(); i < count; ++i)
      if (!in_.skip()) return false;
    return true;
  }

  std::string& out_;
  wire::Cursor in_;
};

}  // namespace

void append_json_string(std::string& out, std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; })) {
    out += '"';
    out += text;
    out += '"';
  } else {
    out += text_of(text);
  }
}

bool append_json(std::string& out, const Shape& shape, BytesView encoded) {
  const std::size_t start = out.size();
  if (JsonWriter writer(out, encoded); writer.write(shape) && writer.done()) return true;
  out.resize(start);
  const auto document = wire::Document::parse(encoded, wire::kAtRest);
  if (document) out += text_of(read_as(shape, document->root()));
  return document.has_value();
}

std::string json_from(const Shape& shape, const Bytes& encoded) {
  std::string json;
  append_json(json, shape, encoded);
  return json;
}

}  // namespace gavel::web
