#include "client/cli/ledger/repeats.hpp"

#include <iostream>

#include "client/cli/terminal/question.hpp"
#include "client/office/bank/matcher.hpp"
#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/remote/ledger_queries.hpp"
#include "common/ledger/totals.hpp"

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

void check_for_imported(Context& context, const ledger::Statement& invoice, ledger::Amount amount,
                        ledger::Method method) {
  if (method != ledger::Method::bank && method != ledger::Method::cheque) return;
  const std::vector<ledger::Payment> imported = bank::imported_payments(invoice);
  const auto same =
      std::ranges::find(imported, amount != 0 ? amount : ledger::balance_of(invoice), &ledger::Payment::amount);
  if (same == imported.end()) return;
  const ledger::Document& document = invoice.document;
  const std::string earlier = document.number + " already has an imported payment of " +
                              format({same->amount, document.currency}) + " from " +
                              moment_at(same->time, document.zone).substr(0, 10);
  if (needs_confirmation(context))
    confirm(context, earlier + "; record another one?");
  else
    std::cerr << "gavel: warning: " << earlier << ". If this is the same transfer, undo it with gavel ledger reverse\n";
}

}  // namespace gavel::cli
