#include "client/cli/ledger/repeats.hpp"

#include <iostream>

#include "client/cli/terminal/question.hpp"
#include "client/print/times.hpp"
#include "client/remote/ledger_queries.hpp"

namespace gavel::cli {

SaleCommand& takes_idempotency_key(SaleCommand& command) {
  return command.takes("--idempotency-key KEY", "Book this only once, however often you run it with this key");
}

void check_for_repeat(Context& context, const TypedWords& typed, const Bytes& command, bool is_self_checking) {
  if (is_self_checking && !typed.has(kIdempotencyKey)) return;
  const WallTime booked = need(empty_before_upgrade(context.cluster().call(ledger::AskLastBooked{command}))).time;
  if (booked == WallTime{}) return;
  const std::string earlier = "an identical command was booked at " + moment(booked);
  if (typed.has(kIdempotencyKey))
    std::cerr << "gavel: " << earlier << " with this key, so it is not booked again\n";
  else if (needs_confirmation(context))
    confirm(context, earlier + "; book it again?");
  else
    std::cerr << "gavel: warning: " << earlier << ", and this one counts separately. To retry safely, use "
              << kIdempotencyKey << '\n';
}

}  // namespace gavel::cli
