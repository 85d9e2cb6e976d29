// What text from outside may be, before it is replicated and shown on other people's screens.
#pragma once

#include <string>
#include <string_view>

#include "common/base/plain_text.hpp"

namespace gavel {

/// Like is_plain_text and is_plain_lines, but from feature level 3 on they also accept a zero-width non-joiner (U+200C)
/// between two letters of an Arabic or Indic script, where it is part of the spelling. The level is that of the
/// WordingScope.
bool is_user_text(std::string_view text, std::size_t min, std::size_t max);
bool is_user_lines(std::string_view text, std::size_t max);

/// Lower-case letters, digits and single dashes within, at most directory::kMaxItemId bytes; so it needs no quotes in a
/// shell, is good as a file's name, and no room is left for look-alikes.
bool is_item_id(std::string_view id);

/// Text from outside as a message quotes it: shortened, and with '?' for all but printable ASCII if it is not plain.
/// It is an object, because argument-dependent lookup would prefer std::quoted to a function.
inline constexpr struct Quoted {
  std::string operator()(std::string_view text) const;
} quoted;  // NOLINT(readability-identifier-naming): it is called like a function

}  // namespace gavel
