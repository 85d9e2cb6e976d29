// How the cluster names a file of the file store, and how a command proves that the file is stored.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::files {

/// The SHA-256 of a file's contents, as kHashBytes raw bytes.
using Hash = Bytes;
inline constexpr std::size_t kHashBytes = 32;
inline constexpr std::uint64_t kMaxFileBytes = 64U << 20U;

/// 64 lower-case hexadecimal digits.
std::string to_hex(const Hash& hash);
std::optional<Hash> hash_from_hex(std::string_view text);

/// A node's statement that a file is durably stored, and that no clean-up removes it before `expires`. A command that
/// adds a reference to a file carries one. The gateway checks the seal, and the state machine checks the time.
struct Receipt {
  Hash hash;
  WallTime expires;
  Bytes seal;
  bool operator==(const Receipt&) const = default;
  GAVEL_FIELDS(hash, expires, seal);
};
inline constexpr Duration kReceiptLifetime = std::chrono::minutes(30);

/// What a file belongs to.
struct Owner {
  GroupId group;         ///< A sale, shop/products, or the metadata group.
  std::string key = {};  ///< A part of the group, such as a shop item's number. Empty: the whole group.
  GAVEL_FIELDS(group, key);
};

using HashVisitor = std::function<void(const Hash&)>;

}  // namespace gavel::files
