// Receipts are signed (Ed25519) with a key that comes from the sale's secret, so every node that serves the sale signs
// alike, and nobody else can. A house with a key vouches for that key when the sale is added. A signature costs more
// than a bid does: it is made when somebody asks for it.
#pragma once

#include <string_view>

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

/// The public key of a sale with that secret.
Bytes signer_for(BytesView secret);
/// What the house key signs to vouch for it.
Bytes endorsed_words(std::string_view sale, BytesView signer);

Receipt signed_with(BytesView secret, Receipt receipt);
/// By the signer that it names; whose that is, its endorsement says.
bool is_signed(const Receipt& receipt);

}  // namespace gavel::sale
