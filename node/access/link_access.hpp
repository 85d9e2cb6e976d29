// Keeps the tokens of links, and the addresses of strangers, out of the replicated logs.
#pragma once

#include <variant>

#include "common/sale/proof.hpp"
#include "common/text/link_keys.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/people/invitations.hpp"
#include "common/wire/people/links.hpp"

namespace gavel::access {

template <class Family, class Message>
void hash_payment_token(Bytes& body) {
  auto message = wire::decode_any<Family>(body);
  if (!message) return;
  std::string& token = std::get<Message>(*message).token;
  token = sale::hash_of(token);
  body = wire::encode_any(*message);
}

template <class Family>
void hash_token_and_address(Bytes& body) {
  if (!wire::claims_to_be<Family>(body)) return;
  auto message = wire::decode_any<Family>(body);
  if (!message) return;
  std::visit(
      [](auto& one) {
        if constexpr (requires { one.token; }) one.token.bytes = people::token_hash(one.token.bytes);
        if constexpr (requires { one.email; }) one.email.bytes = people::address_hash(one.email.bytes);
      },
      *message);
  body = wire::encode_any(*message);
}

/// Replaces the token and the address in a command with their hashes. Other messages are left as they are.
inline void hash_link_secrets(Bytes& body) {
  const auto kind = wire::claimed_kind(body);
  if (kind == filing::PayByLink::kKind) return hash_payment_token<filing::Command, filing::PayByLink>(body);
  if (kind == filing::AskLinkedInvoice::kKind)
    return hash_payment_token<filing::Question, filing::AskLinkedInvoice>(body);
  hash_token_and_address<people::LinkCommand>(body);
  hash_token_and_address<people::InvitationCommand>(body);
  hash_token_and_address<people::InvitationQuestion>(body);
}

}  // namespace gavel::access
