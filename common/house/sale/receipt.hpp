// Signs bid receipts with an Ed25519 key derived from the sale's secret, so all replicas produce the same signature. If
// there is a cluster key, it endorses the sale's key when the sale is created. Signing costs more than a bid, so
// receipts are signed only on request.
#pragma once

#include <string_view>

#include "common/wire/sale/messages.hpp"

namespace gavel::sale {

/// The public key of a sale with that secret.
Bytes signer_for(BytesView secret);
/// The message that the cluster key signs to endorse a sale's public key.
Bytes endorsed_words(std::string_view sale, BytesView signer);

Receipt signed_with(BytesView secret, Receipt receipt);
/// Checks the signature against the key in the receipt. The caller must check that key's endorsement separately.
bool is_signed(const Receipt& receipt);

}  // namespace gavel::sale
