#include "client/cli/house/ledger/repeats.hpp"

#include <iostream>

#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/ledger_queries.hpp"

namespace gavel::cli {

SaleCommand& takes_idempotency_key(SaleCommand& command) {
  return command.takes("--idempotency-key KEY", "Book this only once, however often you run it with this key");
}

void mention_booked_key(Context& context, const TypedWords& typed, const Bytes& command) {
  if (!typed.has(kIdempotencyKey)) return;
  if (const WallTime booked = need(context.cluster().call(ledger::AskLastBooked{command})).time; booked != WallTime{})
    std::cerr << "gavel: an identical command was booked at " << moment(booked)
              << " with this key, so it is not booked again\n";
}

}  // namespace gavel::cli
