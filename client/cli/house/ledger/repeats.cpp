#include "client/cli/house/ledger/repeats.hpp"

#include <iostream>

#include "client/cli/terminal/question.hpp"
#include "client/house/office/bank/matcher.hpp"
#include "client/print/times.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::cli {

SaleCommand& takes_idempotency_key(SaleCommand& command) {
  return command.takes("--idempotency-key KEY", "Book this only once, however often you run it with this key");
}

void check_for_repeat(Context& context, const TypedWords& typed, const Bytes& command, bool is_self_checking) {
  if (is_self_checking && !typed.has(kIdempotencyKey)) return;
  const WallTime booked = need(context.cluster().call(ledger::AskLastBooked{command})).time;
  if (booked == WallTime{}) return;
  const std::string earlier = "an identical command was booked at " + moment(booked);
  if (typed.has(kIdempotencyKey))
    std::cerr << "gavel: " << earlier << " with this key, so it is not booked again\n";
  else
    confirm_or_refuse(context, earlier, "book it again");
}

void check_for_imported(Context& context, const ledger::Statement& statement, ledger::Amount amount,
                        ledger::Method method) {
  if (method != ledger::Method::bank && method != ledger::Method::cheque) return;
  std::vector<ledger::Payment> imported = bank::imported_payments(statement);
  // The ledger gives this reference to the payouts and refunds that it books from open lines.
  for (const ledger::Payment& row : statement.payments)
    if (row.reference.starts_with("bank line ") && ledger::is_reversible(statement, row)) imported.push_back(row);
  const auto same =
      std::ranges::find(imported, amount != 0 ? amount : ledger::balance_of(statement), &ledger::Payment::amount);
  if (same == imported.end()) return;
  const ledger::Document& document = statement.document;
  const char* kind = same->amount < 0 ? "refund" : is_for_consignor(document.kind) ? "payout" : "payment";
  const std::string earlier = document.number + " already has an imported " + kind + " of " +
                              format({std::abs(same->amount), document.currency}) + " from " +
                              moment_at(same->time, document.zone).substr(0, 10);
  confirm_or_refuse(context, earlier, "record another one");
}

void confirm_credited_lots(Context& context, const std::vector<std::string>& lots, bool is_preview) {
  if (lots.empty()) return;
  std::cerr << "gavel: warning: this bills lots that were credited before the sale was restored: "
            << harmless(joined(lots))
            << ". If the restore undid a correction, repeat it with gavel lot cancel or gavel lot change-result\n";
  if (!is_preview) confirm_or_refuse(context, "a buyer may be charged for a cancelled lot", "bill them again");
}

void send_payment(Context& context, const std::string& key, bool is_new,
                  const std::function<ClusterResult<void>(const std::string& key)>& send) {
  const auto sent = send(key);
  if (sent || sent.error().code != "payment_repeated"_code) return need(sent);
  if (!is_new) confirm_or_refuse(context, "this payment is already recorded", "book it again");
  constexpr std::size_t kKeyBytes = 16;
  need(send("confirmed-" + in_hex(bus::random_bytes(kKeyBytes))));
}

}  // namespace gavel::cli
