// Keeps the tokens of links, and the addresses of strangers, out of the people group's log.
#pragma once

#include <variant>

#include "common/text/link_keys.hpp"
#include "common/wire/people/links.hpp"

namespace gavel::access {

/// Replaces the token and the address in a command with their hashes. Other messages are left as they are.
inline void hash_link_secrets(Bytes& body) {
  if (!wire::claims_to_be<people::LinkCommand>(body)) return;
  auto command = wire::decode_any<people::LinkCommand>(body);
  if (!command) return;
  std::visit(
      [](auto& one) {
        if constexpr (requires { one.token; }) one.token.bytes = people::token_hash(one.token.bytes);
        if constexpr (requires { one.email; }) one.email.bytes = people::address_hash(one.email.bytes);
      },
      *command);
  body = wire::encode_any(*command);
}

}  // namespace gavel::access
