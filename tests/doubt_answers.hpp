// Answers the doubts of an encoded command, as a client does.
#pragma once

#include <algorithm>
#include <cstdint>
#include <functional>
#include <string>

#include "common/wire/family.hpp"
#include "common/wire/ledger/bank.hpp"
#include "common/wire/ledger/cards.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/people/messages.hpp"
#include "common/wire/sale/messages.hpp"
#include "common/wire/services/refusals.hpp"

namespace gavel::doubt_answers {

template <class Family, class... Command, class Edit>
Bytes edited_among(BytesView bytes, Edit& edit) {
  const std::uint64_t kind = wire::claimed_kind(bytes).value_or(0);
  if (((kind != Command::kKind) && ...)) return {};
  const wire::Decoded<Family> decoded(bytes);
  const auto edit_if_present = [&edit](auto* command) {
    if (command != nullptr) edit(*command);
  };
  (edit_if_present(decoded.template get_if<Command>()), ...);
  return decoded ? wire::encode_as<Family>(*decoded) : Bytes();
}

/// Calls `edit` with a command that has the field `despite`, and encodes it again. Returns nothing for any other.
template <class Edit>
Bytes edited(BytesView bytes, Edit edit) {
  using namespace ledger;
  return edited_among<Command, RecordPayment, WriteOff>(bytes, edit) +
         edited_among<TransferCommand, RecordTransfer, OffsetBalances, RecordAdvance>(bytes, edit) +
         edited_among<OfficeCommand, AddExtra, CorrectDocument, MarkLots>(bytes, edit) +
         edited_among<BankCommand, BookBankLines>(bytes, edit) +
         edited_among<cards::Command, cards::RefundCard>(bytes, edit) +
         edited_among<sale::Command, sale::EnterResults>(bytes, edit) +
         edited_among<people::Command, people::PutPeople>(bytes, edit);
}

/// A command that has a key keeps it.
inline Bytes with_answers(BytesView bytes, const wire::Despite& despite, const std::string& key) {
  return edited(bytes, [&](auto& command) {
    command.despite = despite;
    if constexpr (requires { command.idempotency_key; })
      if (command.idempotency_key.empty()) command.idempotency_key = key;
  });
}

inline std::vector<std::string> codes_of(const wire::Doubts& doubts) {
  std::vector<std::string> codes;
  for (const wire::Doubt& one : doubts) codes.push_back(one.code);
  std::ranges::sort(codes);
  return codes;
}

/// Sends a command. If it is refused with doubts, sends it again with the `intended` codes and the key.
inline Bytes send_despite(const wire::Despite& intended, const std::string& key, BytesView command,
                          const std::function<Bytes(BytesView)>& send) {
  const Bytes reply = send(command);
  return intended.empty() || wire::doubts_in(reply).empty() ? reply : send(with_answers(command, intended, key));
}

}  // namespace gavel::doubt_answers
