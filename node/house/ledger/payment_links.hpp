// The links in invoice e-mails. A link lets its holder see one invoice's balance and pay it, and nothing else. The
// table has only the hashes of the tokens. A query has no clock, so a deadline removes each link when it expires.
#pragma once

#include <optional>
#include <string>

#include "node/house/ledger/sale_requests.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

struct PaymentLinkRow {
  static constexpr std::string_view kTable = "payment_links";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  shop::Blob hash = {};
  std::string number = {};
  std::uint64_t job = 0;
  WallTime expires = {};
  GAVEL_FIELDS(hash, number, job, expires);
};

class PaymentLinks {
 public:
  PaymentLinks(SQLite::Database& database, shop::RowSum& sum, const Store& store, SaleRequests& sales);

  /// Both return nothing for a message that is not about a link.
  std::optional<Bytes> apply(const Context& context, BytesView command);
  std::optional<Bytes> query(BytesView question) const;

  std::optional<WallTime> next_expiry() const;
  std::uint64_t count() const { return links_.count(); }

 private:
  filing::Reply add(const Context& context, const filing::AddPaymentLink& link);
  filing::Reply pay(const Context& context, const filing::PayByLink& command);
  std::optional<Statement> invoice_for(const Bytes& token_hash, WallTime now) const;
  filing::LinkedInvoice view_of(const Statement& invoice) const;

  const Store& store_;
  SaleRequests& sales_;
  shop::Table<PaymentLinkRow> links_;
  shop::Selection<PaymentLinkRow> oldest_;
  shop::Selection<PaymentLinkRow> of_job_;
};

}  // namespace gavel::ledger
