#include "tests/property/house/machines.hpp"

#include <SQLiteCpp/Backup.h>

#include "node/access/likeness.hpp"
#include "node/accounts/customers.hpp"
#include "node/house/ledger/ledger_service.hpp"
#include "node/house/people/jobs.hpp"
#include "node/house/people/people_service.hpp"
#include "node/house/sale/invoice_jobs.hpp"
#include "node/shop/jobs.hpp"
#include "node/shop/products.hpp"

namespace gavel::house {
namespace {

template <class State>
class MachineWith : public Machine {
 public:
  Bytes apply(const Context& context, BytesView command) override {
    Events unused;
    return service_->apply(context, command, unused);
  }
  Bytes query(BytesView question) const override { return service_->query(question); }
  Bytes overdue(WallTime now) const override {
    const auto deadline = service_->next_deadline();
    return deadline && *deadline <= now ? service_->deadline_command() : Bytes();
  }
  Digest digest() const override { return service_->digest(); }

 protected:
  std::unique_ptr<SQLite::Database> database_;  ///< Null for a sale.
  std::unique_ptr<State> service_;
};

class SaleMachine final : public MachineWith<sale::SaleService> {
 public:
  explicit SaleMachine(sale::SaleService service) {
    service_ = std::make_unique<sale::SaleService>(std::move(service));
  }

  outbox::Sources sources() const override { return sale::job_sources(*service_); }
  bool reload() override {
    const Bytes snapshot = *service_->snapshot().joined();
    return service_->restore(snapshot) && *service_->snapshot().joined() == snapshot;
  }
  sale::SaleService* as_sale() override { return service_.get(); }
};

template <class State>
class DatabaseMachine final : public MachineWith<State> {
 public:
  explicit DatabaseMachine(outbox::Sources (*list)()) : list_(list) { open(); }

  outbox::Sources sources() const override { return list_(); }
  bool reload() override {
    const Digest before = this->digest();
    open();
    return this->digest() == before && this->service_->count_digest() == before;
  }

 private:
  void open() {
    auto copy = std::make_unique<SQLite::Database>(":memory:", SQLite::OPEN_READWRITE);
    if (this->database_) SQLite::Backup(*copy, *this->database_).executeStep();
    this->service_ = std::make_unique<State>(*copy);
    this->database_ = std::move(copy);
  }

  outbox::Sources (*list_)();
};

}  // namespace

std::unique_ptr<Machine> sale_machine(sale::SaleService service) {
  return std::make_unique<SaleMachine>(std::move(service));
}

std::unique_ptr<Machine> database_machine(ServiceKind kind) {
  if (kind == ServiceKind::ledger) return std::make_unique<DatabaseMachine<ledger::LedgerService>>(ledger::job_sources);
  if (kind == ServiceKind::people) return std::make_unique<DatabaseMachine<people::PeopleService>>(people::job_sources);
  if (kind == ServiceKind::customers)
    return std::make_unique<DatabaseMachine<CustomersService>>(shop::account_job_sources);
  return std::make_unique<DatabaseMachine<ProductsService>>([] { return shop::job_sources(access::likeness_of); });
}

}  // namespace gavel::house
