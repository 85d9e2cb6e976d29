// Validates and normalizes input for the shop and accounts. A refusal names the field, the given value and what is
// allowed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/money.hpp"
#include "common/wire/shop/account.hpp"

namespace gavel::shop {

/// A refusal that each service converts to its own reply type.
struct Reason {
  Refusal refusal = Refusal::bad_field;
  std::string message;
  std::string code = {};  ///< Needed if `refusal` is as general as `conflict`.
};
/// Empty if the check passed.
using Objection = std::optional<Reason>;

/// `min` and `max` count Unicode code points, not bytes.
Objection check_text(std::string_view field, std::string_view text, std::size_t min, std::size_t max);
Objection check_account(std::string_view field, std::string_view name);
/// Requires at least one character, and no spaces.
Objection check_word(std::string_view field, std::string_view text, std::size_t max);
Objection check_number(std::string_view field, std::uint64_t value, std::uint64_t min, std::uint64_t max);
Objection check_price(const Money& price);
/// Validates the key that a client generated for a purchase.
Objection check_key(std::string_view key);

/// Converts ASCII and Latin-1 letters to lower case.
std::string folded(std::string_view text);
/// Returns the words folded, sorted and without duplicates.
std::vector<std::string> folded_words(const std::vector<std::string>& words);

/// Splits a text at spaces and punctuation, and returns the first `most` distinct words, folded. Chinese and Japanese
/// have no spaces, so each of their characters is a word. This uses no Unicode tables, which could differ by replica.
std::vector<std::string> words_in(std::string_view text, std::size_t most);

/// Joins "O'Brien" into one word. Stored rows depend on which characters this removes.
std::string without_apostrophes(std::string text);

/// Rounded up, such as "30 s".
std::string seconds_until(WallTime then, WallTime now);

}  // namespace gavel::shop
