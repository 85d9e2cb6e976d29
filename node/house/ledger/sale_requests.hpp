// Runs the billing commands that clients send to a sale, and serves the sale's invoices in their released form.
#pragma once

#include <functional>
#include <string>

#include "common/wire/sale/messages.hpp"
#include "node/house/ledger/office.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

class AdvanceBook;

class SaleRequests {
 public:
  SaleRequests(Store& store, Office& office, AdvanceBook& advances)
      : store_(store), office_(office), advances_(advances) {}

  Reply on(const Context& context, const RunSaleRequest& run);
  Reply on(const Context& context, const MoveInvoices& move);
  /// Returns an encoded sale::Answer.
  Bytes on(const AskSaleInvoices& ask) const;
  /// Starts a card payment of the balance, unless one is in progress. The caller has checked who may pay.
  Result<void> pay_by_card(const Context& context, const Statement& invoice, const std::string& payer);

 private:
  using Due = std::function<Result<std::vector<Document>>(const Books&)>;

  /// What a command has to read to draft its documents.
  struct Scope {
    SaleSide side = SaleSide::buyers;
    /// Returns the part that the command concerns. If it is not set, the command covers the sale in batches.
    std::function<SalePart(SaleIndex&)> part = {};
    std::uint32_t limit = 0;  ///< The most documents to issue, or 0 for all.
    bool depends_on_money = false;
  };

  Reply execute(const Context& context, const RunSaleRequest& run, SaleState& state);
  Reply issue(const Context& context, const RunSaleRequest& run, const Scope& scope, const Due& due, SaleState& state);
  Reply bill(const Context& context, const RunSaleRequest& run, const sale::IssueInvoices& command, SaleState& state);
  /// Lets the documents follow their recipients, and moves excess payments to them.
  void finish_issuing(const Context& context, const std::string& id);
  Reply settle(const Context& context, const RunSaleRequest& run, const sale::IssueSettlements& command,
               SaleState& state);
  Result<void> enter(const Context& context, const SaleState& state, const sale::EnterPayment& payment);
  Result<void> pay(const Context& context, const SaleState& state, const sale::Pay& command, const RunSaleRequest& run);
  Result<void> check_archive(const Context& context, const SaleState& state, const sale::Archive& archive) const;
  Result<Statement> payable(const std::string& id, std::uint32_t position) const;
  Books books_of(const std::string& id, Level level, Paddle only = 0) const;

  Store& store_;
  Office& office_;
  AdvanceBook& advances_;
};

}  // namespace gavel::ledger
