#include "node/sale/invoice_jobs.hpp"

#include <utility>

#include "node/outbox/payment_calls.hpp"
#include "node/sale/archive.hpp"
#include "node/sale/block_jobs.hpp"
#include "node/sale/consignor_jobs.hpp"
#include "node/sale/import_jobs.hpp"
#include "node/sale/ledger_jobs.hpp"
#include "node/sale/move_jobs.hpp"
#include "node/sale/party_jobs.hpp"
#include "node/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

class InvoiceJobs final : public outbox::Source {
 public:
  explicit InvoiceJobs(const SaleService& sale)
      : Source({.unpaid_alarm = "invoice payments are pending: this node leads their sale"}), sale_(sale) {}

  bool list(const outbox::View& view, outbox::Jobs& due) override {
    if (view.level >= 3) return true;  // The ledger continues these payments under the same keys.
    for (auto& call : sale_.book().billing().charges(sale_.book().terms().limit.currency)) {
      std::string key = job_key(outbox::key_of(call), std::holds_alternative<payment::Refund>(call));
      auto subject = [this, payment_key = outbox::key_of(call)] { return invoice_paid_by(payment_key); };
      due.push_back({std::move(key), outbox::Payment{std::move(call), record, std::move(subject)}});
    }
    return true;
  }

 private:
  std::string invoice_paid_by(const std::string& payment_key) const {
    for (const Invoice& invoice : sale_.book().billing().invoices())
      for (const Payment& payment : invoice.payments)
        if (payment.reference == payment_key) return "invoice " + sale_.book().invoice_name(invoice.number);
    return {};
  }

  static std::string job_key(const std::string& payment_key, bool is_refund) {
    return (is_refund ? "refund " : "charge ") + payment_key;
  }

  static void record(const outbox::View& view, const payment::Outcome& outcome, outbox::Jobs& next) {
    const auto* charge = std::get_if<payment::Charged>(&outcome);
    Charged report{outbox::key_of(outcome), PaymentState::cancelled};
    if (charge) {
      report.outcome = charge->verdict == payment::Verdict::approved ? PaymentState::made : PaymentState::declined;
      report.reason = outbox::decline_reason(*charge);
    }
    next.push_back({job_key(outbox::key_of(outcome), charge == nullptr),
                    outbox::Command{ServiceKind::sale, wire::encode_any_at(Command(std::move(report)), view.level)}});
  }

  const SaleService& sale_;
};

}  // namespace

outbox::Sources job_sources(const SaleService& sale) {
  outbox::Sources sources;
  sources.push_back(std::make_unique<InvoiceJobs>(sale));
  sources.push_back(ledger_jobs(sale));
  sources.push_back(move_jobs(sale));
  sources.push_back(party_jobs(sale));
  sources.push_back(consignor_jobs(sale));
  sources.push_back(import_jobs(sale));
  sources.push_back(archive_jobs(sale));
  sources.push_back(block_jobs(sale));
  return sources;
}

}  // namespace gavel::sale
