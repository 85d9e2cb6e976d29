// A sale with its ledger. The sale's real outbox source runs between the two, one step at a time.
#pragma once

#include <SQLiteCpp/Backup.h>
#include <SQLiteCpp/SQLiteCpp.h>

#include <memory>
#include <optional>

#include "common/wire/family.hpp"
#include "node/directory/directory_state.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/sale/ledger_jobs.hpp"
#include "tests/doubt_answers.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {

struct BilledRoom : Saleroom {
  explicit BilledRoom(Terms terms = winter_sale()) : Saleroom(std::move(terms)) {
    await_outcome = [this](std::uint64_t ticket) {
      run_jobs();
      return outcome_of(sale.book().billing().link(), ticket).reply;
    };
    ask_ledger = [this](BytesView question) { return ledger->query(question); };
    ledger.emplace(*database);
  }

  static std::unique_ptr<SQLite::Database> new_database() {
    return std::make_unique<SQLite::Database>(":memory:", SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
  }
  static std::unique_ptr<SQLite::Database> copy_of(SQLite::Database& from) {
    auto copy = new_database();
    SQLite::Backup(*copy, from).executeStep();
    return copy;
  }

  std::unique_ptr<SQLite::Database> database = new_database();
  std::optional<ledger::LedgerService> ledger;
  Slot ledger_slot;
  DirectoryState metadata;
  std::unique_ptr<outbox::Source> jobs = ledger_jobs(sale);
  std::vector<outbox::Command> delivered;  ///< Every step so far, so that a test can deliver one again.
  wire::Despite intended;                  ///< Staff answer the ledger's doubts that have these codes.

  Bytes to_ledger(BytesView command, SessionId session = {}) {
    return doubt_answers::send_despite(intended, "intended " + std::to_string(ledger_slot.value), command,
                                       [&](BytesView bytes) {
                                         Events unused;
                                         return ledger->apply({++ledger_slot, now, session, {}, level}, bytes, unused);
                                       });
  }
  Bytes deliver(const outbox::Command& step) {
    if (step.to == ServiceKind::ledger) return to_ledger(step.body);
    Events unused;
    return sale.apply({++slot, now, {}, {}, level}, step.body, unused);
  }
  /// Delivers the job's next step. Returns false if there is none. If the leader dies, it never sees the reply.
  bool step(bool leader_dies = false) {
    const outbox::View view{level, now, metadata.auctions, {}, &metadata};
    outbox::Jobs due;
    jobs->list(view, due);
    if (due.empty()) return false;
    const auto command = std::get<outbox::Command>(due.front().step);
    delivered.push_back({command.to, command.body});
    const Bytes reply = deliver(command);
    if (leader_dies)
      jobs = ledger_jobs(sale);
    else
      command.then(view, reply, due);
    return true;
  }
  void run_jobs() {
    for (int steps = 0; step(); ++steps) REQUIRE(steps < 1000);
  }

  void restore_sale(const Bytes& backup, std::uint64_t identity) {
    REQUIRE(sale.restore(backup));
    sale.mark_restored(identity, slot, now);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    deliver({ServiceKind::sale,
             wire::encode_as<handover::Command>(handover::RecoverMoves{epoch_of(sale.book()), {}, true})});
    jobs = ledger_jobs(sale);
  }
  void restore_ledger(SQLite::Database& backup, std::uint64_t skipped_slots) {
    ledger.reset();
    database = copy_of(backup);
    ledger.emplace(*database);
    ledger_slot.value += skipped_slots;
  }

  void sell(const std::string& lot, const std::string& buyer, Amount price = 100) {
    put_up(lot_from(lot, price));
    bid(lot, buyer, price);
    pass(std::chrono::hours(1));
  }
  std::vector<Invoice> invoices(const std::string& bidder = {}) const {
    return question<Invoices>(AskInvoices{bidder}).invoices;
  }
  std::vector<ledger::Statement> statements() const { return ledger->store().documents().of_sale("winter"); }
  /// Reports the payment service's final response to the ledger.
  void end_card_payment(const std::string& key, cards::CardState state, const std::string& reason = {}) {
    to_ledger(wire::encode_any(cards::Command(cards::CardEnded{key, state, reason})));
  }
};

}  // namespace gavel::sale
