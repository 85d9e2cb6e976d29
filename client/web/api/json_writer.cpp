// Writes JSON text directly from an encoded message. The result equals text_of(read_as(...)), which builds a tree
// first and remains the fallback for everything unusual.
#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

#include "client/web/api/shape.hpp"

namespace gavel::web {
namespace {

bool needs_no_escape(std::string_view text) {
  static constexpr auto kIsPlain = [] {
    std::array<bool, 256> plain{};
    for (unsigned char c = ' '; c <= '~'; ++c) plain[c] = c != '"' && c != '\\';
    return plain;
  }();
  bool all = true;
  for (const char c : text) all &= kIsPlain[static_cast<unsigned char>(c)];
  return all;
}

/// Collects short pieces, and appends them to a string in blocks. Each append to a std::string is a library call.
class StagedText {
 public:
  explicit StagedText(std::string& out) : out_(out) {}

  [[gnu::always_inline]] void put(char c) { *claim(1) = c; }

  [[gnu::always_inline]] void put(std::string_view text) {
    if (text.size() <= block_.size()) {
      std::copy_n(text.data(), text.size(), claim(text.size()));
    } else {
      flush();
      out_ += text;
    }
  }

  [[gnu::flatten]] void quote(std::string_view text) {
    put('"');
    put(text);
    put('"');
  }

  /// Writes `before`, and the name of a field with its colon.
  [[gnu::always_inline]] void put_key(char before, std::string_view name) {
    char* at = claim(name.size() + 4);
    *at++ = before;
    *at++ = '"';
    at = std::copy_n(name.data(), name.size(), at);
    *at++ = '"';
    *at = ':';
  }

  template <class Number>
  [[gnu::flatten]] void put_digits(Number number) {
    constexpr std::size_t kMaxLength = 20;
    char* start = claim(kMaxLength);
    used_ = static_cast<std::size_t>(std::to_chars(start, start + kMaxLength, number).ptr - block_.data());
  }

  [[gnu::noinline]] void flush() { out_.append(block_.data(), std::exchange(used_, 0)); }

 private:
  [[gnu::always_inline]] char* claim(std::size_t size) {
    if (size > block_.size() - used_) flush();
    return block_.data() + std::exchange(used_, used_ + size);
  }

  std::string& out_;
  std::size_t used_ = 0;
  std::array<char, 1024> block_{};
};

class JsonWriter {
 public:
  JsonWriter(StagedText& out, BytesView encoded) : out_(out), in_(encoded, wire::kAtRest) {}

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
      case Form::phrase:
        return write_phrase();
      case Form::optional:
        if (!in_.nil()) return write(shape.parts.front());
        out_.put("null");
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
  void write_text(std::string_view text) { needs_no_escape(text) ? out_.quote(text) : out_.put(text_of(text)); }

  bool write_boolean() {
    bool value = false;
    if (!in_.boolean(value)) return false;
    value ? out_.put("true") : out_.put("false");
    return true;
  }

  [[gnu::always_inline]] bool write_number(const Shape& shape) {
    std::int64_t number = 0;
    if (!in_.signed_number(number)) return false;
    if (shape.form == Form::word)
      write_text(shape.word(number));
    else
      out_.put_digits(shape.form == Form::number ? number : number / Shape::kMicrosInMilli);
    return true;
  }

  bool write_id() {
    std::uint64_t id = 0;
    if (!in_.number(id)) return false;
    out_.put('"');
    out_.put_digits(id);
    out_.put('"');
    return true;
  }

  bool write_string(const Shape& shape) {
    BytesView bytes;
    if (!in_.bin(bytes)) return false;
    if (shape.form == Form::text)
      write_text(bytes);
    else
      out_.quote(in_hex(bytes));
    return true;
  }

  bool write_phrase() {
    BytesView json;
    if (!in_.bin(json) || !Json::accept(json)) return false;
    out_.put(json);
    return true;
  }

  bool write_list(const Shape& element) {
    std::size_t count = 0;
    if (!in_.array(count)) return false;
    out_.put('[');
    for (std::size_t i = 0; i < count; ++i) {
      if (i > 0) out_.put(',');
      if (!write(element)) return false;
    }
    out_.put(']');
    return true;
  }

  /// A message omits the newer fields at its end if they have their initial values, so this case is common.
  void write_initial(const Shape& shape) {
    switch (shape.form) {
      case Form::boolean:
        return out_.put(shape.initial != 0 ? "true" : "false");
      case Form::number:
        return out_.put_digits(shape.initial);
      case Form::word:
        return write_text(shape.word(shape.initial));
      case Form::text:
        return write_text(shape.initial_text);
      case Form::optional:
        return out_.put("null");
      case Form::list:
        return out_.put("[]");
      case Form::wrapper:
        return write_initial(shape.parts.front());
      case Form::record:
        write_fields(shape, 0);
        return;
      default:
        return out_.put(text_of(read_as(shape, {})));
    }
  }

  /// An older node sends fewer fields, and a newer one may send more.
  bool write_record(const Shape& shape) {
    std::size_t count = 0;
    return in_.array(count) && write_fields(shape, count);
  }

  /// `count` fields follow in the message.
  bool write_fields(const Shape& shape, std::size_t count) {
    if (shape.parts.empty()) out_.put('{');
    for (std::size_t i = 0; i < shape.parts.size(); ++i) {
      const Shape& part = shape.parts[i];
      out_.put_key(i == 0 ? '{' : ',', part.field);
      if (i >= count)
        write_initial(part);
      else if (!(part.form == Form::number ? write_number(part) : write(part)))  // Most fields are numbers.
        return false;
    }
    out_.put('}');
    for (std::size_t i = shape.parts.size(); i < count; ++i)
      if (!in_.skip()) return false;
    return true;
  }

  StagedText& out_;
  wire::Cursor in_;
};

}  // namespace

void append_json_string(std::string& out, std::string_view text) {
  if (needs_no_escape(text)) {
    out += '"';
    out += text;
    out += '"';
  } else {
    out += text_of(text);
  }
}

bool append_json(std::string& out, const Shape& shape, BytesView encoded) {
  const std::size_t start = out.size();
  StagedText staged(out);
  if (JsonWriter writer(staged, encoded); writer.write(shape) && writer.done()) {
    staged.flush();
    return true;
  }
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
