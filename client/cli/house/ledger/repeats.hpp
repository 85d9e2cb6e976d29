// Guards the commands that move money against being booked twice.
#pragma once

#include "client/cli/house/sale/command.hpp"
#include "common/wire/ledger/office.hpp"

namespace gavel::cli {

inline constexpr const char* kIdempotencyKey = "--idempotency-key";

SaleCommand& takes_idempotency_key(SaleCommand& command);
/// Call it before you send the encoded command. It says if the ledger has booked that command with the typed key.
void mention_booked_key(Context& context, const TypedWords& typed, const Bytes& command);

/// Returns the line's ID. During an upgrade, the ledger raises no doubt, so this refuses a repeat that an admin sends.
std::uint64_t add_extra_line(Context& context, const ledger::AddExtra& add);

}  // namespace gavel::cli
