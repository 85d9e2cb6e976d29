// A message that another program can translate. It has its English text, and the code and the values that produce it.
// As in gettext, the code is the English text with placeholders. The web pages look it up in their language file.
#pragma once

#include <concepts>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.hpp"

namespace gavel {

/// A literal with placeholders from {0} to {N-1}. Any other use of '{' fails to compile.
template <std::size_t N>
struct Wording {
  static_assert(N <= 10, "a placeholder has one digit");
  consteval Wording(const char* literal) : text(literal) {
    for (std::size_t i = 0; i < text.size(); ++i)
      if (text[i] == '{' && (static_cast<std::size_t>(text.at(i + 1) - '0') >= N || text.at(i + 2) != '}'))
        throw "the placeholder has no argument";
  }
  std::string_view text;
};

/// One of three things: a code with its values, a sequence of values without a code, or verbatim text with neither.
class Phrase {
 public:
  Phrase() = default;
  /// Verbatim text, such as that of a cell. It is never translated or searched for placeholders.
  explicit Phrase(std::string_view text) : text_(text) {}
  template <std::integral T>
  requires(sizeof(T) > 1) explicit Phrase(T number) : text_(std::to_string(number)) {}
  /// The error's phrase. If it has none, or if its message was changed, this is the message as verbatim text.
  explicit Phrase(const Error& error);
  /// The key of a field, such as "buy_now", which a page replaces with its own label. Its code is "field".
  static Phrase field(std::string_view key);
  /// The implementation of phrase(), which has checked the placeholders.
  static Phrase filled(std::string_view code, std::vector<Phrase> values);

  const std::string& text() const { return text_; }
  std::string_view code() const { return code_; }
  const std::vector<Phrase>& values() const { return values_; }
  bool empty() const { return text_.empty(); }

  /// Appends `next`, unless it is empty. The separator is verbatim text, and only stands between two parts.
  Phrase& append(Phrase next, std::string_view separator = "; ");

 private:
  std::string text_;
  std::string_view code_;  ///< Points to a literal.
  std::vector<Phrase> values_;
};

/// A value is text, an integer, a Phrase or an Error. Write the code as a literal directly after the parenthesis, because
/// tests/web/words.test.js looks for it there.
template <class... Value>
Phrase phrase(Wording<sizeof...(Value)> code, const Value&... values) {
  return Phrase::filled(code.text, {Phrase(values)...});
}

tl::unexpected<Error> fail(ErrorCode code, Phrase why);
tl::unexpected<Error> fail(Phrase why);
tl::unexpected<Error> fail(RefusalCode refusal, Phrase why);

}  // namespace gavel
