// Messages whose wording depends on the feature level.
//
// The replies, notes and chat lines of a state machine are hashed into its replica digest and stored in snapshots. All
// replicas of a group must therefore produce the same bytes, even while some of them still run version 1.0.0. A service
// opens a WordingScope while it applies a log entry, and builds each reworded message with worded(). Below level 3 the
// result is the text of 1.0.0, which each folder keeps in its released_words.hpp. Queries and clients run outside any
// scope, so they get the current text.
//
// Once level 3 is released, its texts are frozen in the same way.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include "common/base/level.hpp"
#include "common/base/phrase.hpp"

namespace gavel {

/// Selects the wording of a feature level on this thread, until the scope ends. Scopes nest.
class WordingScope {
 public:
  explicit WordingScope(Level level);
  WordingScope(const WordingScope&) = delete;
  WordingScope& operator=(const WordingScope&) = delete;
  ~WordingScope();

 private:
  Level outer_;
};

/// The level of the innermost scope on this thread, or kLevel outside any scope.
Level scope_level();
/// Whether that level has the texts of version 1.0.0.
bool has_released_wording();

/// A value for a placeholder: an integer, or text that outlives the call of worded().
class WordingArgument {
 public:
  WordingArgument(const char* text) : text_(text) {}
  WordingArgument(std::string_view text) : text_(text) {}
  WordingArgument(const std::string& text) : text_(text) {}
  template <std::integral T>
  requires(sizeof(T) > 1) WordingArgument(T number)
      : kind_(std::is_signed_v<T> ? Kind::signed_number : Kind::number), number_(static_cast<std::uint64_t>(number)) {}

  void append_to(std::string& out) const;

 private:
  enum class Kind : std::uint8_t { text, number, signed_number };
  Kind kind_ = Kind::text;
  std::string_view text_;
  std::uint64_t number_ = 0;
};

/// The implementation of worded(), which has checked the placeholders.
std::string fill_wording(std::string_view released, std::string_view current,
                         std::span<const WordingArgument> arguments);

/// Returns `released` in a scope below level 3, and `current` otherwise.
std::string worded(Wording<0> released, Wording<0> current);
/// The same, with placeholders filled in. Either text may leave out an argument. Arguments are copied verbatim.
template <std::size_t N>
std::string worded(std::type_identity_t<Wording<N>> released, std::type_identity_t<Wording<N>> current,
                   const WordingArgument (&arguments)[N]) {
  return fill_wording(released.text, current.text, arguments);
}

/// The same for a message that the web pages translate.
template <class... Value>
Phrase worded_phrase(Wording<sizeof...(Value)> released, Wording<sizeof...(Value)> current, const Value&... values) {
  return phrase(has_released_wording() ? released : current, values...);
}

}  // namespace gavel
