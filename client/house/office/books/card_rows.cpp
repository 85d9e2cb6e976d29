#include "client/house/office/books/card_rows.hpp"

#include "client/house/office/books/sale_row.hpp"

namespace gavel::office {

cli::Row card_row(const cards::CardPayment& payment) {
  std::string details = payment.reason;
  const auto describe = [&](const char* what, const auto& part) {
    details += std::string(details.empty() ? "" : "; ") + what + " of " +
               format(Money{part.amount, payment.amount.currency}) + " " + std::string(words_for(part.state)) +
               (part.reason.empty() ? "" : " (" + part.reason + ")");
  };
  const auto part_row = [&payment](const auto& part) {
    return SaleRow(payment.amount.currency)
        .text("key", part.key)
        .money("amount", part.amount)
        .text("state", words_for(part.state))
        .text("reason", part.reason)
        .row;
  };
  std::int64_t refunded = 0;
  cli::Row refunds = cli::Row::array();
  cli::Row disputes = cli::Row::array();
  for (const auto& refund : payment.refunds) {
    if (refund.state != payment::RefundState::failed) refunded += refund.amount;
    if (refund.state != payment::RefundState::succeeded) describe("refund", refund);
    refunds.push_back(part_row(refund));
  }
  for (const auto& dispute : payment.disputes) {
    describe("dispute", dispute);
    disputes.push_back(part_row(dispute));
  }
  cli::Row row = SaleRow(payment.amount.currency)
                     .text("key", payment.key)
                     .text("invoice", payment.document)
                     .text("description", payment.description)
                     .text("payer", payment.payer)
                     .time("time", payment.started)
                     .money("amount", payment.amount.minor)
                     .money_if_any("refunded", refunded)
                     .text("state", words_for(payment.state))
                     .text("flag", cards::is_excess(payment) ? "excess" : words_for(payment.flag))
                     .text("details", details)
                     .text("note", payment.note)
                     .text("url", payment.url)
                     .row;
  row["refunds"] = std::move(refunds);
  row["disputes"] = std::move(disputes);
  return row;
}

}  // namespace gavel::office
