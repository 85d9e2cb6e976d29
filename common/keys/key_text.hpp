// The format of a key file. It is plain text that users can print or paste, and a checksum detects copying errors.
//
//   gavel house key 1
//   # Anyone with this file can run a node ...
//   door 1
//   secret 3f0c...
//   fingerprint 5b1c-90fe-2277-d40a-e3a1
//   checksum 81c2f9...
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/keys/key.hpp"

namespace gavel::keys {

std::string text_of(const Key& key);
/// Ignores spaces around lines, empty lines and comments, and accepts any line ending. An error message is worded to
/// follow the file's path.
Result<Key> parse_key(const std::string& text);

/// A phrase for messages, such as "a cluster key" or "an operator key".
std::string what_is(Holder holder);

}  // namespace gavel::keys
