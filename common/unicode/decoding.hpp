// Turns the bytes of a user's file into text. It never guesses an encoding.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::unicode {

/// Where the user can name an encoding. A refusal points there.
enum class EncodingInput : std::uint8_t { none, option, form };

/// Returns UTF-8 with LF line endings and without byte order marks. The first rule that applies decides:
/// 1. A byte order mark names the encoding.
/// 2. Valid UTF-8 without zero bytes is UTF-8.
/// 3. The file is in `encoding`, which is an iconv name.
/// 4. The file is refused.
Result<std::string> decode_text(BytesView bytes, const std::string& encoding = {},
                                EncodingInput input = EncodingInput::none);

/// Converts between two iconv encodings, whatever the bytes look like.
Result<Bytes> converted(BytesView bytes, const std::string& from, const std::string& to);

}  // namespace gavel::unicode
