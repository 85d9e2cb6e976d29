// The ledger as a replicated service whose state is a database. It passes each message to the part that owns the
// message's number. The host opens a transaction around each command, and handles errors of SQLite.
#pragma once

#include <optional>
#include <string>

#include "node/house/ledger/advances.hpp"
#include "node/house/ledger/bank_lines.hpp"
#include "node/house/ledger/booked_commands.hpp"
#include "node/house/ledger/move_table.hpp"
#include "node/house/ledger/office.hpp"
#include "node/house/ledger/payment_links.hpp"
#include "node/house/ledger/payments_by_time.hpp"
#include "node/house/ledger/payout_runs.hpp"
#include "node/house/ledger/reconciliation.hpp"
#include "node/house/ledger/sale_requests.hpp"
#include "node/house/ledger/shop_credits.hpp"
#include "node/house/ledger/shop_invoices.hpp"
#include "node/house/ledger/store.hpp"
#include "node/house/ledger/transfers.hpp"
#include "node/outbox/job.hpp"

namespace gavel::ledger {

class LedgerService {
 public:
  /// Creates the tables that do not exist yet.
  explicit LedgerService(SQLite::Database& database);
  LedgerService(const LedgerService&) = delete;
  LedgerService& operator=(const LedgerService&) = delete;

  Bytes apply(const Context& context, BytesView command, Events& events);
  Bytes query(BytesView question) const;

  std::optional<WallTime> next_deadline() const;
  Bytes deadline_command() const;

  Digest digest() const { return shop::digest_from(sum_.stored()); }
  /// The same digest, computed from all rows.
  Digest count_digest() const {
    return shop::digest_from(store_.count() + office_.count() + shop_.count() + proceeds_.count() + credits_.count() +
                             moves_.count() + booked_.count() + links_.count() + transfers_.count() +
                             bank_lines_.count() + payouts_.count() + advances_.count());
  }

  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const {
    return store_.files().shows_file(key, hash, staff);
  }
  std::string user_of_file(const files::Hash& hash) const { return store_.files().user_of_file(hash); }
  void for_each_file(const files::HashVisitor& visit) const { store_.files().for_each_file(visit); }

  const Store& store() const { return store_; }

 private:
  Bytes dispatch(const Context& context, BytesView command, Events& events);
  Bytes execute_consigned(const Context& context, BytesView bytes);
  Bytes execute_transfer(const Context& context, BytesView bytes);
  Bytes dispatch_query(BytesView question) const;
  Bytes query_consigned(BytesView bytes) const;
  Bytes query_transfers(BytesView bytes) const;
  Reply pay_own_invoice(const Context& context, const PayOwnInvoice& pay);
  Reply execute(const Context& context, BytesView bytes);
  Reply record_payment(const Context& context, const RecordPayment& payment);
  Reply write_off(const Context& context, const WriteOff& command);
  Reply import_standing_terms(const Context& context, const ImportStandingTerms& batch);
  std::string hold_on(const Context& context, const Document& settlement) const;
  Documents own_documents(const AskOwnDocuments& ask) const;

  SQLite::Database& database_;
  shop::RowSum sum_;
  BookedCommands booked_;
  Store store_;
  Office office_;
  SaleRequests sales_;
  PaymentLinks links_;
  MoveTable moves_;
  ProceedsBook proceeds_;
  ShopInvoices shop_;
  ShopCredits credits_;
  Transfers transfers_;
  AdvanceBook advances_;
  PaymentsByTime payments_by_time_;
  BankLines bank_lines_;
  PayoutBook payouts_;
  Reconciliation reconciliation_;
};

/// The ledger's outbox jobs: card payments and e-mail.
outbox::Sources job_sources();

}  // namespace gavel::ledger
