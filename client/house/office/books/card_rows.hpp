// A card payment as a row of a table or of JSON output.
#pragma once

#include "client/print/output.hpp"
#include "common/wire/ledger/cards.hpp"

namespace gavel::office {

/// `refunded` counts the refunds that have not failed. `details` describes what needs attention, in words.
cli::Row card_row(const cards::CardPayment& payment);

}  // namespace gavel::office
