// Keeps payout runs and the house's bank account. A run's amounts and accounts never change after its creation, so the
// bank file and the booked payments always agree. The tables are empty below feature level 5.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "common/house/ledger/lot_funds.hpp"
#include "node/house/ledger/office.hpp"
#include "node/house/ledger/shop_proceeds.hpp"
#include "node/house/ledger/transfers.hpp"

namespace gavel::ledger {

struct RunContents {
  std::string reference = {};
  std::vector<std::string> settlements = {};
};

class PayoutBook {
 public:
  PayoutBook(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers, const Office& office,
             ProceedsBook& proceeds);
  ~PayoutBook();

  /// Both return nothing for a message that is not about payout runs.
  std::optional<Bytes> apply(const Context& context, BytesView command);
  std::optional<Bytes> query(BytesView question) const;

  /// Empty if there is no such run.
  RunContents contents_of(std::uint64_t run) const;
  RunFacts open_runs() const;
  /// Whether the books were restored, and staff have not checked their payouts since.
  bool is_restored() const;
  /// Names an open run that pays the person, or returns an empty text.
  std::string first_obligation(const CheckUnpaid& check) const;
  /// Erases the bank accounts of deleted people.
  void erase_deleted(const LinkChanges& changes);

  std::uint64_t count() const;

 private:
  class Runs;
  std::unique_ptr<Runs> runs_;
};

}  // namespace gavel::ledger
