// An invoice shows one paddle, but can have the lines of its buyer's other paddles too.
#pragma once

#include "common/house/ledger/books.hpp"

namespace gavel::ledger {

/// The buyer's paddle that this line belongs to. If it is no longer the buyer's line, returns the invoice's paddle.
Paddle paddle_of_line(const Books& books, const Document& invoice, const Line& line);

}  // namespace gavel::ledger
