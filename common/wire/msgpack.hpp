// The only door to the msgpack library: a writer and a document, both free of templates, so that its headers are
// compiled once. A document is parsed under the limits of limits.hpp; byte strings in it point into the input.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/level.hpp"
#include "common/base/result.hpp"
#include "common/base/rope.hpp"
#include "common/wire/cursor.hpp"
#include "common/wire/limits.hpp"

namespace gavel::wire {

/// Fewer bytes are sooner copied than made a piece of a rope.
inline constexpr std::size_t kWorthSharing = 2048;

/// Appends msgpack values to a byte string, or to a rope, of which it then shares the pieces that it is given. Signed
/// and unsigned numbers take the shortest form.
class Writer {
 public:
  /// `level`: of the program that is to understand it, which gets no field that it does not know.
  explicit Writer(Bytes& out, Level level = kLevel) : out_(out), level_(level) {}
  explicit Writer(RopeBuilder& out) : out_(out.text()), rope_(&out) {}

  /// Appends what `write` gives to a writer. The quickest way: values gather on the stack, and reach the string many at
  /// a time.
  template <class Write>
  static void append(Bytes& out, const Write& write, Level level = kLevel) {
    std::array<char, kGatheredBytes> room;
    Writer writer(out, level);
    writer.begin_ = writer.at_ = room.data();
    writer.end_ = room.data() + room.size();
    write(writer);
    writer.flush();
  }

  Level level() const { return level_; }

  void array(std::size_t elements);
  void number(std::uint64_t value);
  void signed_number(std::int64_t value);
  void boolean(bool value);
  void nil();
  void bin(BytesView value);
  /// As a bin.
  void rope(const Rope& value);
  /// As a bin; null is empty.
  void shared(const SharedBytes& value);

  /// Bytes in the string so far, or on their way there.
  std::size_t size() const { return out_.size() + static_cast<std::size_t>(at_ - begin_); }
  /// About so many will follow.
  void expect(std::size_t bytes);

 private:
  struct Appender;
  static constexpr std::size_t kGatheredBytes = 2048;
  /// Appends what has gathered, and then `more`.
  void flush(BytesView more = {});

  Bytes& out_;
  char *begin_ = nullptr, *at_ = nullptr, *end_ = nullptr;  ///< where values gather, if they do
  RopeBuilder* rope_ = nullptr;
  Level level_ = kLevel;
};

/// One value of a parsed document. Asking it for what it is not yields nullopt.
class Value {
 public:
  explicit Value(const void* object) : object_(object) {}

  std::optional<std::uint64_t> number() const;
  std::optional<std::int64_t> signed_number() const;
  std::optional<bool> boolean() const;
  std::optional<BytesView> bin() const;
  bool is_nil() const;
  /// The number of elements, if it is an array.
  std::optional<std::size_t> elements() const;
  /// `index` < *elements().
  Value operator[](std::size_t index) const;
  /// What it is, for a message about what it is not: "nil", "-5", "an array of 3", "17 bytes".
  std::string found() const;

 private:
  const void* object_;
};

/// A parsed message. It must not outlive the bytes that it was parsed from.
class Document {
 public:
  /// Fails on malformed, truncated or oversized input, on maps, text strings, extensions and floats, and on trailing
  /// bytes; the error names the byte where reading stopped. What it costs is bounded before it is paid: a header that
  /// claims more elements than bytes are left costs nothing.
  static Result<Document> parse(BytesView bytes, Limits limits = {});
  /// Also accepts the types that parse() refuses, so that a decoder can name the field that has one. No accessor of
  /// Value returns them.
  static std::optional<Document> parse_any_type(BytesView bytes);

  Document(Document&&) noexcept;
  Document& operator=(Document&&) noexcept;
  ~Document();

  Value root() const;

 private:
  struct Parsed;
  explicit Document(std::unique_ptr<Parsed> parsed);
  std::unique_ptr<Parsed> parsed_;
};

/// The kind that stands first in an array of two, whatever follows it: [kind, body]. Nothing if there is none.
std::optional<std::uint64_t> claimed_kind_in_any_form(BytesView bytes);
/// The same, and quick where it is written as this project does.
[[gnu::always_inline]] inline std::optional<std::uint64_t> claimed_kind(BytesView bytes) {
  if (std::uint64_t usual = 0; bytes.starts_with('\x92') && Cursor(bytes.substr(1)).number(usual)) return usual;
  return claimed_kind_in_any_form(bytes);
}

}  // namespace gavel::wire
