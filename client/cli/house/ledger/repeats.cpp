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

std::uint64_t add_extra_line(Context& context, const ledger::AddExtra& add) {
  Cluster& cluster = context.cluster();
  if (add.idempotency_key.empty() && !has(need(cluster.level()), Feature::doubts) &&
      cluster.call(ledger::AskLastBooked{wire::encode_as<ledger::OfficeCommand>(add)}).value_or({}).time != WallTime{})
    fail_with(Exit::rejected, "this extra line was already added. To add another one, give it a new --idempotency-key",
              ("entry_repeated"_code).name);
  return need(cluster.call(add, {Remedy::see_extras, add.extra.sale})).extra;
}

}  // namespace gavel::cli
