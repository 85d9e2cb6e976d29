// What the marketplace takes as text, and in which words it refuses the rest: each names the field, what it may be, and
// what was given.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/money.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::shop {

/// Why something is refused, for whichever service refuses it.
struct Reason {
  Refusal refusal = Refusal::bad_field;
  std::string message;
  std::string code = {};  ///< Needed if `refusal` is as general as `conflict`.
};
/// A reason, or nothing if all is well.
using Objection = std::optional<Reason>;

/// In characters, as people count them, and not in bytes.
Objection check_text(std::string_view field, std::string_view text, std::size_t min, std::size_t max);
/// The name of an account.
Objection check_account(std::string_view field, std::string_view name);
/// A text of at least one character without a space in it.
Objection check_word(std::string_view field, std::string_view text, std::size_t max);
Objection check_number(std::string_view field, std::uint64_t value, std::uint64_t min, std::uint64_t max);
/// Of one unit, or of a lot.
Objection check_price(const Money& price);
/// A purchase's, as a client drew it.
Objection check_key(std::string_view key);

/// The same for texts that differ only in upper and lower case (of Latin letters).
std::string folded(std::string_view text);
/// Folded, ascending, without repeats.
std::vector<std::string> folded_words(const std::vector<std::string>& words);

/// Splits a text at spaces and punctuation, and returns the first `most` distinct words, folded. Chinese and Japanese
/// have no spaces, so each of their characters is a word. This uses no Unicode tables, which could differ by replica.
std::vector<std::string> words_in(std::string_view text, std::size_t most);

/// Joins "O'Brien" into one word. Stored rows depend on which characters this removes.
std::string without_apostrophes(std::string text);

/// Rounded up, such as "30 s".
std::string seconds_until(WallTime then, WallTime now);

}  // namespace gavel::shop
