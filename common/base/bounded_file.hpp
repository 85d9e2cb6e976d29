// Reads a file that a user has named, which may be huge or endless. It is for programs, and never for a state machine.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel {

/// The limit for settings, secrets, certificates and templates.
inline constexpr std::size_t kMaxSettingsFileBytes = std::size_t{1} << 20U;

/// Fails with ErrorCode::not_found, io, or too_large if the file has more than `limit` bytes. The message names the
/// file. The limit is a whole number of MiB.
Result<Bytes> read_bounded_file(const std::string& path, std::size_t limit = kMaxSettingsFileBytes);

/// For a file that a library reads. Fails only if it is a regular file with more than `limit` bytes.
Result<void> check_file_size(const std::string& path, std::size_t limit = kMaxSettingsFileBytes);

/// Call it before toml++ parses a text. That library limits the nesting of values but not of dotted keys, and overflows
/// the stack. The message lacks the file's name.
Result<void> check_toml_depth(std::string_view text);

}  // namespace gavel
